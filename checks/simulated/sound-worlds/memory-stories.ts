/** Services whose processes differ in size. The limits are those of docs/service/memory.md. */
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import type { Queue } from '@quorate/service';
import { drawLine, SESSION_MS } from './clients.ts';
import { MIB, startInstance } from './instance.ts';
import { startLoneServer } from './servers.ts';
import { sleep, spread, times, type World } from './world.ts';

const TOMORROW = { delayMs: 86_400_000 };
const TASK_BYTES_MAX = 130_000;
/** The memory of an open queue or limiter. */
const OPEN_BYTES = 160_000;

/** A web process uses many queues and limiters at once, while their worker computes. */
export async function queues(world: World): Promise<void> {
  const { random } = world;
  // In a tight world, the backlogs may fit one by one, but not together.
  const isTight = oneIn(random, 3);
  const heapBytes = spread(random, 40, isTight ? 48 : 1_024) * MIB;
  const cacheBytes = Math.round((isTight ? 0.8 : pick(random, [0, 0.25, 0.5, 0.8])) * heapBytes);
  const opened = spread(random, isTight ? 4 : 1, Math.min(50, Math.floor((0.4 * (heapBytes - 24 * MIB)) / OPEN_BYTES)));
  const backlogBytes = isTight ? Math.round(1.25 * (heapBytes - cacheBytes)) : spread(random, 1_000, 4e6);
  const plan = world.plan({
    web: { name: 'the web process', heapBytes, cacheBytes, line: drawLine(random) },
    opened,
    limiters: randomBelow(random, Math.ceil(opened / 2)),
    backlogBytes,
    taskBytes: spread(random, backlogBytes / 150, TASK_BYTES_MAX),
    computeMs: spread(random, 300, 8_000),
  });
  const server = await startLoneServer(world);
  const worker = await startInstance(world, server, { name: 'the worker', sessionTimeoutMs: 3 * SESSION_MS });
  const names = times(opened - plan.limiters, (index) => `q${index}`);
  await Promise.all(
    names.map(async (name) => {
      const queue = await worker.coordinator.queue(name);
      queue.work(() => {});
      await fill(world, queue, backlogBytes / names.length, plan.taskBytes);
    }),
  );
  await sleep(world.clock, 2_000);
  const { coordinator, loop } = await startInstance(world, server, plan.web);
  const used = await Promise.all(names.map((name) => coordinator.queue(name)));
  const limiters = times(plan.limiters, (index) => coordinator.limiter(`l${index}`, { atOnce: 1 }));
  const request = (): Promise<number> =>
    world.timed('a request', Promise.all([...used.map((queue) => queue.add('')), ...limiters.map((limiter) => limiter.run(() => {}))]));
  const noiseMs = 100 + 4 * plan.web.line.delayMs;
  world.measure('first request, ms', await request(), noiseMs);
  worker.loop.block(plan.computeMs);
  await sleep(loop, 100);
  world.measure('request beside a busy worker, ms', await request(), noiseMs);
  await sleep(loop, plan.computeMs + 3_000);
  await request();
}

/** A web process subtracts its buffers from `memoryBytes`, and adds while the worker is away. */
export async function statedMemory(world: World): Promise<void> {
  const { random } = world;
  const containerBytes = spread(random, 512, 4_096) * MIB;
  const bufferBytes = Math.round(pick(random, [0.1, 0.3, 0.5, 0.6]) * containerBytes);
  const web = { name: 'the web process', heapBytes: containerBytes / 2, containerBytes, bufferBytes, line: drawLine(random) };
  const { backlogBytes } = world.plan({ web, backlogBytes: spread(random, 1e6, 3e6) });
  const server = await startLoneServer(world);
  const worker = await startInstance(world, server, { name: 'the worker' });
  const filled = await worker.coordinator.queue('q');
  filled.work(() => {});
  await fill(world, filled, backlogBytes, 50_000);
  await worker.coordinator.close();
  const { coordinator } = await startInstance(world, server, { ...web, memoryBytes: containerBytes - bufferBytes });
  const adding = coordinator.queue('q').then((queue) => queue.add(''));
  world.measure('add, ms', await world.timed('an add', adding), 500);
}

/** A small process stops its worker. From then on, only the large worker limits the queue. */
export async function stoppedWorker(world: World): Promise<void> {
  const { clock, random } = world;
  const plan = world.plan({
    small: { name: 'the small process', heapBytes: spread(random, 16, 32) * MIB, line: drawLine(random) },
    isSmallFirst: oneIn(random, 2),
    pauseMs: spread(random, 2_000, 60_000),
    backlogBytes: spread(random, 500_000, 6e6),
  });
  const server = await startLoneServer(world);
  const small = await (await startInstance(world, server, plan.small)).coordinator.queue('q');
  const large = await (await startInstance(world, server, { name: 'the large process' })).coordinator.queue('q');
  clock.setTimer(plan.isSmallFirst ? 2_000 : 0, () => large.work(() => {}));
  await sleep(clock, 1_000);
  const worker = small.work(() => {});
  await sleep(clock, 5_000);
  await worker.stop();
  await sleep(clock, plan.pauseMs);
  await fill(world, large, plan.backlogBytes, TASK_BYTES_MAX);
  await world.timed('an add of the small process', small.add(''));
}

/** A process fills a queue. Then each earlier release opens it, in a container of the same size. */
export async function rollback(world: World, earlier: ReadonlyMap<string, typeof startInstance>): Promise<void> {
  const { random } = world;
  // Up to 256 MiB, the memory limit is a fixed share of the container. Small ones fill sooner.
  const plan = world.plan({
    containerBytes: spread(random, 24, 64) * MIB,
    taskBytes: spread(random, 1, pick(random, [30, 10_000])),
    hasIds: oneIn(random, 2),
  });
  const { containerBytes } = plan;
  const server = await startLoneServer(world);
  const { coordinator } = await startInstance(world, server, { name: 'the process', containerBytes });
  const queue = await coordinator.queue('q');
  queue.work(() => {});
  let [offered, accepted] = [0, 0];
  const add = async (): Promise<void> => {
    const id = `reminder/${offered++}`;
    await queue.add('x'.repeat(plan.taskBytes), { ...TOMORROW, ...(plan.hasIds && { id }) });
    accepted++;
  };
  while (accepted === offered) await Promise.allSettled(times(25, add));
  await coordinator.close();
  for (const [name, start] of earlier) {
    const old = await start(world, server, { name, containerBytes });
    const reopen = async (): Promise<void> => {
      const { deferred } = await (await old.coordinator.queue('q')).counts();
      if (deferred !== accepted) throw new Error(`it has ${deferred}`);
    };
    await world.timed(`${name} opens ${accepted} tasks`, reopen());
    await old.coordinator.close();
  }
}

async function fill(world: World, queue: Queue<unknown>, bytes: number, taskBytes: number): Promise<void> {
  for (let left = bytes; left > 0; left -= taskBytes)
    await world.timed('an add of the worker', queue.add('x'.repeat(Math.min(left, taskBytes)), TOMORROW));
}
