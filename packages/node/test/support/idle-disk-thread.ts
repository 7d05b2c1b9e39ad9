/**
 * A worker that closes a file while the disk thread that has opened it waits for a named pipe.
 * Then it ends that thread. It fails if a file is closed behind its back.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { type Worker, workerData } from 'node:worker_threads';
import type { CallName } from '@quorate/system/internal';
import { DiskThreads } from '@quorate/system/internal';

const pipe: string = workerData;
const threads = new DiskThreads();
const call = (name: CallName, ...args: unknown[]): Promise<unknown> =>
  new Promise((resolve, reject) => threads.run({ name, args }, (error, result) => (error ? reject(error) : resolve(result))));

const started = once(process, 'worker');
const descriptor = await call('open', process.execPath, 'r');
const [opener] = (await started) as [Worker];
const ended = once(opener, 'exit');
opener.emit('message', 'idle');

const reading = call('readFile', pipe, 'utf8');
// A second thread starts for this call, and is then free for the close.
await call('fstat', descriptor);
const closing = call('close', descriptor);
writeFileSync(pipe, '');
await Promise.all([reading, closing]);
assert.notEqual(opener.threadId, -1, 'the thread has ended while its file was open');

// One of these files gets the number of the closed one.
const others = Array.from({ length: 20 }, () => openSync(process.execPath, 'r'));
opener.emit('message', 'idle');
await ended;
for (const other of others) closeSync(other);
