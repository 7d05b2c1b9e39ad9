/**
 * Writes to a replica's znode how far it has applied the log. The first replica learns from it
 * which entries may go, and a starting one reads the version. An idle replica writes nothing.
 *
 * Every replica hears of each report. So only the first few replicas report all their progress. The
 * others say once a segment that they keep up, and report an entry only while they lag.
 *
 * A report is JSON, and is written about once a second. It has the `segment` and `entry` up to
 * which the log is applied, the `version` in force, and the version of the replica's `code`. A
 * replica after the first three writes `keepsUp: true` in place of its `entry`, and the dashboard
 * shows it at the end of the log.
 */
import type { Timer } from '@quorate/ports';
import { joinPath } from '@quorate/protocol';
import type { Machine } from '../core/definition.js';
import type { LogHandler } from '../core/ordered-log.js';
import type { Position } from '../core/znode-layout.js';
import type { LogReader } from './log-reader.js';
import { type Access, onceOn } from './requests.js';

/** The time between two reports of a busy replica. */
export const REPORT_MS = 1_000;

/** The number of replicas that always report their position. */
const REPORTERS = 3;

interface Sources {
  readonly replicas: readonly string[];
  readonly handler: LogHandler;
  readonly reader: LogReader;
  readonly machine: Machine;
}

export class ProgressReport {
  readonly #access: Access;
  readonly #sources: Sources;
  #timer: Timer | undefined;
  #reported: string | undefined;
  #position: Position | undefined;

  constructor(access: Access, sources: Sources) {
    this.#access = access;
    this.#sources = sources;
  }

  /** Makes a report follow soon. */
  schedule(): void {
    if (this.#timer !== undefined) return;
    this.#timer = this.#access.client.clock.setTimer(REPORT_MS, () => {
      this.#timer = undefined;
      const { position } = this.#sources.reader;
      this.#sources.handler.afterBacklog(() => this.#write(position));
    });
    this.#timer.unref?.();
  }

  /** Reports a new version or a lag at once, with the last position that was applied. */
  writeNow(): void {
    this.#write(this.#position);
  }

  /** Notes that the znode is new, and so has no report. */
  forget(): void {
    this.#reported = undefined;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #write(position: Position | undefined): void {
    this.#position = position;
    const { client, layout, replica, signal } = this.#access;
    const { handler, machine, replicas } = this.#sources;
    const keepsUp = position !== undefined && handler.isLagging !== true && replicas.indexOf(replica) >= REPORTERS;
    const report = JSON.stringify({
      ...(keepsUp ? { keepsUp, segment: position.segment } : position),
      version: handler.version,
      code: machine.version,
    });
    if (report === this.#reported || signal.aborted || client.state !== 'CONNECTED') return;
    this.#reported = report;
    // Whatever makes this fail is reported by the requests that matter.
    client.setData(joinPath(layout.replicas, replica), report, onceOn(client)).catch(() => this.forget());
  }
}
