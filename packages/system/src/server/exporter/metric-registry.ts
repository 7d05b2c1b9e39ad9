/**
 * The metrics of one server, as plain numbers. Only the exporter needs `prom-client`, so it can be
 * in another thread.
 */

type Labels = Readonly<Record<string, string | number>>;

export interface Sample {
  /** The name, if it is not that of the family. */
  readonly metricName?: string;
  readonly labels: Labels;
  readonly value: number;
}

export interface MetricFamily {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'summary';
  readonly values: readonly Sample[];
}

export interface Counter {
  inc(amount?: number): void;
}

export interface SummaryOptions {
  readonly name: string;
  readonly help: string;
  readonly labelNames: readonly string[];
}

export interface Summary {
  observe(value: number, labels?: Labels): void;
}

/** The text format of Prometheus, and its media type. */
export interface Exposition {
  readonly type: string;
  readonly body: string;
}

export interface Exporter {
  /** Creates a summary, which replaces any other of its name. */
  summary(options: SummaryOptions): Summary;
  /** Writes out the given families, the summaries, and the metrics of the process. */
  expose(families: readonly MetricFamily[]): Promise<Exposition>;
}

export class MetricRegistry {
  readonly #exporter: Exporter;
  readonly #sources: (() => MetricFamily | readonly MetricFamily[])[] = [];

  constructor(exporter: Exporter) {
    this.#exporter = exporter;
  }

  /** Adds families that are read at each scrape. */
  add(read: () => MetricFamily | readonly MetricFamily[]): void {
    this.#sources.push(read);
  }

  counter(name: string, help: string): Counter {
    let count = 0;
    this.add(() => singleValue('counter', name, help, count));
    return {
      inc(amount = 1) {
        count += amount;
      },
    };
  }

  /**
   * Creates a summary that is fed one observation at a time. Each costs a few microseconds, so use
   * it per batch, not per request.
   */
  summary(name: string, help: string, labelNames: readonly string[] = []): Summary {
    return this.#exporter.summary({ name, help, labelNames });
  }

  expose(): Promise<Exposition> {
    return this.#exporter.expose(this.#sources.flatMap((read) => read()));
  }
}

export function singleValue(type: 'counter' | 'gauge', name: string, help: string, value: number): MetricFamily {
  return { name, help, type, values: [{ labels: {}, value }] };
}
