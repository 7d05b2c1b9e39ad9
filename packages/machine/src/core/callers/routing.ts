/**
 * Decides which replica is to answer a caller, and when the caller needs a replica of its own.
 *
 * A caller stays with one replica. If that is silent, it asks all, and stays with the fastest.
 * Silence is counted in ticks, and only for requests that the log has. So neither an outage nor a
 * pause of this process is held against the replicas.
 */
import type { Random } from '@quorate/ports';
import { type Answer, EVERYBODY } from './messages.js';

export const TICK_MS = 250;
/** The silence after which all replicas are asked. */
const SLOW_TICKS = 2;
/** The silence after which they are asked again. Each replica earns that much patience. */
const SILENT_TICKS = 8;
/** The size of state that earns another tick. It takes time to load, and to write as a snapshot. */
const BYTES_PER_TICK = 4 * 1024 * 1024;
/** The time between two requests that only test the replica, while calls wait. */
const PROBE_TICKS = 20;

export class Routing {
  readonly #random: Random;
  /** The replicas that can answer; undefined until they have been listed. */
  #replicas: readonly string[] | undefined;
  addressee = EVERYBODY;
  /** The serials of the newest request that the log has, and of the newest with an answer. */
  #appended = 0;
  heard = 0;
  /** The request whose answer is being timed. */
  #timed = 0;
  #silentTicks = 0;
  #quietTicks = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  get hasReplicas(): boolean {
    return (this.#replicas?.length ?? 0) > 0;
  }

  /** Returns true if there is no replica, or if none answers. */
  needsReplica(stateBytes: number): boolean {
    const count = this.#replicas?.length ?? Infinity;
    // If many are silent at once, the cause is likely an overload, which one more would add to.
    return count === 0 || this.#silentTicks >= count * SILENT_TICKS + Math.floor(stateBytes / BYTES_PER_TICK);
  }

  /** Returns true if there is a new addressee. */
  onReplicas(replicas: readonly string[]): boolean {
    const isSilent = this.#silentTicks >= SLOW_TICKS;
    const hasNewcomer = replicas.some((name) => this.#replicas?.includes(name) !== true);
    this.#replicas = replicas;
    if (isSilent && hasNewcomer) this.#silentTicks = SLOW_TICKS;
    if (isSilent || replicas.includes(this.addressee)) return false;
    this.addressee = replicas[this.#random.uint32() % replicas.length] ?? EVERYBODY;
    return true;
  }

  /** Gives the replicas their whole time again. */
  restart(): void {
    this.#appended = this.#timed = this.#silentTicks = this.#quietTicks = 0;
  }

  onAppended(serial: number): void {
    this.#appended = serial;
    this.#quietTicks = 0;
  }

  onAnswer({ replica, serial }: Answer): void {
    this.heard = Math.max(this.heard, serial);
    if (serial < this.#timed) return;
    this.#silentTicks = 0;
    if (this.addressee === EVERYBODY) this.addressee = replica;
  }

  /** Counts a tick in which calls wait. Returns true if it is time for another request. */
  tick(): boolean {
    if (this.heard >= this.#timed) {
      this.#timed = this.#appended;
      return ++this.#quietTicks % PROBE_TICKS === 0;
    }
    if (++this.#silentTicks % SILENT_TICKS !== SLOW_TICKS) return false;
    this.addressee = EVERYBODY;
    return true;
  }
}
