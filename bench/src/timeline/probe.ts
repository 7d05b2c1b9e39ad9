/**
 * Records when a server uses its sockets and files. It is loaded with `node --import` and wraps
 * Node's own functions, so it measures any build of the command without changing it.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';
import threads from 'node:worker_threads';
import { MARKS_FILE, type Mark, type MarkName, type MessageName, nowUs } from './marks.js';

/** The layout of a peer's packet (packages/zab/src/wire/zookeeper/zookeeper-packet.ts). */
const PACKET = { type: 0x5152, lengthAt: 12, codeAt: 16, counterAt: 24, overheadBytes: 20 };
const MESSAGES: Readonly<Record<number, MessageName>> = { 1: 'REQUEST', 2: 'PROPOSAL', 3: 'ACK', 4: 'COMMIT' };
/** The size of a segment's note. Notes are not recorded. */
const NOTE_BYTES = 32;

type Method = (...args: unknown[]) => unknown;

const marks: Mark[] = [];

function mark(name: MarkName, counter?: number): void {
  marks.push({ name, atUs: nowUs(), counter });
}

function markMessages(verb: 'read' | 'send', bytes: unknown): void {
  if (!Buffer.isBuffer(bytes) || bytes.length < PACKET.overheadBytes) return;
  if (bytes.readInt32BE(0) !== PACKET.type) return mark(`${verb} client`);
  for (let at = 0; at + PACKET.counterAt + 4 <= bytes.length; at += PACKET.overheadBytes + bytes.readUInt32BE(at + PACKET.lengthAt)) {
    const name = MESSAGES[bytes.readInt32BE(at + PACKET.codeAt)];
    if (name !== undefined) mark(`${verb} ${name}`, name === 'REQUEST' ? undefined : bytes.readUInt32BE(at + PACKET.counterAt));
  }
}

function watchSockets(method: string, onCall: (argument: unknown) => void): void {
  const original = Reflect.get(Socket.prototype, method) as Method;
  Reflect.set(Socket.prototype, method, function (this: Socket, ...args: unknown[]) {
    onCall(args[0]);
    return original.apply(this, args);
  });
}

/** Records the beginning and the end of a function of `fs`, with or without a callback. */
function watchFiles(method: string, name: 'write' | 'flush'): void {
  const original = Reflect.get(fs, method) as Method;
  Reflect.set(fs, method, (...args: unknown[]) => {
    if (args[3] === NOTE_BYTES) return original(...args);
    mark(`begin ${name}`);
    if (method.endsWith('Sync')) {
      const result = original(...args);
      mark(`end ${name}`);
      return result;
    }
    const callback = args.pop() as Method;
    return original(...args, (error: unknown, result: unknown) => {
      mark(`end ${name}`);
      callback(error, result);
    });
  });
}

/** The code that records the calls of a disk thread. */
const THREAD_PROBE = `for (const [method, name] of [['writeSync', 'write'], ['fdatasyncSync', 'flush']]) {
  const [fs, { probe }] = [require('node:fs'), require('node:worker_threads').workerData];
  const original = fs[method];
  const nowUs = () => Number(process.hrtime.bigint()) / 1e3;
  fs[method] = (...args) => {
    const [beginUs, result] = [nowUs(), original(...args)];
    if (args[3] !== ${NOTE_BYTES}) probe.postMessage([{ name: 'begin ' + name, atUs: beginUs }, { name: 'end ' + name, atUs: nowUs() }]);
    return result;
  };
}`;

threads.Worker = class extends threads.Worker {
  constructor(code: string | URL, options?: threads.WorkerOptions) {
    const { port1, port2: probe } = new threads.MessageChannel();
    super(THREAD_PROBE + code, { ...options, workerData: { ...options?.workerData, probe }, transferList: [probe] });
    port1.on('message', (made: Mark[]) => marks.push(...made)).unref();
  }
};

watchSockets('push', (chunk) => markMessages('read', chunk));
watchSockets('_write', (chunk) => markMessages('send', chunk));
watchSockets('_writev', (writes) => {
  for (const { chunk } of writes as { readonly chunk: unknown }[]) markMessages('send', chunk);
});
for (const suffix of ['', 'Sync']) {
  watchFiles(`write${suffix}`, 'write');
  watchFiles(`fdatasync${suffix}`, 'flush');
}
syncBuiltinESMExports();
process.on('exit', () => fs.writeFileSync(MARKS_FILE, JSON.stringify(marks.sort((a, b) => a.atUs - b.atUs))));
