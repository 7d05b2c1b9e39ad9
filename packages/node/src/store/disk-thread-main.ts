/**
 * The program of a disk thread. `npm run generate` turns it and its imports into the string in
 * generated-disk-thread.ts, which no bundler or minifier changes, and which needs no loader.
 */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { Cell, type Message, type PackedCall, type Reply, type SharedMemory, State } from './disk-thread-protocol.js';
import { type CallError, callHere, type FileCall } from './file-call.js';

/** The time without a call after which a thread says that it is idle. */
const IDLE_MS = 10_000;

const { cells, text, data } = workerData as SharedMemory;
const json = Buffer.from(text.buffer);

post('ready');
for (;;) {
  if (Atomics.load(cells, Cell.STATE) === State.IN_CALL) send(replyTo(readCall()));
  else if (Atomics.wait(cells, Cell.STATE, State.FREE, IDLE_MS) === 'timed-out') post('idle');
}

function readCall(): FileCall {
  const [name, args, length, samples, flushes]: PackedCall = JSON.parse(json.toString('utf8', 0, cells[Cell.TEXT_BYTES]));
  return { name, args, bytes: length === null ? undefined : data.subarray(0, length), samples: samples ?? undefined, flushes };
}

function replyTo(call: FileCall): Reply {
  try {
    return { result: callHere(call) };
  } catch (thrown) {
    // The clone of an error would lack its code.
    const error = thrown as CallError;
    return { error: { ...error, message: error.message } };
  }
}

function send(reply: Reply): void {
  Atomics.store(cells, Cell.STATE, State.FREE);
  post(typeof reply.result === 'number' ? reply.result : reply);
}

function post(message: Message): void {
  (parentPort as MessagePort).postMessage(message);
}
