/** The recipes and calls that change one znode, and the views that follow it. */
import { type StandardSchema, SubtreeCache, unless } from '@quorate/client/internal';
import { randomBelow } from '@quorate/ports';
import { Barrier, Counter, isRecipeError, SharedValue, VersionedConfig } from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '@quorate/testkit';
import { Calls, confirm, expectView, isSure, repeat, workThenJudge } from './effects.ts';

export const TOKENS: StandardSchema<string[], string[]> = {
  '~standard': { version: 1, vendor: 'checks', validate: (value) => ({ value: value as string[] }) },
};

/** Returns a function that returns the last value of a loop. */
function lastOf<T>(loop: AsyncIterable<T>): () => T | undefined {
  let last: T | undefined;
  const follow = async (): Promise<void> => {
    for await (const value of loop) last = value;
  };
  // A loop fails with its session, and then the next call of its program does too.
  follow().catch(() => {});
  return () => last;
}

/** Takes up to a tenth of a second, so that faults come between a read and its write. */
export async function slowly<T>({ pause, random }: Actor, result: T): Promise<T> {
  await pause(randomBelow(random, 100));
  return result;
}

async function counter(stage: Stage): Promise<void> {
  const sums: { readonly sum: number; readonly beganAtMs: number }[] = [];
  await workThenJudge(stage, (actor) => {
    const count = new Counter(actor.client, '/count');
    const add = async (): Promise<number> => {
      const beganAtMs = stage.now();
      const sum = await count.add(1);
      sums.push({ sum, beganAtMs });
      return sum;
    };
    return repeat(actor, () => confirm(stage, 'add', add, async (sum) => (await count.get()) >= sum));
  });
  const sure = sums.filter(({ beganAtMs }) => isSure(stage, beganAtMs)).map(({ sum }) => sum);
  if (new Set(sure).size < sure.length) stage.fail('Effect', `two additions have the same sum: ${sure}`);
}

function sharedValue(stage: Stage): Promise<void> {
  const updates = new Calls(stage);
  const open = ({ client }: Actor): SharedValue<string[]> => new SharedValue(client, '/value');
  const work = async (actor: Actor): Promise<void> => {
    const value = open(actor);
    const seen = lastOf(value.follow());
    await repeat(actor, () => updates.make((token) => value.update((now = []) => slowly(actor, [...now, token]))));
    await expectView(stage, actor, seen, () => value.get());
  };
  return workThenJudge(stage, work, async (actor) => updates.judge((await open(actor).get())?.value ?? []));
}

function typedValue(stage: Stage): Promise<void> {
  const updates = new Calls(stage);
  const read = async ({ client }: Actor): Promise<string[] | undefined> => {
    await client.sync('/');
    return (await unless('NO_NODE', client.value('/value', TOKENS).get()))?.value;
  };
  const work = async (actor: Actor): Promise<void> => {
    const value = actor.client.value('/value', TOKENS);
    const seen = lastOf(value.follow());
    await repeat(actor, () => updates.make((token) => value.update((now = []) => slowly(actor, [...now, token]))));
    await expectView(
      stage,
      actor,
      () => seen()?.value,
      () => read(actor),
    );
  };
  return workThenJudge(stage, work, async (actor) => updates.judge((await read(actor)) ?? []));
}

function config(stage: Stage): Promise<void> {
  const publications = new Calls(stage);
  const open = ({ client }: Actor): VersionedConfig<string> => new VersionedConfig(client, '/config', { versionsKept: 1_000 });
  const work = (actor: Actor): Promise<void> => {
    const own = open(actor);
    const has = (version: number, token: string): Promise<boolean> =>
      own.read(version).then(
        ({ value }) => value === token,
        (error) => (isRecipeError(error, 'NOT_KEPT') ? false : Promise.reject(error)),
      );
    return repeat(actor, () =>
      publications.make((token) =>
        confirm(
          stage,
          'publish',
          () => own.publish(token),
          (version) => has(version, token),
        ),
      ),
    );
  };
  return workThenJudge(stage, work, async (actor) => {
    const own = open(actor);
    publications.judge(await Promise.all((await own.history()).map(async ({ version }) => (await own.read(version)).value)));
  });
}

function barrier(stage: Stage): Promise<void> {
  return workThenJudge(stage, (actor) => {
    const own = new Barrier(actor.client, `/barriers/${actor.id}`);
    return repeat(actor, async () => {
      await confirm(
        stage,
        'set',
        () => own.set(),
        () => own.isSet(),
      );
      await slowly(actor, undefined);
      await confirm(
        stage,
        'remove',
        () => own.remove(),
        async () => !(await own.isSet()),
      );
    });
  });
}

/** Writes only until the store goes back, so that no later write wakes the views. */
function views(stage: Stage): Promise<void> {
  return workThenJudge(stage, async (actor) => {
    const { client, random } = actor;
    // If the session ends meanwhile, the error of the sync makes the program start over.
    const cache = await SubtreeCache.open(client, '/tree').finally(() => client.sync('/'));
    const [data, names] = [lastOf(client.watchData('/tree/0')), lastOf(client.watchChildren('/tree'))];
    await repeat(actor, async () => {
      const path = `/tree/${randomBelow(random, 4)}`;
      if (stage.wentBackAtMs !== undefined) await client.sync('/');
      else if (randomBelow(random, 4) === 0) await unless('NO_NODE', client.delete(path));
      else if (!(await unless('NO_NODE', client.setData(path, `${stage.now()}`))))
        await unless('NODE_EXISTS', client.create(path, '', { parents: true }));
    });
    const textOf = async (path: string): Promise<string | undefined> => (await unless('NO_NODE', client.getData(path)))?.data.toString();
    const list = async (): Promise<string[]> => (await unless('NO_NODE', client.getChildren('/tree')))?.children.sort() ?? [];
    const cached = (): unknown =>
      cache
        .children('/tree')
        .sort()
        .map((name) => [name, cache.get(`/tree/${name}`)?.data.toString()]);
    await expectView(
      stage,
      actor,
      () => data()?.data.toString(),
      () => textOf('/tree/0'),
    );
    await expectView(stage, actor, () => names()?.children.toSorted() ?? [], list);
    await expectView(stage, actor, cached, async () =>
      Promise.all((await list()).map(async (name) => [name, await textOf(`/tree/${name}`)])),
    );
  });
}

export const valueScenarios: readonly Scenario[] = [
  { name: 'counter', play: counter },
  { name: 'shared-value', play: sharedValue },
  { name: 'typed-value', play: typedValue },
  { name: 'config', play: config },
  { name: 'barrier', play: barrier },
  { name: 'views', play: views },
];
