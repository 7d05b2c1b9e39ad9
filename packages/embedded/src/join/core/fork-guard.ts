/**
 * Stops the server of an instance whose history has forked from that of its ensemble
 * (docs/decisions/histories.md#forks).
 */
import type { Server } from '@quorate/server';
import type { Directory } from './directory.js';
import type { Greeting } from './greeting.js';
import { type Host, type Settings, STEPS_PER_TICK } from './host.js';
import type { Identity } from './identity.js';
import { Lineage, type OutdatedReason } from './lineage.js';
import type { LocalMember } from './local-member.js';
import { lastEpochOf } from './timeline.js';

interface ForkGuardOptions {
  readonly identity: Identity;
  readonly host: Host;
  readonly settings: Settings;
  readonly directory: Directory;
  member(): LocalMember | undefined;
  wasReady(): boolean;
}

export class ForkGuard {
  lineage: Lineage;
  /** Defined from the discovery of a fork until the instance has left its ensemble. */
  outdated: OutdatedReason | undefined;
  readonly #options: ForkGuardOptions;
  /** The steps for which this server has led although another instance knows a later epoch. */
  #overtakenSteps = 0;

  constructor(options: ForkGuardOptions) {
    this.#options = options;
    this.lineage = new Lineage(options.identity, options.host);
  }

  /** Keeps the timeline up to date with the server. */
  observe(server: Server): void {
    const { lineage } = this;
    const { directory, member } = this.#options;
    const leader = member()?.leader;
    this.#extendTimeline(() => lineage.observe(server, leader));
    const { serving, epoch } = server.status;
    if (serving && leader !== undefined && lastEpochOf(lineage.terms) < epoch) directory.probeInstance(leader.id);
  }

  /** Compares the timelines. Returns false if the other instance is outdated. */
  hear(other: Greeting): boolean {
    this.#extendTimeline(() => this.lineage.hear(other));
    this.#stopFor(this.lineage.outdatedReason(other));
    return !this.lineage.outdates(other);
  }

  /** Returns an instance that has served in a later epoch of the same history. */
  overtaker(epoch: number): Greeting | undefined {
    return this.#options.directory.sameEnsemble.find((other) => lastEpochOf(other.terms) > epoch && !this.lineage.outdates(other));
  }

  /**
   * Catches a fork that the timelines are too short to prove. An overtaken leader loses its quorum
   * within syncLimit, unless that quorum is a copy. Steps are counted, so a pause proves nothing.
   */
  step({ status }: Server): void {
    const { directory, settings } = this.#options;
    const overtaker = status.serving && status.state === 'LEADING' ? this.overtaker(status.epoch) : undefined;
    this.#overtakenSteps = overtaker === undefined ? 0 : this.#overtakenSteps + 1;
    if (overtaker === undefined) return;
    directory.probeInstance(overtaker.id);
    if (this.#overtakenSteps > 3 * settings.syncLimit * STEPS_PER_TICK)
      this.#stopFor({ reason: `it leads epoch ${status.epoch}, but ${overtaker.address} is in epoch ${lastEpochOf(overtaker.terms)}` });
  }

  /** Runs a change of the timeline. A new term may prove that this store is outdated. */
  #extendTimeline(extend: () => void): void {
    const { terms } = this.lineage;
    extend();
    if (this.lineage.terms !== terms)
      for (const other of this.#options.directory.sameEnsemble) this.#stopFor(this.lineage.outdatedReason(other));
  }

  /** Stops the server before it acknowledges another write. The next step does the rest. */
  #stopFor(outdated: OutdatedReason | undefined): void {
    if (outdated === undefined || this.outdated !== undefined) return;
    const member = this.#options.member();
    // The clients of a survivor that was waiting for a recovery have seen no other history.
    const isHarmless = outdated.abandoned !== undefined && member?.server?.status.serving !== true;
    this.outdated = { ...outdated, isFatal: !isHarmless && this.#options.wasReady() };
    // No txn of an outdated epoch may reach a follower, which does not know the term yet.
    member?.channels.stop();
    this.#options.host.clock.defer(() => member?.server?.stop());
  }
}
