import { defineMachine, type MachineReplica } from '@quorate/machine';
import { testReplicas, virtualReplicas } from '@quorate/testkit';
import { expect, test } from 'vitest';
import { counter, counterWith, FAULTY } from './support/faulty-machines.js';

test('three replicas serve in real time, and survive the crash of their leader', async () => {
  await using group = await testReplicas(counter);
  expect(await group.replica(1).submit('add', 2, { id: 'first' })).toBe(2);
  const crashed = group.crash();
  expect(await group.replica(1 + (crashed % 3)).submit('add', 2, { id: 'first' })).toBe(2);
  expect(await group.restart(crashed).read(({ count }) => count)).toBe(2);
});

test('in virtual time, an isolated replica times out, and a wiped one catches up', async () => {
  await using group = await virtualReplicas(counter);
  for (let count = 1; count <= 30; count++) expect(await group.replica(2).submit('add', 1)).toBe(count);
  await expect(group.replica(2).submit('add', -1)).rejects.toMatchObject({ code: 'COMMAND_FAILED', cause: { name: 'RangeError' } });
  group.partition([1, 2]);
  await expect(group.settle(group.replica(3).read(({ count }) => count))).rejects.toMatchObject({ code: 'TIMEOUT' });
  group.heal();
  group.wipe(group.crash(3));
  const wiped = group.restart(3);
  expect(wiped.status.index).toBe(0);
  expect(await group.settle(wiped.read(({ count }) => count))).toBe(30);
});

test('a crash rejects the calls that wait', async () => {
  await using group = await virtualReplicas(counter);
  const call = group.replica(1).submit('add', 1);
  group.crash(1);
  await expect(call).rejects.toMatchObject({ code: 'CLOSED' });
});

test('restarts with another definition make a rolling upgrade', async () => {
  const next = defineMachine({
    name: 'counter',
    version: 2,
    previous: counter,
    migrate: ({ count }) => ({ total: BigInt(count) }),
    initial: () => ({ total: 0n }),
    commands: { add: (state, amount: number) => (state.total += BigInt(amount)) },
  });
  await using group = await virtualReplicas(counter, { invariant: ({ count }) => count >= 0 });
  await group.replica(1).submit('add', 4);
  for (const sid of [1, 2, 3]) await group.settle(group.restart(group.crash(sid), next).ready());
  await group.advance(1_000);
  expect(await group.replica(3).submit('add', 1)).toBe(5n);
});

test.each(Object.entries(FAULTY))('close reports %s', async (name, [machine, message]) => {
  const group = await virtualReplicas(machine, { logger: { warn() {} } });
  await Promise.allSettled([group.replica(1).submit('add', name === 'Date.now()' ? 0 : 7)]);
  await expect(group.close()).rejects.toThrow(message);
});

const change = (state: object): object => Object.assign(state, { count: 5 });

test.each<[string, (replica: Pick<MachineReplica<object>, 'read' | 'follow'>) => Promise<unknown>]>([
  ['read', (replica) => replica.read(change)],
  ['a stale read', (replica) => replica.read(change, { stale: true })],
  ['follow', (replica) => replica.follow(change).next()],
])('close reports a query that has changed the state in %s', async (_, query) => {
  const group = await virtualReplicas(counter);
  await query(group.replica(2));
  await expect(group.close()).rejects.toThrow('"ReadOnly" was violated: a query at replica 2 changed state.count from 0 to 5');
});

test('close reports an invariant that has changed the state', async () => {
  const group = await virtualReplicas(counter, { invariant: change });
  await expect(group.close()).rejects.toThrow('the invariant changed state.count from 0 to 5');
});

test('close reports a state that was changed after its query', async () => {
  const group = await virtualReplicas(counter);
  const kept: object[] = [];
  await group.replica(2).read((state) => kept.push(state));
  kept.forEach(change);
  await expect(group.close()).rejects.toThrow('in the end, state.count is 0 at replica 1, but 5 at replica 2');
});

test('close reports replicas with different code under one version', async () => {
  const group = await virtualReplicas(counter);
  const changed = group.restart(
    group.crash(1),
    counterWith(() => 'other'),
  );
  await group.settle(changed.ready());
  await group.replica(2).submit('add', 1);
  await group.advance(10);
  await expect(group.close()).rejects.toThrow(/"Agreement".*after command 1, add\(1\), result is/);
});

test('a command may read the clock if that changes nothing, and the globals stay as they were', async () => {
  const before = [Date, Date.now, Math.random];
  const logged: unknown[] = [];
  await using group = await virtualReplicas(counterWith(() => void logged.push(Date.now(), Math.random())));
  await group.replica(1).submit('add', 1);
  expect([Date, Date.now, Math.random]).toEqual(before);
});

test('the copies of a dry run keep what a snapshot keeps', async () => {
  const machine = counterWith((state) => {
    const ring = Object.assign([], { 3: new Error('kept'), 4: /x/g, 5: Float32Array.of(1), self: {} });
    Object.assign(state, { ring: Object.assign(ring, { self: ring }) });
    Object.freeze(state);
  });
  const group = await virtualReplicas(machine);
  await group.replica(1).submit('add', 1);
  await expect(group.replica(1).submit('add', 1)).rejects.toMatchObject({ cause: { name: 'TypeError' } });
  await expect(group.close()).rejects.toThrow(/command add of counter has a bug.*read only property 'ring'/);
});

test('a command calls another through this', async () => {
  const machine = defineMachine({
    ...counter,
    commands: {
      add: (state, amount: number) => (state.count += amount),
      addAll(state, amounts: number[]): number[] {
        return amounts.map((amount) => this.add(state, amount));
      },
    },
  });
  await using group = await virtualReplicas(machine);
  expect(await group.replica(1).submit('addAll', [1, 2])).toEqual([1, 3]);
});

test('a refused argument keeps its path, and misuse is a TypeError', async () => {
  await using group = await virtualReplicas(counter, { replicas: 1 });
  await expect(group.replica(1).submit('add', { when: () => 0 } as never)).rejects.toThrow(/^args\.when is/);
  expect(() => group.replica(2)).toThrow(TypeError);
  expect(() => group.wipe(1)).toThrow('crash it first');
  await expect(virtualReplicas(counter, { replica: 1 } as never)).rejects.toThrow(TypeError);
  await expect(testReplicas({} as never)).rejects.toThrow('a machine needs a name');
});
