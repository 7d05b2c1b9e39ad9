/** How large and small replies share the time of a listener. Only writes move the clock. */
import { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ErrorCode, type EventMessage, EventType, KeeperState, NO_ZXID, OpCode, Xid } from '@quorate/protocol/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FLUSH_MS_MAX } from '../src/server/clients/flush-scheduler.js';
import { ANSWER_BYTES_PER_TURN, HANDSHAKE_TIMEOUT_MS, LINKS_BYTES_MAX, OUTBOX_BYTES_MAX } from '../src/server/clients/limits.js';
import { originOf, StreamLink } from '../src/server/clients/stream-link.js';
import { linkShare } from './support/link-share.js';

const LIMITS = { handshakeTimeoutMs: HANDSHAKE_TIMEOUT_MS, outboxBytesMax: OUTBOX_BYTES_MAX };
const SMALL = 10;
const LARGE = 2 * ANSWER_BYTES_PER_TURN;
/** The clients of one kind. Their writes take many turns. */
const CROWD = 200;

/** Returns links on which each write outlasts a turn, and notes the client of each write. */
function openLinks(count: number) {
  let nowMs = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const share = linkShare(LINKS_BYTES_MAX);
  const writes: { client: number; bytes: Buffer }[] = [];
  const links = Array.from({ length: count }, (_, client) => {
    const stream = new Duplex({
      read() {},
      write(bytes, _encoding, done) {
        nowMs += FLUSH_MS_MAX + 1;
        writes.push({ client, bytes });
        done();
      },
    });
    return new StreamLink(stream, () => expect.unreachable(), LIMITS, share, originOf(new Socket()));
  });
  onTestFinished(() => {
    now.mockRestore();
    for (const link of links) link.destroy();
  });
  const reply = (client: number, length: number, xid = 1): void =>
    links[client]?.send({
      kind: 'reply',
      xid,
      zxid: NO_ZXID,
      err: ErrorCode.OK,
      response: { type: OpCode.sync, path: 'x'.repeat(length) },
    });
  /** Gives each client of the crowd a reply, and lets the first writes happen. */
  const replyToCrowd = (length: number): Promise<void> => {
    for (let client = 0; client < CROWD; client++) reply(client, length);
    return nextTurn();
  };
  const untilWritten = async (total: number): Promise<void> => {
    for (let turn = 0; turn < total && writes.length < total; turn++) await nextTurn();
    expect(writes).toHaveLength(total);
  };
  return { links, writes, reply, replyToCrowd, untilWritten };
}

function eventOf(length: number): EventMessage {
  return { kind: 'event', type: EventType.nodeDataChanged, state: KeeperState.syncConnected, path: '/'.repeat(length), zxid: NO_ZXID };
}

function xidsOf(bytes: Buffer): number[] {
  const xids: number[] = [];
  for (let at = 0; at < bytes.length; at += 4 + bytes.readInt32BE(at)) xids.push(bytes.readInt32BE(at + 4));
  return xids;
}

test('a small reply does not wait for the large ones of other clients, even if they have had events', async () => {
  const { links, writes, reply, replyToCrowd, untilWritten } = openLinks(CROWD + 1);
  for (const link of links) link.send(eventOf(SMALL));
  await untilWritten(CROWD + 1);
  writes.length = 0;
  await replyToCrowd(LARGE);
  reply(CROWD, SMALL);
  await untilWritten(CROWD + 1);
  expect(writes.findIndex(({ client }) => client === CROWD)).toBeLessThan(CROWD / 3);
});

test.for([
  ['are large', 0, LARGE],
  ['follow large replies', LARGE, SMALL],
] as const)('a writer cannot outrun the events of its watchers, if these %s', async ([, replyLength, eventLength]) => {
  const { links, writes, reply, replyToCrowd } = openLinks(CROWD + 1);
  if (replyLength > 0) await replyToCrowd(replyLength);
  for (const link of links.slice(0, CROWD)) link.send(eventOf(eventLength));
  reply(CROWD, SMALL);
  for (let turn = 0; turn < CROWD; turn++) await nextTurn();
  expect(writes.filter(({ bytes }) => xidsOf(bytes).includes(Xid.notification))).toHaveLength(CROWD);
  expect(writes.at(-1)?.client).toBe(CROWD);
});

test('a large reply is written although small ones never cease', async () => {
  const { writes, reply, replyToCrowd } = openLinks(CROWD + 1);
  await replyToCrowd(SMALL);
  reply(CROWD, LARGE);
  while (writes.length < 2 * CROWD) await replyToCrowd(SMALL);
  expect(writes.map(({ client }) => client)).toContain(CROWD);
});

test('a small reply does not overtake a large one of its own client', async () => {
  const { writes, reply, replyToCrowd, untilWritten } = openLinks(CROWD);
  await replyToCrowd(LARGE);
  reply(CROWD - 1, SMALL, 2);
  await untilWritten(CROWD);
  expect(writes.filter(({ client }) => client === CROWD - 1).flatMap(({ bytes }) => xidsOf(bytes))).toEqual([1, 2]);
});

test('a link that closes still sends a large reply that waits', async () => {
  const { links, writes, replyToCrowd, untilWritten } = openLinks(CROWD);
  await replyToCrowd(LARGE);
  links[CROWD - 1]?.close();
  await untilWritten(CROWD);
  expect(writes.filter(({ client }) => client === CROWD - 1).flatMap(({ bytes }) => xidsOf(bytes))).toEqual([1]);
});
