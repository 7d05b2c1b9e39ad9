/** Workers whose event loop is busy. No stall is long enough to end a session. */
import { pick, randomBelow } from '@quorate/ports/internal';
import { drawLine, SESSION_MS } from './clients.ts';
import { type InstancePlan, startInstance } from './instance.ts';
import { startLoneServer } from './servers.ts';
import { mean, sleep, spread, type World } from './world.ts';

/** A task calls a library, which may leave a listener on a signal. Then it computes and returns. */
export async function listener(world: World): Promise<void> {
  const { random } = world;
  const sessionTimeoutMs = pick(random, [0.5, 1, 3]) * SESSION_MS;
  const plan = world.plan({
    sessionTimeoutMs,
    line: drawLine(random),
    listensTo: pick(random, ['nothing', 'task', 'lock', 'permit'] as const),
    fetchMs: randomBelow(random, sessionTimeoutMs / 2),
    computeMs: spread(random, pick(random, [0.01, 0.6]) * sessionTimeoutMs, 0.85 * sessionTimeoutMs),
    attempts: pick(random, [1, 5]),
  });
  // A stall of a third of the session timeout may end a lease.
  const mayLapse = plan.computeMs + 4 * plan.line.delayMs > sessionTimeoutMs / 3;
  const server = await startLoneServer(world);
  const { coordinator, loop } = await startInstance(world, server, { ...plan, name: 'the worker', mayReconnect: mayLapse });
  const limiter = coordinator.limiter('l', { atOnce: 1 });
  let runs = 0;
  const work = async (held?: { readonly signal: AbortSignal }): Promise<void> => {
    const run = runs;
    held?.signal.addEventListener('abort', () => mayLapse || runs > run || world.fail('NoLostLock', held.signal.reason.message));
    await sleep(loop, plan.fetchMs);
    loop.block(plan.computeMs);
    await sleep(loop, 20);
    runs++;
  };
  const tasks = { nothing: () => work(), task: work, lock: () => coordinator.locks.request('l', work), permit: () => limiter.run(work) };
  const queue = await coordinator.queue('q');
  queue.work(tasks[plan.listensTo], { attempts: plan.attempts });
  await queue.run('').catch((error) => world.fail('ReturnedWorkSucceeds', `after ${runs} whole runs: ${error.message}`));
  world.measure('repeats', runs - 1, 0);
  if (runs > (mayLapse && plan.listensTo !== 'nothing' ? 2 : 1)) world.fail('FewRepeats', `the task has run to its end ${runs} times`);
}

/** One instance adds and runs small tasks. A second worker renders a page in each of its turns. */
export async function pages(world: World): Promise<void> {
  const { clock, random } = world;
  const { turnMs, gapMs, taskBytes, concurrency, messageMs } = world.plan({
    turnMs: spread(random, pick(random, [10, 100]), 250),
    gapMs: spread(random, 4, pick(random, [5, 200])),
    taskBytes: spread(random, 1, 2_000),
    concurrency: spread(random, 1, 50),
    messageMs: spread(random, 2, 8) / 64,
  });
  const server = await startLoneServer(world);
  const starts: number[] = [];
  const start = async (plan: InstancePlan, waits: number[]) => {
    const instance = await startInstance(world, server, plan);
    const queue = await instance.coordinator.queue<[addedAtMs: number, text: string]>('q');
    queue.work(({ data }) => void waits.push(clock.now() - data[0]), { concurrency });
    return { ...instance, add: () => world.timed(`an add of ${plan.name}`, queue.add([clock.now(), 'x'.repeat(taskBytes)])) };
  };
  const [quick, busy] = [await start({ name: 'the quick worker' }, []), await start({ name: 'the busy worker', messageMs }, starts)];
  await sleep(clock, 1_000);
  const endMs = clock.now() + 24 * turnMs;
  const every = async (pauseMs: number, { loop }: typeof busy, call: () => Promise<number>): Promise<number> => {
    const calls: Promise<number>[] = [];
    for (await sleep(loop, 0); clock.now() < endMs; await sleep(loop, pauseMs)) calls.push(call());
    return mean(await Promise.all(calls));
  };
  const render = (): void => {
    busy.loop.block(turnMs);
    busy.loop.setTimer(0, render);
  };
  render();
  const lock = (): Promise<number> =>
    world.timed(
      'a lock',
      busy.coordinator.locks.request(`page/${clock.now()}`, () => {}),
    );
  const [quickMs, addMs, lockMs] = await Promise.all([
    every(gapMs, quick, quick.add),
    every(4 * turnMs, busy, busy.add),
    every(8 * turnMs, busy, lock),
  ]);
  world.measure('mean add of the quick worker, ms', quickMs, 5);
  world.measure('mean add, ms', addMs, 2 * turnMs);
  world.measure('mean lock, ms', lockMs, 2 * turnMs);
  world.measure('mean start of a task, ms', mean(starts), 2 * turnMs);
}
