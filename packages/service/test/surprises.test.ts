/** Habits that do something else here get one warning, and sound programs get none. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Ensemble, Lock, MultiLock } from 'quorate';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type Coordinator, openCoordinator, type Term } from '../src/index.js';
import { World } from './support/world.js';

async function startApi(): Promise<string> {
  const api = createServer((request, response) => response.writeHead(request.url === '/none' ? 204 : 200).end('8'));
  await once(api.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void api.close().closeAllConnections());
  return `http://127.0.0.1:${(api.address() as AddressInfo).port}/`;
}

describe('a Response that outlives its signal', () => {
  type Callback = (held: { readonly signal: AbortSignal }) => unknown;
  type Client = Awaited<ReturnType<Ensemble['connect']>>;

  const HOLDERS: Record<string, (coordinator: Coordinator, client: Client, callback: Callback) => Promise<unknown>> = {
    lock: (it, _, callback) => it.locks.request('a', callback),
    limiter: (it, _, callback) => it.limiter('a', { atOnce: 1 }).run(callback),
    'task of a queue': async (it, _, callback) => {
      const queue = await it.queue('a');
      const worker = queue.work(callback);
      await queue.run(1).catch(() => {});
      await worker.stop();
    },
    Lock: (_, client, callback) => new Lock(client, '/a').run(callback),
    MultiLock: (_, client, callback) => new MultiLock([new Lock(client, '/a')]).run(callback),
  };

  test.each(Object.entries(HOLDERS))('gets one warning from a %s, and a sound callback none', async (_, hold) => {
    const [url, log] = [await startApi(), [] as string[]];
    const logger = { info() {}, warn: (_: object, message: string) => void log.push(message), error() {} };
    await using ensemble = await Ensemble.start({ servers: 1 });
    const [coordinator, client] = [await openCoordinator(ensemble, { logger }), await ensemble.connect({ logger })];
    const sound: Callback[] = [
      ({ signal }) => fetch(url, { signal }).then((response) => response.json()),
      ({ signal }) => fetch(url, { signal }).then((response) => response.text().then(() => response)),
      ({ signal }) => fetch(`${url}none`, { signal }),
      ({ signal }) => fetch(url, { signal }).then(async (response) => new Response(await response.text())),
      () => fetch(url),
    ];
    for (const callback of sound) await hold(coordinator, client, callback);
    expect(log).toEqual([]);
    for (let count = 0; count < 2; count++) await hold(coordinator, client, ({ signal }) => fetch(url, { signal }));
    expect(log).toEqual([expect.stringMatching(/unread Response.*read it before the return/)]);
    await coordinator.close();
  });
});

describe('the task of a leader', () => {
  type Lead = (term: Term, world: World) => unknown;

  async function logOf(lead: Lead): Promise<string[]> {
    const world = await World.start();
    const { coordinator, log } = await world.join();
    coordinator.lead('compactor', (term) => lead(term, world));
    await world.pass(40_000);
    return log;
  }

  const stopAtAbort = (signal: AbortSignal): void => signal.addEventListener('abort', () => {});

  test.each<[string, Lead]>([
    ['starts an interval', ({ signal }) => stopAtAbort(signal)],
    ['starts one that it never ends', () => {}],
    ['starts a loop without awaiting it', async ({ signal }, world) => void (signal.aborted || world.sleep(60_000, signal))],
    ['starts a loop after it has connected', ({ signal }, world) => world.sleep(50).then(() => void world.sleep(60_000, signal))],
    ['connects a consumer', ({ signal }, world) => world.sleep(50).then(() => stopAtAbort(signal))],
    ["awaits its consumer's start", ({ signal }, world) => Promise.all([stopAtAbort(signal), world.sleep(20)])],
    ['works for almost a second', (_, world) => world.sleep(900)],
  ])('gets one warning if it %s, and returns', async (_, lead) => {
    expect(await logOf(lead)).toEqual([
      expect.stringMatching(/leader "compactor" has returned within a second 10 times.*wait until its signal aborts/),
    ]);
  });

  test.each<[string, Lead]>([
    ['waits for its signal', ({ signal }, world) => world.sleep(Infinity, signal)],
    ['returns after more than a second', (_, world) => world.sleep(1_100)],
  ])('gets none if it %s', async (_, lead) => {
    expect(await logOf(lead)).toEqual([]);
  });

  test.each([
    [9, 0],
    [10, 1],
  ])('that has a long term after each %i short ones gets %i warnings', async (short, warnings) => {
    let terms = 0;
    expect(await logOf((_, world) => ++terms % (short + 1) === 0 && world.sleep(1_500))).toHaveLength(warnings);
    expect(terms).toBeGreaterThan(30);
  });

  test('gets only its errors if it throws at once', async () => {
    const log = await logOf(() => Promise.reject(new Error('no broker')));
    expect([log.length > 10, log.filter((line) => !line.includes('has failed'))]).toEqual([true, []]);
  });

  test.each(['the loss of its session', 'close'])('gets none if its tenth short term ends by %s', async (cause) => {
    const world = await World.start();
    const { coordinator, log, expire } = await world.join();
    const lastedMs: number[] = [];
    coordinator.lead('compactor', async ({ signal }) => {
      const beganAtMs = world.clock.now();
      if (lastedMs.length === 9) void world.sleep(10).then(cause === 'close' ? () => coordinator.close() : expire);
      if (lastedMs.length >= 9) await once(signal, 'abort');
      lastedMs.push(world.clock.now() - beganAtMs);
    });
    await world.pass(40_000);
    expect(lastedMs[9]).toBeLessThan(1_000);
    expect(log.filter((line) => line.includes('has returned'))).toEqual([]);
  });
});

test('a leader that waits as the manual says ends, even if it is stopped while it connects', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const leadership = coordinator.lead('consumer', async ({ signal }) => {
    await world.sleep(500);
    if (!signal.aborted) await once(signal, 'abort');
  });
  await world.pass(100);
  expect(leadership.isLeader).toBe(true);
  await world.settled(leadership.stop());
  expect([leadership.isLeader, log]).toEqual([false, []]);
});
