/**
 * A metric in a registry of prom-client, which the open replicas supply at each scrape. A registry
 * takes any object that has `get` and `reset`, so this package runs without the library.
 */

/**
 * The part of a `Registry` of prom-client that a replica uses. Replicas can share one, and leave it
 * when they stop. If their labels are equal, their calls and snapshots are added up, and each gauge
 * shows the worst value. Without a registry, nothing is measured.
 */
export interface MetricsRegistry {
  registerMetric(metric: never): void;
  getSingleMetric(name: string): unknown;
}

export type Labels = Readonly<Record<string, string | number>>;

export interface Sample {
  /** The end of the name, such as `_bucket`. */
  readonly suffix?: string;
  readonly labels: Labels;
  readonly value: number;
}

export interface MetricKind {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  /** The way to join samples with equal labels, here and in prom-client's `AggregatorRegistry`. */
  readonly aggregator: 'sum' | 'min' | 'max';
}

/** One replica's part of a metric. */
export interface Source {
  read(): readonly Sample[];
  reset?(): void;
}

/** Other copies of this package add their sources to the same metric. */
const SOURCES = Symbol.for('quorate.metricSources');

const JOINS = { sum: (a: number, b: number) => a + b, min: Math.min, max: Math.max };

/**
 * Adds a source to a metric, which is registered if it is missing.
 *
 * @returns a function that removes the source.
 * @throws TypeError if the registry has another metric of this name.
 */
export function supply(registry: MetricsRegistry, kind: MetricKind, source: Source): () => void {
  if (registry.getSingleMetric(kind.name) === undefined) registry.registerMetric(metricOf(kind) as never);
  const sources = (registry.getSingleMetric(kind.name) as { readonly [SOURCES]?: Set<Source> })[SOURCES];
  if (sources === undefined) throw new TypeError(`registry has a metric ${kind.name} that is not Quorate's: rename that one`);
  sources.add(source);
  return () => void sources.delete(source);
}

function metricOf(kind: MetricKind): object {
  const sources = new Set<Source>();
  const metric = {
    ...kind,
    [SOURCES]: sources,
    // A registry for OpenMetrics shortens the `name` of a counter.
    get: async () => ({ ...kind, name: metric.name, values: valuesOf(kind, sources) }),
    reset(): void {
      for (const source of sources) source.reset?.();
    },
  } as MetricKind;
  return metric;
}

function valuesOf({ name, aggregator }: MetricKind, sources: ReadonlySet<Source>): object[] {
  const values = new Map<string, { readonly labels: Labels; value: number }>();
  for (const source of sources)
    for (const { suffix, labels, value } of source.read()) {
      const key = JSON.stringify([suffix, labels]);
      const known = values.get(key);
      if (known === undefined) values.set(key, { labels, value, ...(suffix !== undefined && { metricName: name + suffix }) });
      else known.value = JOINS[aggregator](known.value, value);
    }
  return [...values.values()];
}
