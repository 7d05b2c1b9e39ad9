/** Metrics in the service's own prom-client registry. Coordinators of one registry add up. */
import type { MetricsRegistry } from '@quorate/machine';
import type { Clock } from '@quorate/ports';
import { Counter, Gauge, Histogram, type Metric, type Registry } from 'prom-client';
import {
  type Activity,
  FAILURE_KINDS,
  type FailureKind,
  type LimiterFigures,
  type MemoryFigures,
  type Metrics,
  type PartitionFigures,
  type QueueFigures,
  type WaitOutcome,
} from '../coordinator/context.js';

/** The upper bounds of the buckets of each duration, in seconds. */
const BUCKETS = [0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10, 60, 300, 3_600];

/** Returns the state of one coordinator. It is called at each scrape. */
type StateReader = () => { readonly isReady: boolean; readonly held: number; readonly waiting: number };

/** For each name, a function that returns its figures if they are known. */
type Readers<Figures> = Map<string, () => Figures | undefined>;

type GaugeOf<Figures> = readonly [suffix: string, help: string, pick: (figures: Figures) => number];

const QUEUE_GAUGES: readonly GaugeOf<QueueFigures>[] = [
  ['waiting', 'Tasks that wait for a worker', ({ waiting }) => waiting],
  ['deferred', 'Tasks that wait for their time, or for their next attempt', ({ deferred }) => deferred],
  ['running', 'Tasks that run, in any instance', ({ running }) => running],
  ['failed', 'Tasks that are kept as failed', ({ failed }) => failed],
  ['rejected', 'Tasks whose data a schema has rejected', ({ rejected }) => rejected],
  ['paused', '1 while the queue is paused', ({ isPaused }) => Number(isPaused)],
  ['oldest_waiting_seconds', 'Time for which the oldest waiting task has waited', ({ oldestMs }) => oldestMs / 1_000],
];

const LIMITER_GAUGES: readonly GaugeOf<LimiterFigures>[] = [
  ['waiting', 'Calls of this instance that wait for a permit', ({ waiting }) => waiting],
  ['running', 'Permits that this instance holds', ({ running }) => running],
];

const PARTITION_GAUGES: readonly GaugeOf<PartitionFigures>[] = [
  ['assigned', 'Partitions that this instance owns or waits for', ({ assigned }) => assigned],
  ['owned', 'Partitions that this instance owns', ({ owned }) => owned],
  ['failing', 'Partitions whose task has thrown in this instance, and has not recovered', ({ failing }) => failing],
];

const MEMORY_GAUGES: readonly GaugeOf<MemoryFigures>[] = [
  ['bytes', 'Memory that a queue or a limiter takes in each instance that holds it', ({ bytes }) => bytes],
  ['ratio', 'Share of its memory that a queue or a limiter has filled. At 1 it refuses', ({ bytes, bytesMax }) => bytes / bytesMax],
];

/** The values of a gauge in one coordinator: one for each name, or a single one without a label. */
type Reading = () => number | ReadonlyMap<string, number>;

/** The readings of the open coordinators, on each gauge. Other copies of the package add theirs. */
const READINGS = Symbol.for('quorate.gaugeReadings');

type SharedGauge = Gauge & { readonly [READINGS]?: Set<Reading> };

interface GaugeSettings {
  readonly help: string;
  readonly labelNames?: readonly string[];
  /** The way to join the values of two coordinators, or of the workers of a cluster. */
  readonly aggregator?: 'sum' | 'max';
  /** If true, a name that no coordinator reports loses its value, which would soon be wrong. */
  readonly isFleeting?: boolean;
}

export class PromMetrics implements Metrics {
  readonly #registry: Registry;
  /** The registry that was given last. */
  #newest: Registry;
  /** Every metric, by name. */
  readonly #all = new Map<string, Metric>();
  readonly #readings = new Map<SharedGauge, Reading>();
  readonly #clock: Clock;
  /** The end of the last success of each job, in seconds since the Unix epoch. */
  readonly #successSeconds = new Map<string, number>();
  /** The number of terms that this instance serves, for each leadership. */
  readonly #terms = new Map<string, number>();
  readonly #queues: Readers<QueueFigures> = new Map();
  readonly #limiters: Readers<LimiterFigures> = new Map();
  readonly #partitions: Readers<PartitionFigures> = new Map();
  readonly #memories: Readers<MemoryFigures> = new Map();
  readonly #durations: Partial<Record<Activity, Histogram>> = {};
  readonly #skipped: Counter;
  readonly #leaders: Gauge;
  readonly #failures: Counter;
  readonly #permits: Histogram;

  constructor(registry: Registry, clock: Clock, state: StateReader) {
    this.#registry = this.#newest = registry;
    this.#clock = clock;
    const labelNames = ['name'];
    this.#gauge('quorate_coordinator_ready', { help: '1 while the coordinator is ready' }, () => Number(state().isReady));
    this.#gauge('quorate_locks_held', { help: 'Locks that this instance holds' }, () => state().held);
    this.#gauge('quorate_locks_waiting', { help: 'Requests of this instance that wait for a lock' }, () => state().waiting);
    this.#duration('lock.wait', 'quorate_lock_wait_seconds', 'Time until a request for a lock was answered');
    this.#duration('lock.hold', 'quorate_lock_hold_seconds', 'Time for which a lock was held');
    this.#duration('job', 'quorate_job_run_seconds', 'Duration of the runs of a job in this instance');
    this.#skipped = this.#counter('quorate_job_skipped_total', 'Skipped times of a job', labelNames);
    this.#gauge(
      'quorate_job_last_success_timestamp_seconds',
      { help: 'End of the last successful run of a job, in any instance', labelNames, aggregator: 'max' },
      () => this.#successSeconds,
    );
    this.#leaders = this.#gauge('quorate_leader', { help: '1 while this instance leads', labelNames }, () => this.#terms);
    this.#gauges('quorate_queue', QUEUE_GAUGES, 'max', this.#queues);
    this.#duration('queue.add', 'quorate_queue_add_seconds', 'Time until an add was answered');
    this.#duration('task', 'quorate_queue_run_seconds', 'Duration of the runs of tasks in this instance');
    this.#failures = this.#counter('quorate_queue_failures_total', 'Runs of tasks that have not succeeded', ['name', 'kind']);
    this.#gauges('quorate_limiter', LIMITER_GAUGES, 'sum', this.#limiters);
    this.#gauges('quorate_partitions', PARTITION_GAUGES, 'sum', this.#partitions);
    this.#gauges('quorate_memory_used', MEMORY_GAUGES, 'max', this.#memories);
    this.#permits = this.#histogram('quorate_limiter_wait_seconds', 'Time until a request for a permit was answered', ['name', 'outcome']);
  }

  /** Runs work, and records its duration if the activity has a histogram. */
  async measure<T>(activity: Activity, name: string | undefined, work: () => Promise<T>): Promise<T> {
    const beganAtMs = this.#clock.now();
    let outcome = 'error';
    try {
      const result = await work();
      outcome = 'ok';
      return result;
    } finally {
      this.#durations[activity]?.observe(
        hasNameLabel(activity) ? { name: name ?? '', outcome } : { outcome },
        this.#secondsSince(beganAtMs),
      );
    }
  }

  queueOpened(name: string, read: () => QueueFigures | undefined): void {
    this.#queues.set(name, read);
    // Without a count of 0, Prometheus sees no increase at the first failure.
    for (const kind of FAILURE_KINDS) this.countFailure(name, kind, 0);
  }

  countFailure(name: string, kind: FailureKind, tasks = 1): void {
    this.#failures.inc({ name, kind }, tasks);
  }

  limiterOpened(name: string, read: () => LimiterFigures): void {
    this.#limiters.set(name, read);
  }

  partitionsOpened(name: string, read: () => PartitionFigures): void {
    this.#partitions.set(name, read);
  }

  memoryOpened(path: string, read: () => MemoryFigures | undefined): void {
    this.#memories.set(path, read);
  }

  waited(name: string, outcome: WaitOutcome, sinceMs: number): void {
    this.#permits.observe({ name, outcome }, this.#secondsSince(sinceMs));
  }

  skipped(name: string, times: number): void {
    this.#skipped.inc({ name }, times);
  }

  succeeded(job: string, atMs: number): void {
    this.#successSeconds.set(job, atMs / 1_000);
  }

  leading(name: string, change: number): void {
    this.#terms.set(name, (this.#terms.get(name) ?? 0) + change);
  }

  /** The registry for the coordinator's machines. Their metrics go wherever these are shown. */
  readonly forMachines: MetricsRegistry = {
    getSingleMetric: (name) => {
      const metric = this.#all.get(name) ?? this.#newest.getSingleMetric(name);
      if (metric !== undefined) this.#all.set(name, metric);
      return metric;
    },
    registerMetric: (metric: Metric) => this.#newest.registerMetric(metric),
  };

  /** Shows the same metrics in a further registry, or in one that was cleared. */
  showIn(registry: Registry): void {
    this.#newest = registry;
    for (const [name, metric] of this.#all) if (registry.getSingleMetric(name) === undefined) registry.registerMetric(metric);
  }

  close(): void {
    for (const [gauge, reading] of this.#readings) gauge[READINGS]?.delete(reading);
    for (const name of this.#terms.keys()) this.#leaders.set({ name }, 0);
  }

  #gauges<Figures>(prefix: string, gauges: readonly GaugeOf<Figures>[], aggregator: 'sum' | 'max', readers: Readers<Figures>): void {
    for (const [suffix, help, pick] of gauges)
      this.#gauge(`${prefix}_${suffix}`, { help, labelNames: ['name'], aggregator, isFleeting: true }, () => {
        const values = new Map<string, number>();
        for (const [name, read] of readers) {
          const figures = read();
          if (figures !== undefined) values.set(name, pick(figures));
        }
        return values;
      });
  }

  /** Makes a gauge that is set at each scrape, so that `resetMetrics()` cannot make it wrong. */
  #gauge(name: string, { help, labelNames = [], aggregator = 'sum', isFleeting }: GaugeSettings, reading: Reading): Gauge {
    const join = aggregator === 'max' ? Math.max : (a: number, b: number) => a + b;
    const gauge = this.#metric(name, (it): SharedGauge => {
      const readings = new Set<Reading>();
      const collect = (): void => {
        const totals = new Map<string | undefined, number>(labelNames.length === 0 ? [[undefined, 0]] : []);
        for (const read of readings) {
          const values = read();
          for (const [label, value] of typeof values === 'number' ? [[undefined, values] as const] : values)
            totals.set(label, join(totals.get(label) ?? 0, value));
        }
        if (isFleeting === true) made.reset();
        for (const [label, total] of totals) made.set(label === undefined ? {} : { name: label }, total);
      };
      const made = Object.assign(new Gauge({ ...it, help, labelNames, aggregator, collect }), { [READINGS]: readings });
      return made;
    });
    gauge[READINGS]?.add(reading);
    this.#readings.set(gauge, reading);
    return gauge;
  }

  #secondsSince(ms: number): number {
    return (this.#clock.now() - ms) / 1_000;
  }

  #duration(activity: Activity, name: string, help: string): void {
    this.#durations[activity] = this.#histogram(name, help, hasNameLabel(activity) ? ['name', 'outcome'] : ['outcome']);
  }

  #counter(name: string, help: string, labelNames: readonly string[]): Counter {
    return this.#metric(name, (it) => new Counter({ ...it, help, labelNames }));
  }

  #histogram(name: string, help: string, labelNames: readonly string[]): Histogram {
    return this.#metric(name, (it) => new Histogram({ ...it, help, labelNames, buckets: BUCKETS }));
  }

  #metric<M extends Metric>(name: string, make: (settings: { name: string; registers: Registry[] }) => M): M {
    const metric = (this.#registry.getSingleMetric(name) as M | undefined) ?? make({ name, registers: [this.#registry] });
    this.#all.set(name, metric);
    return metric;
  }
}

/** The names of locks are no labels, because there is no limit to their number. */
function hasNameLabel(activity: Activity): boolean {
  return !activity.startsWith('lock.');
}
