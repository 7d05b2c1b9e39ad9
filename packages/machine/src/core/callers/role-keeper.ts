/** Owns the role of a caller, and decides when it changes (docs/decisions/services.md#callers). */
import type { Clock } from '@quorate/ports';
import { assert } from '@quorate/protocol/internal';
import { NEXT_ROLE, type Role, type RoleEvent } from './role.js';
import type { Routing } from './routing.js';
import type { StepDownProbe } from './step-down-probe.js';

/** The time after which a caller that is too small for the state looks at its size again. */
const REST_MS = 2_000;

/** The time that a caller may take to load a small state, and the size that adds a millisecond. */
const CLAIM_MS = 1_000;
const LOADED_BYTES_PER_MS = 4 * 1024;

interface RoleKeeperParts {
  readonly clock: Clock;
  readonly routing: Routing;
  readonly stepDownProbe: StepDownProbe;
  readonly standsIn: boolean;
  /** False if a caller that has opened a replica stays one. */
  readonly stepsDown: boolean;
  onRole(): void;
}

export class RoleKeeper {
  readonly #parts: RoleKeeperParts;
  #role: Role = 'CALLER';
  #restsUntilMs = -Infinity;
  /** True once its replica has failed to open. It then waits for slow replicas. */
  #isUnfit = false;
  /** True if there was no replica when this caller began to load. */
  #wasAlone = false;

  constructor(parts: RoleKeeperParts) {
    this.#parts = parts;
  }

  get role(): Role {
    return this.#role;
  }

  /** The change that this caller is to make, once it has the claim that all callers share. */
  get due(): 'standIn' | 'stepDown' | undefined {
    const { clock, routing, stepDownProbe, standsIn } = this.#parts;
    if (this.#role === 'STAND_IN') return stepDownProbe.hasPassed ? 'stepDown' : undefined;
    if (this.#role !== 'CALLER' || clock.now() < this.#restsUntilMs || (this.#isUnfit && routing.hasReplicas)) return undefined;
    return standsIn && routing.needsReplica ? 'standIn' : undefined;
  }

  /**
   * Returns the time after which the claim of another caller counts as abandoned; undefined if it
   * lasts as long as its session. A wrong guess costs a second stand-in, which steps down again.
   *
   * @param round the number of claims for which this caller has just waited in vain.
   */
  claimMsMax(round: number): number | undefined {
    const { routing, stepsDown } = this.#parts;
    return stepsDown ? 2 ** round * (CLAIM_MS + routing.stateBytes / LOADED_BYTES_PER_MS) : undefined;
  }

  /** Returns false if the event means nothing in the present role. */
  take(event: RoleEvent): boolean {
    const { routing, stepDownProbe, onRole } = this.#parts;
    const next = NEXT_ROLE[this.#role][event];
    if (next === undefined) return false;
    this.#role = next;
    if (next === 'LOADING') this.#wasAlone = !routing.hasReplicas;
    if (next === 'CALLER') {
      routing.own = undefined;
      routing.resetLateness();
    }
    if (next === 'STAND_IN') stepDownProbe.begin();
    else stepDownProbe.end();
    onRole();
    return true;
  }

  /** @param replica the name of the replica that this process has opened. */
  onLoaded(replica: string): void {
    const { routing, stepsDown } = this.#parts;
    routing.own = replica;
    if (!stepsDown) this.take('promote');
    assert(this.take('loaded'), 'a replica is opened only in a role that loads');
  }

  /** Notes that the state does not fit. Returns false if this process cannot do without it. */
  onTooSmall(): boolean {
    this.#restsUntilMs = this.#parts.clock.now() + REST_MS;
    return this.#role === 'CALLER' || this.take('stepDown');
  }

  /** Notes any other failure to open. Returns true if there are slow replicas to wait for. */
  onLoadFailed(): boolean {
    this.#isUnfit = true;
    return !this.#wasAlone && this.take('stepDown');
  }
}
