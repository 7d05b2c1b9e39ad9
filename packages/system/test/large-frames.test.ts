/** How large and small requests share the time of a listener. Only requests move the clock. */
import { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { encodeClientMessage, encodeConnectRequest, NO_ZXID, OpCode } from '@quorate/protocol/internal';
import type { ClientLink } from '@quorate/server';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { newLinks, newListenerShare } from '../src/server/clients/listen.js';
import { READ_MS_MAX } from '../src/server/clients/read-turns.js';
import { type LinkPort, originOf } from '../src/server/clients/stream-link.js';

const SESSION = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: 20_000 };
const HANDSHAKE = encodeConnectRequest({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...SESSION });
const SLOW_MS = 10 * READ_MS_MAX;
/** The body of a write to the root, without its data. */
const SMALL_BYTES = 21;
const LARGE_BYTES = 30_000;

const { setImmediate } = globalThis;
const upTo = (length: number): number[] => Array.from({ length }, (_, index) => index);

async function passTurns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((resolve) => setImmediate(resolve));
}

function write(xid: number, bodyBytes: number): Uint8Array {
  const data = new Uint8Array(bodyBytes - SMALL_BYTES);
  return encodeClientMessage({ kind: 'request', xid, request: { type: OpCode.setData, path: '/', data, version: -1 } });
}

const small = (xid: number): Uint8Array => write(xid, SMALL_BYTES);
const large = (xid: number): Uint8Array => write(xid, LARGE_BYTES);
const malformed = (xid: number): Uint8Array => large(xid).fill(0x7f, 12);

/** Opens links to a server that needs `costMs` for each request, and notes their xids. */
async function openLinks(count: number, costMs: number | ((xid: number) => number)) {
  let nowMs = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const handled: number[] = [];
  const server = { onRequest(_link: ClientLink): void {}, mayDecode: (_link: ClientLink): boolean => true };
  const accept = (link: ClientLink): LinkPort => ({
    receive(message) {
      if (message.kind === 'connect') return;
      nowMs += typeof costMs === 'number' ? costMs : costMs(message.xid);
      handled.push(message.xid);
      server.onRequest(link);
    },
    mayDecode: () => server.mayDecode(link),
    heard() {},
    closed() {},
  });
  const begin = newLinks({ accept }, {}, newListenerShare({}));
  const streams = upTo(count).map(() => new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() }));
  onTestFinished(() => {
    now.mockRestore();
    for (const stream of streams) stream.destroy();
  });
  for (const stream of streams) {
    begin(stream, originOf(new Socket()));
    stream.push(HANDSHAKE);
  }
  await passTurns(2);
  return { server, handled, streams, send: (client: number, ...frames: Uint8Array[]) => streams[client]?.push(Buffer.concat(frames)) };
}

test.each([
  ['refused', large, true],
  ['malformed', malformed, false],
  ['sound', large, false],
])('a small request waits only for the large ones before it, which are %s', async (_, frameOf, isRefused) => {
  const { server, handled, send } = await openLinks(61, SLOW_MS);
  if (isRefused) server.onRequest = (link) => link.close();
  for (const client of upTo(30)) send(client, frameOf(client));
  send(30, small(30));
  for (const client of upTo(61).slice(31)) send(client, frameOf(client));
  await passTurns(61);
  expect(handled).toEqual(upTo(61));
});

test('a burst of large writes is not slower per byte than one of small writes, beside slow large requests', async () => {
  const [BURST_BYTES, CHUNK_BYTES, OTHERS, OWN_XID] = [600_000, 64 * 1024, 5, 1_000];
  const { handled, send } = await openLinks(OTHERS + 1, (xid) => (xid === OWN_XID ? 0 : SLOW_MS));
  for (const client of upTo(OTHERS)) send(client, ...upTo(200).map(large));

  /** Returns the number of the others' requests that pass during the burst. */
  async function othersDuring(writeBytes: number): Promise<number> {
    const writes = upTo(BURST_BYTES / writeBytes).map(() => write(OWN_XID, writeBytes));
    const burst = Buffer.concat(writes);
    handled.length = 0;
    // A socket delivers only a few large frames at a time.
    for (let at = 0; at < burst.length; at += CHUNK_BYTES) send(OTHERS, burst.subarray(at, at + CHUNK_BYTES));
    while (handled.filter((xid) => xid === OWN_XID).length < writes.length) await passTurns(1);
    return handled.lastIndexOf(OWN_XID) + 1 - writes.length;
  }

  const [duringSmall, duringLarge] = [await othersDuring(12_000), await othersDuring(LARGE_BYTES)];
  // The bursts can begin at different places of a round.
  expect(duringLarge).toBeLessThanOrEqual(duringSmall + OTHERS);
  expect(duringLarge).toBeGreaterThan(0);
});

describe('large requests', () => {
  test('do not wait while the turn has time', async () => {
    const { handled, send } = await openLinks(10, READ_MS_MAX / 32);
    for (const client of upTo(10)) send(client, large(2 * client), large(2 * client + 1));
    expect(handled).toEqual(upTo(20));
  });

  test('use all the time of each turn', async () => {
    const { handled, send } = await openLinks(10, READ_MS_MAX / 8);
    for (const client of upTo(10)) send(client, ...upTo(8).map(large));
    await passTurns(10);
    expect(handled).toHaveLength(80);
  });

  test('keep their places among the small ones of their session', async () => {
    const { handled, send } = await openLinks(3, SLOW_MS);
    for (const xid of upTo(30)) send(xid % 3, xid % 2 === 0 ? large(xid) : small(xid));
    await passTurns(30);
    const bySession = (a: number, b: number): number => (a % 3) - (b % 3);
    expect(handled.toSorted(bySession)).toEqual(upTo(30).toSorted(bySession));
  });

  test.each([
    ['small', small],
    ['large', large],
  ])('wait for one round of the clients that send many %s ones', async (_, frameOf) => {
    const { handled, send } = await openLinks(6, SLOW_MS);
    for (const client of upTo(5)) send(client, ...upTo(20).map(frameOf));
    send(5, large(100));
    await passTurns(10);
    expect(handled.slice(0, 7)).toContain(100);
  });

  test('pass in one turn if they are quick, although those of other clients are slow', async () => {
    const { handled, send } = await openLinks(6, (xid) => (xid < 100 ? SLOW_MS : 0));
    const quick = upTo(10).map((index) => 100 + index);
    for (const client of upTo(5)) send(client, ...upTo(20).map(large));
    send(5, ...quick.map(large));
    await passTurns(20);
    expect(handled.slice(handled.indexOf(100)).slice(0, 10)).toEqual(quick);
  });

  test('take turns if the server has room for only one', async () => {
    const { server, handled, send } = await openLinks(4, SLOW_MS);
    const paused: ClientLink[] = [];
    let answered = 0;
    server.mayDecode = (link) => {
      if (handled.length === answered) return true;
      link.pause?.();
      paused.push(link);
      return false;
    };
    for (const client of upTo(4)) send(client, large(client));
    while (answered < 12) {
      await passTurns(3);
      const client = handled[answered++] as number;
      for (const link of paused.splice(0)) link.resume?.();
      send(client, large(client));
    }
    expect(handled.slice(0, 12)).toEqual(upTo(12).map((index) => index % 4));
  });

  test('are dropped with their connections, and then delay no other', async () => {
    const { handled, streams, send } = await openLinks(10, SLOW_MS);
    for (const client of upTo(10)) send(client, large(client));
    await passTurns(1);
    for (const stream of streams.slice(0, -1)) stream.destroy();
    await passTurns(2);
    expect(handled).toEqual([0, 1, 9]);
  });

  test('go on under fake timers that nobody moves', async () => {
    const { handled, send } = await openLinks(10, SLOW_MS);
    vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval', 'setImmediate'] });
    onTestFinished(() => void vi.useRealTimers());
    for (const client of upTo(10)) send(client, large(client));
    await passTurns(10);
    expect(handled).toEqual(upTo(10));
  });
});
