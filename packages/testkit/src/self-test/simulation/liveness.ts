/**
 * The liveness phase of a run. Faults end for a set of servers, the core, which is at least a
 * quorum. The core must then recover unaided within a time limit:
 *
 * - A leader serves, and a new write is acknowledged.
 * - Every server of the core serves, with the same last txn and the same state.
 * - No server of the core starts another election, whatever the broken servers do.
 *
 * If too many disks are lost for a quorum to vote, the ensemble must stay down instead. If a
 * change of the members is under way, the core has a quorum of both configurations.
 *
 * The quorum must recover even if it loses servers once more.
 */

import type { Random } from '@quorate/ports';
import { formatZxid, membersOf } from '@quorate/protocol/internal';
import { hasQuorum, type Sid } from '@quorate/zab';
import { isEligible } from '../../check/config-timeline.js';
import { type ReferenceHistory, sameBytes } from '../../check/reference-history.js';
import type { SimWorld } from '../../sim-world.js';
import type { Knobs } from '../../world/knobs.js';
import { chance, millis, shuffled } from '../../world/random-streams.js';
import type { SimEnsemble, SimServer } from '../../world/sim-ensemble.js';
import type { Load } from '../load/load.js';
import type { TaskRunner } from './task-runner.js';

/**
 * Returns the time limit for each step of the recovery. It allows for discovery, synchronization,
 * an election after each failed attempt, and detecting a silent peer.
 */
export function livenessBoundMs(knobs: Knobs): number {
  return (2 * knobs.initLimit + 2 * knobs.syncLimit + 20) * knobs.tickTimeMs;
}

/** The number of fail-overs that are tested after the recovery. */
const FAIL_OVERS = 4;

/**
 * Returns the time limit for a fail-over in a healthy ensemble. It allows for detecting the crash,
 * and for one split election after which some servers wait for the wrong leader.
 */
function failOverBoundMs(knobs: Knobs): number {
  return (knobs.initLimit + knobs.syncLimit + 8) * knobs.tickTimeMs;
}

/**
 * Chooses the core: a random quorum of servers that can vote, or all servers if `random` is
 * undefined. Returns undefined if no quorum can vote. In that case it has crashed all servers, so
 * the contents of their disks are final.
 */
export function chooseCore(ensemble: SimEnsemble<SimServer>, random: Random | undefined): readonly Sid[] | undefined {
  const sids = ensemble.inService;
  const isVoter = (sid: Sid): boolean => ensemble.required.some(({ voters }) => voters.includes(sid));
  const count = (): Sid[] => sids.filter((sid) => isVoter(sid) && ensemble.disk(sid).counts);
  if (!ensemble.isQuorum((sid) => count().includes(sid))) {
    // Only a crash decides which of the pending writes survive.
    for (const sid of sids) ensemble.crash(sid);
    if (!ensemble.isQuorum((sid) => count().includes(sid))) return undefined;
  }
  if (random === undefined) return sids;
  const core: Sid[] = [];
  for (const sid of shuffled(random, count())) {
    core.push(sid);
    if (ensemble.isQuorum((one) => core.includes(one))) break;
  }
  return core.sort((a, b) => a - b);
}

export interface LivenessParts {
  readonly tasks: TaskRunner;
  readonly load: Load;
  readonly reference: ReferenceHistory;
}

export class Liveness {
  readonly #world: SimWorld;
  readonly #ensemble: SimEnsemble<SimServer>;
  readonly #parts: LivenessParts;
  #healthy: readonly Sid[];

  /** @param core the servers that must recover. */
  constructor(world: SimWorld, parts: LivenessParts, core: readonly Sid[]) {
    this.#world = world;
    this.#ensemble = world.ensemble;
    this.#parts = parts;
    this.#healthy = core;
  }

  /**
   * The servers that must serve. A non-member counts only if it knows a member to ask, because no
   * leader contacts it.
   */
  get #core(): readonly Sid[] {
    if (this.#world.knobs.reconfigures !== true) return this.#healthy;
    const members = membersOf(this.#ensemble.config);
    const knowsMember = (sid: Sid): boolean =>
      this.#ensemble.server(sid)?.reconfigurer?.config.voters.some((voter) => members.includes(voter) && this.#healthy.includes(voter)) ===
      true;
    return this.#healthy.filter((sid) => members.includes(sid) || knowsMember(sid));
  }

  /**
   * Checks an ensemble that has lost too many disks. No server may lead, and a server that lost its
   * disk must report that it has no vote. If the servers mend enough stores from each other, the
   * normal checks apply instead.
   */
  stayDown(): void {
    this.#parts.load.settle();
    // No disk is lost before a founding is complete, so it must complete now. But a later change
    // may have given the vote to a server whose loss was not noticed yet.
    if (this.#world.knobs.founds === true && this.#ensemble.required.every(({ version }) => version === 0)) return this.run();
    this.#runFor(livenessBoundMs(this.#world.knobs) / 4);
    const { config } = this.#ensemble;
    const counts = (sid: Sid): boolean => this.#healthy.includes(sid) && this.#ensemble.disk(sid).counts;
    if (this.#ensemble.isQuorum(counts)) return this.run();
    // A leader is possible if only the other configuration of an unfinished change lacks a quorum.
    if (hasQuorum(config, counts)) return;
    this.#world.sometimes.note('stays down, for too many disks are lost');
    for (const sid of this.#core) {
      const status = this.#ensemble.server(sid)?.status;
      // A server that has missed a change may stand for election among the former voters.
      const mayBeStale = this.#world.knobs.reconfigures === true;
      if (status?.serving === true || (status?.state === 'LEADING' && !mayBeStale))
        this.#fail(`server ${sid} serves or leads although too few disks are intact for a quorum`, 25);
      const isVoter = mayBeStale ? status?.votes : config.voters.includes(sid);
      if (status !== undefined && status.votes !== (counts(sid) && isVoter))
        this.#world.verdict.fail(
          'Liveness',
          `server ${sid} reports that it has ${status.votes ? 'a' : 'no'} vote, which contradicts its disk`,
          25,
        );
    }
  }

  /** Runs until the core has recovered or a check fails. */
  run(): void {
    const boundMs = livenessBoundMs(this.#world.knobs);
    this.#parts.load.settle();
    if (!this.#runUntil(() => this.#allServe(), boundMs) && !this.#isLeaderFull()) {
      if (!this.#lacksCandidate()) this.#fail(`not all healthy servers serve ${boundMs} ms after the last fault`);
      return;
    }
    let isAcknowledged = false;
    this.#parts.load.probe(() => {
      isAcknowledged = true;
    }, this.#healthy);
    const probeMs = boundMs + (this.#parts.load.searchMsMax ?? 0);
    if (!this.#runUntil(() => isAcknowledged, probeMs))
      return this.#fail(`a write after the last fault was not acknowledged within ${probeMs} ms`);
    if (!this.#runUntil(() => this.#allServe() && this.#isLeaderInCore(), boundMs))
      return this.#fail(`the healthy servers did not settle on a healthy leader within ${boundMs} ms`);
    if (!this.#runUntil(() => this.#sameZxid(), boundMs))
      return this.#fail(`the healthy servers did not reach the same transaction within ${boundMs} ms`);
    this.#compareStates();
    // The other seeds try the rest, with ticks that are much shorter.
    if (this.#world.knobs.sickens === true || this.#world.knobs.short === true) return;
    this.#checkLeaderIsStable();
    if (this.#healthy.length < this.#ensemble.inService.length) return;
    this.#checkFailOvers();
    if (this.#world.knobs.reconfigures === true && this.#world.verdict.isClean) this.#checkMove();
  }

  /**
   * Checks that a healthy ensemble moves to entirely new voters, and then needs none of the old.
   * An observer is down meanwhile. It must find the ensemble, although it knows no living voter.
   */
  #checkMove(): void {
    const ensemble = this.#ensemble;
    const [observer, ...voters] = this.#core.filter((sid) => !ensemble.config.voters.includes(sid));
    if (observer === undefined || voters.length === 0) return;
    ensemble.crash(observer);
    const hasMoved = (): boolean => ensemble.required.every((config) => String(config.voters) === String(voters));
    const insist = (): void => {
      if (hasMoved()) return;
      ensemble.server(ensemble.leader ?? 0)?.reconfigurer?.reconfigure({ version: ensemble.config.version, voters, observers: [observer] });
      this.#world.clock.setTimer(this.#world.knobs.tickTimeMs, insist);
    };
    insist();
    const boundMs = livenessBoundMs(this.#world.knobs);
    if (!this.#runUntil(hasMoved, boundMs)) return this.#fail(`servers ${voters} did not become the voters within ${boundMs} ms`);
    this.#world.sometimes.note('ensemble moved in good weather');
    this.#healthy = [observer, ...voters];
    for (const sid of ensemble.sids) if (!this.#healthy.includes(sid)) ensemble.retire(sid);
    ensemble.start(observer);
    if (!this.#runUntil(() => this.#allServe(), boundMs))
      this.#fail(`not all members serve ${boundMs} ms after the old voters were retired`, 41);
  }

  /** Checks that a healthy ensemble needs only one election after some servers crash. */
  #checkFailOvers(): void {
    const random = this.#world.streams.stream('fail-over');
    for (let i = 0; i < FAIL_OVERS && this.#world.verdict.isClean; i++) {
      const { leader, sids } = this.#ensemble;
      const lost = chance(random, 300) ? sids : sids.filter((sid) => sid === leader || chance(random, 200));
      for (const sid of lost) {
        this.#ensemble.crash(sid);
        this.#world.clock.setTimer(millis(random, 0, 2 * this.#world.knobs.tickTimeMs), () => this.#ensemble.start(sid));
      }
      this.#world.sometimes.note('servers lost in good weather');
      const boundMs = failOverBoundMs(this.#world.knobs);
      if (!this.#runUntil(() => this.#allServe(), boundMs))
        this.#fail(`not all servers serve ${boundMs} ms after servers ${lost} crashed under leader ${leader}`);
    }
  }

  /** Checks that no server of the core starts an election while the leader is healthy. */
  #checkLeaderIsStable(): void {
    const { syncLimit, tickTimeMs } = this.#world.knobs;
    // Give the servers time to notice channels that earlier faults have broken.
    this.#runFor((syncLimit + 1) * tickTimeMs);
    if (!this.#runUntil(() => this.#allServe() && this.#isLeaderInCore(), livenessBoundMs(this.#world.knobs)))
      return this.#fail('not all healthy servers serve under a healthy leader');
    const { leader } = this.#ensemble;
    const core = this.#core;
    const timesLooked = (sid: Sid): number => this.#parts.reference.server(sid).timesLooked;
    const before = core.map(timesLooked);
    this.#runFor(3 * syncLimit * tickTimeMs);
    if (!this.#world.verdict.isClean) return;
    const restless = core.filter((sid, i) => timesLooked(sid) !== before[i]);
    if (restless.length > 0) this.#fail(`servers ${restless} started an election although they and leader ${leader} were healthy`);
  }

  /**
   * Returns true if the leader has a full disk, which stops it only at the next write. Until then a
   * server that cannot hear enough of its followers does not join it (docs/internals/zab.md, rule
   * 3).
   */
  #isLeaderFull(): boolean {
    const { leader } = this.#ensemble;
    return leader !== undefined && this.#ensemble.disk(leader).isFull;
  }

  /**
   * Returns true if only voters of `neverLead` have a history that a quorum could follow. Any other
   * leader might lose committed txns, so the ensemble must stay down.
   */
  #lacksCandidate(): boolean {
    const { neverLead } = this.#world.knobs;
    const ensemble = this.#ensemble;
    if (neverLead === undefined || ensemble.leader !== undefined) return false;
    const intact = this.#healthy.filter((sid) => ensemble.disk(sid).counts || ensemble.server(sid)?.status.votes === true);
    const mayFollow = (sid: Sid, leader: Sid): boolean => {
      const own = this.#parts.reference.server(sid);
      const other = this.#parts.reference.server(leader);
      return intact.includes(sid) && (own.flushedCurrentEpoch - other.flushedCurrentEpoch || own.flushed.zxid - other.flushed.zxid) <= 0;
    };
    const able = intact.filter((leader) => isEligible(ensemble.config, leader) && ensemble.isQuorum((sid) => mayFollow(sid, leader)));
    return ensemble.isQuorum((sid) => intact.includes(sid)) && able.every((sid) => neverLead.includes(sid));
  }

  /** Returns true if the leader is in the core. A broken server can lead only while it is idle. */
  #isLeaderInCore(): boolean {
    const { leader } = this.#ensemble;
    return leader !== undefined && this.#core.includes(leader);
  }

  /** Returns true if the whole core serves in the leader's epoch, and all its voters can vote. */
  #allServe(): boolean {
    const { leader, config } = this.#ensemble;
    if (leader === undefined) return false;
    const { epoch } = (this.#ensemble.server(leader) as SimServer).status;
    return this.#core.every((sid) => {
      const status = this.#ensemble.server(sid)?.status;
      return status?.serving === true && status.epoch === epoch && status.votes === config.voters.includes(sid);
    });
  }

  #sameZxid(): boolean {
    const [first, ...rest] = this.#core.map((sid) => this.#ensemble.server(sid)?.lastZxid);
    return this.#allServe() && rest.every((zxid) => zxid === first);
  }

  #compareStates(): void {
    const states = this.#core.map((sid) => this.#ensemble.server(sid)?.state?.() as Uint8Array);
    for (let i = 1; i < states.length; i++) {
      if (sameBytes(states[0] as Uint8Array, states[i] as Uint8Array)) continue;
      const which = `${this.#core[0]} and ${this.#core[i]}`;
      this.#world.verdict.fail('ReplicaDigest', `servers ${which} ended with the same last transaction but different data`);
    }
  }

  #runFor(ms: number, goOn?: () => boolean): void {
    this.#parts.tasks.runUntil(this.#world.clock.now() + ms, goOn);
  }

  #runUntil(condition: () => boolean, boundMs: number): boolean {
    this.#runFor(boundMs, () => !condition());
    return !this.#world.verdict.isClean || condition();
  }

  /** Fails with a message that ends with the state of each server of the core. */
  #fail(message: string, rule?: number): void {
    const words = this.#core.map((sid) => {
      const server = this.#ensemble.server(sid);
      if (server === undefined) return `S${sid} down`;
      const { state, epoch, serving, votes } = server.status;
      return `S${sid} ${state} epoch ${epoch}${serving ? ' serving' : ''}${votes ? '' : ' without a vote'} ${formatZxid(server.lastZxid)}`;
    });
    this.#world.verdict.fail('Liveness', `${message}: ${words.join('; ')}`, rule);
  }
}
