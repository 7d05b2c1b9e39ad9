/**
 * One server of the ensemble, as a deterministic state machine. `step(input)` updates the state and
 * pushes effects.
 *
 * The peer owns what outlives a role: the epochs, the log, the pending writes and the record of
 * failed elections. It passes inputs to its current role (`Looking`, `Following` or `Leading`),
 * which changes that state through the methods here. A change of role takes effect within the call,
 * so any code after such a call runs for a role that has ended.
 *
 * The stored state exists twice. `state` changes as soon as a write is ordered, and `state.durable`
 * when the storage reports it as completed. Between them lies the *log lane* (`state.lane`): the
 * queue of pending writes, which complete in order. Whatever a server acknowledges or applies must
 * be read from `state.durable`.
 *
 * A store's *mark* names its ensemble, and says that the store has forgotten no promise and no
 * acknowledged txn. Outside the founding of an ensemble, a server votes only with a marked and
 * undamaged store.
 *
 * Invariants, which `invariants()` asserts after each step of a test ensemble and of the model
 * checker:
 *
 * - currentEpoch <= acceptedEpoch: a server adopts a leader's history only after its promise.
 * - Neither durable epoch is ahead of its counterpart in `state`.
 * - lastDelivered <= lastCommitted: the application sees only committed txns.
 * - While the server serves, lastDelivered <= durable.lastZxid: the application sees a txn only
 *   after this server's own storage has completed its write.
 * - While a write is pending, the disk's timer runs, so a hanging disk is noticed.
 *
 * packages/zab/test/invariants.ts adds one more in the tests:
 *
 * - If the lane is empty, the durable epochs and the durable end of the log equal those in `state`.
 *   So nothing changes them without ordering a write.
 *
 * This file has no constants of its own. Times are in `timing.ts`, and sizes in `limits.ts` and
 * `log.ts`.
 *
 * Sources: Junqueira, Reed, Serafini, "Zab: High-performance broadcast for primary-backup systems"
 * (DSN 2011); ZooKeeper's Zab 1.0 page; and its classes QuorumPeer, FastLeaderElection, Leader,
 * LearnerHandler and Learner.
 */

import { type OptionNames, warnOfUnknown } from '@quorate/ports/internal';
import { assert, unreachable, type Zxid } from '@quorate/protocol/internal';
import * as apache from './apache-policy.js';
import type { Status } from './application.js';
import { DiskWatch, isSlowNotice } from './disk/disk-watch.js';
import { type NoLeaderReasons, withFailedElections } from './election/attendance.js';
import { ownVote } from './election/candidates.js';
import { LookingRole } from './election/looking-role.js';
import * as penalties from './election/penalties.js';
import { empty } from './empty.js';
import { foundedName, isForeign, isFounded, nameOf } from './founding/ensemble-id.js';
import { FOUNDING_NAMES, type FoundingOptions, grantsVote, markAtStart } from './founding/founding-plan.js';
import type { Effect, Input, TimerName } from './io.js';
import { Leading } from './leader/leading.js';
import { Following } from './learner/following.js';
import { COMMITTED_LOG_BYTES_MAX, LIMIT_NAMES, type Limits, recentLogBytesOf } from './limits.js';
import { lastZxidOf, partOf, RUN_TXNS_MAX, type Run } from './log.js';
import { CONFIG_NAMES, type Config, checkConfig, type Sid } from './membership/config.js';
import { afterAppend, afterCommit, afterTruncate, type ConfigReader, configsOf, initialConfig } from './membership/config-history.js';
import { Membership } from './membership/membership.js';
import { Answering } from './mending/answering.js';
import { endOf } from './mending/gaps.js';
import type { FounderStanding, Notification, Vote } from './messages.js';
import { type LaneOrder, type PeerState, recoverState } from './peer-state.js';
import { clonePlain, type Fingerprint } from './plain.js';
import { spendDial, spendVote } from './quota.js';
import type { EarlyLearner, Role, RoleHost } from './role.js';
import type { Mark, Snapshot, StoredImage } from './storage.js';
import type { Timing } from './timing.js';

export interface PeerOptions {
  readonly sid: Sid;
  /** The configuration that counts until the history records one. */
  readonly config: Config;
  /** The reader of configurations in the history. Without it, the members never change. */
  readonly configReader?: ConfigReader | undefined;
  readonly timing: Timing;
  readonly limits: Limits;
  readonly image: StoredImage;
  /**
   * Options for founding an ensemble. Without them, the server never founds one, and does not check
   * the config against the voters recorded in its store.
   */
  readonly founding?: FoundingOptions | undefined;
  /** @internal An epoch that every epoch of this server as the leader exceeds. */
  readonly afterEpoch?: number | undefined;
}

const PEER_OPTION_NAMES: OptionNames<PeerOptions> = {
  sid: true,
  config: CONFIG_NAMES,
  founding: FOUNDING_NAMES,
  limits: LIMIT_NAMES,
  configReader: true,
  timing: { tickTimeMs: true, initLimit: true, syncLimit: true },
  image: true,
  afterEpoch: true,
};

/**
 * Zab without a clock or I/O: the same inputs always give the same effects. `Replica` is the driver
 * that performs them.
 *
 * @example
 * const mark = { ensembleId: 'shop' };
 * const peer = Peer.recover({
 *   sid: 1,
 *   config: { version: 0, voters: [1, 2, 3] },
 *   timing: { tickTimeMs: 2_000, initLimit: 10, syncLimit: 5 },
 *   limits: DEFAULT_LIMITS,
 *   image: { acceptedEpoch: 0, currentEpoch: 0, snapshot: undefined, runs: [], mark },
 * });
 * peer.step({ type: 'start' });
 * const votes = peer.effects.splice(0).filter((effect) => effect.type === 'notify');
 * console.log(peer.status.state, votes.map(({ to }) => to).join()); // → LOOKING 2,3
 */
export class Peer implements RoleHost {
  readonly sid: Sid;
  readonly membership: Membership;
  readonly configReader: ConfigReader | undefined;
  readonly timing: Timing;
  readonly limits: Limits;
  readonly founding: FoundingOptions | undefined;
  readonly state: PeerState;
  readonly disk: DiskWatch;
  /** The pending effects. The driver performs them in order and empties the array. */
  readonly effects: Effect[] = [];
  readonly #answering: Answering;
  #role: Role | undefined;
  #status: Status;

  private constructor({ sid, config, configReader, timing, limits, founding }: Omit<PeerOptions, 'image'>, state: PeerState) {
    this.sid = sid;
    this.membership = new Membership(config, state, this.effects);
    this.configReader = configReader;
    this.timing = timing;
    this.limits = limits;
    this.founding = founding;
    this.state = state;
    this.disk = new DiskWatch(this);
    this.#answering = new Answering(this);
    this.#status = { state: 'LOOKING', leader: undefined, epoch: state.currentEpoch, serving: false, votes: this.votes };
  }

  /**
   * Creates a server from the contents of its storage.
   *
   * @throws RangeError if the image or the config is inconsistent.
   * @throws VotersAbandonedError if the config drops too many of the voters recorded in the store.
   */
  static recover(options: PeerOptions): Peer {
    warnOfUnknown('Peer.recover', options, PEER_OPTION_NAMES);
    const { sid, config, configReader, image, founding } = options;
    checkConfig(config);
    const configs = configsOf(configReader, image.snapshot, image.runs);
    // A recorded configuration overrides the given one. The observer of a single voter must not
    // found an ensemble.
    const isRecorded = (configs.committed ?? configs.pending) !== undefined;
    const keepsMark = isRecorded || (config.voters.length === 1 && config.voters[0] !== sid);
    const mark = founding === undefined || keepsMark ? image.mark : markAtStart(image, config, founding);
    const initial = initialConfig(config, configs, mark?.voters ?? (configReader?.mayBeginWithChange === true ? [] : undefined));
    const peer = new Peer({ ...options, config: initial }, recoverState(image, mark, configs));
    peer.state.highestEpochSeen = options.afterEpoch ?? 0;
    if (mark !== image.mark) peer.saveMark(mark);
    return peer;
  }

  /** Returns an independent copy of this server, for the model checker. Called between steps. */
  clone(): Peer {
    assert(this.effects.length === 0, 'effects are drained before a copy is made');
    const { sid, membership, configReader, timing, limits, founding } = this;
    const peer = new Peer({ sid, config: membership.initial, configReader, timing, limits, founding }, clonePlain(this.state));
    peer.#role = this.#role?.clone(peer);
    peer.#status = this.#status;
    return peer;
  }

  /** Adds all state that affects this server's behaviour to a fingerprint. */
  fingerprint(fingerprint: Fingerprint): void {
    fingerprint.add(this.state).add(this.#status).add(this.#role?.name).add(this.#role?.state);
  }

  get status(): Status {
    return this.#status;
  }

  /** The newest configuration that this server knows to be committed. */
  get config(): Config {
    return this.membership.newest;
  }

  /** True if this server has a vote: it is a voter, and it participates. */
  get votes(): boolean {
    return this.participates && this.membership.isVoter(this.sid);
  }

  /**
   * True if this server makes binding promises and acknowledges proposals. Its store must be
   * undamaged. Either the store is marked, or all founders have agreed.
   */
  get participates(): boolean {
    const { durable, damaged, founding } = this.state;
    return (durable.marked || founding?.greatest !== undefined) && !damaged && this.shouldParticipate(this.sid);
  }

  /** Returns true for a voter, and for any server that a reconfiguration could make a voter. */
  shouldParticipate(sid: Sid): boolean {
    return this.membership.isDynamic || this.membership.isVoter(sid);
  }

  /** True if the store holds no txn beyond its ensemble's initial history. */
  get isNew(): boolean {
    const { mark, log, damaged } = this.state;
    return !damaged && mark?.begins !== undefined && log.lastZxid <= mark.begins;
  }

  /**
   * This server's answer to a founder. The store is reported as new only while LOOKING, and not
   * while it saves an epoch that the founders would have to exceed. Only the durable history is
   * reported, because the founders wait for a leader that has it.
   */
  get standing(): FounderStanding {
    const { mark, durable, currentEpoch } = this.state;
    const isNew = this.isNew && this.role.name === 'LOOKING' && durable.currentEpoch === currentEpoch;
    return { isNew, ensembleId: mark?.ensembleId ?? '', currentEpoch: durable.currentEpoch, lastZxid: durable.lastZxid };
  }

  /** The reasons why no leader is found; undefined if one serves or it is too early to say. */
  get noLeaderReasons(): NoLeaderReasons | undefined {
    return this.#role instanceof LookingRole ? this.#role.noLeaderReasons : withFailedElections(undefined, this);
  }

  /** @internal The last txn known to have reached this learner, or a quorum of this leader. */
  get lastTransmitted(): Zxid {
    return this.#role instanceof Leading ? this.#role.state.lastTransmitted : this.state.log.lastZxid;
  }

  /** @internal True while this server leads, and a learner is receiving its snapshot or its log. */
  get isSendingHistory(): boolean {
    return this.#role instanceof Leading && this.#role.isSendingHistory;
  }

  /** @deprecated Use `noLeaderReasons`. */
  get hindrance(): NoLeaderReasons | undefined {
    return this.noLeaderReasons;
  }

  /** The synchronized voters, as last reported by the leader. Empty without a leader. */
  get members(): readonly Sid[] {
    const role = this.#role;
    return role instanceof Leading ? role.members : role instanceof Following ? role.state.members : [];
  }

  get role(): Role {
    assert(this.#role !== undefined, 'the first input is start');
    return this.#role;
  }

  step(input: Input): void {
    switch (input.type) {
      case 'start':
        this.effects.push({ type: 'status', status: this.#status });
        this.membership.publish();
        if (this.state.lane.length > 0) this.disk.wake();
        this.becomeLooking();
        return;
      case 'notification':
        this.#onNotification(input.from, input.notification);
        return;
      case 'learnerOpened':
        this.role.onLearnerOpened(input.from, input.channel);
        return;
      case 'learnerMessage':
        if (input.message.type === 'MEND') {
          // MEND comes from a server that asks for missing txns, and not from a learner.
          this.role.onLearnerClosed(input.channel);
          this.#answering.onQuestion(input.channel, input.message);
          return;
        }
        this.role.onLearnerMessage(input.channel, input.message);
        return;
      case 'learnerClosed':
        this.#answering.onClosed(input.channel);
        this.role.onLearnerClosed(input.channel);
        return;
      case 'leaderMessage':
        this.role.onLeaderMessage(input.channel, input.message);
        return;
      case 'leaderProgress':
        this.role.onLeaderProgress(input.channel);
        return;
      case 'leaderClosed':
        this.role.onLeaderClosed(input.channel);
        return;
      case 'completed':
        this.#onCompleted(input.count);
        return;
      case 'timer':
        if (input.name === 'disk') this.#checkDisk();
        if (input.name === 'quota') this.state.quota.clear();
        this.role.onTimer(input.name);
        return;
      case 'propose':
        this.role.propose(input.payloads);
        return;
      case 'request':
        this.role.request(input.payload);
        return;
      case 'revalidate':
        this.role.revalidate(input.payload);
        return;
      case 'answerRevalidate':
        this.role.answerRevalidate(input.to, input.payload);
        return;
      case 'heartbeat':
        this.role.heartbeat(input.round, input.payload);
        return;
      case 'sync':
        this.role.sync(input.tag);
        return;
      case 'renew':
        if (this.role instanceof Following) this.role.renew();
        return;
      case 'room':
        this.role.onRoom(input.channel);
        return;
      case 'snapshotRead':
        this.role.onSnapshotRead(input);
        return;
      case 'logRead':
        if (!this.#answering.onLogRead(input.channel, input.runs)) this.role.onLogRead(input.channel, input.runs);
        return;
      case 'snapshotSaved':
        this.#compact(input.zxid);
        return;
      case 'snapshotStalled':
        // The storage has the delivered txns, so the log in memory need not grow meanwhile.
        this.#compact(this.state.lastDelivered);
        return;
      case 'logGrown':
        this.#trim();
        return;
      case 'logOutdated':
        if (input.zxid > this.state.outdatedThrough) this.state.outdatedThrough = input.zxid;
        return;
      case 'paused':
        this.role.onPaused();
        return;
      case 'handOver':
        this.role.handOver(input.to);
        return;
      default:
        return unreachable(input);
    }
  }

  #compact(zxid: Zxid): void {
    const { log } = this.state;
    log.compact(zxid, log.countNewest(this.limits.committedLogTxns, COMMITTED_LOG_BYTES_MAX));
  }

  /** Drops delivered txns, unless a learner may need them. Not every store can read them back. */
  #trim(): void {
    const { log, lastDelivered, lane } = this.state;
    // The txns above a leader's snapshot are delivered again once it is installed.
    if (this.isSendingHistory || lane.some(({ type }) => type === 'installSnapshot')) return;
    log.trim(lastDelivered, log.countNewest(Infinity, recentLogBytesOf(this.limits)));
  }

  #checkDisk(): void {
    const { role, disk, status } = this;
    const wasSick = disk.isSick;
    disk.check(role.diskCheckContext);
    if (disk.isSick !== wasSick) this.setStatus({ ...status, serving: role instanceof Following ? role.state.serving : status.serving });
  }

  #onNotification(from: Sid, notification: Notification): void {
    const { configs } = notification;
    apache.noteSender(this.state, from, notification);
    penalties.noteSender(this, from, notification);
    if (isSlowNotice(from, notification)) {
      if (from !== this.sid && !isForeign(this.state.ensembleId, configs?.ensembleId ?? '')) this.disk.noteSlowPeer(from);
      return;
    }
    if (configs !== undefined && this.configReader !== undefined && this.role instanceof LookingRole) {
      if (isForeign(this.state.ensembleId, configs.ensembleId)) return;
      if (this.membership.hear(from, configs)) {
        // The election so far was among the wrong servers.
        this.state.failedTries = 0;
        this.becomeLooking();
      }
    }
    this.role.onNotification(from, notification);
  }

  /**
   * Appends a founding id to a new ensemble's name, to tell apart ensembles of the same name. A
   * leader keeps the id in its mark, because an earlier leader may have proposed txns under it.
   */
  nameEnsemble(): void {
    const { state, founding } = this;
    if (founding === undefined || !this.isNew || nameOf(state.ensembleId) !== state.ensembleId) return;
    const stored = state.mark?.ensembleId ?? '';
    const names = [state.mark, ...(state.founding?.standings.values() ?? [])].map((one) => nameOf(one?.ensembleId ?? ''));
    state.ensembleId = isFounded(stored) ? stored : foundedName(names.find((name) => name !== '') ?? '', founding.id);
  }

  // Roles

  /** @param lostLeader the leader whose channel has closed, if it had begun to lead. */
  becomeLooking(lostLeader?: Sid): void {
    const { leader } = this.#status;
    if (leader !== undefined && !this.#hasServedInRole) penalties.noteFailure(this, leader);
    if (this.#followsAnyFounding) this.state.ensembleId = nameOf((this.state.mark ?? this.state).ensembleId);
    this.#become(LookingRole.begin(this, lostLeader));
  }

  get #hasServedInRole(): boolean {
    const role = this.#role;
    return role instanceof Leading ? role.state.established : role instanceof Following && role.state.serving;
  }

  /**
   * True if the founding id in the mark may have been abandoned, because no txn was written under
   * it. A damaged store without any trace of a txn has no more to protect than an empty one.
   */
  get #followsAnyFounding(): boolean {
    const { mark, log, damaged, mending } = this.state;
    // An observer has no mark, and knows the id only from its last leader.
    if (!damaged && mark === undefined) return log.lastZxid === 0;
    if (!damaged) return this.isNew && (this.votes || log.lastZxid === 0);
    const end = mending === undefined ? log.lastZxid : endOf(mending.salvage, log.lastZxid);
    return grantsVote(mark) && mark?.begins !== undefined && end <= mark.begins;
  }

  becomeFollowing(vote: Vote): void {
    spendDial(this, vote.leader);
    this.#become(Following.begin(this, vote));
  }

  becomeLeading(vote: Vote, early: ReadonlyMap<number, EarlyLearner>): void {
    this.#become(Leading.begin(this, vote, early));
  }

  /** Leads or follows after a hand-over. If that fails, an election follows. */
  acceptSuccessor(leader: Sid): void {
    if (leader === this.sid) this.becomeLeading(ownVote(this), new Map());
    else this.becomeFollowing({ leader, zxid: this.state.log.lastZxid, peerEpoch: this.state.currentEpoch });
  }

  /**
   * Reports a role's status to the application, if it has changed. A learner whose disk or link is
   * degraded (*sick*) is reported as not serving; a leader serves until it can hand over. Once a
   * role is ready to serve, the record of failed elections is cleared.
   */
  setStatus({ state, leader, epoch, serving }: Omit<Status, 'votes' | 'sick'>): void {
    if (serving) {
      this.state.failedTries = 0;
      this.state.resignations = 0;
      penalties.forgetSetbacks(this);
      this.membership.settle();
      if (state === 'LEADING') this.state.hasBadLink = false;
    }
    const { votes } = this;
    const sick = (this.disk.isSick || (serving && this.state.hasBadLink)) && state !== 'LEADING';
    // Both objects are written out. A spread with an added field would give each status its own
    // hidden class in V8, and slow down all code that reads a status.
    const status: Status = sick ? { state, leader, epoch, serving: false, votes, sick } : { state, leader, epoch, serving, votes };
    const same =
      status.state === this.#status.state &&
      status.leader === this.#status.leader &&
      status.epoch === this.#status.epoch &&
      status.serving === this.#status.serving &&
      status.votes === this.#status.votes &&
      status.sick === this.#status.sick;
    if (same) return;
    // Reset the quota of votes and dials. What this server has sent in an earlier election, or
    // while it served, must not delay the next election.
    if (status.serving !== this.#status.serving) this.state.quota.clear();
    this.#status = status;
    this.effects.push({ type: 'status', status });
  }

  // The log lane

  append(run: Run): void {
    this.#cutDamage();
    this.#appendInMemory(run);
    this.#order({ type: 'append', lastZxid: lastZxidOf(run), check: this.#check }, { type: 'append', run });
  }

  #appendInMemory(run: Run): void {
    this.state.log.append(run);
    this.membership.update(afterAppend(this.membership.history, this.configReader, run));
  }

  truncate(zxid: Zxid): void {
    assert(zxid >= this.state.lastDelivered, 'what was delivered is never cut off');
    this.#repair();
    this.state.log.truncate(zxid);
    this.membership.update(afterTruncate(this.membership.history, zxid));
    this.#order({ type: 'truncate', lastZxid: zxid, check: this.#check }, { type: 'truncate', zxid });
  }

  /**
   * Replaces the history with a snapshot and the runs above it. This is one atomic write, because
   * the old history may hold committed txns that are in `runs` but not in the snapshot.
   */
  replaceHistory(snapshot: Snapshot, runs: readonly Run[]): void {
    const { log } = this.state;
    this.#repair();
    log.reset(snapshot.zxid);
    for (const run of runs) log.append(run);
    this.membership.update(configsOf(this.configReader, snapshot, runs));
    this.#order(
      { type: 'installSnapshot', snapshot, lastZxid: log.lastZxid, check: this.#check },
      { type: 'installSnapshot', snapshot, runs },
    );
  }

  saveAcceptedEpoch(epoch: number): void {
    assert(epoch > this.state.acceptedEpoch, 'acceptedEpoch ascends');
    this.state.acceptedEpoch = epoch;
    this.#order({ type: 'saveAcceptedEpoch', epoch, check: this.#check }, { type: 'saveAcceptedEpoch', epoch });
  }

  saveCurrentEpoch(epoch: number): void {
    assert(epoch >= this.state.currentEpoch, 'currentEpoch does not descend');
    assert(epoch <= this.state.durable.acceptedEpoch, 'currentEpoch follows a durable promise');
    // Save the mark before currentEpoch, so that a store which has joined an epoch always names its
    // ensemble. This write turns a founder into a regular voter.
    if (this.participates && (this.founding !== undefined || !grantsVote(this.state.mark))) this.#renewMark();
    this.state.currentEpoch = epoch;
    this.#order({ type: 'saveCurrentEpoch', epoch, check: this.#check }, { type: 'saveCurrentEpoch', epoch });
  }

  /** Writes back the txns that a damaged store lost. The vote returns once they are durable. */
  mend(runs: readonly Run[]): void {
    const { log } = this.state;
    assert(this.state.damaged && this.state.durable.marked, 'only a damaged store that still has its mark is mended');
    for (const run of runs) this.#appendInMemory(run);
    this.#order({ type: 'mend', lastZxid: log.lastZxid, check: this.#check }, { type: 'mend', runs });
  }

  /** Saves or removes the store's mark, which grants or revokes this server's vote. */
  saveMark(given: Mark | undefined): void {
    const mark = given?.ensembleId === this.state.ensembleId && given.voters === undefined ? this.ownMark : given;
    if (mark === undefined) this.state.mending = undefined;
    else this.#cutDamage();
    this.state.mark = mark;
    this.#order({ type: 'saveMark', mark, check: this.#check }, { type: 'saveMark', mark });
  }

  /** The mark that this server saves once it has a leader's history. */
  get ownMark(): Mark {
    const { ensembleId, mark, founding } = this.state;
    if (this.founding === undefined || this.membership.isDynamic) return { ensembleId };
    // A joining server contributes no history. A backup in its store is not part of the ensemble's
    // initial history.
    const joins = !grantsVote(mark) && founding?.greatest === undefined;
    const begins = joins && mark?.begins !== undefined ? (0 as Zxid) : mark?.begins;
    return { ensembleId, voters: this.config.voters, ...(begins !== undefined && { begins }) };
  }

  #renewMark(): void {
    const { mark } = this.state;
    const { ensembleId, voters } = this.ownMark;
    const isSame = grantsVote(mark) && mark?.ensembleId === ensembleId && String(mark.voters) === String(voters);
    if (!isSame) this.saveMark(this.ownMark);
  }

  #repair(): void {
    assert(!this.state.damaged || !this.state.durable.marked, 'a damaged store loses its mark before it is repaired');
    this.state.damaged = false;
  }

  /** Drops the unreadable part of the store. Called only when new data is about to replace it. */
  #cutDamage(): void {
    if (this.state.damaged) this.truncate(this.state.log.lastZxid);
  }

  // Delivery

  /** Notes that everything up to `zxid` is committed. */
  commit(zxid: Zxid): void {
    assert(zxid <= this.state.log.lastZxid, 'only what is in the log can be committed');
    if (zxid > this.state.lastCommitted) this.state.lastCommitted = zxid;
    this.membership.update(afterCommit(this.membership.history, zxid));
  }

  /** Delivers the txns that are committed and locally durable. Only a serving role calls this. */
  deliver(): void {
    const state = this.state;
    const through = state.lastCommitted < state.durable.lastZxid ? state.lastCommitted : state.durable.lastZxid;
    if (through <= state.lastDelivered) return;
    for (const run of state.log.runs(state.lastDelivered, through))
      for (let at = 0; at < run.payloads.length; at += RUN_TXNS_MAX) this.effects.push({ type: 'deliver', run: partOf(run, at) });
    state.lastDelivered = through;
  }

  /** Suspects a leader or a candidate that has been silent for too long. */
  suspect(sid: Sid): void {
    penalties.suspect(this, sid);
  }

  // Other effects

  /** Sends a vote, unless the quota for its receiver is used up. */
  notify(to: Sid, state: Notification['state'], vote: Vote): void {
    const plain = { state, electionEpoch: this.state.electionEpoch, vote };
    const configs = this.membership.newsWith(vote);
    const notification = configs === undefined ? plain : { ...plain, configs };
    if (spendVote(this, to, notification)) this.effects.push({ type: 'notify', to, notification });
  }

  setTimer(name: TimerName, ms: number): void {
    this.effects.push({ type: 'setTimer', name, ms });
  }

  cancelTimer(name: TimerName): void {
    this.effects.push({ type: 'cancelTimer', name });
  }

  /** Asserts the invariants. Tests call this after every step. */
  invariants(): void {
    const { state } = this;
    assert(state.currentEpoch <= state.acceptedEpoch, 'currentEpoch <= acceptedEpoch');
    assert(state.durable.acceptedEpoch <= state.acceptedEpoch, 'durable acceptedEpoch trails');
    assert(state.durable.currentEpoch <= state.currentEpoch, 'durable currentEpoch trails');
    assert(state.lastDelivered <= state.lastCommitted, 'only what is committed is delivered');
    assert(!this.#status.serving || state.lastDelivered <= state.durable.lastZxid, 'applied <= durable');
    assert(state.lane.length === 0 || state.disk.isAwake || this.#role === undefined, 'every unfinished write is watched');
    if (this.#role instanceof Leading) this.#role.invariants();
  }

  #become(role: Role): void {
    this.#role?.leave();
    this.disk.commits.forget();
    this.#role = role;
    role.enter();
  }

  /** The number of disk checks so far. Each write records it, so that its age can be told later. */
  get #check(): number {
    return this.state.disk.checks;
  }

  #order(pending: LaneOrder, effect: Effect): void {
    this.state.lane.push(pending);
    this.effects.push(effect);
    // No timer may fire before the input `start`.
    if (this.#role !== undefined) this.disk.wake();
  }

  /** Applies the oldest `count` writes of the lane to `state.durable`, and tells the role. */
  #onCompleted(count: number): void {
    const { durable, lane } = this.state;
    assert(count <= lane.length, 'only what was ordered can complete');
    for (let i = 0; i < count; i++) {
      const order = lane[i] as LaneOrder;
      switch (order.type) {
        case 'append':
        case 'truncate':
          durable.lastZxid = order.lastZxid;
          break;
        case 'mend':
          durable.lastZxid = order.lastZxid;
          this.state.damaged = false;
          this.state.mending = undefined;
          // Reset the back-off: this server had no vote in its earlier elections.
          this.state.failedTries = 0;
          break;
        case 'saveAcceptedEpoch':
          durable.acceptedEpoch = order.epoch;
          break;
        case 'saveCurrentEpoch':
          durable.currentEpoch = order.epoch;
          break;
        case 'installSnapshot':
          durable.lastZxid = order.lastZxid;
          this.#restore(order.snapshot);
          break;
        case 'saveMark':
          durable.marked = grantsVote(order.mark);
          if (durable.marked) this.state.founding = undefined;
          break;
        default:
          unreachable(order);
      }
    }
    if (count < lane.length) lane.splice(0, count);
    else empty(lane);
    this.state.disk.hasCompleted = true;
    this.role.onDurable(count);
  }

  /**
   * Hands a durable snapshot to the application. This happens even if the role has changed since,
   * because the stored history now starts at the snapshot.
   */
  #restore(snapshot: Snapshot): void {
    this.state.lastDelivered = snapshot.zxid;
    if (snapshot.zxid > this.state.lastCommitted) this.state.lastCommitted = snapshot.zxid;
    this.effects.push({ type: 'restore', snapshot });
  }
}
