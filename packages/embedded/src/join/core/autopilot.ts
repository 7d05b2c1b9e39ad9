/** The leader's part: carries out what `planMembership` decides. */
import { ErrorCode } from '@quorate/protocol/internal';
import { type Config, hasQuorum, type Server, type Sid } from '@quorate/server';
import { isChangeComplete } from '@quorate/zab/internal';
import type { Phase, Settled } from './greeting.js';
import { MemberWatch, type WatchOptions } from './member-watch.js';
import {
  hasDependableQuorum,
  isDependable,
  type MemberState,
  type MembershipPlan,
  planMembership,
  slowSparesDue,
} from './membership-plan.js';
import { idOf, plannedConfig, sidOf } from './roster.js';

/** One leadership of one server. */
export class Autopilot {
  readonly #server: Server;
  readonly #options: WatchOptions;
  readonly #watch: MemberWatch;
  /** The voters that were absent or leaving at the last step; undefined before the first step. */
  #doubtful: readonly Sid[] | undefined;
  #pausedUntilMs = 0;
  /** The epoch of the last proposal, and the version that it replaces. */
  #proposed: { readonly epoch: number; readonly version: number } | undefined;
  /** The new voters that are being asked, and the number of probes that are too old for that. */
  #asking: { readonly ids: string; readonly staleProbes: number } | undefined;
  /** The last plan that was logged without being carried out. */
  #withheld = '';

  constructor(server: Server, options: WatchOptions) {
    this.#server = server;
    this.#options = options;
    this.#watch = new MemberWatch(server, options);
  }

  /** Proposes the next change if one is due. Returns the settled members if none is. */
  step(phase: Phase, hasSickDisk: boolean): Settled | undefined {
    if (this.#isChanging) return undefined;
    const { directory, host, settings } = this.#options;
    const { config, sid: leader } = this.#server;
    const members = this.#watch.observe(phase);
    // Zab hands over if its own writes hang, but it does not see those of the identity.
    if (hasSickDisk && this.#server.diskTrouble?.operation !== 'write' && this.#handOver(members)) return undefined;
    const isPaused = this.#isPaused(members);
    const applicants = directory.sameEnsemble
      .filter((other) => other.admission === undefined && other.phase === 'RUNNING' && sidOf(config, other.id) === undefined)
      .map(({ id }) => id);
    const due = planMembership({ leader, members, applicants: applicants.length }, settings);
    if (isPaused && !(settings.autopilot && replacesVoters(due, members))) return undefined;
    const plan = this.#permitted(due, members);
    const changesVoters = plan.promote.length + plan.demote.length > 0;
    if (!changesVoters) this.#asking = undefined;
    if (isEmpty(plan)) return phase !== 'RUNNING' && this.#handOver(members) ? undefined : this.#settle(config, members, phase);
    const next = plannedConfig(config, plan, applicants);
    if (changesVoters && !this.#haveAnswered(next, plan.promote)) return undefined;
    // A refusal is transient, and the next step plans again.
    if (this.#server.reconfigure(next) !== ErrorCode.OK) return undefined;
    this.#proposed = { epoch: this.#server.status.epoch, version: config.version };
    host.log.info({ sid: leader, ...plan }, `changing the members: ${describe(plan, members, this.#server.slowDisks)}`);
    return undefined;
  }

  /** True while a change is incomplete. One of another leader may have ended the last epoch. */
  get #isChanging(): boolean {
    const { status, config, lastZxid } = this.#server;
    if (!status.serving || !isChangeComplete(status.epoch - 1, lastZxid)) return true;
    return this.#proposed?.epoch === status.epoch && this.#proposed.version === config.version;
  }

  /**
   * Pauses for a tick after this leader took office, so that its followers can connect. Also pauses
   * after a voter began to leave or went missing, so that voters which stop together are planned
   * together. A pause is never extended, so a flapping voter cannot prevent its replacement.
   */
  #isPaused(members: readonly MemberState[]): boolean {
    const { host, settings } = this.#options;
    const nowMs = host.clock.now();
    if (nowMs < this.#pausedUntilMs) return true;
    const before = this.#doubtful;
    const hasJustPaused = this.#pausedUntilMs > 0;
    this.#doubtful = members.filter((member) => member.votes && !isDependable(member)).map(({ sid }) => sid);
    const isNews = before === undefined || this.#doubtful.some((sid) => !before.includes(sid));
    this.#pausedUntilMs = isNews && !hasJustPaused ? nowMs + settings.tickTimeMs : 0;
    return this.#pausedUntilMs > 0;
  }

  /**
   * Asks the new voters, and returns true once the promoted ones and a quorum have answered. A
   * computer may have died in silence, and a change cannot be withdrawn
   * (docs/decisions/elections.md#reconfiguration).
   */
  #haveAnswered(next: Config, promoted: readonly Sid[]): boolean {
    const { directory } = this.#options;
    const ids = next.voters.map((sid) => idOf(next, sid)).join();
    if (this.#asking?.ids !== ids) this.#asking = { ids, staleProbes: directory.probeCount };
    const { staleProbes } = this.#asking;
    const hasAnswered = (sid: Sid): boolean => sid === this.#server.sid || directory.hasAnsweredSince(idOf(next, sid), staleProbes);
    if (promoted.every(hasAnswered) && hasQuorum(next, hasAnswered)) return true;
    for (const sid of next.voters) if (!hasAnswered(sid)) directory.probeInstance(idOf(next, sid));
    return false;
  }

  /** Returns the part of a plan that the settings allow, and logs the rest once. */
  #permitted(plan: MembershipPlan, members: readonly MemberState[]): MembershipPlan {
    const { host, settings } = this.#options;
    if (settings.autopilot) return plan;
    const rest = { ...plan, admit: [] };
    const text = describe(rest, members, this.#server.slowDisks);
    if (text !== '' && text !== this.#withheld) host.log.warn({ sid: this.#server.sid, ...rest }, `autopilot is off, and would ${text}`);
    this.#withheld = text;
    return { admit: plan.admit, promote: [], demote: [], remove: [] };
  }

  /** Starts to hand the leadership to a voter that stays. Returns false if none can take it. */
  #handOver(members: readonly MemberState[]): boolean {
    return members.some((member) => member.votes && isDependable(member) && this.#server.handOver(member.sid));
  }

  /** A leaving voter awaits a replacement if its vote is needed, and anybody stays or comes. */
  #settle(config: Config, members: readonly MemberState[], phase: Phase): Settled {
    const hasFuture = phase === 'RUNNING' || this.#options.directory.expectsOthers;
    const needsLeavers = hasFuture && !hasDependableQuorum(members.filter(({ votes }) => votes));
    const idsOf = (isMeant: (member: MemberState) => boolean): string[] => members.filter(isMeant).map(({ sid }) => idOf(config, sid));
    const { settings } = this.#options;
    const passedOver = settings.autopilot ? slowSparesDue({ leader: this.#server.sid, members, applicants: 0 }, settings) : [];
    const stays = (member: MemberState): boolean => isDependable(member) && !passedOver.includes(member.sid);
    return {
      staying: idsOf(stays),
      leaving: idsOf(({ isLeaving, votes }) => isLeaving && !(votes && needsLeavers)),
      stalled: idsOf(({ sid, health }) => health === 'SICK' || passedOver.includes(sid) || this.#watch.isOverdue(sid)),
    };
  }
}

function isEmpty({ admit, promote, demote, remove }: MembershipPlan): boolean {
  return admit.length + promote.length + demote.length + remove.length === 0;
}

/** Returns true if a plan gives spares the votes of stopped members. That needs no pause. */
function replacesVoters({ promote, demote }: MembershipPlan, members: readonly MemberState[]): boolean {
  const stopped = members.filter(({ sid, health, isLeaving }) => demote.includes(sid) && (isLeaving || health === 'ABSENT'));
  return promote.length > 0 && promote.length === demote.length && stopped.length === demote.length;
}

/** Describes a plan: `promote 4, demote 2 (absent)`. */
function describe({ admit, promote, demote, remove }: MembershipPlan, members: readonly MemberState[], slowDisks: readonly Sid[]): string {
  const reasonOf = ({ sid, health, isLeaving }: MemberState): string => {
    if (isLeaving) return 'leaving';
    if (health === 'SICK' || health === 'SLOW' || (health === 'JOINING' && slowDisks.includes(sid))) return 'slow disk';
    return { READY: promote.length > 0 ? 'older' : 'surplus', JOINING: 'not synchronized', ABSENT: 'absent', GONE: 'gone' }[health];
  };
  return [
    ...admit.map((sid) => `admit ${sid}`),
    ...promote.map((sid) => `promote ${sid}`),
    ...members.filter(({ sid }) => demote.includes(sid)).map((member) => `demote ${member.sid} (${reasonOf(member)})`),
    ...remove.map((sid) => `remove ${sid}`),
  ].join(', ');
}
