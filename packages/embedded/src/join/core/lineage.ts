/**
 * Keeps the timeline of an instance's store, and decides which of two instances gives way if they
 * must not both serve (docs/decisions/histories.md#forks).
 *
 * A copy cannot be detected while it cannot reach the ensemble. The proof that an ensemble has the
 * last commit of a store reaches back 32 epochs.
 *
 * A recovery abandons the old ensemble. Greetings list the abandoned ones, so a voter that returns
 * learns that it is outdated.
 */
import { epochOf } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import type { Greeting } from './greeting.js';
import type { Host } from './host.js';
import type { Identity } from './identity.js';
import { describeFork, forkOf, lastEpochOf, type Term, type Timeline, withTerms } from './timeline.js';

/** The reason why this instance may not serve from its store any more. */
export interface OutdatedReason {
  readonly reason: string;
  /** The ensembles that are known to be abandoned, if this instance's is among them. */
  readonly abandoned?: readonly string[];
  /** True if the service's clients may have seen the outdated history, and cannot go on. */
  readonly isFatal?: boolean;
}

export class Lineage implements Timeline {
  terms: readonly Term[];
  committed = 0;
  readonly #host: Host;
  readonly #ensemble: string | undefined;
  /** The last leader under which the server has served without knowing its term. */
  #followed: { readonly id: string; readonly epoch: number } | undefined;

  constructor({ ensemble, terms = [] }: Identity, host: Host) {
    this.#ensemble = ensemble;
    this.terms = terms;
    this.#host = host;
  }

  /**
   * Records what the server shows. A leader must be seen at the moment it begins to serve, because
   * only then is its last txn the base of its epoch.
   *
   * @param leader the latest greeting of the server's leader.
   */
  observe({ status, lastZxid }: Server, leader: Greeting | undefined): void {
    if (!status.serving) return;
    const { epoch } = status;
    if (status.state === 'LEADING' && lastEpochOf(this.terms) < epoch && epochOf(lastZxid) < epoch) {
      const { clock, random } = this.#host;
      const term = { epoch, base: lastZxid, wallMs: clock.wallNow(), nonce: random.uint32(), isWarm: this.committed > 0 };
      this.terms = withTerms(this.terms, [term]);
    } else if (lastEpochOf(this.terms) < epoch && leader !== undefined) {
      this.#followed = { id: leader.id, epoch };
      this.hear(leader);
    }
    // A txn of a term that is not recorded yet could put the blame for a fork on the wrong side.
    if (epochOf(lastZxid) <= lastEpochOf(this.terms)) this.committed = lastZxid;
  }

  /** Takes the term of the followed leader, which may arrive after its epoch has ended. */
  hear(other: Greeting): void {
    const { id, ensemble, terms = [] } = other;
    const epoch = lastEpochOf(terms);
    if (id !== this.#followed?.id || epoch !== this.#followed.epoch || ensemble !== this.#ensemble) return;
    if (lastEpochOf(this.terms) < epoch && forkOf(this, timelineOf(other)) === undefined) this.terms = withTerms(this.terms, terms);
  }

  /** Returns why this instance must give way to another one, if it must. */
  outdatedReason(other: Greeting): OutdatedReason | undefined {
    const { abandoned, ensemble, address } = other;
    if (this.#ensemble === undefined) return undefined;
    if (abandoned?.includes(this.#ensemble) === true)
      return { reason: `its ensemble ${this.#ensemble} was given up by quorate recover, as ${address} reports`, abandoned };
    const fork = ensemble === this.#ensemble ? forkOf(this, timelineOf(other)) : undefined;
    return fork?.outdated === 'own' ? { reason: describeFork(fork.term, address) } : undefined;
  }

  /** Returns true if another instance of this ensemble must give way to this one. */
  outdates(other: Greeting): boolean {
    return other.ensemble === this.#ensemble && forkOf(this, timelineOf(other))?.outdated === 'other';
  }
}

function timelineOf({ terms = [], process }: Greeting): Timeline {
  return { terms, committed: process.committed };
}

/**
 * Returns true if this process must give way to another one that has the same identity. The one
 * that serves wins, then the one with the later history, and then the one that started first.
 */
export function yieldsToTwin(own: Greeting, twin: Greeting): boolean {
  const [ours, theirs] = [claimOf(own), claimOf(twin)];
  const index = ours.findIndex((value, at) => value !== theirs[at]);
  return index === -1 ? own.address > twin.address : (ours[index] as number) < (theirs[index] as number);
}

function claimOf({ process, terms }: Greeting): readonly number[] {
  const serves = process.server?.epoch !== undefined;
  return [serves ? Number.POSITIVE_INFINITY : lastEpochOf(terms), Number(serves || process.server !== undefined), -process.startedMs];
}
