/**
 * One instance of a ticket service: `node … instance.ts NAME DATA-DIR LISTEN MEMBER…`. It issues
 * numbered tickets under a lock, follows a shared price, and stands for election as the manager.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { LeaderLatch, Lock, VersionedConfig } from 'quorate';
import { joinEnsemble } from 'quorate/node';

export interface Status {
  readonly price: number | undefined;
  readonly manager: string | undefined;
  readonly leadsEnsemble: boolean;
  readonly voters: number;
}

const [name = '', dataDir = '', listen = '', ...members] = process.argv.slice(2);
process.on('disconnect', () => process.exit(1));

const { client, member } = await joinEnsemble({
  name: 'tickets',
  dataDir,
  listen,
  members,
  secret: process.env.ENSEMBLE_SECRET,
});
// An expired session has lost its lock and its candidacy. Leave the restart to the supervisor.
client.onState((state) => {
  if (state === 'EXPIRED') process.exit(1);
});

const election = new LeaderLatch(client, '/manager', { id: name }).start();
const lock = new Lock(client, '/lock');
const prices = new VersionedConfig<number>(client, '/price');
let price: number | undefined;

async function followPrice(): Promise<void> {
  for await (const latest of prices.follow()) price = latest.value;
}

/** Returns the next number. Only the lock keeps two instances from returning the same one. */
async function issueTicket(): Promise<number> {
  await using held = await lock.acquire();
  if (!(await client.exists('/last'))) await client.create('/last', '0');
  const ticket = Number((await client.getData('/last')).data.toString()) + 1;
  await client.transaction().check(held.path, 0).setData('/last', String(ticket)).commit();
  return ticket;
}

async function answer(request: IncomingMessage): Promise<Status | number> {
  if (request.url === '/ticket') return issueTicket();
  if (request.url === '/price') return prices.publish(Number(await json(request)));
  const voters = member.members.filter(({ votes }) => votes).length;
  return { price, manager: await election.leader(), leadsEnsemble: member.server?.status.mode === 'leader', voters };
}

const server = createServer((request, response) => {
  response.setHeader('connection', 'close');
  answer(request).then(
    (result) => response.end(JSON.stringify(result)),
    () => response.writeHead(503).end(),
  );
});
// On SIGTERM the member retires. Its client keeps working for the requests in progress.
process.once('SIGTERM', () => server.close(() => void member.close().then(() => process.exit(0))));

void followPrice();
await once(server.listen(0, '127.0.0.1'), 'listening');
console.log(`ready: http://127.0.0.1:${(server.address() as AddressInfo).port}`);
