/** The leader's part: observes the members, and carries out what `planMembership` decides. */
import { ErrorCode, epochOf, membersOf } from '@quorate/protocol';
import type { Config, Sid } from '@quorate/server';
import type { RunningServer } from '../start-server.js';
import type { Greeting, Settled } from './identity.js';
import type { InstanceDirectory } from './instance-directory.js';
import type { JoinSettings } from './join-options.js';
import { type Health, type MemberState, type MembershipPlan, planMembership } from './membership-plan.js';
import { idOf, plannedConfig, sidOf } from './roster.js';

/** One leadership of one server. Each new leader measures absences from zero. */
export class Autopilot {
  readonly #server: RunningServer;
  readonly #directory: InstanceDirectory;
  readonly #settings: JoinSettings;
  /** The time since which each member has not been synchronized. */
  readonly #absentSinceMs = new Map<Sid, number>();
  /** The members that were leaving at the last step; undefined before the first step. */
  #leaving: readonly Sid[] | undefined;
  #pausedUntilMs = 0;
  /** The epoch of the last proposal, and the version that it replaces. */
  #proposed: { readonly epoch: number; readonly version: number } | undefined;
  /** The last plan that was logged without being carried out. */
  #withheld = '';

  constructor(server: RunningServer, directory: InstanceDirectory, settings: JoinSettings) {
    this.#server = server;
    this.#directory = directory;
    this.#settings = settings;
  }

  /** Proposes the next change if one is due. Returns the settled members if none is. */
  step(self: Greeting, nowMs: number): Settled | undefined {
    if (this.#isChanging) return undefined;
    const { config, sid: leader } = this.#server;
    const members = this.#observe(config, self, nowMs);
    if (this.#isPaused(members, nowMs)) return undefined;

    const applicants = this.#directory.present
      .filter(({ ensemble, admission, phase }) => ensemble === self.ensemble && admission === undefined && phase === 'RUNNING')
      .flatMap(({ id }) => (sidOf(config, id) === undefined ? [id] : []));
    const plan = this.#permitted(planMembership({ leader, members, applicants: applicants.length }, this.#settings), members);
    if (isEmpty(plan)) return settledOf(config, members);
    // A refusal is transient, and the next step plans again.
    if (this.#server.reconfigure(plannedConfig(config, plan, applicants)) !== ErrorCode.OK) return undefined;
    this.#proposed = { epoch: this.#server.status.epoch, version: config.version };
    this.#settings.log.info({ sid: leader, ...plan }, `changing the members: ${describe(plan, members)}`);
    return undefined;
  }

  /**
   * True while a change is incomplete. A change of voters ends the epoch, and the old voters are
   * needed until the next epoch has committed a txn (docs/decisions/0081).
   */
  get #isChanging(): boolean {
    const { status, config, lastZxid } = this.#server;
    if (!status.serving || epochOf(lastZxid) < status.epoch) return true;
    return this.#proposed?.epoch === status.epoch && this.#proposed.version === config.version;
  }

  #observe(config: Config, self: Greeting, nowMs: number): MemberState[] {
    const sids = membersOf(config);
    const { readyServers } = this.#server;
    const absent = sids.filter((sid) => !readyServers.includes(sid));
    for (const sid of this.#absentSinceMs.keys()) if (!absent.includes(sid)) this.#absentSinceMs.delete(sid);
    for (const sid of absent) if (!this.#absentSinceMs.has(sid)) this.#absentSinceMs.set(sid, nowMs);
    return sids.map((sid) => {
      const id = idOf(config, sid);
      const phase = (id === self.id ? self : this.#directory.greetingOf(id))?.phase ?? 'RUNNING';
      return { sid, votes: config.voters.includes(sid), health: this.#healthOf(sid, id, nowMs), isLeaving: phase !== 'RUNNING' };
    });
  }

  #healthOf(sid: Sid, id: string, nowMs: number): Health {
    const sinceMs = this.#absentSinceMs.get(sid);
    if (sinceMs === undefined) return 'READY';
    const occupant = this.#directory.occupantOf(id);
    if (nowMs - sinceMs >= this.#settings.replaceAfterMs) return occupant === id ? 'FAILED' : 'GONE';
    return occupant === undefined || occupant === id ? 'ABSENT' : 'FAILED';
  }

  /**
   * Pauses for a tick after this leader took office, so that its followers can connect. Also pauses
   * after a member began to leave, so that instances which stop together are planned together.
   */
  #isPaused(members: readonly MemberState[], nowMs: number): boolean {
    const before = this.#leaving;
    this.#leaving = members.filter(({ votes, isLeaving }) => votes && isLeaving).map(({ sid }) => sid);
    if (before === undefined || this.#leaving.some((sid) => !before.includes(sid))) this.#pausedUntilMs = nowMs + this.#settings.tickTimeMs;
    return nowMs < this.#pausedUntilMs;
  }

  /** Returns the part of a plan that the settings allow, and logs the rest once. */
  #permitted(plan: MembershipPlan, members: readonly MemberState[]): MembershipPlan {
    if (this.#settings.autopilot) return plan;
    const rest = { ...plan, admit: [] };
    const text = describe(rest, members);
    if (text !== '' && text !== this.#withheld)
      this.#settings.log.warn({ sid: this.#server.sid, ...rest }, `autopilot is off, and would ${text}`);
    this.#withheld = text;
    return { admit: plan.admit, promote: [], demote: [], remove: [] };
  }
}

function isEmpty({ admit, promote, demote, remove }: MembershipPlan): boolean {
  return admit.length + promote.length + demote.length + remove.length === 0;
}

function settledOf(config: Config, members: readonly MemberState[]): Settled {
  return {
    staying: members.filter(({ health, isLeaving }) => health === 'READY' && !isLeaving).map(({ sid }) => idOf(config, sid)),
    leaving: members.filter(({ isLeaving }) => isLeaving).map(({ sid }) => idOf(config, sid)),
  };
}

/** Describes a plan: `promote 4, demote 2 (gone)`. */
function describe({ admit, promote, demote, remove }: MembershipPlan, members: readonly MemberState[]): string {
  const reasonOf = ({ health, isLeaving }: MemberState): string => {
    if (isLeaving) return 'leaving';
    return health === 'READY' ? 'surplus' : health.toLowerCase();
  };
  return [
    ...admit.map((sid) => `admit ${sid}`),
    ...promote.map((sid) => `promote ${sid}`),
    ...members.filter(({ sid }) => demote.includes(sid)).map((member) => `demote ${member.sid} (${reasonOf(member)})`),
    ...remove.map((sid) => `remove ${sid}`),
  ].join(', ');
}
