import { makeZxid, OPEN_ACL_UNSAFE, OpCode, type Zxid } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { EXPIRY_BATCH_MAX, Leadership } from '../src/leader/leadership.ts';
import type { SessionMessage } from '../src/messages/session-messages.ts';
import { ServerCounts } from '../src/monitoring/server-counts.ts';
import { Database } from '../src/state/database.ts';

const TICK_MS = 100;

/** Creates a leadership with a manual clock and a broadcast that records proposals. */
function leadership(sessions: readonly bigint[] = []) {
  const database = new Database();
  for (const session of sessions) database.sessions.add(session, 500);
  const time = { now: 0 };
  const told: [number, SessionMessage][] = [];
  let proposals = 0;
  const leader = new Leadership({
    epoch: 1,
    broadcast: {
      get nextZxid() {
        return makeZxid(1, proposals + 1);
      },
      propose: () => makeZxid(1, ++proposals),
      request: () => {},
      revalidate: () => {},
      answerRevalidate: () => {},
      sync: () => {},
      renew: () => {},
    },
    database,
    counts: new ServerCounts(),
    clock: { now: () => time.now, wallNow: () => 1_000 + time.now, setTimer: () => ({ cancel: () => {} }), defer: () => {} },
    tickTimeMs: TICK_MS,
    containerCheckIntervalMs: 60_000,
    containersPerMinuteMax: 10_000,
    quotas: { enforce: false, onExcess: () => {} },
    containerNeverUsedMaxMs: 0,
    tell: (to, message) => told.push([to, message]),
  });
  const types = (): number[] => {
    const found: number[] = [];
    for (let counter = 1; counter <= proposals; counter++) {
      const prepared = leader.takePrepared(makeZxid(1, counter) as Zxid);
      if (prepared !== undefined) found.push(prepared.txn.type);
    }
    return found;
  };
  return { leader, time, told, types, tickAt: (ms: number) => ((time.now = ms), leader.tick()) };
}

describe('a request of a local session', () => {
  const create = (session: bigint, flags: number, upgrading: boolean) =>
    ({
      session,
      cxid: 1,
      authIds: [],
      request: { type: OpCode.create, path: '/x', data: null, acl: OPEN_ACL_UNSAFE, flags },
      local: { timeOut: 500, upgrading },
    }) as const;

  it('is refused if a global session has its id, even one that is closing', () => {
    const { leader, told, types } = leadership([5n]);
    leader.take(2, create(5n, 0, false));
    leader.take(3, create(5n, 1, true));
    expect(leader.expire(5n)).toBe(true);
    leader.take(2, create(5n, 1, true));
    expect(told).toEqual([2, 3, 2].map((sid) => [sid, { type: 'taken', session: 5n }]));
    expect(types()).toEqual([OpCode.closeSession]);
  });

  it('creates an ephemeral only together with an upgrade', () => {
    const { leader, told, types } = leadership();
    leader.take(2, create(6n, 1, false));
    leader.take(2, create(7n, 1, true));
    expect(told).toEqual([]);
    expect(types()).toEqual([OpCode.error, OpCode.createSession, OpCode.create]);
  });
});

describe('the expiry of many sessions', () => {
  const COUNT = 2 * EXPIRY_BATCH_MAX + 3;

  function overdue() {
    const { leader, time, tickAt } = leadership(Array.from({ length: COUNT }, (_, i) => BigInt(i + 1)));
    for (let ms = TICK_MS; ms <= 600; ms += TICK_MS) tickAt(ms);
    /** Applies the txns proposed so far, and returns their number. */
    const commit = (): number => {
      const batch = Array.from({ length: COUNT }, (_, i) => leader.takePrepared(makeZxid(1, i + 1)) ?? []).flat();
      for (const { header, txn } of batch) leader.onApplied(header, txn);
      return batch.length;
    };
    return { leader, time, commit };
  }

  it('proceeds in batches, without waiting for a tick', () => {
    const { commit } = overdue();
    expect([commit(), commit(), commit(), commit()]).toEqual([EXPIRY_BATCH_MAX, EXPIRY_BATCH_MAX, 3, 0]);
  });

  it('spares a session whose client returns before its batch', () => {
    const { leader, commit } = overdue();
    leader.touch([{ id: BigInt(COUNT), timeOut: 500 }]);
    expect(commit() + commit() + commit()).toBe(COUNT - 1);
  });

  it('leaves a session that falls due meanwhile to the next tick', () => {
    const { leader, time, commit } = overdue();
    leader.hold(1, [{ id: BigInt(COUNT), timeOut: 50, stamp: 0 }]);
    time.now += TICK_MS;
    expect(commit() + commit() + commit()).toBe(COUNT - 1);
  });

  it('stops during a pause, and continues with the next tick', () => {
    const { leader, commit } = overdue();
    leader.pause();
    expect([commit(), commit()]).toEqual([EXPIRY_BATCH_MAX, 0]);
    leader.resume(1);
    leader.tick();
    expect([commit(), commit()]).toEqual([EXPIRY_BATCH_MAX, 3]);
  });
});

describe('expiry', () => {
  it('comes after the timeout and at most two ticks later', () => {
    const { types, tickAt } = leadership([5n]);
    for (let ms = TICK_MS; ms <= 500; ms += TICK_MS) tickAt(ms);
    expect(types()).toEqual([]);
    tickAt(600);
    tickAt(700);
    expect(types()).toEqual([OpCode.closeSession]);
  });

  it('does not count the time during which the leader was stalled', () => {
    const { types, tickAt } = leadership([5n]);
    tickAt(100);
    tickAt(60_000);
    for (let ms = 60_100; ms <= 60_500; ms += TICK_MS) tickAt(ms);
    expect(types()).toEqual([]);
    tickAt(60_600);
    tickAt(60_700);
    expect(types()).toEqual([OpCode.closeSession]);
  });
});

describe('requests of a session', () => {
  const write = { type: OpCode.setData, path: '/', data: null, version: -1 } as const;

  it('that is unknown or closing become error txns', () => {
    const { leader, types } = leadership([5n]);
    leader.take(1, { session: 4n, cxid: 1, authIds: [], request: write });
    leader.take(1, { session: 5n, cxid: 1, authIds: [], request: { type: OpCode.closeSession } });
    leader.take(1, { session: 5n, cxid: 2, authIds: [], request: write });
    expect(types()).toEqual([OpCode.error, OpCode.closeSession, OpCode.error]);
  });

  it('are accepted only from the first server that uses it, until it moves', () => {
    const { leader, told, types } = leadership([5n]);
    const request = { session: 5n, cxid: 1, authIds: [], request: write };
    leader.take(1, request);
    leader.take(2, request);
    expect(told).toEqual([[2, { type: 'moved', session: 5n, stamp: makeZxid(1, 0) }]]);
    leader.renew(2, 5n, 500);
    leader.take(1, request);
    leader.take(2, request);
    expect(told.slice(1)).toEqual([
      [1, { type: 'moved', session: 5n, stamp: makeZxid(1, 1) }],
      [2, { type: 'renewed', session: 5n, lives: true, zxid: makeZxid(1, 2), stamp: makeZxid(1, 1) }],
      [1, { type: 'moved', session: 5n, stamp: makeZxid(1, 1) }],
    ]);
    // The move is a txn too.
    expect(types()).toEqual([OpCode.setData, OpCode.error, OpCode.setData]);
  });

  it('a claim from before the change of leader gives way to a newer one, in either order', () => {
    for (const [first, second] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const { leader, told } = leadership([5n]);
      for (const sid of [first, second]) leader.hold(sid, [{ id: 5n, timeOut: 500, stamp: makeZxid(0, sid) }]);
      expect(told).toEqual([[1, { type: 'moved', session: 5n, stamp: makeZxid(0, 2) }]]);
    }
  });
});
