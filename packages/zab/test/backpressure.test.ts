/** A burst of proposals or requests waits in its server, and floods no channel. */
import { borrowing } from '@quorate/protocol/internal';
import type { Channel, Effect, Message, Run } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { LeaderOutbox } from '../src/driver/leader-outbox.js';
import { TextsEnsemble } from './support/texts.js';
import { TimedEnsemble } from './support/timed-ensemble.js';

const MIB = 1024 * 1024;
const LARGE = new Uint8Array(MIB);

/** Starts three servers that only count. Server 3 leads. */
function start() {
  const seen = { delivered: [0, 0, 0], appended: 0, uncommittedMax: 0, syncedAfter: [] as unknown[] };
  const onEffect = (effect: Effect): void => {
    if (effect.type === 'append') seen.appended += effect.run.payloads.length;
    seen.uncommittedMax = Math.max(seen.uncommittedMax, seen.appended - (seen.delivered[2] as number));
  };
  const ensemble = new TextsEnsemble({
    methods: {
      deliver({ payloads }: Run) {
        (seen.delivered[this.replica.sid - 1] as number) += payloads.length;
      },
      onSynced() {
        seen.syncedAfter.push(seen.delivered[this.replica.sid - 1]);
      },
    },
    change: ({ sid, storage }) => ({
      // Otherwise the stores would get copies of several gigabytes.
      storage: borrowing(storage),
      reconfiguration: undefined,
      copyBytes: false,
      onEffect: sid === 3 ? onEffect : undefined,
    }),
  });
  const burst = (count: number, payload = LARGE): void => {
    const { leader } = ensemble;
    for (let i = 0; i < count; i++) leader.propose(payload);
  };
  return { ensemble, seen, burst };
}

describe('a burst of proposals', () => {
  test.each([
    { bytes: 0, count: 200_000, uncommittedMax: 34_000 },
    { bytes: 10_000, count: 10_000, uncommittedMax: 900 },
    { bytes: MIB, count: 1_000, uncommittedMax: 8 },
    { bytes: 15 * MIB, count: 10, uncommittedMax: 1 },
  ])('of $count × $bytes bytes is delivered, one window at a time', ({ bytes, count, uncommittedMax }) => {
    const { ensemble, seen, burst } = start();
    burst(count, new Uint8Array(bytes));
    ensemble.settle();
    expect(seen.delivered).toEqual([count, count, count]);
    expect(seen.uncommittedMax).toBeLessThanOrEqual(uncommittedMax);
  });

  test('is not overtaken by a later sync', () => {
    const { ensemble, seen, burst } = start();
    burst(100);
    ensemble.clock.advance(1);
    for (const sid of [1, 3]) ensemble.at(sid).replica.sync(sid);
    ensemble.settle();
    expect(seen.syncedAfter).toEqual([100, 100]);
  });

  test('is committed before a hand-over', () => {
    const { ensemble, seen, burst } = start();
    burst(100);
    ensemble.leader.handOver(1);
    ensemble.settle();
    expect([ensemble.leader.sid, seen.delivered]).toEqual([1, [100, 100, 100]]);
  });

  test('ends with the leadership, and a drain is reported once the server serves again', () => {
    const { ensemble, seen, burst } = start();
    const { leader } = ensemble;
    const drains: string[] = [];
    ensemble.network.partition([[1, 2]]);
    burst(100);
    leader.awaitDrain(() => drains.push(leader.status.state));
    ensemble.settle();
    ensemble.network.heal();
    ensemble.settle();
    ensemble.leader.handOver(3);
    ensemble.settle();
    burst(1);
    ensemble.settle();
    expect([drains, seen.delivered]).toEqual([['FOLLOWING'], [1, 1, 1]]);
  });
});

test.each([
  [3, 'propose'],
  [3, 'request'],
  [1, 'request'],
] as const)('a loop at server %i that heeds isCongested can %s any amount', (sid, call) => {
  const { ensemble, seen } = start();
  const { replica } = ensemble.at(sid);
  const bursts: number[] = [];
  let left = 100;
  const fill = (): void => {
    const before = left;
    for (; left > 0 && !replica.isCongested; left--) replica[call](LARGE);
    bursts.push(before - left);
    if (left > 0) replica.awaitDrain(fill);
  };
  fill();
  ensemble.settle();
  expect(seen.delivered).toEqual([100, 100, 100]);
  expect(Math.max(...bursts)).toBe(8);
  expect(bursts).not.toContain(0);
});

test("a burst of a follower's requests is delivered", () => {
  const { ensemble, seen } = start();
  for (let i = 0; i < 100; i++) ensemble.at(1).replica.request(LARGE);
  ensemble.settle();
  expect(seen.delivered).toEqual([100, 100, 100]);
});

test('requests and syncs wait in order for room on the channel, but heartbeats do not', () => {
  const sent: Message['type'][] = [];
  const waiters: (() => void)[] = [];
  const channel: Channel = { send: ({ type }) => sent.push(type), awaitRoom: (ready) => waiters.push(ready), close() {} };
  const outbox: LeaderOutbox = new LeaderOutbox(channel, () => outbox.flush());
  for (let i = 0; i < 9; i++) outbox.send({ type: 'REQUEST', payload: LARGE });
  outbox.send({ type: 'SYNC', tag: 1 });
  outbox.send({ type: 'PING', round: 1, payload: new Uint8Array() });
  expect(sent).toEqual(['REQUEST', 'PING']);
  expect(outbox.isBlocked).toBe(true);
  while (waiters.length > 0) waiters.shift()?.();
  expect(sent.slice(9)).toEqual(['REQUEST', 'SYNC']);
  expect(outbox.isBlocked).toBe(false);
});

test('a backlog that takes many seconds makes no sound follower sick', () => {
  const ensemble = new TimedEnsemble({}, 100);
  ensemble.clock.advance(10_000);
  const leader = ensemble.replica(3);
  for (let i = 0; i < 2_000; i++) leader.propose(LARGE);
  for (let tag = 0; tag < 200; tag++) {
    ensemble.replica(1).sync(tag);
    ensemble.clock.advance(100);
    expect([leader.isCongested, ensemble.serving]).toEqual([true, [1, 2, 3]]);
  }
});
