/** Tests a closing connection whose client reads slowly. The clock is fake. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { encodeConnectRequest, NO_ZXID } from '@quorate/protocol/internal';
import type { ClientLink } from '@quorate/server';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { LINGER_MS } from '../src/net/limits.js';
import { type ListenOptions, listen, newLinks, newListenerShare } from '../src/server/clients/listen.js';

const SESSION = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: 20_000 };
const HANDSHAKE = encodeConnectRequest({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...SESSION });
const REPLY = Array.from({ length: 20_000 }, (_, line) => `${line}\n`.padStart(10)).join('');
const CUT = [{ address: '192.0.2.1' }, 'a reply was cut short, because its client reads too slowly'];

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** A socket that shows only whole writes as progress, and has no buffer of the kernel. */
class SlowSocket extends Duplex {
  received = '';
  #finishWrite: (() => void) | undefined;

  get bytesWritten(): number {
    return this.received.length + this.writableLength;
  }

  /** Lets the client take the write in progress. */
  takeWrite(): void {
    const finishWrite = this.#finishWrite;
    this.#finishWrite = undefined;
    finishWrite?.();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#finishWrite = () => {
      this.received += chunk.toString('latin1');
      done();
    };
  }
}

function newPort(options: ListenOptions = {}) {
  const links: ClientLink[] = [];
  const accept = (link: ClientLink) => {
    links.push(link);
    return { receive() {}, heard() {}, closed() {} };
  };
  const logger = { info() {}, warn: vi.fn(), error() {} };
  const begin = newLinks({ accept }, { words: () => REPLY }, newListenerShare({ ...options, logger }));

  async function open(opening: string | Uint8Array): Promise<SlowSocket> {
    const socket = new SlowSocket();
    onTestFinished(() => void socket.destroy());
    begin(socket, { address: '192.0.2.1', remotePort: 1, ids: [], socket });
    socket.push(opening);
    await nextTurn();
    await nextTurn();
    return socket;
  }

  async function openSession() {
    const socket = await open(HANDSHAKE);
    const link = links.at(-1) as ClientLink;
    return { socket, link, send: (path: string) => link.send({ kind: 'event', type: 1, state: 3, path, zxid: NO_ZXID }) };
  }

  return { open, openSession, warnings: logger.warn.mock.calls };
}

/** Takes one write of each socket just within the time, until all have ended. */
async function trickle(...sockets: SlowSocket[]): Promise<void> {
  while (sockets.some((socket) => !socket.destroyed && !socket.writableFinished)) {
    vi.advanceTimersByTime(LINGER_MS - 1);
    for (const socket of sockets) socket.takeWrite();
    await nextTurn();
  }
}

test("a client that goes on reading gets a word's whole reply, and is then closed without a warning", async () => {
  const { open, warnings } = newPort();
  const socket = await open('wchp');
  socket.takeWrite();
  expect(socket.received.length).toBeLessThan(REPLY.length / 10);
  await trickle(socket);
  expect(socket.received).toBe(REPLY);
  vi.advanceTimersByTime(1.2 * LINGER_MS);
  expect([socket.destroyed, warnings]).toEqual([true, []]);
});

test('a client that never reads is closed after five seconds although it sends, and the log says so', async () => {
  const { open, warnings } = newPort();
  const sockets = [await open('wchp'), await open('wchp')];
  vi.advanceTimersByTime(LINGER_MS - 1);
  for (const socket of sockets) socket.push('\n');
  await nextTurn();
  expect(sockets.map((socket) => socket.destroyed)).toEqual([false, false]);
  vi.advanceTimersByTime(1);
  expect([sockets.map((socket) => socket.destroyed), warnings]).toEqual([[true, true], [CUT]]);
});

test('a client that stops reading is closed about five seconds later', async () => {
  const { open, warnings } = newPort();
  const socket = await open('wchp');
  vi.advanceTimersByTime(LINGER_MS / 2);
  socket.takeWrite();
  vi.advanceTimersByTime(LINGER_MS);
  expect(socket.destroyed).toBe(false);
  vi.advanceTimersByTime(LINGER_MS / 5);
  expect([socket.destroyed, warnings]).toEqual([true, [CUT]]);
});

test('a session that the server closes gets its last replies while it reads', async () => {
  const { openSession, warnings } = newPort();
  const { socket, link, send } = await openSession();
  for (const path of ['/a', '/b', '/c', '/d', '/last']) {
    send(path);
    await nextTurn();
  }
  link.close();
  await trickle(socket);
  expect([socket.received.endsWith('/last'), warnings]).toEqual([true, []]);
});

test('the last replies of a closed session count toward the memory of the listener', async () => {
  const { openSession, warnings } = newPort({ linksBytesMax: REPLY.length / 2 });
  const { socket, link, send } = await openSession();
  send(REPLY);
  link.close();
  expect([socket.destroyed, warnings]).toEqual([true, [CUT]]);
});

test('a hundred slow readers stay within the memory, and a session that reads keeps its connection', async () => {
  const { open, openSession, warnings } = newPort({ linksBytesMax: 11.5 * REPLY.length });
  const session = await openSession();
  const readers: SlowSocket[] = [];
  while (readers.length < 100) readers.push(await open('wchp'));
  session.send(REPLY);
  expect([session.socket.destroyed, warnings]).toEqual([false, [CUT]]);
  await trickle(...readers);
  expect(readers.map(({ received }) => received === REPLY)).toEqual(readers.map((_, index) => index >= 90));
});

test('a reply that is sent no longer counts toward the memory', async () => {
  const { open } = newPort({ linksBytesMax: 1.5 * REPLY.length });
  const first = await open('wchp');
  await trickle(first);
  await open('wchp');
  expect(first.destroyed).toBe(false);
});

test('a listener closes at once while a client reads slowly, and leaves no timer', async () => {
  const listener = await listen({ accept: () => expect.unreachable() }, { port: 0, words: () => REPLY.repeat(100) });
  const client = connect(listener.port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void client.destroy());
  client.write('wchp');
  await once(client, 'readable');
  await listener.close();
  await nextTurn();
  await nextTurn();
  expect(vi.getTimerCount()).toBe(0);
});
