// Three replicas count, start again from their directories, and then from a backup.
import { defineMachine } from 'quorate/machine';
import { startMachine } from 'quorate/node';

const peers = Object.fromEntries(process.argv.slice(2).map((port, index) => [index + 1, `127.0.0.1:${port}`]));
const counter = defineMachine({ name: 'count', initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
const logger = { info() {}, warn() {}, error: console.error };

for (const { folder, ...options } of [{ folder: 'count' }, { folder: 'count' }, { folder: 'restored', restore: 'count.backup' }]) {
  const start = (/** @type {number} */ sid) =>
    startMachine(counter, { sid, dataDir: `${folder}-${sid}`, peers, snapshotEvery: 8, logger, ...options });
  const replicas = await Promise.all([start(1), start(2), start(3)]);
  for (let round = 0; round < 3; round++) await Promise.all(replicas.map((replica) => replica.submit('add')));
  console.log(await replicas[0].read((state) => state.n));
  await replicas[0].backup('count.backup');
  await Promise.all(replicas.map((replica) => replica.close()));
}
