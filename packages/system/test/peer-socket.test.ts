import { Socket } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { silent } from '../src/logging/logger.js';
import { PEER_ROOM_BYTES } from '../src/net/limits.js';
import { PeerSocket } from '../src/net/peers/peer-socket.js';

/** Returns a stream whose socket completes a write only when `complete` is called. */
function slowPeer() {
  const written: Buffer[] = [];
  const unfinished: (() => void)[] = [];
  const socket = new Duplex({
    read() {},
    write(chunk, _encoding, done) {
      written.push(chunk);
      unfinished.push(done);
    },
  });
  const peer = new PeerSocket();
  peer.carry(socket);
  return { peer, written, complete: () => unfinished.shift()?.() };
}

test('the small messages of a turn go out in one write', async () => {
  const { peer, written } = slowPeer();
  for (const byte of [1, 2, 3]) peer.send(Uint8Array.of(byte));
  await nextTurn();
  expect(written).toEqual([Buffer.of(1, 2, 3)]);
});

test('large pieces reach a socket without a copy, in one call with the small ones around them', async () => {
  const calls: Buffer[][] = [];
  const socket = new Socket();
  socket._write = (chunk) => calls.push([chunk]);
  socket._writev = (writes) => calls.push(writes.map(({ chunk }) => chunk));
  const peer = new PeerSocket();
  peer.carry(socket);
  const pieces = [1, 2, 10_000, 4, 100_000, 4].map((size) => Buffer.alloc(size));
  for (const piece of pieces) peer.send(piece);
  await nextTurn();
  expect(calls.map((call) => call.map(({ length }) => length))).toEqual([[3, 10_000, 4, 100_000, 4]]);
  expect(calls[0]?.[1]).toBe(pieces[2]);
  peer.destroy();
});

test('bytes of any size keep their order, and every wait for room ends', async () => {
  const sizes = [1, 1_000, 20_000, 40_000, PEER_ROOM_BYTES - 1, PEER_ROOM_BYTES];
  const step = fc.constantFrom<number | 'wait' | 'turn' | 'complete'>(...sizes, 'wait', 'turn', 'complete');
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), async (steps) => {
      const { peer, written, complete } = slowPeer();
      const sent: Buffer[] = [];
      const ready = vi.fn();
      for (const one of steps) {
        if (one === 'wait') peer.awaitRoom(ready);
        else if (one === 'turn') await nextTurn();
        else if (one === 'complete') complete();
        else {
          const bytes = Buffer.alloc(one, sent.length);
          sent.push(bytes);
          peer.send(bytes);
        }
      }
      await nextTurn();
      sent.forEach(complete);
      expect(Buffer.concat(written).equals(Buffer.concat(sent))).toBe(true);
      expect(ready).toHaveBeenCalledTimes(steps.filter((one) => one === 'wait').length);
    }),
    { numRuns: 200 },
  );
});

test.each([500, 20_000])('a wait for room ends after many writes of %i bytes, each in a turn of its own', async (size) => {
  const { peer, complete } = slowPeer();
  const writes = Math.ceil(PEER_ROOM_BYTES / size) + 1;
  for (let i = 0; i < writes; i++) {
    peer.send(new Uint8Array(size));
    await nextTurn();
  }
  const ready = vi.fn();
  peer.awaitRoom(ready);
  await nextTurn();
  expect(ready).not.toHaveBeenCalled();
  for (let i = 0; i < writes; i++) complete();
  expect(ready).toHaveBeenCalledOnce();
});

test('a peer that leaves 64 MiB unread is cut off, and the log says so once', () => {
  const warn = vi.fn();
  const stalled = new PassThrough({ transform() {} });
  const peer = new PeerSocket(undefined, { ...silent, warn });
  const mebibyte = new Uint8Array(1024 * 1024);
  peer.carry(stalled);
  for (let sent = 0; sent < 64; sent++) peer.send(mebibyte);
  expect(stalled.destroyed).toBe(false);
  for (let sent = 0; sent < 3; sent++) peer.send(mebibyte);
  expect(stalled.destroyed).toBe(true);
  expect(warn.mock.calls).toEqual([[expect.anything(), expect.stringContaining('reads too slowly')]]);
});
