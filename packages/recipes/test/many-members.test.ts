/** The work of groups and ballots grows with their job, and not with its square. */
import { once } from 'node:events';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { ById } from '../src/groups/by-id.js';
import { Discovery, Membership, Partitioner, TwoPhaseCommit, Voting } from '../src/index.js';
import { virtualEnsemble } from './virtual-ensemble.js';

const place = virtualEnsemble();
const names = (length: number) => Array.from({ length }, (_, i) => `member-${(i * 7_919) % 10_007}`);

afterEach(() => vi.restoreAllMocks());

/** Returns the number of items that are sorted during some work. */
async function sortedDuring(work: () => Promise<unknown>) {
  const sort = vi.spyOn(Array.prototype, 'sort');
  await place.settled(work());
  const arrays = [...sort.mock.contexts] as unknown[][];
  sort.mockRestore();
  return arrays.reduce((sum, { length }) => sum + length, 0);
}

it('lets 100 voters vote at once with few attempts each', async () => {
  const voters = names(100);
  const voting = new Voting(place.client, '/vote');
  await place.settled(voting.open(voters));
  const multi = vi.spyOn(place.client, 'multi');
  await place.settled(Promise.all(voters.map((voter, i) => voting.vote(voter, i % 2 === 0 ? 'yes' : 'no'))));
  expect((await place.settled(voting.outcome())).votes.size).toBe(100);
  expect(multi.mock.calls.length).toBeLessThan(600);
});

it('commits for 50 participants at once in little more than the time of their flushes', async () => {
  const participants = names(50);
  const commit = new TwoPhaseCommit(place.client, '/commit');
  await place.settled(commit.propose(participants, 'x'));
  place.ensemble.stallDisk(1, { flushMs: 10 });
  const votes = Promise.all(participants.map((participant) => commit.vote(participant, 'COMMIT')));
  const [outcome] = await place.settled(Promise.all([commit.outcome({ closeAfterMs: 700 }), votes]));
  expect(outcome).toBe('COMMIT');
});

it('changes a view of 300 members without a look at the others', async () => {
  const group = new Membership(place.client, '/group');
  const [member] = await place.settled(Promise.all(names(300).map((id) => group.join(id))));
  const view = await place.settled(group.view());
  const changes = view.changes[Symbol.asyncIterator]();
  const sorted = await sortedDuring(async () => {
    for (let i = 0; i < 10; i++) await Promise.all([changes.next(), member?.update(`${i}`)]);
    for (let i = 0; i < 10; i++) await Promise.all([changes.next(), group.join(`late-${i}`)]);
  });
  expect(sorted).toBeLessThan(300);
  expect(view.members.map(({ id }) => id)).toEqual([...names(300), ...Array.from({ length: 10 }, (_, i) => `late-${i}`)].sort());
});

it('reads a group of more members than it reads at a time', async () => {
  const ids = names(1_001);
  await place.settled(place.client.create('/group'));
  await place.settled(place.client.multi(ids.map((id) => ({ op: 'create', path: `/group/${id}`, data: 'x' }))));
  const getData = place.client.getData.bind(place.client);
  let [underWay, most] = [0, 0];
  vi.spyOn(place.client, 'getData').mockImplementation((...args) => {
    most = Math.max(most, ++underWay);
    return getData(...args).finally(() => underWay--);
  });
  const view = await place.settled(new Membership(place.client, '/group').view());
  expect(view.members.map(({ id }) => id)).toEqual(ids.toSorted());
  expect(most).toBe(1_000);
});

it('reports an invalid instance once, and not at each change of another', async () => {
  const discovery = new Discovery(place.client, '/services');
  await place.settled(new Membership(place.client, '/services/mail').join('broken', { data: '{' }));
  const onInvalid = vi.fn();
  const view = await place.settled(discovery.view('mail', { onInvalid }));
  for (const id of ['c', 'a', 'b']) await place.settled(discovery.register('mail', { id, data: 1 }));
  await place.settled(place.client.sync().then(() => place.client.sync()));
  expect(view.instances.map(({ id }) => id)).toEqual(['a', 'b', 'c']);
  expect(onInvalid).toHaveBeenCalledTimes(1);
});

const schemaOf = (validate: (value: unknown) => Promise<{ value: unknown }>) => ({
  '~standard': { version: 1 as const, vendor: 'test', validate },
});
const caughtUp = () => place.settled(place.client.sync().then(() => place.client.sync()));

it('tries an instance again whose schema has failed', async () => {
  const discovery = new Discovery(place.client, '/services');
  await place.settled(discovery.register('mail', { id: 'a', data: 1 }));
  const validate = vi.fn(async (value: unknown) => ({ value })).mockRejectedValueOnce(new Error('the lookup has failed'));
  const view = await place.settled(discovery.view('mail', { schema: schemaOf(validate) }));
  expect(view.instances).toEqual([]);
  await place.settled(discovery.register('mail', { id: 'b', data: 1 }));
  await caughtUp();
  expect(view.instances.map(({ id }) => id)).toEqual(['a', 'b']);
});

it('shows no empty service while a slow schema checks the instance that has replaced the last one', async () => {
  const discovery = new Discovery(place.client, '/services');
  const old = await place.settled(discovery.register('mail', { id: 'a', data: 'quick' }));
  const checks = { first: deferred(), second: deferred() };
  const schema = schemaOf(async (value) => ({ value: (await Reflect.get(checks, value as string)?.promise) ?? value }));
  const view = await place.settled(discovery.view('mail', { schema }));
  const steps: (() => Promise<unknown>)[] = [
    () => old.update('"first"'),
    () => old.update('"quick"'),
    () => discovery.register('mail', { id: 'b', data: 'second' }),
    () => old[Symbol.asyncDispose](),
    async () => checks.first.resolve(),
  ];
  for (const step of steps) await place.settled(step()).then(caughtUp);
  expect(view.instances.map(({ id }) => id)).toEqual(['a']);
  checks.second.resolve();
  await caughtUp();
  expect(view.instances.map(({ id }) => id)).toEqual(['b']);
});

it('divides the partitions once for a change of the group, and not once for each that moves', async () => {
  const partitions = names(200);
  const stop = new AbortController();
  const owned = { a: 0, b: 0 };
  const isEven = deferred();
  const isWhole = deferred();
  const run = (id: 'a' | 'b') =>
    new Partitioner(place.client, '/orders', {
      id,
      partitions,
      async work({ signal }) {
        if (++owned[id] === 200) isWhole.resolve();
        if (owned.b === 100) isEven.resolve();
        await once(signal, 'abort');
      },
    }).run({ signal: stop.signal });
  const runs = [run('a')];
  await place.settled(isWhole.promise);
  const sorted = await sortedDuring(() => {
    runs.push(run('b'));
    return isEven.promise;
  });
  expect(sorted).toBeLessThan(10 * 400);
  stop.abort();
  await place.settled(Promise.all(runs));
});

it('lists values by ascending id after any changes', async () => {
  const step = fc.oneof(fc.constant('list'), fc.tuple(fc.string({ maxLength: 1 }), fc.option(fc.nat(), { nil: undefined })));
  await fc.assert(
    fc.property(fc.array(step, { size: 'medium' }), (steps) => {
      const [values, model] = [new ById(), new Map()];
      for (const change of [...steps, 'list']) {
        if (typeof change === 'string') expect(values.list()).toEqual([...model.keys()].sort().flatMap((id) => model.get(id) ?? []));
        else for (const target of [values, model]) target.set(...change);
      }
    }),
  );
});

function deferred() {
  let resolve = (): void => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}
