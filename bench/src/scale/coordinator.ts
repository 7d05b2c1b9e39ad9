/** Workloads of `quorate/service`. Each row has the name of its call. */
import { defineMachine } from '@quorate/machine';
import { jobs } from './coordinator/jobs.js';
import { limiters, permits } from './coordinator/limiters.js';
import { leaders, locks, readers } from './coordinator/locks.js';
import { partitions } from './coordinator/partitions.js';
import { backlog, failures, kindsOfTasks, queues, tasks } from './coordinator/queues.js';
import { nothing, ofService, type Service, schemaOf } from './coordinator/setup.js';
import { largeData, oneValue, values } from './coordinator/values.js';
import { atOnce, repeat, type Workloads } from './workload.js';

export const coordinatorWorkloads: Workloads = {
  locks: ofService('Requests for locks', 200, locks),
  readers: ofService('Holders of one shared lock', 90, readers),
  leaders: ofService('Leaderships', 100, leaders),
  partitions: ofService('Partitions', 100, partitions),
  values: ofService('Values', 100, values),
  value: ofService('Callers of one value', 50, oneValue),
  data: ofService('Objects in a value or a task', 400, largeData),
  jobs: ofService('Jobs', 100, jobs),
  tasks: ofService('Tasks of a queue', 1_000, tasks),
  kinds: ofService('Tasks with options', 500, kindsOfTasks),
  backlog: ofService('Waiting tasks', 1_000, backlog),
  failures: ofService('Tasks that fail', 200, failures),
  queues: ofService('Queues', 10, queues),
  permits: ofService('Callers of a limiter', 500, permits),
  limiters: ofService('Limiters', 10, limiters),
  instances: ofService('Instances', 3, instances),
  memory: ofService("Calls with 'memory'", 200, mainCalls, 'memory'),
  file: ofService('Calls with file:', 200, mainCalls, 'file:'),
};

const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

/** Every instance reads all writes of a queue, a limiter or a machine, so their number is fixed. */
async function instances({ coordinator, open, size, measure }: Service): Promise<void> {
  const all = await measure('openCoordinator', () => atOnce(size, open));
  const each = <Result>(call: (instance: typeof coordinator) => Promise<Result>) => Promise.all(all.map(call));
  await measure('forEachSession, loop.current and loop.stop', () =>
    each(async (instance) => {
      const loop = instance.forEachSession(nothing);
      await loop.current();
      await loop.stop();
    }),
  );
  await measure('locks.request, 5 times each', () => each(({ locks }) => repeat(5, () => locks.request('one', nothing), 1)));
  const shared = await each((instance) => instance.value('one', schemaOf<number>(), { initial: 0 }));
  await measure('value.update, 10 in a row', () => repeat(10, async () => shared[0]?.update((old) => old + 1), 1));
  await measure('queue and queue.work', () => each(async (instance) => (await instance.queue('one')).work(nothing)));
  const queue = await coordinator.queue('one');
  await measure('queue.run, 5 in a row', () => repeat(5, (i) => queue.run(i), 1));
  await measure('limiter.run, once each', () => each((instance) => instance.limiter('one', { atOnce: 1 }).run(nothing)));
  await measure('machine', () => each((instance) => instance.machine(counter)));
  await measure('close', () => each((instance) => instance.close()));
}

async function mainCalls({ coordinator, size, measure }: Service): Promise<void> {
  const value = await coordinator.value('one', schemaOf<number>(), { initial: 0 });
  const [queue, replica] = [await coordinator.queue('one'), await coordinator.machine(counter)];
  const limiter = coordinator.limiter('one', { atOnce: 50 });
  queue.work(nothing, { concurrency: 100 });
  await measure('locks.request', () => atOnce(size, (i) => coordinator.locks.request(`n${i}`, nothing)));
  await measure('value.update', () => atOnce(size / 5, () => value.update((old) => old + 1)));
  await measure('job and job.runNow', () => atOnce(size / 5, (i) => coordinator.job(`n${i}`, '0 0 29 2 *', nothing).runNow()));
  await measure('queue.run', () => atOnce(size, (i) => queue.run(i)));
  await measure('limiter.run', () => atOnce(size, () => limiter.run(nothing)));
  await measure('replica.submit', () => atOnce(10 * size, () => replica.submit('add')));
  await measure('close', () => coordinator.close());
}
