/** Each call of an application works, or fails at the call. No buffer is shared with it. */
import { VirtualClock } from '@quorate/ports';
import { type Application, MemoryNetwork, MemoryStorage, Replica, type ReplicaOptions } from '@quorate/zab';
import { describe, expect, expectTypeOf, test } from 'vitest';

const VOTERS = [1, 2, 3];

/** Three servers, of which the first two run. `heard` lists the calls of their applications. */
function start(own: (sid: number) => Partial<Application> = () => ({}), more: Partial<ReplicaOptions> = {}) {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const heard: string[] = [];
  const replicas = VOTERS.map(
    (sid) =>
      new Replica({
        ...{ sid, clock, tickTimeMs: 100, config: { version: 0, voters: VOTERS }, transport: network.transport(sid) },
        storage: new MemoryStorage({ clock }).format({ ensembleId: 'test' }),
        application: {
          deliver: ({ payloads }) => heard.push(`${sid} delivers ${payloads.map((payload) => [...payload])}`),
          snapshot: () => [],
          restore: (pieces) => heard.push(`${sid} restores ${pieces.map((piece) => [...piece])}`),
          onStatus: () => {},
          onRequest: (from, payload) => heard.push(`${sid} has request ${[...payload]} of ${from}`),
          onRevalidate: (from, payload) => heard.push(`${sid} has revalidate ${[...payload]} of ${from}`),
          onSynced: (tag) => heard.push(`${sid} synced ${tag}`),
          onSyncLost: (tag) => heard.push(`${sid} lost ${tag}`),
          ...own(sid),
        },
        onRejection: ({ reason }) => heard.push(reason),
        onFailure: ({ message }) => heard.push(message),
        ...more,
      }),
  );
  const [follower, leader, late] = replicas as [Replica, Replica, Replica];
  follower.start();
  leader.start();
  clock.advance(1000);
  return { clock, follower, leader, late, heard };
}

const ONE = Uint8Array.of(1);

test("a leader's request reaches its own application", () => {
  const { clock, leader, follower, heard } = start();
  expect([leader.request(ONE), follower.request(ONE)]).toEqual([true, true]);
  expect(heard).toEqual([]);
  clock.advance(100);
  expect(heard).toEqual(['2 has request 1 of 2', '2 has request 1 of 1']);
});

test('a call that a server cannot perform returns false', () => {
  const { clock, leader, follower, late, heard } = start();
  const calls = (replica: Replica) => [replica.request(ONE), replica.revalidate(ONE), replica.sync(1), replica.renew()];
  const results = [leader.revalidate(ONE), leader.renew(), follower.answerRevalidate(2, ONE), ...calls(late)];
  leader.stop();
  clock.advance(1000);
  results.push(...calls(leader), ...calls(follower));
  late.start();
  clock.advance(5000);
  expect(results).not.toContain(true);
  expect(heard).toEqual([]);
});

test('a missing callback is reported', () => {
  const { clock, leader, follower, heard } = start(() => ({ onRequest: undefined, onSynced: undefined }) as never);
  expect(() => leader.request(ONE)).toThrow('the application needs the method onRequest');
  expect(() => follower.sync(1)).toThrow('the application needs the method onSynced');
  follower.request(ONE);
  clock.advance(100);
  expect(heard).toEqual(['a payload was dropped: the application has no method onRequest']);
});

test('a second start is the mistake of the caller', () => {
  expect(() => start().leader.start()).toThrow(TypeError);
});

describe('a sync', () => {
  test.each(['leader', 'follower'] as const)('of the %s is reported as lost if the other server stops', (name) => {
    const { clock, leader, follower, heard } = start();
    const [asking, other] = name === 'leader' ? [leader, follower] : [follower, leader];
    asking.sync(6);
    clock.advance(100);
    other.stop();
    expect([asking.sync(7), asking.sync(7)]).toEqual([true, true]);
    clock.advance(5000);
    expect(heard).toEqual(['synced 6', 'lost 7', 'lost 7'].map((text) => `${asking.sid} ${text}`));
  });

  test('ends exactly once if it is accepted during a hand-over', () => {
    const ended: number[] = [];
    const accepted: number[] = [];
    let everyone: Replica[] = [];
    const end = (tag: number) => ended.push(tag);
    const syncAll = (): void => {
      for (const replica of everyone) if (accepted.length < 200 && replica.sync(accepted.length)) accepted.push(accepted.length);
    };
    const { clock, leader, follower } = start(() => ({ onSynced: end, onSyncLost: end }), { onEffect: syncAll });
    everyone = [leader, follower];
    leader.handOver();
    clock.advance(5000);
    expect(follower.isServingLeader).toBe(true);
    expect(ended.toSorted((a, b) => a - b)).toEqual(accepted);
  });
});

describe('a buffer may be reused', () => {
  test.each([Uint8Array, Buffer])('after any call that takes a payload', (type) => {
    const { clock, leader, follower, heard } = start();
    const buffer = type === Buffer ? Buffer.of(7) : Uint8Array.of(7);
    leader.propose(buffer);
    leader.answerRevalidate(1, buffer);
    follower.request(buffer);
    follower.revalidate(buffer);
    buffer.fill(0);
    clock.advance(100);
    expect(heard.toSorted()).toEqual([
      '1 delivers 7',
      '1 has revalidate 7 of 2',
      '2 delivers 7',
      '2 has request 7 of 1',
      '2 has revalidate 7 of 1',
    ]);
  });

  test('for each piece of a snapshot', () => {
    function* snapshot() {
      const buffer = new Uint8Array(1);
      for (const byte of [4, 5, 6]) yield buffer.fill(byte);
    }
    const { clock, leader, late, heard } = start(() => ({ snapshot }), { snapshotEvery: 1, limits: { committedLogTxns: 0 } });
    for (let i = 0; i < 3; i++) {
      leader.propose(ONE);
      clock.advance(100);
    }
    late.start();
    clock.advance(1000);
    expect(heard).toContain('3 restores 4,5,6');
  });
});

describe('an application that does not finish its work', () => {
  test('does not compile, and is refused', () => {
    expectTypeOf<() => Promise<void>>().not.toExtend<Application['deliver']>();
    expectTypeOf<() => Promise<void>>().not.toExtend<Application['restore']>();
    for (const name of ['deliver', 'restore', 'snapshot'])
      expect(() => start(() => ({ [name]: async () => {} }))).toThrow(`${name} must not be async`);
  });

  test.each<[string, object]>([
    ['deliver must not be async or return a promise', { deliver: () => Promise.resolve() }],
    ['each piece of a snapshot is a Uint8Array, not String', { snapshot: () => ['{}'] }],
  ])('stops its server with "%s"', (message, own) => {
    const { clock, leader, heard } = start(() => own, { snapshotEvery: 1 });
    leader.propose(ONE);
    clock.advance(100);
    expect(heard).toContainEqual(expect.stringContaining(message));
  });

  test('is not confused with one that returns some other value', () => {
    const seen = new Set<number>();
    const { clock, leader } = start((sid) => ({ deliver: () => seen.add(sid) }));
    leader.propose(ONE);
    clock.advance(100);
    expect(seen.size).toBe(2);
  });
});
