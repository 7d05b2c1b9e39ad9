/**
 * Times a server from the outside: at its store, at the inputs and effects of its replica, and from
 * its own request latencies.
 */
import type { Clock, Disk } from '@quorate/ports';
import { borrowing } from '@quorate/protocol/internal';
import type { Server, ServerOptions, StoredImage } from '@quorate/server';
import { meteredDisk } from '../../store/metered-disk.js';
import { type Exporter, MetricRegistry, type Summary } from '../exporter/metric-registry.js';
import { CountedSummary } from '../exporter/summaries.js';
import type { StoreMeter } from '../store/server-store.js';
import { QuorumTimings } from './quorum-timings.js';
import { StatusTimings } from './status-timings.js';

export class ServerTimings implements StoreMeter {
  readonly registry: MetricRegistry;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #nowMs = (): number => this.#clock.now();
  readonly #status: StatusTimings;
  readonly #quorum: QuorumTimings;
  readonly #flushes: Summary;
  readonly #snapshots: Summary;
  readonly #loads: Summary;
  readonly #loadedTxns: Summary;

  constructor(clock: Pick<Clock, 'now'>, exporter: Exporter) {
    const registry = new MetricRegistry(exporter);
    this.registry = registry;
    this.#clock = clock;
    this.#status = new StatusTimings(registry);
    this.#quorum = new QuorumTimings(registry);
    this.#flushes = registry.summary('fsynctime', 'flushes of the files of the store, in milliseconds');
    this.#snapshots = registry.summary('snapshottime', 'time to write a snapshot in the background, in milliseconds');
    this.#loads = registry.summary('dbinittime', 'reading the store at the start, in milliseconds');
    this.#loadedTxns = registry.summary('startup_txns_loaded', 'txns that were read at the start');
  }

  /** Registers the latencies that the server records itself. Call it once the server exists. */
  countsOf({ counts }: Server): void {
    const latencies = (name: string, help: string, read: () => ReturnType<typeof counts.reads.read>): void => {
      const summary = new CountedSummary({ name, help, clock: this.#clock, read });
      this.registry.add(() => summary.read());
    };
    latencies('readlatency', 'from the arrival of a read to its reply, in milliseconds', () => counts.reads.read());
    latencies('updatelatency', 'from the arrival of a write to its reply, in milliseconds', () => counts.updates.read());
  }

  /** Wraps a disk to time its flushes. The time of a durable write includes the write. */
  disk(disk: Disk): Disk {
    return meteredDisk(disk, {
      onFlush: () => {
        const atMs = this.#clock.now();
        return () => this.#flushes.observe(this.#clock.now() - atMs);
      },
    });
  }

  onRecovered({ runs }: StoredImage, tookMs: number): void {
    this.#loads.observe(tookMs);
    this.#loadedTxns.observe(runs.reduce((sum, { payloads }) => sum + payloads.length, 0));
  }

  onSaved(tookMs: number): void {
    this.#snapshots.observe(tookMs);
  }

  readonly onInput: NonNullable<ServerOptions['onInput']> = (input) => {
    this.#quorum.onInput(input, this.#nowMs);
    if (input.type !== 'leaderMessage') return;
    const { type } = input.message;
    if (type === 'DIFF' || type === 'TRUNC' || type === 'SNAP') this.#status.onSynchronizing(this.#clock.now());
  };

  /** This keeps no bytes of an effect, so the replica may free the pieces of a snapshot. */
  readonly onEffect = borrowing<NonNullable<ServerOptions['onEffect']>>((effect) => {
    if (effect.type !== 'status') return this.#quorum.onEffect(effect, this.#nowMs);
    const { state, serving } = effect.status;
    this.#quorum.isLeading = state === 'LEADING';
    this.#status.onStatus(state, serving, this.#clock.now());
  });
}
