import { context, SpanKind, trace } from '@opentelemetry/api';
import { InMemorySpanExporter, NodeTracerProvider, type ReadableSpan, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-node';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { openCoordinator } from '../src/index.js';
import { openQueue } from './support/queues.js';
import { World } from './support/world.js';

/** Registers the SDK, and returns a function that returns the spans that have ended. */
function startTracing(): () => ReadableSpan[] {
  const exporter = new InMemorySpanExporter();
  new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).register({ propagator: null });
  onTestFinished(() => {
    trace.disable();
    context.disable();
  });
  return () => exporter.getFinishedSpans();
}

function inSpan<T>(name: string, work: () => T): Promise<Awaited<T>> {
  return trace.getTracer('test').startActiveSpan(name, async (span): Promise<Awaited<T>> => {
    try {
      return await work();
    } finally {
      span.end();
    }
  });
}

/** Returns the names of each span's ancestors and its own, the root first. */
function pathsOf(spans: readonly ReadableSpan[]): string[][] {
  const byId = new Map(spans.map((span) => [span.spanContext().spanId, span]));
  const pathOf = (span: ReadableSpan | undefined): string[] =>
    span === undefined ? [] : [...pathOf(byId.get(span.parentSpanContext?.spanId ?? '')), span.name];
  return spans.map(pathOf);
}

test('each span has the right parent among 200 concurrent requests', async () => {
  const spans = startTracing();
  const world = await World.start(3);
  const coordinators = [(await world.join()).coordinator, (await world.join()).coordinator];
  const requests = Array.from({ length: 200 }, (_, index) =>
    inSpan(`request ${index}`, () =>
      coordinators[index % 2]?.locks.request(`customer/${index % 7}`, () => inSpan(`work ${index}`, () => world.sleep(3))),
    ),
  );
  await world.settled(Promise.all(requests));
  await world.pass(100);
  const paths = pathsOf(spans()).map((path) => path.join(' > '));
  const known = requests.flatMap((_, index) => {
    const [root, wait, hold] = [`request ${index}`, `request ${index} > quorate lock.wait`, `request ${index} > quorate lock.hold`];
    const once = [root, wait, `${wait} > quorate create`, hold, `${hold} > work ${index}`];
    for (const path of once) expect(paths.filter((other) => other === path)).toEqual([path]);
    return [...once, ...['multi', 'getChildren', 'delete'].map((call) => `${wait} > quorate ${call}`), `${root} > quorate delete`];
  });
  expect(paths.filter((path) => !known.includes(path))).toEqual([]);
  for (const span of spans().filter(({ name }) => name === 'quorate create')) {
    const wait = spans().find((other) => other.spanContext().spanId === span.parentSpanContext?.spanId);
    expect(span.attributes['quorate.path']).toContain(`/${encodeURIComponent(String(wait?.attributes['quorate.name']))}/`);
  }
});

test('a run of a job is a trace of its own, and background work is not traced', async () => {
  const spans = startTracing();
  const world = await World.start();
  const { coordinator } = await world.join();
  const start = async (): Promise<void> => {
    coordinator.job('j', '* * * * * *', () => inSpan('work', () => Promise.reject(new Error('no paper'))));
    coordinator.lead('l', ({ signal }) => world.sleep(Infinity, signal));
    await coordinator.value('v', z.number());
  };
  await world.settled(inSpan('startup', start));
  await world.pass(1_500);
  expect(pathsOf(spans()).map((path) => path.join(' > '))).toEqual([
    'startup > quorate value.get > quorate sync',
    'startup > quorate value.get > quorate getData',
    'startup > quorate value.get',
    'startup',
    'quorate job > work',
    'quorate job',
  ]);
  expect(spans().at(-1)).toMatchObject({ status: { code: 2, message: 'no paper' }, attributes: { 'quorate.name': 'j' } });
});

test('metrics go into the registry of the service, from several coordinators', async () => {
  const world = await World.start();
  const registry = new Registry();
  const [a, b] = [(await world.join({ registry })).coordinator, (await world.join({ registry })).coordinator];
  a.job('j', '* * * * * *', () => world.sleep(1_500));
  a.lead('l', ({ signal }) => world.sleep(Infinity, signal));
  await world.pass(0);
  const second = b.lead('l', () => {});
  for (const { locks } of [a, b, b]) void locks.request('x', () => world.sleep(2_000)).catch(() => {});
  await world.pass(2_900);
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining([
      'quorate_coordinator_ready 2',
      'quorate_locks_held 1',
      'quorate_locks_waiting 1',
      'quorate_lock_wait_seconds_count{outcome="ok"} 2',
      'quorate_lock_hold_seconds_sum{outcome="ok"} 2',
      'quorate_job_run_seconds_sum{name="j",outcome="ok"} 1.5',
      'quorate_job_skipped_total{name="j"} 1',
      'quorate_leader{name="l"} 1',
    ]),
  );
  await world.settled(second.stop());
  await world.settled(a.close());
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining(['quorate_coordinator_ready 1', 'quorate_leader{name="l"} 0']),
  );
});

test('every gauge is right after resetMetrics()', async () => {
  const world = await World.start();
  const registry = new Registry();
  const { coordinator } = await world.join({ registry });
  const leadership = coordinator.lead('l', ({ signal }) => world.sleep(Infinity, signal));
  coordinator.job('j', '1 0 0 * * *', () => {});
  coordinator.partitions('p', 1, () => {});
  void coordinator.locks.request('x', ({ signal }) => world.sleep(Infinity, signal)).catch(() => {});
  await world.settled(Promise.all([coordinator.queue('q', z.string()), coordinator.limiter('l', { atOnce: 1 }).run(() => {})]));
  await world.pass(2_000);
  const gauges = async () =>
    (await registry.getMetricsAsJSON()).filter(({ type, name }) => String(type) === 'gauge' && !name.startsWith('quorate_machine'));
  const before = structuredClone(await gauges());
  expect(before.map(({ values }) => values.length)).toEqual(before.map(({ name }) => (name.includes('memory') ? 2 : 1)));
  registry.resetMetrics();
  expect(await gauges()).toEqual(before);
  registry.resetMetrics();
  await world.settled(leadership.stop());
  expect(await registry.metrics()).toContain('quorate_leader{name="l"} 0');
});

test('each run of a task is a trace of its own that links to its add', async () => {
  const spans = startTracing();
  const world = await World.start();
  const { queue: producer } = await inSpan('startup', () => openQueue(world));
  const work = ({ data, attempt }: { data: string; attempt: number }) =>
    inSpan(`work ${data}`, () => (data === '0' && attempt === 1 ? Promise.reject(new RangeError('no paper')) : world.sleep(3)));
  await inSpan('startup', async () => {
    for (const queue of [producer, (await openQueue(world)).queue]) queue.work(work, { concurrency: 3 });
  });
  const requests = Array.from({ length: 50 }, (_, index) => inSpan(`request ${index}`, () => producer.add(String(index))));
  const [first] = await world.settled(Promise.all(requests));
  await world.pass(60_000);
  const withId = (id: string | undefined) => spans().find((span) => span.spanContext().spanId === id);
  const works = spans().filter(({ name }) => name.startsWith('work'));
  expect(works).toHaveLength(51);
  for (const { name, parentSpanContext } of works) {
    const run = withId(parentSpanContext?.spanId);
    const add = withId(run?.links[0]?.context.spanId);
    expect(run).toMatchObject({ name: 'quorate task', kind: SpanKind.CONSUMER, parentSpanContext: undefined });
    expect(add).toMatchObject({ name: 'quorate queue.add', kind: SpanKind.PRODUCER });
    expect(run?.links[0]?.context).toMatchObject({ traceId: add?.spanContext().traceId, traceFlags: 1 });
    expect(withId(add?.parentSpanContext?.spanId)?.name).toBe(name.replace('work', 'request'));
  }
  const common = { 'messaging.system': 'quorate', 'messaging.destination.name': 'q' };
  expect(spans().filter(({ attributes }) => attributes['messaging.message.id'] === first?.id)).toMatchObject([
    { attributes: { ...common, 'messaging.operation.type': 'send' } },
    {
      attributes: { ...common, 'messaging.operation.type': 'process', 'quorate.attempt': 1, 'error.type': 'RangeError' },
      status: { code: 2 },
    },
    { attributes: { ...common, 'quorate.attempt': 2 }, status: { code: 0 } },
  ]);
  // The calls that serve all tasks belong to no request, to no run, and not to the startup.
  expect(pathsOf(spans()).filter((path) => /^quorate (?!task|queue)/.test(path.at(-1) ?? ''))).toEqual([]);
});

test('the task of a limiter stays below its caller', async () => {
  const spans = startTracing();
  const world = await World.start();
  const limiter = (await world.join()).coordinator.limiter('l', { atOnce: 2 });
  const indexes = Array.from({ length: 20 }, (_, index) => index);
  const call = (index: number) => inSpan(`request ${index}`, () => limiter.run(() => inSpan(`work ${index}`, () => world.sleep(3))));
  await world.settled(Promise.all(indexes.map(call)));
  await world.pass(2_000);
  const paths = pathsOf(spans()).map((path) => path.join(' > '));
  expect(paths.sort()).toEqual(indexes.flatMap((index) => [`request ${index}`, `request ${index} > work ${index}`]).sort());
});

test('a queue has its counts once however many coordinators share a registry, and its runs and failures', async () => {
  const world = await World.start();
  const registry = new Registry();
  const lines = async () => (await registry.metrics()).split('\n');
  const [a, b] = [await openQueue(world, {}, { registry }), await openQueue(world, {}, { registry })];
  expect(await lines()).toEqual(
    expect.arrayContaining(['quorate_queue_failures_total{name="q",kind="failed"} 0', 'quorate_queue_oldest_waiting_seconds{name="q"} 0']),
  );
  const lax = await world.settled(a.member.coordinator.queue('q', z.unknown()));
  await world.settled(Promise.all(['good', 'bad', 7].map((data) => lax.add(data))));
  const work = ({ data, signal }: { data: string; signal: AbortSignal }) =>
    data === 'bad' ? Promise.reject(new Error('no')) : world.sleep(data === 'good' ? 500 : Infinity, signal);
  b.queue.work(work, { attempts: 2 });
  await world.pass(10_000);
  await world.settled(Promise.all([...['long', 'x', 'y'].map((data) => lax.add(data)), lax.add('z', { delayMs: 1e9 })]));
  await world.pass(30_000);
  await world.settled(lax.pause());
  const gauges = { waiting: 2, deferred: 1, running: 1, failed: 1, rejected: 1, paused: 1, oldest_waiting_seconds: 30 };
  expect(await lines()).toEqual(
    expect.arrayContaining([
      ...Object.entries(gauges).map(([name, value]) => `quorate_queue_${name}{name="q"} ${value}`),
      ...['retried', 'failed', 'rejected'].map((kind) => `quorate_queue_failures_total{name="q",kind="${kind}"} 1`),
      'quorate_queue_add_seconds_count{name="q",outcome="ok"} 7',
      'quorate_queue_run_seconds_sum{name="q",outcome="ok"} 0.5',
      'quorate_queue_run_seconds_count{name="q",outcome="error"} 3',
    ]),
  );
  b.member.expire();
  await world.pass(10_000);
  expect(await lines()).toEqual(
    expect.arrayContaining(['interrupted', 'abandoned'].map((kind) => `quorate_queue_failures_total{name="q",kind="${kind}"} 1`)),
  );
  await world.settled(Promise.all([a, b].map(({ member }) => member.coordinator.close())));
  expect(await registry.metrics()).not.toContain('quorate_queue_waiting{');
});

test('a limiter has the calls of this instance, and their waits', async () => {
  const world = await World.start();
  const registry = new Registry();
  const limiter = (await world.join({ registry })).coordinator.limiter('l', { atOnce: 1 });
  const impatience = new AbortController();
  for (const options of [{}, {}, {}, {}, { ifAvailable: true }, { signal: impatience.signal }])
    limiter.run(() => world.sleep(2_000), options).catch(() => {});
  await world.pass(3_000);
  impatience.abort();
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining([
      'quorate_limiter_running{name="l"} 1',
      'quorate_limiter_waiting{name="l"} 2',
      'quorate_limiter_wait_seconds_sum{name="l",outcome="ok"} 2',
      'quorate_limiter_wait_seconds_count{name="l",outcome="refused"} 1',
      'quorate_limiter_wait_seconds_sum{name="l",outcome="error"} 3',
    ]),
  );
});

test('an SDK whose active span cannot be found causes one warning, and the work goes on', async () => {
  const spans = startTracing();
  context.disable();
  const warnings: string[] = [];
  const logger = { info() {}, error() {}, warn: (_: object, message: string) => void warnings.push(message) };
  await using coordinator = await openCoordinator('memory', { logger });
  expect(await coordinator.locks.request('a', () => 1)).toBe(1);
  expect(spans().map(({ name }) => name)).toEqual(['quorate lock.wait', 'quorate lock.hold']);
  expect(warnings).toEqual([expect.stringContaining('register a context manager')]);
});

test.each([{ trace: {} }, { trace: { getTracer() {} }, context: {} }])('an unknown form of the global is ignored: %o', async (api) => {
  vi.stubGlobal(Symbol.for('opentelemetry.js.api.1'), api);
  onTestFinished(() => void vi.unstubAllGlobals());
  await using coordinator = await openCoordinator('memory');
  expect(await coordinator.locks.request('a', () => 1)).toBe(1);
});
