/**
 * Abandons many waits, and checks that znodes, watches and the heap end where they began.
 *
 *     --waits N   the number of waits; 20,000 if absent
 *     --apache    uses Apache ZooKeeper instead of a server in this process
 */
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { connect, startServer } from '@quorate/node';
import { Barrier, type Client, isRecipeError, Lock, Membership, Queue, Semaphore, SharedValue } from 'quorate';
import { startApache } from '../../harness/apache.ts';
import { ask } from '../../harness/ask.ts';
import { command, whole } from '../../harness/command-line.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { collectGarbage } from '../../harness/garbage.ts';

const AT_ONCE = 100;

/** The growth of the heap that compiled code and the server's caches account for, in bytes. */
const NOISE_BYTES_MAX = 6_000_000;

type Wait = (client: Client, newPath: string) => Promise<unknown>;

const SOON = { timeoutMs: 5 };

/** The waits of recipes. Each comes once in a hundred. */
const RECIPE_WAITS: readonly Wait[] = [
  (client) => new Lock(client, '/lock').acquire(SOON),
  (client) => new Semaphore(client, '/semaphore', { permits: 1 }).acquire(SOON),
  (client) => new Barrier(client, '/barrier').wait(SOON),
  (client) => new Queue(client, '/queue').take(SOON),
  (client, path) => leave(new SharedValue(client, path).follow(), { afterMs: 5 }),
  async (client, path) => (await new Membership(client, path).view())[Symbol.asyncDispose](),
];

const LOOPS = ['watchExists', 'watchData', 'watchChildren'] as const;

await command(async () => {
  const { values } = parseArgs({ options: { waits: { type: 'string', default: '20000' }, apache: { type: 'boolean' } } });
  const waits = whole('--waits', values.waits, AT_ONCE);
  const { address, stop } = await start(values.apache === true);
  try {
    await using client = await connect(address);
    await using holder = await connect(address);
    await new Lock(holder, '/lock').acquire();
    await new Semaphore(holder, '/semaphore', { permits: 1 }).acquire();
    await new Barrier(holder, '/barrier').set();
    // The directory of a queue stays on purpose.
    const queue = new Queue(holder, '/queue');
    await queue.put('').then(() => queue.take());
    // Whether a wait of 5 ms gets as far as making this one depends on the machine.
    await holder.ensurePath('/queue/takers');
    const { watches } = await measure(holder, address);
    await abandon(client, 'warm-up', 5_000);
    const before = await measure(client, address);
    await abandon(client, 'path', waits);
    const after = await measure(client, address);
    console.log({ waits, watchesOfHolder: watches, before, after });
    return after.znodes === before.znodes && after.watches === watches && after.heapBytes < before.heapBytes + NOISE_BYTES_MAX;
  } finally {
    await stop();
  }
});

async function start(isApache: boolean): Promise<{ address: string; stop(): Promise<void> }> {
  if (isApache) {
    const apache = await startApache(1);
    return { address: `127.0.0.1:${apache.ports[0]}`, stop: () => apache.close() };
  }
  const [port] = (await freePorts(1)) as [number];
  // The server keeps the txns since its last snapshot in memory, which would look like a leak.
  const server = await startServer({ memory: true, snapshotEvery: 500, client: { port }, words: ['mntr'] });
  await server.ready();
  return { address: `127.0.0.1:${port}`, stop: () => server.close() };
}

async function abandon(client: Client, name: string, count: number): Promise<void> {
  const one = (index: number): Promise<unknown> => {
    const path = `/${name}-${index}`;
    const wait = RECIPE_WAITS[index % AT_ONCE];
    return wait?.(client, path).catch(rethrowUnlessTimeout) ?? leave(client[LOOPS[index % LOOPS.length] ?? 'watchData'](path));
  };
  for (let at = 0; at < count; at += AT_ONCE) await Promise.all(Array.from({ length: AT_ONCE }, (_, index) => one(at + index)));
}

/** Leaves a loop after its first value, or after a time while it waits for one. */
async function leave(values: AsyncIterable<unknown>, { afterMs }: { readonly afterMs?: number } = {}): Promise<void> {
  const loop = values[Symbol.asyncIterator]();
  const first = loop.next();
  await (afterMs === undefined ? first : pause(afterMs));
  await Promise.all([loop.return?.(), first]);
}

function rethrowUnlessTimeout(error: unknown): void {
  if (!isRecipeError(error, 'TIMEOUT')) throw error;
}

async function measure(client: Client, address: string): Promise<{ znodes: number; watches: number; heapBytes: number }> {
  // An abandoned create is answered first, and deleted after that.
  for (let round = 0; round < 3; round++) await client.sync();
  const report = await ask(address, 'mntr');
  const figure = (name: string): number => Number(new RegExp(`zk_${name}\\s+(\\d+)`).exec(report)?.[1]);
  collectGarbage();
  return { znodes: figure('znode_count'), watches: figure('watch_count'), heapBytes: process.memoryUsage().heapUsed };
}
