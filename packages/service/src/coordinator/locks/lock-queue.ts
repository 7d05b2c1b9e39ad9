/**
 * The requests of this instance for one lock.
 *
 * They advance in rounds. A round sends its calls together, so it takes one round trip: it makes
 * the directory, creates the missing entries, and lists the line. A request is granted only if a
 * listing shows its entry among the holders, and the lease of the session is good afterwards.
 *
 * Two shortcuts save work. The first round of a lone request is a claim (batch.ts). And if a recent
 * listing shows only this instance before a request, the lock passes to it without a round.
 *
 * The recipes' locks share the rule for holding, but not this queue. Their requests end with their
 * session, and each makes its own writes. Here requests outlive sessions, and share their writes.
 * Both formats of znodes are released, so a lock of one kind does not exclude one of the other.
 */
import { backOff, type Client, isTransient } from '@quorate/client/internal';
import type { Timer } from '@quorate/ports';
import { assert, joinPath } from '@quorate/protocol';
import {
  countHolders,
  type LockEntry,
  type LockMode,
  obstacleOf,
  RecipeError,
  SEQUENCE_MAX,
  untilLeaseIsGood,
} from '@quorate/recipes/internal';
import type { FencingTokens } from '../fencing-tokens.js';
import { take } from '../take.js';
import type { Task } from '../tasks.js';
import type { InContext, LockBatch } from './batch.js';
import type { LockDirectory, OwnEntry } from './directory.js';
import type { RecentUse } from './recent-use.js';
import { LockWatches } from './watches.js';

/** The number of waiting requests that have an entry. Later ones wait in this process. */
export const WAITING_ENTRIES_MAX = 100;

/** The number of entries of this instance in one line, with those of shared holders. */
const ENTRIES_MAX = 1_000;

/**
 * The time for which a listing is trusted to show that an entry exists, in milliseconds. After it a
 * holder watches its own entry. Short holds save that.
 */
const LISTING_TRUST_MS = 50;

/** The rounds that an entry may take: one that is under way, a claim, and two ordinary ones. */
const ENTER_ROUNDS_MAX = 4;

export interface QueuedRequest {
  readonly mode: LockMode;
  readonly ifAvailable: boolean;
  /** The wall time of the request. */
  readonly madeAtMs: number;
  readonly inContext: InContext;
  /** Starts the request's task. */
  readonly grant: (entry: OwnEntry) => Task;
  /** Tells an `ifAvailable` request that it would have to wait. */
  readonly decline: () => void;
  readonly fail: (error: unknown) => void;
  entry?: OwnEntry | undefined;
  hasWaited?: boolean;
  /** Its entry, if the last listing showed no other instance before that. */
  handOverEntry?: OwnEntry | undefined;
}

interface Holder {
  readonly entry: OwnEntry;
  readonly task: Task;
  /** The timer of `LISTING_TRUST_MS`; undefined when it has fired. */
  watchTimer: Timer | undefined;
}

export interface LockQueueOwner {
  readonly batch: LockBatch;
  readonly recentUse: RecentUse;
  readonly tokens: FencingTokens;
  /** Asks for a call of `round`. */
  needsRound(): void;
  /** Reports that the line has no request any more. It is not used again. */
  onEmpty(): void;
}

export class LockQueue {
  /** The waiting requests, the oldest first. Their entries have the same order. */
  readonly waiting = new Set<QueuedRequest>();
  readonly #holders = new Map<QueuedRequest, Holder>();
  readonly #directory: LockDirectory;
  readonly #owner: LockQueueOwner;
  /** Undefined until something is watched, which most lines never need. */
  #watches: LockWatches | undefined;
  /** The client of the last round. */
  #client: Client | undefined;
  /** The time at which the round of the last listing began. */
  #listedAtMs = -Infinity;
  #isInRound = false;
  /** The number of rounds in a row that have ended with a pause. */
  #retries = 0;
  #needsRound = false;
  #hasEnded = false;
  /** The callers of `untilEntered`, who wait for the end of a round or of the line. */
  #onRoundEnd: (() => void)[] | undefined;

  constructor(directory: LockDirectory, owner: LockQueueOwner) {
    this.#directory = directory;
    this.#owner = owner;
  }

  /** True if the last listing showed an entry of another instance. */
  get isContended(): boolean {
    return this.#owner.recentUse.isContended(this.#directory.path);
  }

  /** Returns true if a request waits or holds. */
  has(request: QueuedRequest): boolean {
    return this.waiting.has(request) || this.#holders.has(request);
  }

  /** Waits until the servers know each request that waits now, unless a limit keeps it out. */
  async untilEntered(): Promise<void> {
    const earlier = new Set(this.#front());
    const isOutside = (request: QueuedRequest): boolean => earlier.has(request) && request.entry === undefined;
    const isEntering = (): boolean => (this.#isInRound || this.#needsRound) && this.#front().some(isOutside);
    for (let rounds = 0; rounds < ENTER_ROUNDS_MAX && isEntering(); rounds++)
      await new Promise<void>((resolve) => {
        this.#onRoundEnd ??= [];
        this.#onRoundEnd.push(resolve);
      });
  }

  add(request: QueuedRequest): void {
    assert(!this.#hasEnded, 'a line that has ended gets no request');
    if (request.ifAvailable && this.#isTakenHere(request.mode)) return request.decline();
    this.waiting.add(request);
    if (this.waiting.size <= WAITING_ENTRIES_MAX) this.requestRound();
  }

  /**
   * Takes a request out, whether it waits or holds. Nobody has to wait for the servers. Returns
   * true if its entry is left to the batch.
   */
  remove(request: QueuedRequest): boolean {
    const holder = this.#holders.get(request);
    holder?.watchTimer?.cancel();
    if (!this.#holders.delete(request) && !this.waiting.delete(request)) return false;
    if (holder?.watchTimer !== undefined && this.#isEmpty && (!this.isContended || this.#owner.recentUse.isInLoop)) {
      this.#owner.batch.release(this.#directory, holder.entry, request.inContext, this.isContended);
      this.#end();
      return true;
    }
    this.#leave(request);
    this.#handOver();
    if (this.waiting.size > 0) this.requestRound();
    else this.#endIfEmpty();
    return false;
  }

  failWaiting(error: unknown): void {
    const requests = [...this.waiting];
    this.waiting.clear();
    for (const request of requests) {
      this.#leave(request);
      request.fail(error);
    }
    if (requests.length > 0) this.#endIfEmpty();
  }

  /** Asks for another round. */
  requestRound(): void {
    this.#needsRound = true;
    if (!this.#isInRound) this.#owner.needsRound();
  }

  /** Never rejects. */
  async round(client: Client): Promise<void> {
    assert(!this.#isInRound, 'the rounds of a line do not overlap');
    this.#isInRound = true;
    this.#needsRound = false;
    const mayClaim = this.#client === undefined && this.waiting.size === 1 && this.#directory.isSmall && !this.isContended;
    const beganAtMs = client.clock.now();
    if (client !== this.#client) this.#watches?.clear();
    this.#client = client;
    try {
      const line = await (mayClaim ? this.#claim(client) : this.#enterAndList(client));
      if (!this.#owner.tokens.isCurrent) await this.#owner.tokens.catchUp(client);
      if (client.leaseSignal.aborted) await untilLeaseIsGood(client).then(() => this.requestRound());
      else if (mayClaim) this.#grantClaimed();
      else this.#advance(client, line, beganAtMs);
      if (line.some(({ sequence }) => sequence > SEQUENCE_MAX)) {
        this.#directory.remove(client);
        await backOff(client, ++this.#retries);
      } else this.#retries = 0;
    } catch (error) {
      const isRetried = isTransient(error, 'SESSION_EXPIRED');
      if (!isRetried) this.failWaiting(error);
      else if (client.state === 'CONNECTED') await backOff(client, ++this.#retries);
      this.#needsRound = isRetried;
    }
    this.#isInRound = false;
    this.#announceRoundEnd();
    if (!this.#endIfEmpty() && this.#needsRound) this.#owner.needsRound();
  }

  /** Returns the line if the claim succeeds. Otherwise the request still lacks an entry. */
  async #claim(client: Client): Promise<LockEntry[]> {
    const request = this.waiting.values().next().value as QueuedRequest;
    request.entry = await this.#owner.batch.claim(client, this.#directory, request.mode, request.inContext);
    if (!this.waiting.has(request)) this.#leave(request);
    return request.entry === undefined ? [] : [request.entry];
  }

  /** Grants the request of a claim. Later requests have asked for a round of their own. */
  #grantClaimed(): void {
    const [request] = this.waiting;
    if (request?.entry === undefined || !this.#owner.tokens.knows(request.entry.czxid)) this.requestRound();
    else this.#grant(request);
  }

  async #enterAndList(client: Client): Promise<LockEntry[]> {
    const front = this.#front();
    for (const request of front) if (request.entry?.client !== client) request.entry = undefined;
    const newcomers = front.filter(({ entry }) => entry === undefined);
    const inContext = (newcomers[0] ?? front[0])?.inContext ?? ((call) => call());
    const calls: Promise<void>[] = [];
    const hasNoEntries = newcomers.length === front.length && ![...this.#holders.values()].some(({ entry }) => entry.client === client);
    const hasJustLeft = this.#owner.batch.leaveEntry(this.#directory.path);
    if (hasNoEntries && !hasJustLeft && newcomers.length > 0) calls.push(inContext(() => this.#directory.make(client)));
    for (const request of newcomers) calls.push(request.inContext(() => this.#enter(client, request)));
    const listing = inContext(() => this.#directory.list(client));
    // The round lasts until each entry is known, also if another call has failed.
    for (const outcome of await Promise.allSettled([...calls, listing])) if (outcome.status === 'rejected') throw outcome.reason;
    return listing;
  }

  async #enter(client: Client, request: QueuedRequest): Promise<void> {
    request.entry = await this.#directory.enter(client, request.mode);
    if (request.entry === undefined) this.requestRound();
    if (!this.waiting.has(request)) this.#leave(request);
  }

  /** Acts on a listing: aborts holders that it lacks, grants, and watches what is in the way. */
  #advance(client: Client, line: readonly LockEntry[], listedAtMs: number): void {
    const indexes = new Map(line.map(({ znode }, index) => [znode, index]));
    const watched = new Set<string>();
    for (const [request, { entry, task, watchTimer }] of this.#holders) {
      if (!indexes.has(entry.znode)) {
        this.#holders.delete(request);
        watchTimer?.cancel();
        task.abort(new RecipeError('LOST', `${entry.path} was removed by somebody else`));
      } else if (watchTimer === undefined && entry.client === client) watched.add(entry.path);
    }
    const holders = countHolders(line);
    const ordered = this.#inOrder(indexes);
    const foreign = this.#firstForeign(line);
    this.#owner.recentUse.onListed(this.#directory.path, foreign !== -1);
    this.#listedAtMs = listedAtMs;
    let obstacle: LockEntry | undefined;
    for (const [request, index] of ordered) {
      if (index < holders) this.#grant(request);
      else if (request.ifAvailable) {
        this.remove(request);
        request.decline();
      } else {
        request.hasWaited = true;
        request.handOverEntry = foreign === -1 || index < foreign ? request.entry : undefined;
        obstacle ??= obstacleOf(line.slice(0, index), request.mode);
      }
    }
    if (obstacle !== undefined && !this.#isHeldHere(obstacle)) watched.add(joinPath(this.#directory.path, obstacle.znode));
    this.#openWatches().keep(client, watched);
    if (this.#front().some(({ entry }) => entry === undefined)) this.requestRound();
  }

  /**
   * Returns the waiting requests with their indexes in the line, as long as their order there is
   * that of the calls. A lost connection can mix it up. The remaining requests enter again.
   */
  #inOrder(indexes: ReadonlyMap<string, number>): [QueuedRequest, number][] {
    const ordered: [QueuedRequest, number][] = [];
    let last = -1;
    for (const request of this.#front()) {
      const { entry } = request;
      const isUsable = entry !== undefined && entry.sequence <= SEQUENCE_MAX && this.#owner.tokens.knows(entry.czxid);
      const index = isUsable ? (indexes.get(entry.znode) ?? -1) : -1;
      if (index > last) ordered.push([request, index]);
      else this.#leave(request);
      last = index > last ? index : Infinity;
    }
    return ordered;
  }

  /** Returns the index of the first entry that belongs to no request of this line, or -1. */
  #firstForeign(line: readonly LockEntry[]): number {
    const own = new Set([...this.#holders.keys(), ...this.#front()].map(({ entry }) => entry?.znode));
    return line.findIndex(({ znode }) => !own.has(znode));
  }

  /** Grants the requests that have waited only for entries which this instance has given up. */
  #handOver(): void {
    for (const request of this.waiting) {
      if (request.entry === undefined || request.entry !== request.handOverEntry) return;
      const { client } = request.entry;
      if (client.clock.now() - this.#listedAtMs >= LISTING_TRUST_MS || client.leaseSignal.aborted) return;
      const [holder] = this.#holders.keys();
      if (holder !== undefined && (holder.mode === 'exclusive' || request.mode === 'exclusive')) return;
      this.#grant(request);
    }
  }

  #grant(request: QueuedRequest): void {
    const { entry } = request;
    const [other] = this.#holders.keys();
    assert(entry !== undefined && this.waiting.has(request), 'a request is granted once, and only with an entry');
    assert(other === undefined || (other.mode === 'shared' && request.mode === 'shared'), 'only shared requests hold a lock together');
    const beginWatching = (): void => {
      holder.watchTimer = undefined;
      if (request.hasWaited === true) this.#directory.touch(entry);
      this.#openWatches().add(entry.client, entry.path);
    };
    this.waiting.delete(request);
    const holder: Holder = { entry, task: request.grant(entry), watchTimer: entry.client.clock.setTimer(LISTING_TRUST_MS, beginWatching) };
    this.#holders.set(request, holder);
  }

  #leave(request: QueuedRequest): void {
    const { entry } = request;
    if (entry === undefined) return;
    request.entry = undefined;
    request.inContext(() => this.#directory.leave(entry));
    this.#watches?.delete(entry.path);
  }

  #openWatches(): LockWatches {
    this.#watches ??= new LockWatches(
      () => this.requestRound(),
      (error) => this.failWaiting(error),
    );
    return this.#watches;
  }

  /** Returns the waiting requests that have an entry, or should have one. */
  #front(): QueuedRequest[] {
    return take(this.waiting, Math.min(WAITING_ENTRIES_MAX, ENTRIES_MAX - this.#holders.size));
  }

  /** Returns true if a new request would have to wait for another one of this instance. */
  #isTakenHere(mode: LockMode): boolean {
    if (this.waiting.size >= WAITING_ENTRIES_MAX || this.#holders.size + this.waiting.size >= ENTRIES_MAX) return true;
    const excludes = (other: QueuedRequest): boolean => mode === 'exclusive' || other.mode === 'exclusive';
    // All holders have one mode.
    for (const [holder, { task }] of this.#holders) {
      if (!excludes(holder)) break;
      if (task.check()) return true;
    }
    return [...this.waiting].some(excludes);
  }

  #isHeldHere({ znode }: LockEntry): boolean {
    return [...this.#holders.values()].some(({ entry }) => entry.znode === znode && entry.client === this.#client);
  }

  get #isEmpty(): boolean {
    return !this.#isInRound && this.waiting.size === 0 && this.#holders.size === 0;
  }

  #endIfEmpty(): boolean {
    if (this.#hasEnded || !this.#isEmpty) return this.#hasEnded;
    if (this.#client !== undefined) this.#directory.remove(this.#client);
    this.#end();
    return true;
  }

  #end(): void {
    this.#hasEnded = true;
    this.#watches?.clear();
    this.#announceRoundEnd();
    this.#owner.onEmpty();
  }

  #announceRoundEnd(): void {
    for (const resolve of this.#onRoundEnd?.splice(0) ?? []) resolve();
  }
}
