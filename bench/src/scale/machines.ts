/** Workloads of `quorate/machine`. Each row has the name of its call. */
import { join } from 'node:path';
import { type ActingContext, defineMachine, openCaller, openMachine, type ReplicaOf } from '@quorate/machine';
import { startMachine } from '@quorate/node';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { atOnce, countdown, inFolder, repeat, type Setup, take, type Workloads } from './workload.js';

export const machineWorkloads: Workloads = {
  znodes: { title: 'Calls of a machine in znodes', size: 3_000, run: inZnodes },
  zab: { title: 'Calls of a machine on Zab', size: 3_000, run: onZab },
  state: { title: 'Entries of a state', size: 10_000, run: largeState },
  arguments: { title: 'Objects in an argument or a result', size: 1_000, run: largeArguments },
  replicas: { title: 'Replicas and callers of one machine', size: 3, run: replicas },
};

const itemOf = (id: number) => ({ id, name: `item ${id}` });
type Item = ReturnType<typeof itemOf>;
type Context = ActingContext<{ count: undefined }, { sold: number }>;

const definition = {
  name: 'shop',
  initial: () => ({ count: 0, items: new Map<number, Item>() }),
};
const shop = defineMachine({
  ...definition,
  commands: {
    count: (state) => ++state.count,
    echo: (_state, items: Item[]) => items,
    fill({ items }, count: number) {
      for (let left = count; left > 0; left--) items.set(items.size, itemOf(items.size));
    },
    after: (_state, [delayMs, key]: [number, number], { after }: Context) => after(delayMs, 'count', undefined, { key }),
    monitor: (_state, key: number, { monitor }: Context) => monitor('count', undefined, { key }),
    cancel: (_state, key: number, { cancel }: Context) => cancel(key),
    emit: (_state, id: number, { emit }: Context) => emit('sold', id),
  },
});
type Shop = ReplicaOf<typeof shop>;

const PATIENT = { timeoutMs: Number.POSITIVE_INFINITY };

async function calls(replica: Shop, { size, measure }: Setup): Promise<void> {
  const each = (call: (index: number) => Promise<unknown>) => atOnce(size, call);
  const countOf = ({ count }: { count: number }): number => count;
  await measure('replica.submit', () => each(() => replica.submit('count')));
  await measure('replica.submit, with an id', () => each((i) => replica.submit('count', undefined, { id: `id${i}` })));
  await measure('replica.submit, with a used id', () => each((i) => replica.submit('count', undefined, { id: `id${i}` })));
  await measure('replica.submit, with a signal', () =>
    each(() => replica.submit('count', undefined, { signal: new AbortController().signal })),
  );
  await measure('replica.read', () => each(() => replica.read(countOf)));
  await measure('replica.read, stale', () => each(() => replica.read(countOf, { stale: true })));
  await measure('replica.ready', () => each(() => replica.ready()));
  await measure('replica.resetNow', () => each(() => replica.resetNow()));
  await measure('replica.follow', async () => {
    const loops = atOnce(size / 5, () => take(2, replica.follow(countOf, { stale: true })));
    await Promise.all([loops, replica.submit('count')]);
  });
  await measure('after', () => each((i) => replica.submit('after', [600_000 - i, i])));
  await measure('cancel', () => each((i) => replica.submit('cancel', i)));
  const goal = size + (await replica.read(countOf));
  await measure('after, until all have fired', async () => {
    await each((i) => replica.submit('after', [i % 50, i]));
    for await (const count of replica.follow(countOf)) if (count === goal) break;
  });
  await measure('emit', () => atOnce(size / 5, (i) => replica.submit('emit', i)));
  const handled = countdown(size / 5);
  await measure('replica.handle', () => (replica.handle('sold', handled.tick), handled.done));
  await measure('monitor', () => each((i) => replica.submit('monitor', i)));
  await measure('replica.close', () => replica.close());
}

async function inZnodes(setup: Setup): Promise<void> {
  const { client, connect, size, measure } = setup;
  const replica = await openMachine(client, '/shop', shop, PATIENT);
  const caller = await openCaller(await connect(), '/shop', shop, { ...PATIENT, standIn: false });
  await measure('caller.submit', () => atOnce(size, () => caller.submit('count')));
  await caller.close();
  await calls(replica, setup);
}

function onZab(setup: Setup): Promise<void> {
  return inFolder(async (dataDir) => {
    const [port] = await freePorts(1);
    const start = async (): Promise<Shop> => {
      const member = await startMachine(shop, { ...PATIENT, sid: 1, dataDir, peers: { 1: `127.0.0.1:${port}` } });
      await member.ready();
      return member;
    };
    await calls(await start(), setup);
    await (await setup.measure('startMachine, with that log', start)).close();
  });
}

function largeState({ client, size, measure }: Setup): Promise<void> {
  return inFolder(async (folder) => {
    const file = join(folder, 'backup');
    const replica = await openMachine(client, '/shop', shop, PATIENT);
    await measure('replica.submit, 1,000 entries each', () => repeat(size / 1_000, () => replica.submit('fill', 1_000), 1));
    await measure('replica.read, a tenth of the entries', () => replica.read(({ items }) => [...items.values()].slice(0, size / 10)));
    await measure('replica.backup', () => replica.backup(file));
    await replica.close();
    await (await measure('openMachine, restore', () => openMachine(client, '/copy', shop, { ...PATIENT, restore: file }))).close();
    await (await measure('openMachine', () => openMachine(client, '/copy', shop, PATIENT))).close();
    const next = defineMachine({ ...definition, version: 2, previous: shop, migrate: (state) => state, commands: { added() {} } });
    await measure('openMachine, a new version', async () => {
      const upgraded = await openMachine(client, '/copy', next, PATIENT);
      if (upgraded.status.version === 1)
        await new Promise((resolve) => upgraded.onStatus(({ version }) => version === 2 && resolve(version)));
      await upgraded.close();
    });
  });
}

async function largeArguments({ client, size, measure }: Setup): Promise<void> {
  const replica = await openMachine(client, '/shop', shop, PATIENT);
  const items = Array.from({ length: size }, (_, id) => itemOf(id));
  await measure('replica.submit', () => repeat(10, () => replica.submit('echo', items), 1));
  await replica.close();
}

async function replicas({ connect, size, measure }: Setup): Promise<void> {
  const clients = await atOnce(size, connect);
  const all = await measure('openMachine', () => Promise.all(clients.map((client) => openMachine(client, '/shop', shop, PATIENT))));
  const callers = await measure('openCaller', () => Promise.all(clients.map((client) => openCaller(client, '/shop', shop, PATIENT))));
  await measure('replica.submit, 20 in a row', () => repeat(20, async () => all[0]?.submit('count'), 1));
  await measure('caller.submit, 20 in a row', () => repeat(20, async () => callers[0]?.submit('count'), 1));
  await measure('caller.close', () => Promise.all(callers.map((caller) => caller.close())));
  await measure('replica.close', () => Promise.all(all.map((replica) => replica.close())));
}
