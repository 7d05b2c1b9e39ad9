// Holders end in other ways than by a kill. Each time, the lock must pass on long before a session
// would expire. A holder that only blocks its event loop keeps the lock.
import cluster from 'node:cluster';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { openCoordinator } from 'quorate/service';

const logger = { info() {}, warn() {}, error() {} };
const open = () => openCoordinator('file:holders', { sessionTimeoutMs: 120_000, logger });

if (cluster.isPrimary && isMainThread) await observe();
else await hold();

async function observe() {
  const host = cluster.fork({ LOCK: 'host' });
  await once(host, 'message');
  const coordinator = await open();
  const blocked = cluster.fork({ LOCK: 'blocked' });
  const thread = new Worker(new URL(import.meta.url), { env: { LOCK: 'thread' } });
  await Promise.all([once(blocked, 'message'), once(thread, 'message')]);
  const take = (/** @type {string} */ name) => coordinator.locks.request(name, () => console.log(name));
  const last = take('blocked');
  host.send('exit');
  await take('host');
  await thread.terminate();
  await take('thread');
  // The new host has had no answer from the blocked process. It waits 2 s for one that has ended.
  await sleep(3_000);
  console.log('kill');
  blocked.process.kill();
  await last;
  await coordinator.close();
}

async function hold() {
  const name = process.env.LOCK ?? '';
  await (await open()).locks.request(name, async () => {
    if (parentPort !== null) parentPort.postMessage('held');
    else await new Promise((sent) => process.send?.('held', sent));
    if (name === 'blocked') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    await (parentPort === null ? once(process, 'message') : once(parentPort, 'message'));
    process.exit();
  });
}
