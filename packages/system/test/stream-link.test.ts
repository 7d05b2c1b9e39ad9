/** Tests how a link takes turns, and what it does between `destroy` and its socket's 'close'. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { EncodedList, encodeClientMessage, encodeConnectRequest, NO_ZXID, OpCode, type ServerMessage } from '@quorate/protocol/internal';
import { describe, expect, onTestFinished, test } from 'vitest';
import { bytesCopiedBy } from '../../../checks/harness/copied-bytes.ts';
import { ANSWER_BYTES_PER_TURN, REQUESTS_PER_CHECK } from '../src/server/clients/limits.js';
import { type LinkPort, type LinkShare, originOf, StreamLink } from '../src/server/clients/stream-link.js';
import { linkShare } from './support/link-share.js';

const MB = 1_000_000;
const LIMITS = { handshakeTimeoutMs: 60_000, outboxBytesMax: 100 * MB };
const SESSION = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: 20_000 };
const HANDSHAKE = encodeConnectRequest({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...SESSION });
const REQUEST = encodeClientMessage({ kind: 'request', xid: 1, request: { type: OpCode.sync, path: '/' } });

/** Opens a link on loopback, to a client that never reads. */
async function openLink(share: LinkShare, receive: LinkPort['receive'] = () => {}) {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1').on('error', () => {});
  const [socket] = (await once(listener, 'connection')) as [Socket];
  listener.close();
  onTestFinished(() => void client.destroy());
  const link = new StreamLink(socket, () => ({ receive, heard: () => {}, closed: () => {} }), LIMITS, share, originOf(socket));
  return { link, client, socket, closed: new Promise((resolve) => socket.on('close', resolve)) };
}

test('a link that is disconnected at the memory limit causes no other disconnection', async () => {
  // A message of 20 MB is too large for the kernel's buffers, so the link has to hold it.
  const message: ServerMessage = { kind: 'event', type: 1, state: 3, path: '/'.padEnd(20 * MB, 'a'), zxid: NO_ZXID };
  const share = linkShare(50 * MB);
  const [first, second] = [await openLink(share), await openLink(share)];
  first.link.send(message);
  await nextTurn();
  first.link.send(message);
  await nextTurn();
  second.link.send(message);
  second.link.send(message);
  await first.closed;
  expect(second.socket.destroyed).toBe(false);
});

test('lists that are sent without a copy count against the outbox of a client that does not read', async () => {
  const list = Object.assign(new EncodedList(1, [new Uint8Array(20 * MB)]), { type: OpCode.getChildren });
  const { link, socket } = await openLink(linkShare(1_000 * MB));
  const fates = Array.from({ length: LIMITS.outboxBytesMax / list.bytes }, (_, xid) => {
    link.send({ kind: 'reply', xid, zxid: NO_ZXID, err: 0, response: list });
    return socket.destroyed;
  });
  expect(fates).toEqual([false, false, false, false, true]);
});

test('a destroyed link drops the requests that it has not handled yet', async () => {
  const kinds: string[] = [];
  const { link, client, closed } = await openLink(linkShare(MB), ({ kind }) => {
    kinds.push(kind);
    link.destroy();
  });
  client.write(Buffer.concat([HANDSHAKE, REQUEST]));
  await closed;
  expect(kinds).toEqual(['connect']);
});

test('a link does not copy a request that arrives in one chunk', async () => {
  const kinds: string[] = [];
  const { socket } = await openLink(linkShare(MB), ({ kind }) => kinds.push(kind));
  const data = new Uint8Array(50_000);
  const chunk = encodeClientMessage({ kind: 'request', xid: 1, request: { type: OpCode.setData, path: '/', data, version: -1 } });
  socket.emit('data', HANDSHAKE);
  expect(bytesCopiedBy(() => socket.emit('data', chunk))).toBeLessThan(data.length);
  expect(kinds).toEqual(['connect', 'request']);
});

test('a word that waits for its turn is answered, also if its client has ended its side', async () => {
  const waiting: (() => void)[] = [];
  const wordTurns = { isOver: true, wait: (answer: () => void) => void waiting.push(answer) };
  const { client, socket } = await openLink({ ...linkShare(MB), wordTurns, answerWord: () => 'imok' });
  client.end('ruok');
  await once(socket, 'end');
  await nextTurn();
  waiting[0]?.();
  expect((await client.toArray()).join()).toBe('imok');
});

describe('a client that sends many requests at once lets the others go first', () => {
  const FRAMES = 4 * REQUESTS_PER_CHECK;

  /** Gives a link all frames in one chunk. Returns how many it had handled when it first waited. */
  async function handledBeforeWaiting({ turnEndsAfter = Infinity, lateAfter = Infinity, answerBytes = 0 }): Promise<number | undefined> {
    let handled = 0;
    const waiting: (() => void)[] = [];
    const turns = { isOver: turnEndsAfter === 0, isLate: false, wait: (resume: () => void) => void waiting.push(resume) };
    const receive = (): void => {
      if (++handled === turnEndsAfter) turns.isOver = true;
      turns.isLate = handled === lateAfter;
      if (handled === 1) link.send({ kind: 'event', type: 1, state: 3, path: '/'.padEnd(answerBytes, 'a'), zxid: NO_ZXID });
    };
    const stream = new Duplex({ read() {}, write: (_chunk, _encoding, done) => void setImmediate(done) });
    const port = { receive, heard() {}, closed() {} };
    const link = new StreamLink(stream, () => port, LIMITS, { ...linkShare(100 * MB), turns }, originOf(new Socket()));
    onTestFinished(() => link.destroy());
    stream.push(Buffer.concat([HANDSHAKE, ...Array.from({ length: FRAMES - 1 }, () => REQUEST)]));
    await nextTurn();
    const before = waiting.length > 0 ? handled : undefined;
    turns.isOver = false;
    for (const resume of waiting) resume();
    expect(handled).toBe(FRAMES);
    return before;
  }

  test('if the turn is over when they arrive', async () => {
    expect(await handledBeforeWaiting({ turnEndsAfter: 0 })).toBe(0);
  });

  test('if the turn ends among them', async () => {
    expect(await handledBeforeWaiting({ turnEndsAfter: 1 })).toBe(REQUESTS_PER_CHECK);
  });

  test('at once if a request has used up the time', async () => {
    expect(await handledBeforeWaiting({ lateAfter: 3 })).toBe(3);
  });

  test('after a large answer', async () => {
    expect(await handledBeforeWaiting({ answerBytes: ANSWER_BYTES_PER_TURN })).toBe(1);
  });

  test('and not otherwise', async () => {
    expect(await handledBeforeWaiting({})).toBeUndefined();
  });
});
