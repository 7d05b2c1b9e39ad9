/** Replaces every server of a running ensemble. The client follows, and keeps its session. */
import { CreateMode, Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();
await client.create('/mine', 'still here', { mode: CreateMode.EPHEMERAL });

for (const old of ensemble.config.voters) {
  const added = await ensemble.add();
  await ensemble.remove(old);
  console.log(`server ${added} has replaced server ${old}: the voters are ${ensemble.config.voters.join(', ')}`);
}

console.log(`the ephemeral znode is ${(await client.getData('/mine')).data.toString()}`);
await ensemble.close();
