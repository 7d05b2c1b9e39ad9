import { type Client, CreateMode, Ensemble, isZooKeeperError } from 'quorate';

const ensemble = await Ensemble.start();
let lives = 0;
// Ephemerals, locks, watches, caches: all of it is made here, each time.
async function live(client: Client): Promise<void> {
  await client.create('/here', `life ${++lives}`, { mode: CreateMode.EPHEMERAL });
  if (lives === 2) return;
  ensemble.expireSession(client);
  for await (const state of client.states) if (state === 'EXPIRED') console.log(state); // → EXPIRED
  await client.sync();
}
do {
  await using client = await ensemble.connect();
  await live(client).catch((error) => {
    if (!isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
    console.log(error.message); // → sync /: SESSION_EXPIRED, the session has ended for good: the request was not performed, go on with a new client
  });
} while (lives < 2);
await ensemble.close();

export {};
