/** Tests ZooKeeper's wire format: the field layout, and that any input is decoded or refused. */
import { concatBytes, isProtocolError, JuteWriter, LENT_BYTES_MIN, makeZxid, ProtocolError, type Zxid } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { encodeMessage } from '../../../../checks/harness/encoded-message.ts';
import { ByteQueue } from '../../src/wire/byte-queue.js';
import { packetEncoder } from '../../src/wire/zookeeper/packet-encoder.js';
import { takeElectionHello, takeNotification, writeElectionHello, writeNotification } from '../../src/wire/zookeeper/zookeeper-election.js';
import { leaderHello, learnerHello, readLeaderHello, readLearnerHello } from '../../src/wire/zookeeper/zookeeper-handshake.js';
import {
  NO_IDS,
  PACKET_DATA_BYTES_MAX,
  PacketType,
  type QuorumPacket,
  takePacket,
  writePacket,
} from '../../src/wire/zookeeper/zookeeper-packet.js';
import { SnapshotScanner } from '../../src/wire/zookeeper/zookeeper-snapshot.js';
import * as any from './arbitraries.js';
import { hex } from './hex.js';

const queueOf = (...chunks: Uint8Array[]): ByteQueue => {
  const queue = new ByteQueue();
  for (const chunk of chunks) queue.push(chunk);
  return queue;
};

const written = (write: (writer: JuteWriter) => void): Uint8Array => {
  const writer = new JuteWriter();
  write(writer);
  return writer.finish();
};

/** Decodes items from a queue until no complete item is left. */
function takeAll<T>(queue: ByteQueue, take: (queue: ByteQueue) => T | undefined): T[] {
  const taken: T[] = [];
  for (let next = take(queue); next !== undefined; next = take(queue)) taken.push(next);
  return taken;
}

describe('packets', () => {
  const packet: fc.Arbitrary<QuorumPacket> = fc.record({
    type: fc.integer({ min: 0, max: 30 }),
    zxid: fc.oneof(
      fc.constant(-1 as Zxid),
      fc.nat().map((counter) => makeZxid(3, counter)),
    ),
    data: fc.option(fc.uint8Array({ maxLength: 40 })),
    authinfo: fc.constantFrom(NO_IDS, hex('00000000'), hex('00000001 00000002 6970 00000001 78')),
  });

  test('round-trip, however the bytes are split', async () => {
    await fc.assert(
      fc.property(fc.array(packet, { maxLength: 5 }), fc.array(fc.nat(), { maxLength: 10 }), (packets, places) => {
        const bytes = written((writer) => {
          for (const one of packets) writePacket(writer, one);
        });
        const queue = new ByteQueue();
        const taken: QuorumPacket[] = [];
        for (const chunk of any.cutAt(bytes, places)) {
          queue.push(chunk);
          taken.push(...takeAll(queue, takePacket));
        }
        expect(taken).toEqual(packets);
        expect(queue.length).toBe(0);
      }),
      any.run,
    );
  });

  test('are decoded from any bytes or refused with a ProtocolError, and lengths are checked', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        try {
          takeAll(queueOf(bytes), takePacket);
        } catch (error) {
          expect(isProtocolError(error)).toBe(true);
        }
      }),
      any.run,
    );
    const head = (length: number): Uint8Array =>
      written((writer) => {
        writer.int(PacketType.PROPOSAL);
        writer.zxid(makeZxid(1, 1));
        writer.int(length);
      });
    expect(takePacket(queueOf(head(PACKET_DATA_BYTES_MAX)))).toBeUndefined();
    expect(() => takePacket(queueOf(head(PACKET_DATA_BYTES_MAX + 1)))).toThrow('16777216 are allowed');
    expect(() => takePacket(queueOf(head(-2)))).toThrow();
  });

  test('carry a message of Quorate as their data', async () => {
    await fc.assert(
      fc.property(any.message, (message) => {
        const expected = { type: PacketType.QUORATE, zxid: 0 as Zxid, data: encodeMessage(message), authinfo: NO_IDS };
        expect(concatBytes(packetEncoder().encode(message).flat())).toEqual(written((writer) => writePacket(writer, expected)));
      }),
      any.run,
    );
  });

  test('carry large payloads without a copy, also after a message that was too large', () => {
    const encoder = packetEncoder();
    expect(() => encoder.encode({ type: 'REQUEST', payload: new Uint8Array(PACKET_DATA_BYTES_MAX) })).toThrow(RangeError);
    const sizes = [LENT_BYTES_MIN, 0, LENT_BYTES_MIN - 1, 10_000, 10_000];
    const payloads = sizes.map((size, index) => new Uint8Array(size).fill(index));
    const message = { type: 'PROPOSAL', run: { zxid: makeZxid(1, 1), payloads } } as const;
    const pieces = encoder.encode(message).flat();
    expect(payloads.map((payload) => pieces.includes(payload))).toEqual([true, false, false, true, true]);
    expect(takeAll(queueOf(...pieces), takePacket).map(({ data }) => data)).toEqual([encodeMessage(message)]);
  });

  test('have a limit for ids', () => {
    const id = '00000400' + '61'.repeat(1024);
    const endless = hex(`00000005 0000000000000001 ffffffff 7fffffff ${id.repeat(65)}`);
    expect(() => takePacket(queueOf(endless))).toThrow('ids');
    expect(takePacket(queueOf(endless.subarray(0, 60 * 1024)))).toBeUndefined();
  });
});

describe('the handshake of a learner channel', () => {
  test('lets Quorate servers recognize each other', () => {
    const hello = learnerHello({ type: 'OBSERVERINFO', acceptedEpoch: 7, ensembleId: 'shop' }, 3, 2);
    expect(readLearnerHello(hello)).toEqual({
      type: 'OBSERVERINFO',
      from: 3,
      acceptedEpoch: 7,
      ours: { sid: 2, ensembleId: 'shop' },
    });
    const answer = leaderHello({ type: 'LEADERINFO', epoch: 8, ensembleId: 'shop' }, 2);
    expect(readLeaderHello(answer)).toEqual({ epoch: 8, ours: { sid: 2, ensembleId: 'shop' } });
  });

  test('begins with the bytes that an Apache server expects', () => {
    const { data } = learnerHello({ type: 'FOLLOWERINFO', acceptedEpoch: 0, ensembleId: '' }, 3, 2);
    expect(data?.slice(0, 20)).toEqual(hex('0000000000000003 00010000 0000000000000000'));
    const theirs = { type: PacketType.LEADERINFO, zxid: makeZxid(1, 0), data: hex('00010000'), authinfo: NO_IDS };
    expect(readLeaderHello(theirs)).toEqual({ epoch: 1, ours: undefined });
  });

  test('is refused if it is malformed', () => {
    const theirs = { type: PacketType.LEADERINFO, zxid: makeZxid(1, 0), data: hex('00010000 00000001'), authinfo: NO_IDS };
    expect(() => readLeaderHello(theirs)).toThrow();
    expect(() => readLeaderHello({ ...theirs, type: PacketType.DIFF })).toThrow();
    const nobody = { type: PacketType.FOLLOWERINFO, zxid: makeZxid(1, 0), data: hex(`${'00'.repeat(20)}`), authinfo: NO_IDS };
    expect(() => readLearnerHello(nobody)).toThrow('number 0');
    for (const zxid of [-1, -(2 ** 63)] as Zxid[]) {
      expect(() => readLeaderHello({ ...theirs, zxid, data: hex('00010000') })).toThrow(ProtocolError);
      const hello = learnerHello({ type: 'FOLLOWERINFO', acceptedEpoch: 7, ensembleId: 'shop' }, 3, 2);
      expect(() => readLearnerHello({ ...hello, zxid })).toThrow(ProtocolError);
    }
  });
});

describe('the election port', () => {
  test('accepts a hello of either version with a valid sid', () => {
    const hello = written((writer) => writeElectionHello(writer, 3, '127.0.0.1:3888'));
    expect(hello).toEqual(hex('ffffffffffff0000 0000000000000003 0000000e 3132372e302e302e313a33383838'));
    for (let length = 0; length < hello.length; length++) expect(takeElectionHello(queueOf(hello.subarray(0, length)))).toBeUndefined();
    expect(takeElectionHello(queueOf(hello))?.from).toBe(3);
    expect(takeElectionHello(queueOf(hex('ffffffffffff0001 0000000000000009 00000003 617c62')))).toEqual({ from: 9, address: 'a' });
    for (const bad of ['0000000000000003', 'ffffffffffff0000 00000000000000ff', 'ffffffffffff0000 8000000000000000'])
      expect(() => takeElectionHello(queueOf(hex(bad.padEnd(60, '0'))))).toThrow();
    expect(() => takeElectionHello(queueOf(hex('ffffffffffff0000 0000000000000003 00000801')))).toThrow('2049');
  });

  test('carries notifications, with a config or without', async () => {
    await fc.assert(
      fc.property(
        any.notification,
        fc.uint8Array({ maxLength: 20 }),
        fc.array(fc.nat(), { maxLength: 5 }),
        (notification, config, places) => {
          const queue = new ByteQueue();
          const bytes = written((writer) => writeNotification(writer, notification, config));
          const taken = any.cutAt(bytes, places).flatMap((chunk) => {
            queue.push(chunk);
            return takeAll(queue, (of) => takeNotification(of, notification.vote.leader));
          });
          // A negative epoch marks a non-voter.
          const expected =
            notification.vote.peerEpoch < 0 ? { ...notification, vote: { ...notification.vote, zxid: -1, peerEpoch: -1 } } : notification;
          expect(taken).toEqual([expected]);
        },
      ),
      any.run,
    );
  });

  test('shows Apache the committed config only, and learns from Apache only if enabled', () => {
    const plain = { state: 'LOOKING', electionEpoch: 1, vote: { leader: 1, zxid: 0 as Zxid, peerEpoch: 0 } } as const;
    const text = (version: number): string => `server.1=a:1:2:participant\nversion=${version}`;
    const readAsApaches = (committed: string, enabled: boolean) => {
      const sent = { ...plain, configs: { ensembleId: 'shop', committed, pending: text(7) } };
      const bytes = written((writer) => writeNotification(writer, sent, Buffer.from(text(0))));
      expect(takeNotification(queueOf(bytes), 1)).toEqual(sent);
      bytes.fill(0, Buffer.from(bytes).indexOf('QUOR'));
      return takeNotification(queueOf(bytes), 1, enabled)?.configs;
    };
    expect(readAsApaches(text(5), true)).toEqual({ ensembleId: '', committed: text(5), pending: '' });
    expect(readAsApaches(text(5), false)).toBeUndefined();
    expect(readAsApaches('', true)).toBeUndefined();
  });

  test('decodes the empty vote of an Apache observer', () => {
    const none = '8000000000000000';
    const bytes = hex(`00000028 00000000 ${none} ${none} 0000000000000001 ${none} 00000001`);
    const vote = { leader: 9, zxid: -1, peerEpoch: -1 };
    expect(takeNotification(queueOf(bytes), 9)).toEqual({ state: 'LOOKING', electionEpoch: 1, vote, isApache: true });
  });

  test('refuses invalid lengths and fields', () => {
    for (const bad of ['00000023', '00080001', 'ffffffff', `00000024 00000004${'00'.repeat(32)}`, `00000024 00000000${'00'.repeat(32)}`])
      expect(() => takeNotification(queueOf(hex(bad)), 1)).toThrow();
  });
});

describe('a snapshot', () => {
  // Two sessions, one list of two ACLs, the root, a znode with data, a znode with null data, and
  // the end marker.
  const stat = '00'.repeat(60);
  const snapshot = hex(
    [
      '00000002 0000000000000001 00000fa0 0000000000000002 00001f40',
      '00000001 0000000000000005 00000002 0000001f 00000005 776f726c64 00000006 616e796f6e65 00000001 00000002 6970 00000001 78',
      `00000000 00000000 ffffffffffffffff ${stat}`,
      `00000002 2f61 00000003 010203 0000000000000005 ${stat}`,
      `00000004 2f612f62 ffffffff ffffffffffffffff ${stat}`,
      '00000001 2f 0000000a 42656e57617348657265',
    ].join(''),
  );

  test('is scanned to its exact end, however the bytes are split', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(), { maxLength: 30 }), (places) => {
        const scanner = new SnapshotScanner();
        const bytes = Uint8Array.from([...snapshot, 1, 2, 3]);
        let length = 0;
        for (const chunk of any.cutAt(bytes, places)) length += scanner.scan(chunk);
        expect(length).toBe(snapshot.length);
        expect(scanner.isComplete).toBe(true);
      }),
      any.run,
    );
  });

  test('is refused if it is malformed', () => {
    const other = snapshot.slice();
    other[other.length - 1] = 0;
    expect(() => new SnapshotScanner().scan(other)).toThrow('BenWasHere');
    expect(() => new SnapshotScanner().scan(hex('ffffffff'))).toThrow();
    const scanner = new SnapshotScanner();
    expect(scanner.scan(snapshot.subarray(0, 50))).toBe(50);
    expect(scanner.isComplete).toBe(false);
  });
});
