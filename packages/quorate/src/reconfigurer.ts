/**
 * Changes the members of an in-process ensemble, and keeps its servers in step with them.
 *
 * A change starts its new servers and proposes a configuration. If the proposal is lost with its
 * leader, the change proposes it again. A separate loop starts missing members and stops the
 * servers that are not members. That loop also runs after an aborted call, after a client's
 * `reconfig`, and when old stores are opened.
 */
import type { CallOptions } from '@quorate/client';
import type { Timer } from '@quorate/ports';
import { checkBoolean, checkOptions, checkWhole, ErrorCode, epochOf, membersOf, type Zxid } from '@quorate/protocol/internal';
import { type Config, hasSameQuorums, isChangeComplete, type Server, type Sid } from '@quorate/server/internal';
import type { AddOptions } from './call-options.js';
import { EnsembleError } from './ensemble-error.js';
import { SERVERS_MAX, TICK_TIME_MS } from './ensemble-options.js';
import { type EnsembleMembers, nextConfig, ownMembers, withMember, withoutMember } from './member-changes.js';
import { type Place, roleOf } from './place.js';
import type { ServerGroup } from './server-group.js';

/** The rate of the loop. It polls, because no event says that a server is ready or idle. */
const ROUNDS_PER_TICK = 10;

/** The time that a removed server waits for its clients to leave: two ticks. */
const DRAIN_ROUNDS_MAX = 2 * ROUNDS_PER_TICK;

const CALL_OPTIONS = ['signal', 'retry', 'idempotent'];

/** A function from the current configuration to the wanted members. It must be idempotent. */
type Plan = (current: Config) => EnsembleMembers;

export class Reconfigurer {
  readonly #group: ServerGroup;
  /** The changes in the order of their calls. Only the first one runs. */
  readonly #queue: object[] = [];
  /** The servers that the running change adds. */
  #joining: readonly Sid[] = [];
  /** The configuration that introduced the current quorums. */
  #quorums: Config;
  #timer: Timer | undefined;
  #round = 0;
  /** The number of rounds for which the surplus servers have waited for their clients to leave. */
  #drainRounds = 0;

  constructor(group: ServerGroup) {
    this.#group = group;
    this.#quorums = group.config;
  }

  async add(options: AddOptions): Promise<Sid> {
    checkOptions('add', options, ['observer', 'sid', ...CALL_OPTIONS]);
    const { sid: chosen, observer = false, signal } = options;
    if (chosen !== undefined) checkWhole('sid', chosen, 1, SERVERS_MAX);
    checkBoolean('observer', observer);
    return this.#inTurn(signal, async () => {
      const sid = chosen ?? this.#freeSid();
      if (roleOf(sid, this.#group.config) !== 'none')
        throw new EnsembleError('BAD_CONFIG', `server ${sid} is a member already: change its role with reconfigure`);
      if (!observer && this.#group.config.groups !== undefined)
        throw new EnsembleError('BAD_CONFIG', 'a new voter needs a group in this ensemble: add it with reconfigure');
      await this.#change((current) => withMember(current, sid, observer), signal);
      return sid;
    });
  }

  async remove(sid: Sid, options: CallOptions): Promise<void> {
    checkOptions('remove', options, CALL_OPTIONS);
    await this.#inTurn(options.signal, () => {
      const place = this.#group.place(sid);
      return this.#change((current) => withoutMember(current, place.sid), options.signal);
    });
  }

  async reconfigure(members: EnsembleMembers, options: CallOptions): Promise<Config> {
    checkOptions('reconfigure', options, CALL_OPTIONS);
    const own = ownMembers(members);
    return this.#inTurn(options.signal, () => this.#change(() => own, options.signal));
  }

  /** Waits until a leader serves, and the servers are exactly the members. */
  settled(signal: AbortSignal | undefined): Promise<void> {
    return this.#group.until(() => this.#group.leader !== undefined && this.#isInStep, signal);
  }

  /** Schedules the next round of the loop, if there is work. */
  wake(): void {
    const { config, options, serverClock, isClosed } = this.#group;
    if (config.version > this.#quorums.version && !hasSameQuorums(config, this.#quorums)) this.#quorums = config;
    if (isClosed || (this.#queue.length === 0 && (config.version === 0 || this.#isInStep))) return;
    this.#timer ??= serverClock.setTimer((options.tickTimeMs ?? TICK_TIME_MS) / ROUNDS_PER_TICK, () => this.#onRound());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  async #inTurn<T>(signal: AbortSignal | undefined, change: () => Promise<T>): Promise<T> {
    this.#queue.push(change);
    this.wake();
    try {
      await this.#group.until(() => this.#queue[0] === change && this.#idleLeader !== undefined && this.#isInStep, signal);
      return await change();
    } finally {
      if (this.#queue[0] === change) this.#joining = [];
      this.#queue.splice(this.#queue.indexOf(change), 1);
    }
  }

  #freeSid(): Sid {
    for (let step = 0; step < SERVERS_MAX; step++) {
      const sid = ((this.#group.highestSid + step) % SERVERS_MAX) + 1;
      if (this.#group.find(sid) === undefined) return sid;
    }
    throw new EnsembleError('BAD_CONFIG', `an ensemble has at most ${SERVERS_MAX} servers: remove one first`);
  }

  async #change(plan: Plan, signal: AbortSignal | undefined): Promise<Config> {
    const group = this.#group;
    while (!this.#advance(plan)) {
      const round = this.#round;
      await group.until(() => this.#round > round, signal);
    }
    return group.config;
  }

  /** Takes the next step of a change. Returns true once it is complete. */
  #advance(plan: Plan): boolean {
    const group = this.#group;
    const leader = this.#idleLeader;
    if (leader === undefined) return false;
    const next = nextConfig(group.config, plan(group.config));
    if (next === undefined) return this.#isInStep && this.#joining.every((sid) => group.isDown(sid) || group.find(sid)?.status.serving);
    this.#joining = membersOf(next).filter((sid) => roleOf(sid, group.config) === 'none');
    this.#checkUp(next);
    if (group.config.version === 0) leader.recordConfig();
    else this.#propose(leader, next);
    return false;
  }

  #checkUp(next: Config): void {
    const down = (sids: readonly Sid[]): string => sids.filter((sid) => this.#group.isDown(sid)).join(', ');
    if (down(this.#joining) !== '')
      throw new EnsembleError('SERVER_DOWN', `server ${down(this.#joining)} has stopped before it could join: try again`);
    if (!this.#group.isQuorumUp(next))
      throw new EnsembleError('NO_QUORUM', `the new voters have no quorum without server ${down(next.voters)}: restart it first`);
  }

  /** Starts the joining servers, and proposes the configuration once they are ready. */
  #propose(leader: Server, next: Config): void {
    const group = this.#group;
    for (const sid of this.#joining) if (group.find(sid) === undefined) group.startServer(group.addPlace(sid, group.config));
    if (!this.#joining.every((sid) => leader.readyServers.includes(sid))) return;
    // All other refusals are transient.
    if (leader.reconfigure(next) === ErrorCode.BAD_ARGUMENTS)
      throw new EnsembleError(
        'BAD_CONFIG',
        'the leader refuses these members: standaloneEnabled needs two voters, and a weight has at most 12 digits',
      );
  }

  #onRound(): void {
    this.#timer = undefined;
    this.#round++;
    for (const sid of this.#missing) if (!this.#group.isClosed) this.#group.startMember(sid);
    const surplus = this.#idleLeader === undefined ? [] : this.#surplus;
    this.#drainRounds = surplus.length === 0 ? 0 : this.#drainRounds + 1;
    for (const place of surplus) if (!place.server?.connectionCount || this.#drainRounds > DRAIN_ROUNDS_MAX) this.#group.removePlace(place);
    this.#group.notifyWatchers();
    this.wake();
  }

  /** The leader, if no change is under way. */
  get #idleLeader(): Server | undefined {
    const { leader, places, config } = this.#group;
    const server = leader?.server;
    if (server === undefined || server.isChanging || server.config.version !== config.version) return undefined;
    // A deposed leader does not know what its successor has proposed.
    if (places.some(({ status }) => status.epoch > server.status.epoch)) return undefined;
    const { version } = this.#quorums;
    return version === 0 || isChangeComplete(epochOf(version as Zxid), server.lastZxid) ? server : undefined;
  }

  get #isInStep(): boolean {
    return this.#missing.length === 0 && this.#surplus.length === 0;
  }

  /**
   * The members that were never started. Until the first leader serves, they include the members of
   * a change that is pending in the stores, because the election needs them.
   */
  get #missing(): Sid[] {
    const { config, places, isStarted, leader } = this.#group;
    const pending = isStarted || leader !== undefined ? [] : places.flatMap(({ server }) => server?.pendingConfig ?? []);
    const wanted = [config, ...pending.filter(({ version }) => version > config.version)].flatMap(membersOf);
    return [...new Set(wanted)].filter((sid) => this.#group.find(sid) === undefined);
  }

  get #surplus(): Place[] {
    return this.#group.places.filter(({ sid }) => roleOf(sid, this.#group.config) === 'none' && !this.#joining.includes(sid));
  }
}
