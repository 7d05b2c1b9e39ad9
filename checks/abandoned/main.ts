/**
 * Abandons many waits, and checks that znodes, watches and the heap end where they began. Run it
 * with `node --expose-gc`.
 *
 *     --waits N   the number of waits; 20,000 if absent
 *     --apache    uses Apache ZooKeeper instead of a server in this process
 */
import { parseArgs } from 'node:util';
import { connect, startServer } from '@quorate/node';
import { type Client, isRecipeError, Lock, Membership } from 'quorate';
import { startApache } from '../harness/apache.ts';
import { ask } from '../harness/ask.ts';
import { command, whole } from '../harness/command-line.ts';
import { freePorts } from '../harness/free-ports.ts';

const AT_ONCE = 100;

/** The growth of the heap that counts as noise, in bytes. */
const NOISE_BYTES_MAX = 2_000_000;

await command(async () => {
  const { values } = parseArgs({ options: { waits: { type: 'string', default: '20000' }, apache: { type: 'boolean' } } });
  const waits = whole('--waits', values.waits, AT_ONCE);
  const { address, stop } = await start(values.apache === true);
  try {
    await using client = await connect(address);
    await using holder = await connect(address);
    await new Lock(holder, '/lock').acquire();
    await abandon(client, 'warm-up', 5_000);
    const before = await measure(client, address);
    await abandon(client, 'path', waits);
    const after = await measure(client, address);
    console.log({ waits, before, after });
    return after.znodes === before.znodes && after.watches === 1 && after.heapBytes < before.heapBytes + NOISE_BYTES_MAX;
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
  const server = await startServer({ memory: true, client: { port }, words: ['mntr'] });
  await server.ready();
  return { address: `127.0.0.1:${port}`, stop: () => server.close() };
}

/** Abandons waits. Of each hundred, one is for a lock, one a view, and the others are loops. */
async function abandon(client: Client, name: string, count: number): Promise<void> {
  const one = async (index: number): Promise<unknown> => {
    const path = `/${name}-${index}`;
    if (index % AT_ONCE === 0) return new Lock(client, '/lock').acquire({ timeoutMs: 5 }).catch(rethrowUnlessTimeout);
    if (index % AT_ONCE === 1) return (await new Membership(client, path).view())[Symbol.asyncDispose]();
    const loop = client.watchExists(path)[Symbol.asyncIterator]();
    await loop.next();
    return loop.return?.();
  };
  for (let at = 0; at < count; at += AT_ONCE) await Promise.all(Array.from({ length: AT_ONCE }, (_, index) => one(at + index)));
}

function rethrowUnlessTimeout(error: unknown): void {
  if (!isRecipeError(error, 'TIMEOUT')) throw error;
}

async function measure(client: Client, address: string): Promise<{ znodes: number; watches: number; heapBytes: number }> {
  // An abandoned create is answered first, and deleted after that.
  for (let round = 0; round < 3; round++) await client.sync();
  const report = await ask(address, 'mntr');
  const figure = (name: string): number => Number(new RegExp(`zk_${name}\\s+(\\d+)`).exec(report)?.[1]);
  if (globalThis.gc === undefined) throw new Error('start Node with --expose-gc');
  globalThis.gc();
  return { znodes: figure('znode_count'), watches: figure('watch_count'), heapBytes: process.memoryUsage().heapUsed };
}
