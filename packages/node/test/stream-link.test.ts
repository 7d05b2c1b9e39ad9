/** Tests a link in the short time between its `destroy` and the 'close' event of its socket. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { encodeClientMessage, encodeConnectRequest, NO_ZXID, OpCode, type ServerMessage } from '@quorate/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { type LinkPort, type LinkShare, originOf, StreamLink } from '../src/server/clients/stream-link.js';
import { linkShare } from './support/link-share.js';

const MB = 1_000_000;

/** Opens a link on loopback, to a client that never reads. */
async function openLink(share: LinkShare, receive: LinkPort['receive'] = () => {}) {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1').on('error', () => {});
  const [socket] = (await once(listener, 'connection')) as [Socket];
  listener.close();
  onTestFinished(() => void client.destroy());
  const limits = { handshakeTimeoutMs: 60_000, outboxBytesMax: 100 * MB };
  const link = new StreamLink(socket, () => ({ receive, heard: () => {}, closed: () => {} }), limits, share, originOf(socket));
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

test('a destroyed link drops the requests that it has not handled yet', async () => {
  const kinds: string[] = [];
  const { link, client, closed } = await openLink(linkShare(MB), ({ kind }) => {
    kinds.push(kind);
    link.destroy();
  });
  const session = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: 20_000 };
  const handshake = encodeConnectRequest({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...session });
  client.write(Buffer.concat([handshake, encodeClientMessage({ kind: 'request', xid: 1, request: { type: OpCode.sync, path: '/' } })]));
  await closed;
  expect(kinds).toEqual(['connect']);
});
