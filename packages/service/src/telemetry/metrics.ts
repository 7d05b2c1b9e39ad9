/** Metrics in the service's own prom-client registry. Coordinators of one registry add up. */
import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import type { Activity } from '../coordinator/context.js';

/** The upper bounds of the buckets of each duration, in seconds. */
const BUCKETS = [0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10, 60, 300, 3_600];

/** The state of one coordinator, which is read at each scrape. */
export interface Gauged {
  readonly isReady: boolean;
  readonly held: number;
  readonly waiting: number;
}

type Source = () => Gauged;

/** The open coordinators of each gauge. */
const sourcesByGauge = new WeakMap<object, Set<Source>>();

export class Metrics {
  readonly #registry: Registry;
  readonly #source: Source;
  readonly #gauges: Gauge[];
  readonly #waits: Histogram;
  readonly #holds: Histogram;
  readonly #jobs: Histogram;
  readonly #skipped: Counter;
  readonly #successes: Gauge;
  readonly #leaders: Gauge;

  constructor(registry: Registry, source: Source) {
    this.#registry = registry;
    this.#source = source;
    this.#gauges = [
      this.#gauge('quorate_coordinator_ready', '1 while the coordinator is ready', ({ isReady }) => Number(isReady)),
      this.#gauge('quorate_locks_held', 'Locks that this instance holds', ({ held }) => held),
      this.#gauge('quorate_locks_waiting', 'Requests of this instance that wait for a lock', ({ waiting }) => waiting),
    ];
    this.#waits = this.#histogram('quorate_lock_wait_seconds', 'Time until a request for a lock was answered', ['outcome']);
    this.#holds = this.#histogram('quorate_lock_hold_seconds', 'Time for which a lock was held', ['outcome']);
    this.#jobs = this.#histogram('quorate_job_run_seconds', 'Duration of the runs of a job in this instance', ['name', 'outcome']);
    const labelNames = ['name'];
    this.#skipped = this.#metric('quorate_job_skipped_total', (it) => new Counter({ ...it, labelNames, help: 'Skipped times of a job' }));
    this.#successes = this.#metric(
      'quorate_job_last_success_timestamp_seconds',
      (it) => new Gauge({ ...it, labelNames, help: 'End of the last successful run of a job, in any instance' }),
    );
    this.#leaders = this.#metric('quorate_leader', (it) => new Gauge({ ...it, labelNames, help: '1 while this instance leads' }));
  }

  record(activity: Activity, name: string | undefined, outcome: 'ok' | 'error', seconds: number): void {
    // The names of locks are no labels, because there is no limit to their number.
    if (activity === 'lock.wait') this.#waits.observe({ outcome }, seconds);
    else if (activity === 'lock.hold') this.#holds.observe({ outcome }, seconds);
    else if (activity === 'job') this.#jobs.observe({ name: name ?? '', outcome }, seconds);
  }

  skipped(name: string, times: number): void {
    this.#skipped.inc({ name }, times);
  }

  succeeded(name: string, atMs: number): void {
    this.#successes.set({ name }, atMs / 1_000);
  }

  leading(name: string, change: number): void {
    this.#leaders.inc({ name }, change);
  }

  close(): void {
    for (const gauge of this.#gauges) sourcesByGauge.get(gauge)?.delete(this.#source);
  }

  #gauge(name: string, help: string, read: (state: Gauged) => number): Gauge {
    const gauge = this.#metric(name, (it) => {
      const sources = new Set<Source>();
      const made: Gauge = new Gauge({
        ...it,
        help,
        collect: () => made.set([...sources].reduce((sum, source) => sum + read(source()), 0)),
      });
      sourcesByGauge.set(made, sources);
      return made;
    });
    sourcesByGauge.get(gauge)?.add(this.#source);
    return gauge;
  }

  #histogram(name: string, help: string, labelNames: readonly string[]): Histogram {
    return this.#metric(name, (it) => new Histogram({ ...it, help, labelNames, buckets: BUCKETS }));
  }

  #metric<M>(name: string, make: (settings: { name: string; registers: Registry[] }) => M): M {
    return (this.#registry.getSingleMetric(name) as M | undefined) ?? make({ name, registers: [this.#registry] });
  }
}
