import { context, trace } from '@opentelemetry/api';
import { InMemorySpanExporter, NodeTracerProvider, type ReadableSpan, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-node';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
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
  void coordinator.locks.request('x', ({ signal }) => world.sleep(Infinity, signal)).catch(() => {});
  await world.pass(2_000);
  const gauges = async () => (await registry.getMetricsAsJSON()).filter(({ type }) => String(type) === 'gauge');
  const before = structuredClone(await gauges());
  expect(before.map(({ values }) => values.length)).toEqual(before.map(() => 1));
  registry.resetMetrics();
  expect(await gauges()).toEqual(before);
  registry.resetMetrics();
  await world.settled(leadership.stop());
  expect(await registry.metrics()).toContain('quorate_leader{name="l"} 0');
});
