import { CreateMode, Ensemble } from 'quorate';

const ensemble = await Ensemble.start();
const client = await ensemble.connect();
await client.create('/config', 'v0');
const [, created, { stat }] = await client
  .transaction()
  .check('/config', 0)
  .create('/config/history-', 'v0', { mode: CreateMode.PERSISTENT_SEQUENTIAL })
  .setData('/config', 'v1', 0)
  .commit();
console.log(created.path, stat.version); // → /config/history-0000000000 1
const { path } = await client.create('/config/mine-', '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL, protected: true });
console.log(path.replace(/[0-9a-f]{32}/, '…')); // → /config/_c_…-mine-0000000001
await ensemble.close();

export {};
