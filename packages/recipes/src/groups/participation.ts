/** One stay of a member in a group that divides partitions: it joins, and follows its share. */
import { abortReason, type CallOptions, type Client, forwardAbort, throwIfAborted, untilAborted, waitFor } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { encodeOwnerRecord, JOINING, MEMBERS } from '../formats/partition-records.js';
import { Lock } from '../locks/lock.js';
import { catchUp, standAgain } from '../parts/persevere.js';
import { isRecipeError, RecipeError } from '../parts/recipe-error.js';
import { type Steps, stepByStep } from '../parts/steps.js';
import { untilGone } from '../parts/znode-waits.js';
import type { GroupView } from './group-view.js';
import { ListInUse } from './list-in-use.js';
import { type Joined, Membership } from './membership.js';
import { type ClaimOptions, OVERDUE_MS, PartitionClaim } from './partition-claim.js';
import { type Share, shareOf } from './partition-shares.js';
import { Roster } from './roster.js';
import { vacantId } from './vacant-id.js';

const BEGINS_ANEW = 'begins anew, because the last member with another list has left';

export interface ParticipationOptions extends ClaimOptions {
  /** Undefined if the member chooses its id. */
  readonly id: string | undefined;
  /** The JSON that the member publishes; its id if undefined. */
  readonly data: unknown;
  readonly rebalanceDelayMs: number;
  /** True if the application has called `partitionOf` before this stay. */
  readonly usesKeys?: boolean;
}

export class Participation {
  /** The warning of a member that has waited too long for its turn to join, while it waits. */
  joinWarning: string | undefined;
  readonly #options: ParticipationOptions;
  readonly #listInUse: ListInUse;
  readonly #stop = new AbortController();
  /** The end of all work, once other members no longer see the list that it uses. */
  readonly #unsafe = new AbortController();
  /** The partitions that this member has or waits for, each with the end of its claim. */
  readonly #claims = new Map<string, { readonly claim: PartitionClaim; readonly ended: Promise<void> }>();
  #share: ReadonlySet<string> = new Set();
  #failure: { readonly error: unknown } | undefined;
  #hasWarned = { differing: false, unlisted: false };
  /** True once `partitionOf` has been called. Without keys, no work needs a restart. */
  #usesKeys: boolean;
  /** The function that makes `#followGroup` look again. */
  #onChange = (): void => {};

  constructor(options: ParticipationOptions) {
    this.#options = options;
    this.#usesKeys = options.usesKeys ?? false;
    this.#listInUse = new ListInUse(options.client, options.list, options.acl, () => this.#onChange());
  }

  /** Does what `Partitioner.partitionOf` does. */
  partitionOf(key: string): string {
    if (!this.#usesKeys) this.#onChange();
    this.#usesKeys = true;
    return this.#listInUse.partitionOf(key);
  }

  get claims(): PartitionClaim[] {
    return Array.from(this.#claims.values(), ({ claim }) => claim);
  }

  /** Does what `Partitioner.run` does. */
  async run(signal: AbortSignal | undefined): Promise<void> {
    const { client, list, acl } = this.#options;
    const membership = new Membership(client, joinPath(list.path, MEMBERS), { acl });
    try {
      await using view = await membership.view({ signal });
      await using joined = await this.#join(membership, { signal });
      await this.#listInUse.use(String(joined.fencingToken), { signal }, (published) => this.#takePart(view, joined, published, signal));
    } catch (error) {
      if (signal?.aborted !== true || error !== abortReason(signal)) throw error;
    }
  }

  async #join(membership: Membership, options: CallOptions): Promise<Joined> {
    const { client, list, id, rebalanceDelayMs } = this.#options;
    const joining = { data: list.record, ...options };
    if (id !== undefined) return membership.join(id, joining);
    const untilMs = client.clock.now() + rebalanceDelayMs;
    await using _ = await this.#turnToJoin(options);
    return await membership.join(await vacantId(client, list, untilMs, options), joining);
  }

  /** Takes the lock under which a member chooses its id, and warns if that takes too long. */
  async #turnToJoin(options: CallOptions): Promise<AsyncDisposable> {
    const { client, list, acl, rebalanceDelayMs, log } = this.#options;
    const path = joinPath(list.path, JOINING);
    const lock = new Lock(client, path, { acl });
    const waitMs = rebalanceDelayMs + OVERDUE_MS;
    const warn = (): void => {
      const fact = `this member has waited for the lock ${path} for over ${waitMs} ms, and owns no partition until it gets it`;
      this.joinWarning = `${fact}: see whether its holder is stuck, or has a greater rebalanceDelayMs`;
      log('warn', { path: list.path }, this.joinWarning);
    };
    const timer = waitMs < Infinity ? client.clock.setTimer(waitMs, warn) : undefined;
    try {
      return await standAgain(client, () => lock.acquire(options), options);
    } finally {
      timer?.cancel();
      this.joinWarning = undefined;
    }
  }

  async #takePart(view: GroupView, joined: Joined, published: Joined, signal: AbortSignal | undefined): Promise<never> {
    const { client, list, log, data = joined.id } = this.#options;
    const stop = this.#stop;
    const record = encodeOwnerRecord({ id: joined.id, data });
    const unfollow = forwardAbort(stop, signal, view.ended);
    // The view may never show this member if its znode goes at once.
    whenRemoved(client, joined.path, stop.signal, () => stop.abort(lostError(joined)));
    // The list must also stay while the work drains.
    const drained = new AbortController();
    whenRemoved(client, published.path, drained.signal, () => {
      const error = new RecipeError('LOST', `${published.path} was removed`);
      stop.abort(error);
      this.#unsafe.abort(error);
    });
    await this.#followGroup(view, joined, record).catch((error) => stop.abort(error));
    // The error is thrown only after all work has ended, which may take any time.
    const { reason } = stop.signal;
    if (isRecipeError(reason, 'LOST') && reason !== signal?.reason)
      log(
        'warn',
        { path: list.path },
        `${reason.message}, so this member gives up its partitions: it can join again when their work has ended`,
      );
    // While the work ends, the other members can already stand in line for the partitions.
    joined.release().catch(() => {});
    await stepByStep(client.clock, this.#moveTo(new Set(), record));
    await Promise.all(Array.from(this.#claims.values(), ({ ended }) => ended));
    drained.abort();
    unfollow();
    throw this.#failure === undefined ? stop.signal.reason : this.#failure.error;
  }

  /** Works out the share after each change of the group, until that fails or is stopped. */
  async #followGroup(view: GroupView, joined: Joined, record: string): Promise<never> {
    const { client, list, rebalanceDelayMs } = this.#options;
    const { clock } = client;
    const { signal } = this.#stop;
    const roster = new Roster(rebalanceDelayMs);
    let isSeen = false;
    let isStale = false;
    let wake = (): void => {};
    this.#onChange = () => {
      isStale = true;
      wake();
    };
    // The listener ends with the view.
    view.onChange(this.#onChange);
    for (;;) {
      throwIfAborted(signal);
      isStale = false;
      // The view may never show this member if another one has taken its id at once.
      const shown = view.member(joined.id)?.joined ?? 0;
      const isMember = shown === joined.fencingToken;
      if (shown > joined.fencingToken || (isSeen && !isMember)) throw lostError(joined);
      isSeen ||= isMember;
      if (this.#usesKeys && this.#listInUse.isOutlived) await this.#beginAnew();
      const { members, untilMs } = roster.update(view.members, clock.now());
      if (isMember) {
        const share = await stepByStep(clock, shareOf(joined.id, list.names, members));
        this.#warnOfLists(share);
        await stepByStep(clock, this.#moveTo(share.partitions, record));
      }
      if (isStale) continue;
      await waitFor<void>(signal, (resolve) => {
        wake = resolve;
        const timer = untilMs < Infinity ? clock.setTimer(Math.max(0, untilMs - clock.now()), resolve) : undefined;
        return () => timer?.cancel();
      });
    }
  }

  /** Gives up and claims partitions. Each is a step, because it runs the application's code. */
  *#moveTo(share: ReadonlySet<string>, record: string): Steps<void> {
    this.#share = share;
    for (const { claim } of this.#claims.values()) if (!share.has(claim.partition)) yield claim.release();
    for (const partition of share) if (!this.#claims.has(partition)) yield this.#claim(partition, record);
  }

  /** Ends all work, and accepts all keys. Work that began in between would not load those. */
  async #beginAnew(): Promise<void> {
    const { client, list, log } = this.#options;
    const { signal } = this.#stop;
    log('info', { path: list.path }, `the work on ${list.path} ${BEGINS_ANEW}`);
    for (const work of await stepByStep(client.clock, this.#releaseAll())) await untilAborted(work, signal);
    throwIfAborted(signal);
    this.#listInUse.acceptKeys();
  }

  /** Also gives up the claims that wait, whose tokens are old too. Returns the work's signals. */
  *#releaseAll(): Steps<AbortSignal[]> {
    this.#share = new Set();
    const signals: AbortSignal[] = [];
    for (const claim of this.claims) {
      if (claim.owned !== undefined) signals.push(claim.owned.signal);
      yield claim.release(BEGINS_ANEW);
    }
    return signals;
  }

  #claim(partition: string, record: string): void {
    const stop = this.#stop;
    if (stop.signal.aborted) return;
    const claim = new PartitionClaim(partition, this.#options, this.#unsafe.signal);
    const ended = claim
      .run(record)
      .catch((error) => {
        if (!stop.signal.aborted) this.#failure = { error };
        stop.abort();
      })
      .then(() => {
        this.#claims.delete(partition);
        // The partition may have come back while its work ended.
        if (this.#share.has(partition)) this.#claim(partition, record);
      });
    this.#claims.set(partition, { claim, ended });
  }

  /** Warns when the lists begin to differ, or to be unknown. */
  #warnOfLists({ differing, unlisted }: Share): void {
    const { list, log } = this.#options;
    const { path } = list;
    if (differing.length > 0 && !this.#hasWarned.differing) {
      const fact = `the member ${differing[0]} of ${path} lists other partitions than this one, so partitionOf of the later one refuses some keys`;
      log('warn', { path, members: differing }, `${fact}: give all members the same list`);
    }
    if (unlisted.length > 0 && !this.#hasWarned.unlisted) {
      const fact = `the member ${unlisted[0]} of ${path} publishes no list of partitions, and if its list differs, some get no owner`;
      log('warn', { path, members: unlisted }, `${fact}: run this release of Quorate in all members before you change the list`);
    }
    this.#hasWarned = { differing: differing.length > 0, unlisted: unlisted.length > 0 };
  }
}

/** Calls a function when a znode has gone, unless the signal aborts or the session ends first. */
function whenRemoved(client: Client, path: string, signal: AbortSignal, onRemoved: () => void): void {
  untilGone(client, path, { signal })
    .then(() => catchUp(client, path, { signal }))
    .then(onRemoved, () => {});
}

function lostError({ path, id }: Joined): RecipeError {
  return new RecipeError('LOST', `${path} was removed, or another member has the id ${id}`);
}
