import { randomBelow } from '@quorate/ports';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runs, stride } from '../../../checks/harness/runs.ts';
import {
  Client,
  type Connector,
  CreateMode,
  Ensemble,
  type EnsembleOptions,
  MemoryNetwork,
  MemoryStorage,
  SeededRandom,
  type Sid,
  VirtualClock,
} from '../src/index.js';
import { settle } from './virtual-time.js';

const SEEDS = Array.from({ length: runs(30) }, (_, seed) => seed);

async function started(options: EnsembleOptions = {}, clock = new VirtualClock()) {
  const until = <T>(promise: Promise<T>) => settle(clock, promise, 20_000);
  const ensemble = await until(Ensemble.start({ clock, random: new SeededRandom(1), ...options }));
  onTestFinished(() => ensemble.close());
  const sids = () => ensemble.servers.map(({ sid }) => sid);
  const pass = (ms: number) => until(new Promise<void>((resolve) => clock.setTimer(ms, resolve)));
  /** Runs single tasks, so that a test can interrupt a change between any two messages. */
  const step = async (count: number) => {
    for (let left = count; left > 0; left--) {
      for (let turn = 0; turn < 10; turn++) await Promise.resolve();
      clock.step();
    }
  };
  return { clock, ensemble, until, sids, pass, step };
}

/** Returns a custom transport, and stores that outlive an ensemble. */
function customPorts(clock: VirtualClock) {
  const network = new MemoryNetwork({ clock });
  const stores = Array.from({ length: 10 }, () => new MemoryStorage({ clock }));
  for (const store of stores.slice(1, 4)) store.format({ ensembleId: 'test' });
  return { transport: (sid: Sid) => network.transport(sid), storage: (sid: Sid) => stores[sid] as MemoryStorage };
}

test('no call fails and no session ends while every server is replaced', async () => {
  const { ensemble, until, sids, pass, clock } = await started();
  const client = await until(ensemble.connect({ retry: false }));
  await until(client.create('/mine', '', { mode: CreateMode.EPHEMERAL }));
  const watch = vi.fn();
  await until(client.exists('/later', { watch }));
  const writes: Promise<{ version: number }>[] = [];
  const write = (): void => {
    writes.push(client.setData('/mine', ''));
    if (sids().join() !== '4,5,6') clock.setTimer(1, write);
  };
  write();
  for (const sid of [1, 2, 3]) await until(ensemble.add().then(() => ensemble.remove(sid)));
  await pass(2);
  expect((await until(Promise.all(writes))).map(({ version }) => version)).toEqual(writes.map((_, index) => index + 1));
  await until(client.create('/later'));
  expect(watch).toHaveBeenCalledOnce();
  expect(await until(client.config())).toEqual(ensemble.config);
  expect((await until(ensemble.connect({ server: 5 }))).sessionId >> 56n).toBe(5n);
  expect(() => ensemble.restart(1)).toThrow('there is no server 1: sids are 4, 5, 6');
});

test('concurrent changes run in order, and changes reports the roles', async () => {
  const { ensemble, until } = await started({ servers: 1 });
  const changes = ensemble.changes[Symbol.asyncIterator]();
  const calls = [ensemble.add(), ensemble.add({ observer: true, sid: 7 }), ensemble.add(), ensemble.remove(1), ensemble.remove(2)];
  expect(await until(Promise.all(calls))).toEqual([2, 7, 8, undefined, undefined]);
  expect(ensemble.servers).toMatchObject([
    { sid: 7, state: 'OBSERVING', role: 'observer', votes: false },
    { sid: 8, state: 'LEADING', role: 'voter', votes: true },
  ]);
  await ensemble.close();
  const roles = [];
  for await (const { sid, role, state } of { [Symbol.asyncIterator]: () => changes })
    if (sid === 2) roles.push(state === 'DOWN' ? state : role);
  expect(roles.filter((role, index, all) => role !== all[index - 1])).toEqual(['none', 'voter', 'none', 'DOWN']);
});

test('weights decide the quorum, and observers and voters change places', async () => {
  const { ensemble, until } = await started({ observers: 1 });
  const weights = new Map([2, 3, 4].map((sid) => [sid, sid === 4 ? 3 : 1]));
  await until(ensemble.reconfigure({ voters: [2, 3, 4], observers: [1], groups: [{ weights }] }));
  for (const sid of [2, 3]) ensemble.crash(sid);
  await until(ensemble.remove(2));
  expect(ensemble.leader).toBe(4);
  weights.delete(2);
  expect(ensemble.config).toMatchObject({ voters: [3, 4], observers: [1], groups: [{ weights }] });
  await expect(until(ensemble.add())).rejects.toThrow('needs a group');
});

test('a refused or empty change leaves the ensemble static', async () => {
  const { ensemble, until } = await started();
  ensemble.crash(1);
  const refusal = (call: Promise<unknown>) => expect(until(call)).rejects;
  await refusal(ensemble.remove(2)).toMatchObject({ code: 'NO_QUORUM' });
  await refusal(ensemble.remove(9)).toMatchObject({ code: 'UNKNOWN_SERVER' });
  await refusal(ensemble.add({ sid: 2 })).toMatchObject({ code: 'BAD_CONFIG' });
  await refusal(ensemble.reconfigure({ voters: [] })).toMatchObject({ code: 'BAD_CONFIG' });
  await refusal(ensemble.add(4 as never)).toThrow('the options of add must be an object');
  await refusal(ensemble.reconfigure({ servers: 5 } as never)).toThrow('servers is not an option of members');
  await refusal(ensemble.reconfigure({ voters: [2], groups: [[2]] } as never)).toThrow('groups must be an array like');
  expect(await until(ensemble.reconfigure(ensemble.config))).toEqual({ version: 0, voters: [1, 2, 3], observers: [] });
});

test.each([
  ['abort', { name: 'AbortError' }],
  ['crash', { code: 'SERVER_DOWN' }],
])('a server that has not joined is dropped after its %s', async (fault, error) => {
  const { ensemble, until, pass, sids } = await started();
  ensemble.partition([1, 2, 3]);
  const controller = new AbortController();
  const added = ensemble.add({ signal: controller.signal });
  await pass(100);
  const ready = ensemble.ready({ server: 4 });
  if (fault === 'abort') controller.abort();
  else ensemble.crash(4);
  await expect(until(added)).rejects.toMatchObject(error);
  await expect(until(ready)).rejects.toMatchObject({ code: 'UNKNOWN_SERVER' });
  expect(sids()).toEqual([1, 2, 3]);
  ensemble.heal();
  expect(await until(ensemble.add({ sid: 4 }))).toBe(4);
});

test.each(SEEDS)('a change survives crashes and restarts (seed %i)', async (seed) => {
  const { ensemble, until, sids, step } = await started();
  const random = new SeededRandom(seed);
  const client = await until(ensemble.connect());
  await until(client.create('/mine', '', { mode: CreateMode.EPHEMERAL }));
  const changed = ensemble.reconfigure({ voters: [4, 5, 6] });
  for (let crashes = 0; crashes < 6; crashes++) {
    await step(randomBelow(random, 120));
    ensemble.restart(ensemble.crash(ensemble.leader ?? sids()[randomBelow(random, sids().length)]));
  }
  await until(changed);
  expect(sids()).toEqual([4, 5, 6]);
  for (const sid of sids()) ensemble.restart(ensemble.crash(sid));
  expect(await until(client.exists('/mine'))).toBeDefined();
});

test('stores reopen with their own members, wherever close has interrupted a change', async () => {
  const outcomes = new Set<string>();
  for (let steps = 0, isDone = false; !isDone; steps += stride(2)) {
    const clock = new VirtualClock();
    const ports = customPorts(clock);
    const { ensemble, until, step } = await started(ports, clock);
    await until(ensemble.connect().then((client) => client.create('/kept')));
    const changed = ensemble.reconfigure({ voters: [4, 5, 6] }).catch(({ code }) => code);
    await step(steps);
    await ensemble.close();
    isDone = (await changed) !== 'CLOSED';
    const again = await started(ports, clock);
    outcomes.add(`${isDone ? 'done' : 'interrupted'} ${again.sids()}`);
    expect(await until(again.ensemble.connect().then((client) => client.exists('/kept')))).toBeDefined();
  }
  expect([...outcomes]).toEqual(['interrupted 1,2,3', 'interrupted 4,5,6', 'done 4,5,6']);
});

test('clients with rebalance spread over new servers, and others stay', async () => {
  const { ensemble, until, clock, pass } = await started({ servers: 1 });
  const inner = ensemble.connector();
  const servers: number[] = [];
  for (let id = 0; id < 40; id++) {
    const connect: Connector['connect'] = (index, handler) => {
      servers[id] = index + 1;
      return inner.connect(index, handler);
    };
    await until(Client.connect({ connector: { ...inner, connect }, clock, random: new SeededRandom(id), rebalance: id < 30 }));
  }
  await until(ensemble.reconfigure({ voters: [1, 2, 3] }));
  await pass(50);
  expect(new Set(servers.slice(0, 30))).toEqual(new Set([1, 2, 3]));
  expect(new Set(servers.slice(30))).toEqual(new Set([1]));
});
