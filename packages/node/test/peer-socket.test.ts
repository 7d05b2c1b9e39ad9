import { PassThrough } from 'node:stream';
import { expect, test, vi } from 'vitest';
import { silent } from '../src/logging/logger.js';
import { PeerSocket } from '../src/net/peers/peer-socket.js';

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
