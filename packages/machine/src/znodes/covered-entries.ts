/**
 * Frees the entries that the snapshot covers, once every replica reports that it has read them.
 * Otherwise they go with their segment, at the next snapshot. A replica that is overlooked, because
 * its session has expired, restores the snapshot.
 */
import { unless } from '@quorate/client/internal';
import type { Timer } from '@quorate/ports';
import { joinPath } from '@quorate/protocol';
import { type Head, reportedPosition } from '../core/znode-layout.js';
import { hasPassedSnapshot } from '../core/znode-rules.js';
import { readOne } from './bulk-reads.js';
import { deleteCovered } from './compaction.js';
import { REPORT_MS } from './progress-report.js';
import { type Access, childrenOf } from './requests.js';

/** The number of looks at the reports in one generation. The pause between them doubles. */
const LOOKS_MAX = 8;
const FIRST_PAUSE_MS = REPORT_MS / 2;

/** The last covered entry stays. A replica that has read no further checks its history by it. */
const SPARED_ENTRIES = 1;

export class CoveredEntries {
  readonly #wake: () => void;
  #generation: number | undefined;
  #looks = 0;
  /** True if the pause before another look in that generation is over. */
  #mayRepeat = false;
  #timer: Timer | undefined;

  constructor(wake: () => void) {
    this.#wake = wake;
  }

  isDue({ generation }: Head): boolean {
    return generation !== this.#generation || this.#mayRepeat;
  }

  /** Deletes the entries, or plans another look. This replica must be in the open segment. */
  async free(access: Access, head: Head): Promise<void> {
    this.stop();
    this.#looks = head.generation === this.#generation ? this.#looks + 1 : 1;
    this.#generation = head.generation;
    if (this.#looks < LOOKS_MAX) this.#repeatLater(access);
    if (!(await haveOthersPassed(access, head))) return;
    await unless('QUOTA_EXCEEDED', deleteCovered(access, head, SPARED_ENTRIES));
    this.stop();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#mayRepeat = false;
  }

  #repeatLater({ client }: Access): void {
    this.#timer = client.clock.setTimer(FIRST_PAUSE_MS << (this.#looks - 1), () => {
      this.#mayRepeat = true;
      this.#wake();
    });
    this.#timer.unref?.();
  }
}

async function haveOthersPassed(access: Access, head: Head): Promise<boolean> {
  const { layout, replica } = access;
  const others = (await childrenOf(access, layout.replicas)).filter((name) => name !== replica);
  const reports = await Promise.all(others.map((name) => readOne(access, joinPath(layout.replicas, name))));
  return reports.every((report) => report === undefined || hasPassedSnapshot(head, reportedPosition(report.data)));
}
