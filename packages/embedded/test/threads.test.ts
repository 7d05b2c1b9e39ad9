/**
 * Libraries that a server's thread borrows. packages/node/test/websocket.test.ts covers the
 * borrowed `ws`.
 */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { librariesPath, MetricRegistry, ownLibraries, type ServerLibraries } from '@quorate/system/internal';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { borrowLibraries, lendLibraries, WAITING_OBSERVATIONS_MAX } from '../src/threads/lent-libraries.js';
import { portStream } from '../src/threads/port-stream.js';
import { threadLibraries } from '../src/threads/thread-libraries.js';
import { threadLimits } from '../src/threads/thread-limits.js';

function newChannel(): MessageChannel {
  const channel = new MessageChannel();
  onTestFinished(() => channel.port1.close());
  return channel;
}

function hideFlags(): void {
  const { execArgv } = process;
  onTestFinished(() => {
    process.execArgv = execArgv;
    vi.unstubAllEnvs();
  });
  process.execArgv = [];
  vi.stubEnv('NODE_OPTIONS', '');
}

test("a server's thread gets a small young generation, unless a small container or a flag has sized it", () => {
  hideFlags();
  expect([threadLimits(2 ** 30 + 1), threadLimits(2 ** 30)]).toEqual([{ maxYoungGenerationSizeMb: 12 }, {}]);
  vi.stubEnv('NODE_OPTIONS', '--max-semi-space-size=64');
  expect(threadLimits(2 ** 33)).toEqual({});
});

test('a thread with these limits keeps 50 MB of new objects, and its young generation stays small', () => {
  hideFlags();
  const thread = `
    const kept = Array.from({ length: 50_000 }, (_, index) => new Array(128).fill(index));
    const young = require('node:v8').getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    console.log(JSON.stringify({ count: kept.length, youngMib: young.space_size / 2 ** 20 }));`;
  const options = { eval: true, resourceLimits: threadLimits(2 ** 33) };
  // The flags of this process would size the thread.
  const program = `new (require('node:worker_threads').Worker)(...${JSON.stringify([thread, options])})`;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--eval', program], { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  expect(JSON.parse(stdout)).toEqual({ count: 50_000, youngMib: expect.toSatisfy((mib: number) => mib <= 12) });
});

describe('a stream between threads', () => {
  function pair() {
    const { port1, port2 } = newChannel();
    return { near: portStream(port1), far: portStream(port2), port1 };
  }

  test('carries bytes in order, and answers after the other direction has ended', async () => {
    const { near, far } = pair();
    const chunks = Array.from({ length: 200 }, (_, index) => Buffer.alloc(index * 50, index));
    const closed = Promise.all([once(near, 'close'), once(far, 'close')]);
    far.pipe(far);
    for (const chunk of chunks) near.write(chunk);
    const echoed: Buffer[] = [];
    near.end().on('data', (chunk) => echoed.push(chunk));
    await closed;
    expect(Buffer.concat(echoed).equals(Buffer.concat(chunks))).toBe(true);
    expect([near.writableFinished, far.writableFinished]).toEqual([true, true]);
  });

  test('leaves with the writer what the reader does not take', async () => {
    const { near, far } = pair();
    const chunk = Buffer.alloc(2 * far.readableHighWaterMark);
    for (let i = 0; i < 10; i++) near.write(chunk);
    await expect.poll(() => far.readableLength).toBeGreaterThan(0);
    for (let i = 0; i < 20; i++) await turn();
    expect([far.readableLength, near.writableLength]).toEqual([chunk.length, 10 * chunk.length]);
    far.resume();
    await once(near, 'drain');
  });

  test.each(['is destroyed', 'has died', 'has died after its last byte'])('closes if the other end %s', async (how) => {
    const { near, far, port1 } = pair();
    far.resume();
    if (how.endsWith('byte')) await new Promise((resolve) => near.end('last', () => resolve(undefined)));
    if (how === 'is destroyed') near.destroy();
    else port1.close();
    await expect.poll(() => far.destroyed).toBe(true);
  });
});

describe('borrowed metrics', () => {
  function borrowed(): ServerLibraries {
    const { port1, port2 } = newChannel();
    lendLibraries(port2);
    return borrowLibraries(port1);
  }

  async function scrape(libraries: ServerLibraries, observations: number): Promise<string> {
    const registry = new MetricRegistry(await libraries.exporter());
    registry.counter('ours_count', 'a counter').inc(3);
    const summary = registry.summary('ours_time', 'a summary', ['key']);
    for (let value = 1; value <= observations; value++) summary.observe(value % 7, { key: 1 });
    const { type, body } = await registry.expose();
    const lines = body.split('\n').filter((line) => line.startsWith('# TYPE') || line.startsWith('ours_'));
    return [type, ...lines].join('\n');
  }

  test('are the same as those of an own library, also for the next server of the thread', async () => {
    const [expected, libraries] = [await scrape(ownLibraries, 1_234), borrowed()];
    expect(expected).toMatch(/ours_count 3\n.*process_cpu_seconds_total.*ours_time_count\{key="1"\} 1234/s);
    for (let server = 0; server < 2; server++) expect(await scrape(libraries, 1_234)).toBe(expected);
  });

  test('keep a limited number of observations for a lender that is blocked', async () => {
    const count = Number(/ours_time_count\S+ (\d+)/.exec(await scrape(borrowed(), 3 * WAITING_OBSERVATIONS_MAX))?.[1]);
    expect(count).toBeGreaterThan(WAITING_OBSERVATIONS_MAX);
    expect(count).toBeLessThan(2 * WAITING_OBSERVATIONS_MAX);
  });
});

test.each([
  ['installed', librariesPath(), 0],
  ['in a bundle', undefined, 1],
])('a thread whose libraries are %s asks to borrow them only if it must, and once', async (_, installedAt, expected) => {
  const ports: MessagePort[] = [];
  const libraries = threadLibraries(installedAt, (port) => {
    ports.push(port);
    lendLibraries(port);
    onTestFinished(() => port.close());
  });
  for (let server = 0; server < 2; server++) await libraries.exporter();
  expect(ports).toHaveLength(expected);
});
