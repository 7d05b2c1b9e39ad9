/** Notices a snapshot that the storage neither reads on nor completes. */
import type { Clock, Timer } from '@quorate/ports';
import { HANG_CHECKS } from '../disk/checks.js';
import type { DiskTrouble } from '../disk/disk-trouble.js';

/** The number of looks at a snapshot within the time after which it counts as hung. */
const LOOKS = 10;

export class SnapshotWatch {
  readonly #clock: Clock;
  readonly #lookMs: number;
  readonly #onLook: () => void;
  #timer: Timer | undefined;
  /** The number of looks since the storage last took a piece. */
  #idleLooks = 0;

  /** @param onLook called regularly while a snapshot is being saved. */
  constructor(clock: Clock, checkMs: number, onLook: () => void) {
    this.#clock = clock;
    this.#lookMs = (HANG_CHECKS * checkMs) / LOOKS;
    this.#onLook = onLook;
  }

  get trouble(): DiskTrouble | undefined {
    return this.#idleLooks < LOOKS ? undefined : { operation: 'snapshot', waitedMs: this.#idleLooks * this.#lookMs, isHung: true };
  }

  begin(): void {
    this.#timer = this.#clock.setTimer(this.#lookMs, () => {
      this.#idleLooks++;
      this.begin();
      this.#onLook();
    });
  }

  readonly onPiece = (): void => {
    this.#idleLooks = 0;
  };

  end(): void {
    this.#timer?.cancel();
    this.#idleLooks = 0;
  }
}
