/**
 * A server's knowledge of its ensemble's members (docs/decisions/elections.md#reconfiguration). It
 * has two sources:
 *
 * - Its own history. A leader takes its quorums from this alone, and safety rests on that.
 * - The notifications of other servers. They tell a server that has missed changes whom to ask and
 *   whose votes to count.
 *
 * A notification changes the quorums of a leader in one case only: it may report that the pending
 * change in its own log is committed.
 */
import { formatConfig } from '@quorate/protocol/internal';
import type { Effect } from '../io.js';
import type { ConfigNews, Vote } from '../messages.js';
import { type Config, mayLead, readConfig, type Sid } from './config.js';
import { afterCommit, type ConfigHistory } from './config-history.js';

export interface MembershipState {
  history: ConfigHistory;
  /** A committed configuration that another server has reported and that the history lacks. */
  heard: Config | undefined;
  /** The pending configuration that each voter has reported since this server last served. */
  readonly proposed: Map<Sid, Config>;
}

export class Membership {
  /** The configuration that counts until the history records one. */
  readonly initial: Config;
  readonly #state: MembershipState;
  readonly #peerState: { readonly ensembleId: string };
  readonly #effects: Effect[];

  constructor(initial: Config, state: { readonly membership: MembershipState; readonly ensembleId: string }, effects: Effect[]) {
    this.initial = initial;
    this.#state = state.membership;
    this.#peerState = state;
    this.#effects = effects;
  }

  get history(): ConfigHistory {
    return this.#state.history;
  }

  /** The committed configuration of this server's own history. */
  get committed(): Config {
    return this.#state.history.committed ?? this.initial;
  }

  /** The configurations in force for a leader. It needs a quorum of each. */
  get quorums(): readonly Config[] {
    const { pending } = this.#state.history;
    return pending === undefined ? [this.committed] : [this.committed, pending];
  }

  /** The newest committed configuration that this server knows from either source. */
  get newest(): Config {
    return this.#state.heard ?? this.committed;
  }

  /** The configurations that decide whether this server votes and may lead. */
  get own(): readonly Config[] {
    const { heard } = this.#state;
    return heard === undefined ? this.quorums : [heard];
  }

  /** The configurations in `own`, plus the pending changes that other voters have reported. */
  get all(): readonly Config[] {
    return [...this.own, ...this.#state.proposed.values()];
  }

  /** The servers that take part in an election. */
  get electors(): readonly Sid[] {
    const { all } = this;
    return all.length === 1 ? this.newest.voters : [...new Set(all.flatMap(({ voters }) => voters))];
  }

  /** True once this server knows a committed configuration. Only then can the members change. */
  get isDynamic(): boolean {
    return this.#state.history.committed !== undefined || this.#state.heard !== undefined;
  }

  isVoter(sid: Sid): boolean {
    const { heard, history } = this.#state;
    return this.newest.voters.includes(sid) || (heard === undefined && history.pending?.voters.includes(sid) === true);
  }

  /** Returns true if `sid` may lead in one of `configs`. The initial `neverLead` always holds. */
  mayLead(sid: Sid, configs = this.own): boolean {
    return this.initial.neverLead?.includes(sid) !== true && configs.some((config) => mayLead(config, sid));
  }

  /** Adopts the configurations of a history that has changed. */
  update(history: ConfigHistory): void {
    if (history === this.#state.history) return;
    // A leader's snapshot and log may not prove what this server already knows to be committed.
    this.#state.heard ??= this.#state.history.committed;
    this.#state.history = history;
    this.#reconcile();
  }

  /** Tells the transport the configurations, unless only the initial one is known. */
  publish(): void {
    const configs = this.all;
    if (this.isDynamic || configs.length > 1) this.#effects.push({ type: 'setConfigs', configs });
  }

  /**
   * Returns the configurations to send with a vote; undefined if only the initial one is known. If
   * the candidate may lead only under a change that another voter has reported, they include that
   * change (rule 41). Otherwise a receiver that cannot hear that voter would ignore the vote for
   * ever.
   */
  newsWith({ leader, peerEpoch }: Vote): ConfigNews | undefined {
    const needsReport = peerEpoch >= 0 && !this.mayLead(leader);
    const reported = needsReport ? [...this.#state.proposed.values()].find((config) => mayLead(config, leader)) : undefined;
    const pending = reported ?? this.own[1];
    if (!this.isDynamic && pending === undefined) return undefined;
    return {
      ensembleId: this.#peerState.ensembleId,
      committed: this.isDynamic ? formatConfig(this.newest) : '',
      pending: pending === undefined ? '' : formatConfig(pending),
    };
  }

  /** Records another server's configurations. Returns true if its committed one is newer. */
  hear(from: Sid, news: ConfigNews): boolean {
    const state = this.#state;
    const committed = readConfig(news.committed);
    const isNewer = committed !== undefined && committed.version > this.#version;
    if (isNewer) {
      state.heard = committed;
      this.#reconcile();
    }
    // Only a voter's pending change counts. If only joining servers have the change, the voters
    // elect a leader that lacks it, and that leader truncates it.
    const pending = this.newest.voters.includes(from) ? readConfig(news.pending) : undefined;
    if (pending !== undefined && pending.version > this.#version && pending.version !== state.proposed.get(from)?.version) {
      state.proposed.set(from, pending);
      this.publish();
    }
    return isNewer;
  }

  /** Returns true if the sender of `news` has missed a committed configuration. */
  isAheadOf(news: ConfigNews | undefined): boolean {
    return this.isDynamic && this.#version > (readConfig(news?.committed ?? '')?.version ?? 0);
  }

  /** Forgets the changes that others have reported. The new leader has finished or undone them. */
  settle(): void {
    if (this.#state.proposed.size === 0) return;
    this.#state.proposed.clear();
    this.publish();
  }

  get #version(): number {
    return this.isDynamic ? this.newest.version : 0;
  }

  /**
   * Commits the pending change if another server has reported it as committed. Then drops the
   * reports that are outdated or already in the history.
   */
  #reconcile(): void {
    const state = this.#state;
    const { heard, history, proposed } = state;
    if (heard !== undefined && heard.version === history.pending?.version) state.history = afterCommit(history, heard.version);
    if (heard !== undefined && heard.version <= (state.history.committed?.version ?? 0)) state.heard = undefined;
    for (const [sid, { version }] of proposed) if (version <= this.#version) proposed.delete(sid);
    this.publish();
  }
}
