/** Tasks share the event loop, and nothing of their asynchronous contexts. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { defineMachine } from '@quorate/machine';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { type Coordinator, openCoordinator, type Queue, type QueueWorker } from '../src/index.js';
import { World } from './support/world.js';

const COUNT = 5;
const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

/** Makes the coordinator call or resume `task` at least `COUNT` times. */
type Cause = (coordinator: Coordinator, task: () => void) => unknown;

const times = (call: (name: string) => unknown) => Promise.all(Array.from({ length: COUNT }, (_, at) => call(`n${at}`)));

const withQueue =
  (use: (queue: Queue<unknown>, task: () => void) => unknown): Cause =>
  async (coordinator, task) =>
    use(await coordinator.queue('q'), task);

const aborting =
  (
    name: 'signal' | 'stopping',
    abort: (parts: { queue: Queue<unknown>; worker: QueueWorker; coordinator: Coordinator }) => unknown,
    timeoutMs?: number,
  ): Cause =>
  async (coordinator, task) => {
    const queue = await coordinator.queue('q');
    await times((id) => queue.add(0, { id }));
    let started = 0;
    const worker: QueueWorker = queue.work(
      (run) => {
        run[name].addEventListener('abort', task);
        const aborted = once(run[name], 'abort');
        if (++started === COUNT) abort({ queue, worker, coordinator });
        return aborted;
      },
      { concurrency: COUNT, timeoutMs },
    );
  };

const CALLED: Record<string, Cause> = {
  'tasks of a queue': withQueue((queue, task) => times(queue.add).then(() => queue.work(task, { concurrency: COUNT }))),
  onFailed: withQueue((queue, onFailed) =>
    times(queue.add).then(() => queue.work(() => Promise.reject(new Error()), { concurrency: COUNT, attempts: 1, onFailed })),
  ),
  jobs: (coordinator, task) => times((name) => coordinator.job(name, '0 0 1 1 *', task).runNow()),
  leaders: (coordinator, task) => times((name) => coordinator.lead(name, task)),
  locks: ({ locks }, task) => times((name) => locks.request(name, task)),
  'holders of one lock': ({ locks }, task) => times(() => locks.request('l', task)),
  permits: (coordinator, task) => times(() => coordinator.limiter('l', { atOnce: COUNT }).run(task)),
  listeners: (coordinator, task) =>
    coordinator.value('v', z.number()).then((value) => times(() => value.onChange(task)).then(() => value.set(1))),
  'listeners of stopping': aborting('stopping', ({ worker }) => worker.stop()),
  'aborts by cancel': aborting('signal', ({ queue }) => times(queue.cancel)),
  'aborts by timeoutMs': aborting('signal', () => {}, 20),
  'aborts by stop': aborting('signal', ({ worker }) => worker.stop({ timeoutMs: 0 })),
  'aborts by close': aborting('signal', ({ coordinator }) => coordinator.close({ timeoutMs: 0 })),
};

const RESUMED: Record<string, Cause> = {
  add: withQueue((queue, task) => times(() => queue.add(0).then(task))),
  run: withQueue((queue, task) => queue.work(() => {}, { concurrency: COUNT }) && times(() => queue.run(0).then(task))),
  counts: withQueue((queue, task) => times(() => queue.counts().then(task))),
  'a call of a job': (coordinator, task) => times(() => coordinator.job('j').lastRun().then(task)),
  'a released lock': ({ locks }, task) => times((name) => locks.request(name, () => {}).then(task)),
  'value.get': (coordinator, task) => coordinator.value('v', z.number()).then((value) => times(() => value.get().then(task))),
  submit: (coordinator, task) => coordinator.machine(counter).then((replica) => times(() => replica.submit('add').then(task))),
  read: (coordinator, task) => coordinator.machine(counter).then((replica) => times(() => replica.read(() => 0).then(task))),
};

const QUERIED: Record<string, Cause> = {
  'queries of read': (coordinator, task) => coordinator.machine(counter).then((replica) => times(() => replica.read(task))),
  async 'queries of follow'(coordinator, task) {
    const replica = await coordinator.machine(counter);
    const loops = Array.from({ length: COUNT }, () => replica.follow(({ count }) => count > 0 && [task()]));
    for (const loop of loops) await loop.next();
    await Promise.all([...loops.map((loop) => loop.next()), replica.submit('add')]);
  },
};

const REPEATED: Record<string, Cause> = {
  'runs of one job': (coordinator, task) => coordinator.job('j', '* * * * * *', task),
  'terms of one leader': (coordinator, task) => coordinator.lead('l', task),
  sessions: (coordinator, task) =>
    coordinator.forEachSession(() => {
      task();
      throw new Error('again');
    }),
  'calls of one listener': async (coordinator, task) => {
    const value = await coordinator.value('v', z.string());
    value.onChange(task);
    await times((name) => value.set(name));
  },
};

/** Returns what `look` has returned in the first tasks. */
async function collect<T>(coordinator: Coordinator, cause: Cause, look: () => T): Promise<T[]> {
  const seen: T[] = [];
  let caused: unknown;
  await new Promise<void>((resolve) => (caused = cause(coordinator, () => seen.push(look()) === COUNT && resolve())));
  await caused;
  return seen.slice(0, COUNT);
}

test.each(Object.entries({ ...CALLED, ...RESUMED, ...QUERIED }))('the event loop turns between busy tasks: %s', async (_, cause) => {
  await using coordinator = await openCoordinator('memory', { logger: { info() {}, warn() {}, error() {} } });
  let turns = 0;
  const count = (): void => {
    turns++;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  onTestFinished(() => clearImmediate(next));
  const block = (): number => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    return turns;
  };
  const seen = await collect(coordinator, cause, block);
  // A turn can have one task before its sockets, and one after them but before `count`.
  expect(seen.filter((turn, at) => turn === seen[at + 2])).toEqual([]);
});

test.each(Object.entries({ ...CALLED, ...REPEATED }))('no task sees what another has entered: %s', async (_, cause) => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const tenant = new AsyncLocalStorage<string>();
  onTestFinished(() => tenant.disable());
  const enter = (): string | undefined => {
    const found = tenant.getStore();
    tenant.enterWith('acme');
    return found;
  };
  expect(await world.settled(collect(coordinator, cause, enter))).not.toContain('acme');
});
