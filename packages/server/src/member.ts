/**
 * The replicated state machine on top of Zab, plus the leader's duties if this server leads
 * (`ZooKeeperServer` and its request processors).
 *
 * A write goes from `ClientFront` to `Leadership` and returns as a delivered txn. Each server
 * applies the txn and fires its own watches. The server that received the request replies.
 */
import {
  assert,
  type DecodedTxn,
  decodeTxn,
  finish,
  InvariantError,
  isApacheTxn,
  isProtocolError,
  membersOf,
  OpCode,
  type Steps,
  type TxnHeader,
  type Zxid,
} from '@quorate/protocol/internal';
import { DataTree, type DataTreeOptions } from '@quorate/tree/internal';
import type { Application, Config, QuickRestart, Run, Sid, Status } from '@quorate/zab';
import { ClientFront, type ClientFrontOptions } from './connections/client-front.js';
import type { ClientPort } from './connections/client-port.js';
import type { ClientLink } from './connections/port-host.js';
import { LeaderLink } from './leader/leader-link.js';
import { Leadership, type LeadershipOptions, NO_CXID } from './leader/leadership.js';
import { decodeForwardedRequest } from './messages/forwarded-request.js';
import { readPayload } from './messages/payload.js';
import { decodeSessionMessage, decodeTouches, encodeTouches } from './messages/session-messages.js';
import type { SessionEnd } from './monitoring/audit.js';
import { ServerCounts } from './monitoring/server-counts.js';
import { Syncs } from './requests/syncs.js';
import { Database } from './state/database.js';
import { WatchEvents, type WatchOptions } from './state/watch-events.js';

export interface MemberOptions
  extends Omit<ClientFrontOptions, 'host' | 'leader' | 'syncs' | 'watches' | 'counts'>,
    Omit<LeadershipOptions, 'epoch' | 'database' | 'counts' | 'saslAcls' | 'tell'>,
    WatchOptions {
  readonly sid: Sid;
  readonly tree: DataTreeOptions;
  readonly onConfig?: ((config: Config) => void) | undefined;
  readonly onStatus: (status: Status) => void;
  readonly onSessionEnd?: ((end: SessionEnd) => void) | undefined;
  /** Called on a serving server when it applies the expiry of a session. */
  readonly onExpired?: ((session: bigint, ephemerals: number) => void) | undefined;
  readonly onPassedOver?: ((zxid: Zxid, error: Error) => void) | undefined;
}

export class Member implements Application, QuickRestart {
  readonly lazySnapshots = true;
  readonly counts = new ServerCounts();
  /** The number of changes that were applied beyond one for each txn. */
  extraChanges = 0;
  readonly #options: MemberOptions;
  #database: Database;
  #status: Status = { state: 'LOOKING', leader: undefined, epoch: 0, serving: false, votes: false };
  readonly #leader: LeaderLink;
  readonly watches: WatchEvents;
  readonly #syncs: Syncs;
  readonly front: ClientFront;

  constructor(options: MemberOptions) {
    this.#options = options;
    const { sid, broadcast, tree } = options;
    this.#database = new Database(new DataTree(tree));
    this.watches = new WatchEvents(this.#database.tree, this.counts, options);
    this.#leader = new LeaderLink({ sid, broadcast, onMessage: (message) => this.front.onMessage(message) });
    this.#syncs = new Syncs(broadcast, options.clock);
    const parts = { host: this, leader: this.#leader, syncs: this.#syncs, watches: this.watches, counts: this.counts };
    this.front = new ClientFront({ ...options, ...parts });
  }

  get status(): Status {
    return this.#status;
  }

  get database(): Database {
    return this.#database;
  }

  /** Defined while this server serves as the leader, and during its pauses. */
  get #leadership(): Leadership | undefined {
    return this.#leader.leadership;
  }

  /** The leader's methods that change the members; undefined unless this server leads. */
  get reconfigurer(): Pick<Leadership, 'recordConfig' | 'reconfigure' | 'proposeNoOp'> | undefined {
    return this.#leadership;
  }

  accept(link: ClientLink): ClientPort {
    return this.front.accept(link);
  }

  /** Returns true if a power loss may take a run that this server has proposed. */
  isVolatile({ zxid }: Run): boolean {
    return this.#leadership?.isVolatileFrom(zxid) === true;
  }

  /** Expires a session now. Returns false unless this server leads and the session is open. */
  expireSession(session: bigint): boolean {
    return this.#leadership?.expire(session) ?? false;
  }

  /** Runs the periodic work of the leader and the front. */
  tick(): void {
    // The leader needs no heartbeat to hear its own clients.
    this.#leadership?.touch(this.front.takeTouched());
    this.#leadership?.tick();
    this.front.tick();
  }

  /** Prepares to leave out the ticks before `untilMs`. Returns the time at which one is needed. */
  rest(untilMs: number): number {
    const leadership = this.#status.serving && this.front.isQuiet ? this.#leadership : undefined;
    return leadership?.rest(untilMs) ?? Number.NEGATIVE_INFINITY;
  }

  /** Stops leading and closes every connection. */
  stop(): void {
    this.#leader.leadership = undefined;
    this.front.stop();
  }

  // Application: callbacks from Zab

  deliver(run: Run): void {
    const { config, tree } = this.#database;
    const { added, removed } = tree.ttlCounts;
    this.front.during(() => {
      for (let i = 0; i < run.payloads.length; i++) this.#deliverOne((run.zxid + i) as Zxid, run.payloads[i] as Uint8Array);
      this.counts.ttlZnodesCreated += tree.ttlCounts.added - added;
      this.counts.ttlZnodesDeleted += tree.ttlCounts.removed - removed;
      this.front.onRunApplied();
    });
    this.#reportConfig(config);
  }

  #reportConfig(before: Config | undefined): void {
    const { config } = this.#database;
    if (config !== undefined && config.version !== before?.version) this.#options.onConfig?.(config);
  }

  snapshot(): Iterable<Uint8Array> {
    return this.#database.snapshot();
  }

  localSnapshot(): Iterable<Uint8Array> {
    return this.#database.localSnapshot();
  }

  restore(pieces: readonly Uint8Array[], zxid: Zxid): void {
    finish(this.restoreInSteps(pieces, zxid));
  }

  /**
   * Replaces the state with a snapshot. The server cannot tell which watches should fire, so it
   * closes its connections. Clients catch up through setWatches when they reconnect.
   */
  *restoreInSteps(pieces: readonly Uint8Array[], zxid: Zxid, free?: (piece: Uint8Array) => void): Steps<void> {
    // This comes first, because loading frees the pieces.
    const recorded = this.#options.reconfig?.enabled === true ? Database.configOf({ pieces, zxid }, true) : undefined;
    const database = yield* Database.load({ pieces, zxid }, this.#options.tree, true, free);
    database.config ??= recorded;
    const { config } = this.#database;
    this.front.during(() => {
      this.#database = database;
      this.watches.reset(this.#database.tree);
      this.front.onRestored();
    });
    this.#reportConfig(config);
  }

  onStatus(status: Status): void {
    const before = this.#status;
    this.front.during(() => {
      this.#status = status;
      this.front.onStatus(status);
      if (!status.serving) this.#pause(status);
      else if (!before.serving) this.#serve(status);
      // Otherwise its leader has begun another epoch, and this server has served all along.
    });
    this.#options.onStatus(status);
  }

  onRequest(from: Sid, payload: Uint8Array): void {
    const forwarded = readPayload(payload, decodeForwardedRequest);
    if (forwarded !== undefined) this.front.during(() => this.#leadership?.take(from, forwarded));
  }

  onRevalidate(from: Sid, payload: Uint8Array): void {
    const message = readPayload(payload, decodeSessionMessage);
    if (message !== undefined) this.front.during(() => this.#leader.onMessage(from, message));
  }

  heartbeat(): Uint8Array {
    return encodeTouches(this.front.takeTouched());
  }

  onHeartbeat(_from: Sid, payload: Uint8Array): void {
    const touches = readPayload(payload, decodeTouches);
    if (touches !== undefined) this.#leadership?.touch(touches);
  }

  onSynced(tag: number): void {
    this.front.during(() => this.#syncs.end(tag));
  }

  #deliverOne(zxid: Zxid, payload: Uint8Array): void {
    try {
      this.#applyOne(zxid, payload);
    } catch (error) {
      if (!isApacheTxn(payload) || !(isProtocolError(error) || error instanceof InvariantError)) throw error;
      // Apache servers skip a txn that they cannot apply. This server does too, and requests the
      // leader's snapshot. A client may be waiting for this txn, so all clients must reconnect.
      this.#database.passOver(zxid);
      this.front.onRestored();
      this.#options.onPassedOver?.(zxid, error);
      this.#options.broadcast.renew();
    }
  }

  #applyOne(zxid: Zxid, payload: Uint8Array): void {
    const decoded: DecodedTxn = this.#leadership?.takePrepared(zxid) ?? decodeTxn(payload);
    const { header, txn, digest, fromApache } = this.#database.complete(decoded);
    assert(header.zxid === zxid, 'a txn has the zxid under which it is delivered');
    if (txn.type === OpCode.multi) this.extraChanges += Math.max(0, txn.txns.length - 1);
    else if (txn.type === OpCode.closeSession) this.extraChanges += txn.paths?.length ?? 0;
    this.watches.begin(zxid, txn);
    const result = this.#database.apply(header, txn, this.watches.onChange, fromApache);
    this.#database.checkDigest(digest, fromApache);
    this.#leadership?.onApplied(header, txn);
    this.front.onApplied(header, txn, result);
    if (txn.type === OpCode.closeSession) this.#onSessionEnd(header, txn.paths ?? []);
  }

  #onSessionEnd({ clientId: session, cxid, zxid }: TxnHeader, ephemerals: readonly string[]): void {
    if (cxid === NO_CXID && this.#status.serving) this.#options.onExpired?.(session, ephemerals.length);
    if (this.#leadership !== undefined) this.#options.onSessionEnd?.({ session, zxid, ephemerals });
  }

  /** Pauses the leadership if this server still leads, and drops it otherwise. */
  #pause({ state }: Status): void {
    if (state === 'LEADING') this.#leadership?.pause();
    else this.#leader.leadership = undefined;
  }

  #serve(status: Status): void {
    if (this.#leadership !== undefined) {
      this.#leadership.resume(status.epoch);
      this.#syncs.repeatAll();
    } else {
      if (status.state === 'LEADING') this.#leader.leadership = this.#newLeadership(status.epoch);
      this.#leader.leadership?.beginEpoch();
      if (this.#recordsConfig) this.#leader.leadership?.recordConfig();
      this.front.onTermBegun();
    }
    this.front.runAll();
  }

  /**
   * True if a new leader records the initial configuration, so that clients can reconfigure. A
   * standalone server does not, as in ZooKeeper.
   */
  get #recordsConfig(): boolean {
    const { reconfig } = this.#options;
    return reconfig?.enabled === true && !(reconfig.standaloneEnabled && membersOf(reconfig.initial).length === 1);
  }

  #newLeadership(epoch: number): Leadership {
    const { sasl } = this.#options;
    return new Leadership({
      ...this.#options,
      epoch,
      database: this.#database,
      counts: this.counts,
      saslAcls: sasl !== undefined && sasl.inAcls !== false,
      tell: (to, message) => this.#leader.tell(to, message),
    });
  }
}
