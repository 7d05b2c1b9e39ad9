/**
 * The program of a disk thread. `npm run generate` turns it and its imports into the string in
 * generated-disk-thread.ts, which no bundler or minifier changes, and which needs no loader.
 */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { type Message, type Reply, SharedCall, type SharedMemory, State } from './disk-thread-protocol.js';
import { type CallError, callHere, type FileCall } from './file-call.js';

/** The time without a call after which a thread says that it is idle. */
const IDLE_MS = 10_000;

const { state, call: memory } = workerData as SharedMemory;
const shared = new SharedCall(memory);

post('ready');
for (;;) {
  if (Atomics.load(state, 0) === State.IN_CALL) send(replyTo(shared.unpack()));
  else if (Atomics.wait(state, 0, State.FREE, IDLE_MS) === 'timed-out') post('idle');
}

function replyTo(call: FileCall): Reply | number {
  try {
    const result = callHere(call);
    return typeof result === 'number' ? result : { result };
  } catch (thrown) {
    // The clone of an error would lack its code.
    const error = thrown as CallError;
    return { error: { ...error, message: error.message } };
  }
}

function send(reply: Reply | number): void {
  Atomics.store(state, 0, State.FREE);
  post(reply);
}

function post(message: Message): void {
  (parentPort as MessagePort).postMessage(message);
}
