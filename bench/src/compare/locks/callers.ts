/** The main loop of a process whose callers take and release locks as fast as they can. */
import { on } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cycles, LockOrder, Opening } from './order.js';

/** The number of clients, if there are servers. */
const CLIENTS = 3;

/** Runs a task while it holds the lock with this name. */
type WithLock = (name: string, task: () => Promise<void>) => Promise<void>;

/** Opens a client. One that talks to a single server takes the server with this index. */
export type Open = (opening: Opening, index: number) => Promise<WithLock>;

const held = new Set<string>();
let newNames = 0;
let pausedMs = 0;

export async function runCallers(open: Open): Promise<void> {
  const clients: WithLock[] = [];
  process.on('disconnect', () => process.exit());
  for await (const [message] of on(process, 'message')) {
    const isOpening = clients.length === 0;
    while (isOpening && clients.length < (message.ports.length > 0 ? CLIENTS : 1)) clients.push(await open(message, clients.length));
    process.send?.(isOpening ? 'connected' : await measure(clients, message));
  }
}

/** Gives each client its share of the time, because a leader answers sooner than a follower. */
async function measure(clients: readonly WithLock[], order: LockOrder): Promise<Cycles> {
  const beganAtMs = performance.now();
  let count = 0;
  pausedMs = 0;
  if (order.isSpread) count = await run(clients, order);
  else for (const client of clients) count += await run([client], { ...order, timeMs: order.timeMs / clients.length });
  return { count, elapsedMs: performance.now() - beganAtMs - pausedMs };
}

/** Returns the number of cycles. */
async function run(chosen: readonly WithLock[], { callers, names, timeMs, pauseMs }: LockOrder): Promise<number> {
  const endAtMs = performance.now() + timeMs;
  let count = 0;
  const call = async (withLock: WithLock): Promise<void> => {
    for (; performance.now() < endAtMs; count++) {
      const name = names === 'one' ? 'customer' : `customer-${newNames++}`;
      await withLock(name, () => hold(name));
      if (pauseMs !== undefined) await pause(pauseMs);
    }
  };
  await Promise.all(Array.from({ length: callers }, (_, index) => call(chosen[index % chosen.length] as WithLock)));
  return count;
}

async function pause(ms: number): Promise<void> {
  const beganAtMs = performance.now();
  await sleep(ms);
  pausedMs += performance.now() - beganAtMs;
}

async function hold(name: string): Promise<void> {
  if (held.has(name)) throw new Error(`the lock ${name} has two holders`);
  held.add(name);
  await Promise.resolve();
  held.delete(name);
}
