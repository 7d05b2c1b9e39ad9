/** A socket whose peer ends while a write to it is stuck. The checks on Bun have real ones. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { streamConnector } from '@quorate/connect/internal';
import { describe, expect, onTestFinished, test } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { connectLocal, listenLocal } from '../src/net/local/local-socket.js';
import { PeerSocket } from '../src/net/peers/peer-socket.js';
import { originOf, StreamLink } from '../src/server/clients/stream-link.js';
import { linkShare } from './support/link-share.js';
import { pretendBun } from './support/pretend-bun.js';

const LIMITS = { handshakeTimeoutMs: 60_000, outboxBytesMax: 1_000 };
const QUIET = { onOpen() {}, onMessage() {}, onClose() {}, receive() {}, heard() {}, closed() {} };

const USERS: Record<string, (socket: Socket) => unknown> = {
  'a client': (socket) => streamConnector(() => socket).connect(0, QUIET),
  'a server': (socket) => new StreamLink(socket, () => QUIET, LIMITS, linkShare(1_000), originOf(socket)),
  'a peer': (socket) => new PeerSocket().carry(socket),
};

/** Begins a write that is stuck, and lets the peer end. Returns true if that closes the socket. */
async function closesAtEnd(socket: Socket, endPeer: () => unknown = () => socket.push(null)): Promise<boolean> {
  socket._write = () => {};
  socket.write('stuck');
  endPeer();
  await once(socket.resume(), 'end');
  const { destroyed } = socket;
  socket.destroy();
  return destroyed;
}

describe.each([
  ['1.3.14', true],
  ['1.4.0', false],
])('on Bun %s, it is closed: %s', (version, isClosed) => {
  test.each(Object.entries(USERS))('by %s', async (_, use) => {
    pretendBun(version);
    const socket = new Socket();
    use(socket);
    expect(await closesAtEnd(socket)).toBe(isClosed);
  });

  test.runIf(IS_POSIX)('by a local listener', async () => {
    pretendBun(version);
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    let accept!: (socket: Socket) => void;
    const accepted = new Promise<Socket>((resolve) => (accept = resolve));
    const listener = await listenLocal(join(folder, 's'), accept);
    onTestFinished(() => listener.close());
    const peer = connectLocal(join(folder, 's'));
    expect(await closesAtEnd(await accepted, () => peer.destroy())).toBe(isClosed);
  });
});

test('on Bun 1.3, a client that ends its side after a four-letter word still gets the answer', async () => {
  pretendBun('1.3.14');
  const socket = new Socket();
  socket._write = () => {};
  new StreamLink(socket, () => QUIET, LIMITS, { ...linkShare(1_000), answerWord: () => 'imok' }, originOf(socket));
  socket.push('ruok');
  expect(await closesAtEnd(socket)).toBe(false);
});
