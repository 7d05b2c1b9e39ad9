/** A worker whose disk thread opens a file, and becomes idle. It posts whether the file is open. */
import { once } from 'node:events';
import { fstatSync } from 'node:fs';
import { parentPort, type Worker } from 'node:worker_threads';
import { DiskThreads } from '../../src/store/disk-threads.js';

const started = once(process, 'worker');
const descriptor = await new Promise((resolve) =>
  new DiskThreads().run({ name: 'open', args: [process.execPath, 'r'] }, (_, opened) => resolve(opened)),
);
const [thread] = (await started) as [Worker];
thread.emit('message', 'idle');
// An ending thread keeps this worker alive until it has closed its files.
process.once('beforeExit', () => parentPort?.postMessage(fstatSync(descriptor as number).isFile()));
