/** Checks that locks with new names, and abandoned waits, leave no znode, watch or heap behind. */
import { setImmediate, setTimeout } from 'node:timers/promises';
import { startServer } from '@quorate/node';
import { isRecipeError } from '@quorate/recipes';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { ask } from '../../harness/ask.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { collectGarbage } from '../../harness/garbage.ts';

const AT_ONCE = 200;

/** The number of requests before the first measurement. They fill the server's caches. */
const WARM_UP = 5_000;

/** The growth of the heap that counts as noise, in bytes. */
const NOISE_BYTES_MAX = 3_000_000;

const ENOUGH = new Error('the caller has given up');

interface Usage {
  readonly znodes: number;
  readonly watches: number;
  readonly heapBytes: number;
}

/** Runs client and server in this process, so the heap is that of both. */
export async function checkLeaks(count: number): Promise<boolean> {
  const [port] = (await freePorts(1)) as [number];
  await using server = await startServer({ memory: true, snapshotEvery: 1_000, client: { port }, words: ['mntr'] });
  await server.ready();
  const address = `127.0.0.1:${port}`;
  await using coordinator = await openCoordinator(address, { sessionTimeoutMs: 40_000 });
  await using holder = await openCoordinator(address, {
    sessionTimeoutMs: 40_000,
    closeTimeoutMs: 0,
    logger: { ...console, info() {}, warn() {} },
  });
  const taken = Array.from({ length: AT_ONCE / 10 }, (_, index) => `taken/${index}`);
  await Promise.all(taken.map((name) => new Promise((held) => void holder.locks.request(name, (lock) => untilAborted(lock.signal, held)))));
  const newName = (index: number): Promise<void> => coordinator.locks.request(`customer/${index}`, () => {});
  const abandoned = (index: number): Promise<void> => abandon(coordinator, taken[index % taken.length] as string, index);
  let isClean = true;
  for (const [title, one] of [
    ['locks with new names', newName],
    ['abandoned waits', abandoned],
  ] as const) {
    await repeat(0, WARM_UP, one);
    const before = await measure(address);
    const beganAtMs = performance.now();
    await repeat(WARM_UP, WARM_UP + count, one);
    const seconds = Math.round((performance.now() - beganAtMs) / 1_000);
    const after = await measure(address);
    console.log(`${count} ${title} in ${seconds} s: from ${describe(before)} to ${describe(after)}`);
    isClean &&= after.znodes === before.znodes && after.watches === before.watches && after.heapBytes < before.heapBytes + NOISE_BYTES_MAX;
  }
  return isClean;
}

function untilAborted(signal: AbortSignal, onStart: (value?: unknown) => void): Promise<unknown> {
  onStart();
  return new Promise((resolve) => signal.addEventListener('abort', resolve));
}

/** Gives up at once, during the first round trip, or by a timeout. */
async function abandon({ locks }: Coordinator, name: string, index: number): Promise<void> {
  const controller = new AbortController();
  const options = { signal: controller.signal, timeoutMs: 20 };
  const waiting = locks.request(name, options, () => Promise.reject(new Error(`${name} has two holders`)));
  if (index % 3 === 0) controller.abort(ENOUGH);
  if (index % 3 === 1) void setImmediate().then(() => controller.abort(ENOUGH));
  await waiting.catch((error) => {
    if (error !== ENOUGH && !isRecipeError(error, 'TIMEOUT')) throw error;
  });
}

async function repeat(from: number, end: number, one: (index: number) => Promise<void>): Promise<void> {
  let next = from;
  const work = async (): Promise<void> => {
    while (next < end) await one(next++);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}

/** Measures once the server receives no more requests, because releases go on in the background. */
async function measure(address: string): Promise<Usage> {
  const read = async (): Promise<number[]> => {
    const report = await ask(address, 'mntr');
    return ['znode_count', 'watch_count'].map((name) => Number(new RegExp(`zk_${name}\\s+(\\d+)`).exec(report)?.[1]));
  };
  let figures: number[] = [];
  for (let last = 'none'; String(figures) !== last; figures = await setTimeout(300).then(read)) last = String(figures) || 'none';
  collectGarbage();
  return { znodes: figures[0] as number, watches: figures[1] as number, heapBytes: process.memoryUsage().heapUsed };
}

function describe({ znodes, watches, heapBytes }: Usage): string {
  return `${znodes} znodes, ${watches} watches, ${(heapBytes / 1e6).toFixed(1)} MB`;
}
