/**
 * Takes a service with a queue and limiters from release 0.4.0 to this code, under load, as
 * docs/operating/older-releases.md describes it: with `compatibleWith`, back again, and then for
 * good.
 * Another service goes from the newest release through a canary and a rollback, with no option.
 *
 *     --short   only that one
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { CoordinatorOptions } from '@quorate/service';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { NEWEST_RELEASE } from '../../harness/release-table.ts';
import { releasedProgram } from '../../harness/released.ts';
import { Remote } from '../../harness/remote.ts';
import { until, WAIT_MS } from '../../harness/until.ts';
import type { Diary, InstanceFunctions } from './queue-instance.ts';

const PROGRAM = new URL('./queue-instance.ts', import.meta.url);
const HOUR_MS = 3_600_000;
/** The memory of a small web process. */
const SMALL_BYTES = 64 * 2 ** 20;

/** The lines of a replica that differs from the others, or has stopped. */
const ALARMING = /diverge|differ|opened again|cannot work|is dropped/i;

type Instance = Remote<InstanceFunctions>;
type Build = 'old' | 'compatible' | 'new';

class Service {
  /** The instances that have a worker, the oldest first. */
  readonly workers: Instance[] = [];
  /** The ids of the load, in the order of their `add`. */
  readonly added: string[] = [];
  /** The diaries of the instances that have stopped. */
  readonly diaries: Diary[] = [];
  readonly #programs: Readonly<Record<Build, string>>;
  readonly #where: string;

  constructor(programs: Readonly<Record<Build, string>>, where: string) {
    this.#programs = programs;
    this.#where = where;
  }

  get newest(): Instance {
    return this.workers.at(-1) as Instance;
  }

  async start(build: Build, options?: CoordinatorOptions): Promise<Instance> {
    const instance = new Remote<InstanceFunctions>(this.#programs[build]);
    // The session is long, because the expiry of the last old one would convert the queue.
    await instance.call('open', this.#where, {
      ...options,
      sessionTimeoutMs: WAIT_MS,
      ...(build === 'compatible' && { compatibleWith: '0.4' }),
    });
    return instance;
  }

  async addWorker(build: Build): Promise<void> {
    const instance = await this.start(build);
    for (const call of ['openQueue', 'useLimiter', 'work'] as const) await instance.call(call);
    assert.equal(await instance.call('useHourly'), this.workers.length === 0, 'a start counts for its rate in every release');
    this.workers.push(instance);
  }

  /** Replaces the oldest worker, while another instance adds tasks. */
  async replace(build: Build, producer = this.newest): Promise<void> {
    let isDone = false;
    const load = async (): Promise<void> => {
      for (let serial = this.added.length; !isDone; serial++, await pause(150)) {
        const options = serial % 4 === 0 ? { delayMs: 500 } : { key: `key ${serial % 4}` };
        this.added.push((await producer.call('add', serial % 5 === 0 ? 'flaky' : 'sound', options)).id);
      }
    };
    const change = async (): Promise<void> => {
      await this.addWorker(build);
      await this.stop(this.workers.shift() as Instance);
      await pause(300);
      isDone = true;
    };
    await Promise.all([load(), change()]);
  }

  async stop(instance: Instance): Promise<void> {
    await instance.call('close');
    this.diaries.push(await instance.call('diary'));
    await instance.kill();
  }

  /** Waits until only the task for the next hour is left, and compares what the instances see. */
  async drain(): Promise<void> {
    await until('the load is done', async () => {
      const { waiting, running, deferred } = await this.newest.call('counts');
      return waiting + running === 0 && deferred === 1;
    });
    const [first, ...others] = await Promise.all(this.workers.map(async (each) => JSON.parse(await each.call('list'))));
    for (const other of others) assert.deepEqual(other, first);
  }
}

async function goAndReturn(service: Service): Promise<void> {
  await service.addWorker('old');
  await service.addWorker('old');
  await service.newest.call('add', 'sound', { id: 'next hour', delayMs: HOUR_MS });
  await fail(service.newest, 'failed long ago');
  await service.replace('compatible');
  await service.replace('compatible');
  await tryOldCalls(service.newest);
  await expectNewCalls(service.newest, /CONFLICT: .* cannot be used yet .* Remove that option/);
  await service.replace('old');
  await service.drain();
  await service.replace('old');
  console.log('With compatibleWith, the service has gone to this version and back to 0.4.0.');
}

async function upgrade(service: Service): Promise<void> {
  const caller = await service.start('new');
  await caller.call('openQueue');
  await service.replace('new', caller);
  const worker = service.newest;
  for (const instance of [worker, caller]) {
    await tryOldCalls(instance);
    await expectNewCalls(instance, /CONFLICT: .* cannot be used yet .* Quorate 0\.4/);
  }
  await postponeEarly(worker);
  await fail(caller, 'failed meanwhile');
  await service.drain();
  await service.replace('new', caller);
  const notified = async () => (await Promise.all(service.workers.map((each) => each.call('diary')))).flatMap((diary) => diary.notified);
  await until('onFailed has caught up', async () => (await notified()).length > 0);
  assert.deepEqual(await notified(), ['failed meanwhile']);
  for (const instance of [worker, caller]) await expectNewCalls(instance, / works$/);
  assert.equal(await worker.call('useHourly'), false);
  await service.stop(caller);
  console.log('Beside 0.4.0 the old calls work, and the new ones say why they do not. Then they work.');
}

async function returnTooLate(service: Service): Promise<void> {
  const late = await service.start('old');
  for (const call of ['openQueue', 'useLimiter'] as const) await assert.rejects(late.call(call), { code: 'WRONG_VERSION' });
  assert.equal(await late.call('lock'), true);
  await expectNewCalls(service.newest, / works$/);
  await service.stop(late);
  await service.replace('compatible');
  console.log('An instance of 0.4.0 that comes too late is refused, keeps its locks, and harms nobody.');
}

/** Goes back after the conversion, with nothing to save. */
async function beginAnew(service: Service): Promise<void> {
  await service.drain();
  for (const worker of service.workers.splice(0)) await service.stop(worker);
  const operator = await service.start('old');
  await operator.call('deleteAll');
  await service.addWorker('old');
  await fail(service.newest, 'failed at last');
  for (const instance of [service.newest, operator]) await service.stop(instance);
}

/** Workers and web processes of both releases answer each other, and stand in for each other. */
async function canaryAndRollback(service: Service): Promise<void> {
  const web = await service.start('new', { memoryBytes: SMALL_BYTES });
  await web.call('openQueue');
  await web.call('add', 'sound', { id: 'next hour', delayMs: HOUR_MS });
  await until('the small stand-in has set a limit', async () => (await web.call('memoryLimit')) < SMALL_BYTES);
  await service.addWorker('old');
  await until('the old worker has replaced that limit', async () => (await web.call('memoryLimit')) > SMALL_BYTES);
  await fail(web, 'failed long ago');
  const oldWeb = await service.start('old');
  await oldWeb.call('openQueue');
  await service.addWorker('new');
  await service.replace('new', oldWeb);
  await tryOldCalls(oldWeb);
  await service.replace('old', web);
  await service.replace('old', oldWeb);
  for (const each of [web, oldWeb]) await expectNewCalls(each, / works$/);
  await service.drain();
  for (const worker of service.workers.splice(0)) await service.stop(worker);
  for (const each of [web, oldWeb]) {
    assert.equal((await each.call('add', 'sound', { id: 'next hour' })).isNew, false);
    await service.stop(each);
  }
  console.log(`With no option, the service has gone from ${NEWEST_RELEASE} through a canary to this version, and back.`);
}

async function tryOldCalls(instance: Instance): Promise<void> {
  assert.equal(await instance.call('pause', true), true);
  assert.equal((await instance.call('add', 'sound', { id: 'next hour' })).isNew, false);
  await instance.call('add', 'sound', { id: 'cancelled', priority: 3 });
  assert.equal((await instance.call('find', 'cancelled'))?.priority, 3);
  assert.ok(await instance.call('change', 'cancel', 'cancelled'));
  assert.equal(await instance.call('pause', false), false);
  await fail(instance, 'removed');
  assert.ok(await instance.call('change', 'retry', 'removed'));
  await until('it has failed again', () => instance.call('change', 'remove', 'removed'));
  assert.match(await instance.call('list'), /next hour.*failed long ago.*no such address/);
}

async function expectNewCalls(instance: Instance, outcome: RegExp): Promise<void> {
  for (const each of await instance.call('tryNewCalls')) assert.match(each, outcome);
}

async function postponeEarly(worker: Instance): Promise<void> {
  const ids = ['busy 1', 'busy 2', 'busy 3'];
  await Promise.all(ids.map((id) => worker.call('add', 'postpones', { id })));
  for (const what of ['onFailed', 'PostponeError'])
    await until(`the log explains ${what}`, async () => (await worker.call('diary')).logged.join().includes(`${what} cannot be used yet`));
  for (const id of ids) assert.ok(await worker.call('change', 'cancel', id));
}

async function fail(instance: Instance, id: string): Promise<void> {
  await instance.call('add', 'hopeless', { id });
  await until(`the task "${id}" has failed`, async () => (await instance.call('find', id))?.state === 'failed');
}

function judge({ added, diaries }: Service): void {
  const runs = diaries.flatMap((diary) => diary.runs).sort((one, other) => Number(one.from - other.from));
  assert.deepEqual(
    added.filter((id) => !runs.some((run) => run.id === id)),
    [],
    'tasks are lost',
  );
  for (const [at, run] of runs.entries()) {
    assert.ok(run.from >= (runs[at - 1]?.until ?? 0n), `${run.id} has shared the only permit`);
    const before = runs.slice(0, at).findLast(({ key }) => key !== undefined && key === run.key);
    if (before === undefined) continue;
    assert.ok(added.indexOf(before.id) <= added.indexOf(run.id), `${before.id} has overtaken ${run.id}`);
    assert.ok(before.fencingToken < run.fencingToken, `the token of ${run.id} has not grown`);
  }
  assert.deepEqual(
    diaries.flatMap(({ logged }) => logged.filter((line) => ALARMING.test(line))),
    [],
  );
  console.log(
    `${added.length} tasks through ${diaries.length} instances: none is lost, keys and limits have held, and no replica differs.`,
  );
}

await command(() =>
  inTemporaryFolder(async (folder) => {
    const { short } = parseArgs({ options: { short: { type: 'boolean' } } }).values;
    const current = await bundle(PROGRAM, { folder });
    const play = async (release: string, steps: readonly ((service: Service) => Promise<void>)[]): Promise<void> => {
      const old = await releasedProgram(release, PROGRAM, join(folder, release));
      const service = new Service({ old, compatible: current, new: current }, `file:${join(folder, `data-${release}`)}`);
      for (const step of steps) await step(service);
      judge(service);
    };
    await play(NEWEST_RELEASE, [canaryAndRollback]);
    if (!short) await play('0.4.0', [goAndReturn, upgrade, returnTooLate, beginAnew]);
    return true;
  }),
);
