/**
 * The callers of our recipes, with one client for each port in the arguments. It answers each line
 * "RECIPE PATH CALLERS MS" with the cycles per second.
 */
import { createInterface } from 'node:readline';
import { connect } from '@quorate/node';
import { type Client, Lock, Queue, Semaphore } from 'quorate';

const PERMITS = 3;
const ITEM = new Uint8Array(100);

let holders = 0;

async function hold(holdersMax: number): Promise<void> {
  if (++holders > holdersMax) throw new Error('too many holders');
  await Promise.resolve();
  holders--;
}

/** Returns the number of cycles of one caller. */
async function call(recipe: string, client: Client, path: string, endAtMs: number): Promise<number> {
  const repeat = async (cycle: () => Promise<unknown>): Promise<number> => {
    let count = 0;
    for (; performance.now() < endAtMs; count++) await cycle();
    return count;
  };
  if (recipe === 'Lock') {
    const lock = new Lock(client, path);
    return repeat(() => lock.run(() => hold(1)));
  }
  if (recipe === 'Semaphore') {
    const semaphore = new Semaphore(client, path, { permits: PERMITS });
    return repeat(() => semaphore.run(() => hold(PERMITS)));
  }
  const queue = new Queue(client, path);
  const count = await repeat(() => queue.put(ITEM).then(() => queue.take()));
  await queue[Symbol.asyncDispose]();
  return count;
}

const clients = await Promise.all(process.argv.slice(2).map((port) => connect(`127.0.0.1:${port}`)));
for await (const line of createInterface({ input: process.stdin })) {
  const [recipe = '', path = '', callers, ms] = line.split(' ');
  const beganAtMs = performance.now();
  const counts = await Promise.all(
    Array.from({ length: Number(callers) }, (_, index) =>
      call(recipe, clients[index % clients.length] as Client, path, beganAtMs + Number(ms)),
    ),
  );
  console.log(String((counts.reduce((sum, count) => sum + count) * 1_000) / (performance.now() - beganAtMs)));
}
process.exit();
