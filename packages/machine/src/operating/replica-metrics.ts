/**
 * The metrics of one replica (docs/machines/operating.md).
 *
 * A replica on Zab has the label `sid`, and one in znodes has `path`. Only the first kind has
 * `leader`, and only one of `startMachine` has `store_damage_total`. The `outcome` of a call is
 * `ok` or `error`. `timers` includes monitors. The difference in `applied_index` between two
 * replicas is the lag in commands.
 */
import type { Clock } from '@quorate/ports';
import type { MachineStatus } from '../replica-options.js';
import { type Labels, type MetricKind, type MetricsRegistry, type Sample, type Source, supply } from './shared-metric.js';
import type { SnapshotMeter } from './snapshot-meter.js';

/** The upper bounds of the buckets of a call's duration, in seconds. */
const BUCKETS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10, 30];

/** The things that a replica shows at a scrape. */
export interface Metered {
  readonly labels: Labels;
  readonly snapshots: SnapshotMeter | undefined;
  readonly damageCount: (() => number | undefined) | undefined;
  /** Returns the status. Only a member has `sid` and `leader`. */
  status(): MachineStatus & { readonly sid?: number; readonly leader?: number | undefined };
}

type Gauge = readonly [name: string, help: string, aggregator: MetricKind['aggregator'], read: (replica: Metered) => number | undefined];

const GAUGES: readonly Gauge[] = [
  ['connected', '1 while the replica reaches the log', 'min', ({ status }) => Number(status().connected)],
  ['leader', '1 while the member leads', 'max', ({ status }) => leads(status())],
  ['version', 'The version of the machine that is in force', 'min', ({ status }) => status().version],
  ['applied_index', 'The number of the last command that the replica has applied', 'min', ({ status }) => status().index],
  ['lag_bytes', 'Size of the entries that the replica has received and not applied', 'max', ({ status }) => status().backlogBytes],
  ['lag_seconds', 'Time for which the oldest entry has waited to be applied', 'max', ({ status }) => (status().lagMs ?? 0) / 1_000],
  ['state_bytes', 'Size of the state when it was last measured', 'max', ({ status }) => status().stateBytes],
  ['timers', 'Timers that wait for their time', 'max', ({ status }) => status().timers],
  ['effects', 'Effects that wait to be handled', 'max', ({ status }) => status().effects],
  ['last_snapshot_seconds', 'Duration of the last snapshot that the replica has stored', 'max', ({ snapshots }) => snapshots?.lastSeconds],
];

/** @throws TypeError unless the option is missing, or is a registry. */
export function checkRegistry(registry: MetricsRegistry | undefined): void {
  if (registry !== undefined && (typeof registry?.registerMetric !== 'function' || typeof registry.getSingleMetric !== 'function'))
    throw new TypeError('registry must be a Registry of prom-client');
}

export class ReplicaMetrics {
  readonly submits: Durations;
  readonly reads: Durations;
  readonly #sources: (readonly [MetricKind, Source])[] = [];
  readonly #removals: (() => void)[] = [];

  constructor(replica: Metered, clock: Clock) {
    const { labels, snapshots } = replica;
    const single = (read: () => number | undefined): Source => ({
      read: () => [read()].flatMap((value) => (value === undefined ? [] : { labels, value })),
    });
    const add = (name: string, kind: Omit<MetricKind, 'name'>, source: Source): void =>
      void this.#sources.push([{ ...kind, name: `quorate_machine_${name}` }, source]);
    this.submits = new Durations(labels, clock);
    this.reads = new Durations(labels, clock);
    add('submit_seconds', { type: 'histogram', aggregator: 'sum', help: 'Time until a submit was answered' }, this.submits);
    add('read_seconds', { type: 'histogram', aggregator: 'sum', help: 'Time until a read was answered' }, this.reads);
    const stored = single(() => snapshots?.count);
    add('snapshots_total', { type: 'counter', aggregator: 'sum', help: 'Snapshots that the replica has stored' }, stored);
    const damage = single(() => replica.damageCount?.());
    add('store_damage_total', { type: 'counter', aggregator: 'sum', help: 'Findings of damage in the store, repaired or not' }, damage);
    for (const [name, help, aggregator, read] of GAUGES) {
      const source = single(() => read(replica));
      add(name, { type: 'gauge', aggregator, help }, source);
    }
  }

  /** @throws TypeError if the registry has another metric with one of the names. */
  showIn(registry: MetricsRegistry): void {
    try {
      for (const [kind, source] of this.#sources) this.#removals.push(supply(registry, kind, source));
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Leaves every registry. */
  close(): void {
    for (const remove of this.#removals.splice(0)) remove();
  }
}

/** A histogram of the durations of calls, by their outcome. */
class Durations implements Source {
  readonly #labels: Labels;
  readonly #clock: Clock;
  /** The calls in each bucket alone, with those beyond the last bound at the end. */
  #outcomes = { ok: noCalls(), error: noCalls() };

  constructor(labels: Labels, clock: Clock) {
    this.#labels = labels;
    this.#clock = clock;
  }

  /** Returns a promise with the call's outcome, so that a rejection still needs a handler. */
  measure<Result>(call: () => Promise<Result>): Promise<Result> {
    const beganMs = this.#clock.now();
    return call().then(
      (result) => {
        this.#observe('ok', beganMs);
        return result;
      },
      (error) => {
        this.#observe('error', beganMs);
        throw error;
      },
    );
  }

  read(): Sample[] {
    return Object.entries(this.#outcomes).flatMap(([outcome, { counts, seconds }]) => {
      const labels = { ...this.#labels, outcome };
      let total = 0;
      const buckets = counts.map((count, at) => {
        total += count;
        return { suffix: '_bucket', labels: { ...labels, le: BUCKETS[at] ?? '+Inf' }, value: total };
      });
      return [...buckets, { suffix: '_sum', labels, value: seconds }, { suffix: '_count', labels, value: total }];
    });
  }

  reset(): void {
    this.#outcomes = { ok: noCalls(), error: noCalls() };
  }

  #observe(outcome: 'ok' | 'error', beganMs: number): void {
    const seconds = (this.#clock.now() - beganMs) / 1_000;
    const calls = this.#outcomes[outcome];
    let at = 0;
    while (at < BUCKETS.length && seconds > (BUCKETS[at] as number)) at++;
    calls.counts[at] = (calls.counts[at] as number) + 1;
    calls.seconds += seconds;
  }
}

function noCalls(): { readonly counts: number[]; seconds: number } {
  return { counts: new Array<number>(BUCKETS.length + 1).fill(0), seconds: 0 };
}

function leads({ sid, leader }: ReturnType<Metered['status']>): number | undefined {
  return sid === undefined ? undefined : Number(leader === sid);
}
