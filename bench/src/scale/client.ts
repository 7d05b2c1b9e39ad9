/** Workloads for each call of a client, over TCP and inside an `Ensemble`. */
import { type Client, CreateMode, OPEN_ACL_UNSAFE, SubtreeCache } from 'quorate';
import { persevere } from 'quorate/recipes';
import { atOnce, repeat, type Setup, take, type Workloads } from './workload.js';

const overTcp: Workloads = {
  calls: { title: 'Calls of one client, all at once', size: 2_000, run: calls },
  subtrees: { title: 'Znodes that one call handles', size: 2_000, run: subtrees },
  watches: { title: 'Watches and loops of one client', size: 1_000, run: watches },
  updates: { title: 'Callers that update one value at once', size: 100, run: updates },
};

export const clientWorkloads: Workloads = Object.fromEntries(
  Object.entries(overTcp).flatMap(([name, workload]) => [
    [`tcp:${name}`, { ...workload, title: `${workload.title}, over TCP` }],
    [`embedded:${name}`, { ...workload, title: `${workload.title}, in an Ensemble`, isEmbedded: true }],
  ]),
);

/** Calls that are too quick for the clock run this often. */
const REPEATS = 20;

/** A schema that accepts any number. */
const NUMBER = { '~standard': { version: 1, vendor: 'bench', validate: (value: unknown) => ({ value: value as number }) } } as const;

async function calls({ client, size, measure }: Setup): Promise<void> {
  const path = (i: number): string => `/n${i}`;
  const steps: Record<string, (i: number) => Promise<unknown>> = {
    'client.create': (i) => client.create(path(i), 'data'),
    'client.create, protected': (i) => client.create(`${path(i)}-`, '', { mode: CreateMode.EPHEMERAL_SEQUENTIAL, protected: true }),
    'client.createNull': (i) => client.createNull(`/null${i}`),
    'client.ensurePath': (i) => client.ensurePath(`/a/b/${i}`),
    'client.exists': (i) => client.exists(path(i)),
    'client.getData': (i) => client.getData(path(i)),
    'client.getDataOrNull': (i) => client.getDataOrNull(path(i)),
    'client.getChildren': (i) => client.getChildren(path(i)),
    'client.getACL': (i) => client.getACL(path(i)),
    'client.setNull': (i) => client.setNull(path(i)),
    'client.setData': (i) => client.setData(path(i), 'other'),
    'client.setACL': (i) => client.setACL(path(i), OPEN_ACL_UNSAFE),
    'client.value, set': (i) => client.value(path(i), NUMBER).set(i),
    'client.value, get': (i) => client.value(path(i), NUMBER).get(),
    'client.multi': (i) => client.multi([{ op: 'setData', path: path(i), data: '' }]),
    'client.sync': (i) => client.sync(path(i)),
    'client.whoAmI': () => client.whoAmI(),
    'client.config': () => client.config(),
    'client.quotaRoom': (i) => client.quotaRoom(path(i)),
    'client.connected': () => client.connected(),
    'client.addAuth, the same login': () => client.addAuth('digest', 'ann:secret'),
    'client.reconfig, refused': () => client.reconfig({ leaving: [9] }).catch(() => {}),
    'client.delete': (i) => client.delete(path(i)),
  };
  for (const [step, call] of Object.entries(steps)) await measure(step, () => atOnce(size, call));
}

async function subtrees({ client, connect, size, measure }: Setup): Promise<void> {
  const paths = Array.from({ length: size }, (_, i) => `/t/${i}`);
  const often = (step: string, call: () => Promise<unknown>) => measure(step, () => repeat(REPEATS, call, 1));
  await client.create('/t');
  await repeat(size, (i) => client.create(paths[i] as string, 'data', { mode: CreateMode.EPHEMERAL }));
  await often('client.getChildren', () => client.getChildren('/t'));
  await often('client.childrenPages', async () => {
    let names = 0;
    for await (const page of client.childrenPages('/t')) names += page.length;
    return names;
  });
  await often('client.getEphemerals', () => client.getEphemerals());
  await often('client.getAllChildrenNumber', () => client.getAllChildrenNumber('/t'));
  // One request has room for half of the larger size.
  const half = paths.slice(0, size / 2);
  await often('client.multiRead', () => client.multiRead(half.map((path) => ({ op: 'getData', path }))));
  await often('client.transaction', () => checksOf(client, half).commit());
  const cache = await measure('SubtreeCache.open', () => SubtreeCache.open(client, '/t'));
  const { cursor: after } = await measure('client.changes, the listing', () => take(1, client.changes('/t')));
  await measure('SubtreeCache, changes', () =>
    Promise.all([repeat(size, (i) => client.setData(paths[i] as string, '')), take(size, cache)]),
  );
  await cache.close();
  await measure('client.changes, catching up', () => take(size, client.changes('/t', { after })));
  await measure('client.deleteSubtree', () => client.deleteSubtree('/t'));
  const owner = await connect();
  await repeat(size, (i) => owner.create(`/e${i}`, '', { mode: CreateMode.EPHEMERAL }));
  await measure('client.close', () => owner.close());
}

function checksOf(client: Client, paths: readonly string[]): { commit(): Promise<unknown> } {
  let transaction = client.transaction();
  for (const path of paths) transaction = transaction.check(path) as never;
  return transaction;
}

async function watches({ client, ensemble, size, measure }: Setup): Promise<void> {
  const each = <Result>(step: string, call: (path: string) => Promise<Result>) => measure(step, () => atOnce(size, (i) => call(`/n${i}`)));
  const watch = (): void => {};
  await atOnce(size, (i) => client.create(`/n${i}`));
  await each('client.watchData', (path) => take(1, client.watchData(path)));
  await each('client.watchChildren', (path) => take(1, client.watchChildren(path)));
  await each('client.watchExists', (path) => take(1, client.watchExists(path)));
  await each('client.watchData, one znode', () => take(1, client.watchData('/n0')));
  await each('client.unwatch', (path) => client.exists(path, { watch }).then(() => client.unwatch(path, watch)));
  await each('client.addWatch', (path) => client.addWatch(path, { watch }));
  await each('client.checkWatches', (path) => client.checkWatches(path));
  await each('events of the watches', (path) => client.setData(path, ''));
  await measure('the watches after a restart of the server', async () => {
    ensemble.crash(1);
    ensemble.restart(1);
    await persevere(client, () => client.sync());
  });
  await each('client.removeWatches', (path) => client.removeWatches(path));
  await each('client.addWatch, one znode', () => client.addWatch('/n0', { watch }).then((added) => added.remove()));
  const stops = await each('client.onState', async () => client.onState(watch));
  for (const stop of stops) stop();
}

async function updates({ client, size, measure }: Setup): Promise<void> {
  const value = client.value('/value', NUMBER);
  await measure('client.value, update', () => atOnce(size, () => value.update((old = 0) => old + 1)));
}
