/** A log in memory that is as unreliable as the port allows, and replicas on it in virtual time. */
import { oneIn, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { type LogHandler, type Machine, type MachineOptions, MachineReplica } from '../../src/index.js';

interface Reader {
  handler: LogHandler;
  position: number;
  isCutOff: boolean;
}

export class MemoryLog {
  readonly clock = new VirtualClock();
  readonly entries: { readonly bytes: Uint8Array; readonly timeMs: number }[] = [];
  readonly #random: SeededRandom;
  readonly #readers = new Map<string, Reader>();
  readonly #isFaulty: boolean;

  constructor({ seed = 1, isFaulty = false } = {}) {
    this.#random = new SeededRandom(seed);
    this.#isFaulty = isFaulty;
  }

  open<State, C>(machine: Machine<State, C>, replica: string, options: MachineOptions = {}): MachineReplica<State, C> {
    const reader = { position: 0, isCutOff: false } as Reader;
    const log = {
      replica,
      entryBytesMax: 1_000_000,
      appendsMax: 4,
      replicas: ['a', 'b', 'c'],
      start: (handler: LogHandler) => {
        this.#readers.set(replica, Object.assign(reader, { handler }));
        this.reconnect(replica);
      },
      append: (bytes: Uint8Array) =>
        this.#carry(() => {
          this.entries.push({ bytes, timeMs: this.clock.wallNow() });
          for (const each of this.#readers.values()) this.#carry(() => this.#feed(each), false);
        }),
      sync: (tag: number) =>
        this.#carry(() => {
          if (this.#feed(reader)) reader.handler.onSynced(tag);
        }),
      close: () => {},
    };
    return new MachineReplica(machine, log, { ...options, clock: this.clock, random: this.#random });
  }

  /** Stops the delivery to a replica, without telling it. */
  cutOff(replica: string): void {
    this.#reader(replica).isCutOff = true;
  }

  /** Lets a replica go on: with the entries that it lacks, or with a snapshot of `source`. */
  reconnect(replica: string, source?: string): void {
    const reader = this.#reader(replica);
    if (source !== undefined && this.#feed(this.#reader(source))) {
      const pieces = [...this.#reader(source).handler.snapshot()];
      reader.handler.restore(pieces.flatMap((piece) => [piece.subarray(0, 3), piece.subarray(3)]));
      reader.position = this.entries.length;
    }
    reader.isCutOff = false;
    this.#feed(reader);
    reader.handler.onConnected();
  }

  #reader(replica: string): Reader {
    return this.#readers.get(replica) as Reader;
  }

  #feed(reader: Reader): boolean {
    if (reader.isCutOff) return false;
    for (const { bytes, timeMs } of this.entries.slice(reader.position)) reader.handler.deliver(bytes, timeMs);
    reader.position = this.entries.length;
    return true;
  }

  #carry(arrive: () => void, isFaulty = this.#isFaulty): void {
    if (isFaulty && oneIn(this.#random, 5)) return;
    this.clock.setTimer(this.#isFaulty ? randomBelow(this.#random, 20) : 1, arrive);
    if (isFaulty && oneIn(this.#random, 5)) this.clock.setTimer(randomBelow(this.#random, 3_000), arrive);
  }
}
