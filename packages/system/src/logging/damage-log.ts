/** Tells the operator of a damaged store. After a silent repair, nobody would look at the disk. */
import { type Logger, warnAloud } from './logger.js';

interface Owner {
  readonly sid?: number | undefined;
  readonly dataDir?: string | undefined;
}

export class DamageLog {
  readonly #owner: Owner;
  readonly #log: Logger;
  #count = 0;
  #awaitsRepair = false;

  constructor({ sid = 1, dataDir }: Owner, log: Logger) {
    this.#owner = { sid, dataDir };
    this.#log = log;
  }

  /** The number of reports of damage. A repair does not lower it. */
  get count(): number {
    return this.#count;
  }

  /** Reports that a part of the history is unreadable. */
  onDamaged(damage: string): void {
    this.#count++;
    this.#awaitsRepair = true;
    this.#warn(`is damaged, ${damage}. Keep its files, and check the disk`);
  }

  /** Reports an unreadable file that the store can do without. */
  onSpared(damage: string): void {
    this.#count++;
    this.#warn(`is damaged, ${damage}. It repairs that from its other files. Check the disk`);
  }

  /** Reports a part of the log that a running store has failed to read for a peer. */
  onUnreadable(damage: string): void {
    this.#count++;
    this.#warn(`is damaged, ${damage}. A peer that needs this part of the log gets a snapshot. Check the disk`);
  }

  /** Notes that the store has its whole history, and reports the repair if it was damaged. */
  onWhole(): void {
    if (!this.#awaitsRepair) return;
    this.#awaitsRepair = false;
    this.#warn('is repaired. Its disk has lost data, and may do so again: check it');
  }

  #warn(fact: string): void {
    const { sid, dataDir = `server ${sid}` } = this.#owner;
    warnAloud(this.#log, this.#owner, `the store of ${dataDir} ${fact}`);
  }
}
