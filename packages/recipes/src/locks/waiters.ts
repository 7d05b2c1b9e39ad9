/**
 * The places of one client in one line. They share their listings, so that the work of a waiter
 * does not grow with the line.
 *
 * Nobody can join before a place. So a listing that shows a place shows all that it must ever wait
 * for, and it is enough to learn who of them has left. A place holds only if
 * - a listing of the present connection has shown it,
 * - replies have shown that each obstacle in that listing is gone, and
 * - it still existed at the last of these replies.
 *
 * An event only wakes a waiter, and proves nothing. Its txn may have removed the waiter's place
 * too, and that event may still be under way.
 */
import { type CallOptions, type Client, throwIfAborted, unlessAborted } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import type { LockMode } from '../formats/lock-entries.js';
import { persevere } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import { untilGone } from '../parts/znode-waits.js';
import { deleteEphemeral, NAMES_PER_REQUEST } from '../parts/znodes.js';
import type { LineView, Member, OwnMember } from './line-view.js';

/** The members before a place at one moment. */
export interface Ahead {
  /** The result of `LineView.endsBefore`. */
  readonly members: readonly Member<string>[];
  readonly count: number;
  readonly view: LineView;
}

interface Standing {
  /** The deletion of the znode, once it has begun. */
  leaving?: Promise<void>;
  /** The signal of the connection on which the znode has a watch that has not fired. */
  watchedOn?: AbortSignal | undefined;
}

export class Waiters {
  readonly #client: Client;
  readonly #directory: string;
  readonly #read: () => Promise<LineView>;
  /** The places of this client by their names. */
  readonly #own = new Map<string, Standing>();
  #latest: LineView | undefined;
  /** Resolves when the last listing that was sent has ended, in whichever way. */
  #running: Promise<void> | undefined;
  /** The listing that is sent after that. */
  #next: Promise<LineView> | undefined;
  /** The number of requests for single members that are under way. One listing could serve all. */
  #asking = 0;

  /** @param read lists the line. */
  constructor(client: Client, directory: string, read: () => Promise<LineView>) {
    this.#client = client;
    this.#directory = directory;
    this.#read = read;
  }

  /** The last listing, if it is of the present connection. */
  get view(): LineView | undefined {
    return this.#latest?.isValid === true ? this.#latest : undefined;
  }

  add(place: OwnMember): void {
    this.#own.set(place.name, {});
    this.view?.add(place);
  }

  /** Deletes the znode of a place. */
  leave(place: OwnMember): Promise<void> {
    const leaving = deleteEphemeral(this.#client, place.path)
      .then(() => this.view?.remove(place))
      .finally(() => this.#own.delete(place.name));
    this.#standingOf(place).leaving = leaving;
    return leaving;
  }

  /** Returns true if a new place is unlikely to get by with the listings of the others. */
  needsListing(mode: LockMode): boolean {
    return this.#running === undefined && !this.#isOwn(this.view?.obstacleBefore(Number.POSITIVE_INFINITY, mode));
  }

  /** Sends a listing at once. Nobody has to await it. */
  listNow(): Promise<LineView> {
    // A lack of memory must not refuse it: the waiters free theirs only when the line moves.
    const listing = this.#client.asOwn(this.#read).then((view) => (this.#latest = view));
    const end = (): void => {
      if (this.#running === running) this.#running = undefined;
    };
    const running = listing.then(end, end);
    this.#running = running;
    return listing;
  }

  /** Returns a listing that is sent after this call. A signal ends only the wait of its caller. */
  list(options: CallOptions | undefined): Promise<LineView> {
    const share = (): Promise<LineView> => {
      throwIfAborted(options?.signal);
      this.#next ??= Promise.resolve(this.#running).then(() => {
        this.#next = undefined;
        return this.listNow();
      });
      return unlessAborted(this.#next, options);
    };
    return persevere(this.#client, share, options);
  }

  /** Returns what is known without a request, if the place must wait for another of this client. */
  behindOwn(place: OwnMember): Ahead | undefined {
    const view = this.view;
    return view !== undefined && this.#isOwn(view.obstacleBefore(place.number, place.mode)) ? aheadOf(place, view) : undefined;
  }

  /**
   * Returns what stands before a place that was just taken.
   *
   * @throws RecipeError LOST if the place does not exist any more.
   */
  async look(place: OwnMember, options: CallOptions): Promise<Ahead> {
    if (this.#running !== undefined && this.view?.lists(place) !== true) await unlessAborted(this.#running, options);
    const view = this.view;
    return view?.lists(place) === true ? aheadOf(place, view) : this.#listFor(place, options);
  }

  /** Waits until an obstacle is gone, and returns what is left. It throws as `look`. */
  async lookAfter(obstacle: Member<string>, place: OwnMember, options: CallOptions): Promise<Ahead> {
    const other = this.#own.get(obstacle.name);
    if (other !== undefined) this.#watch(place);
    await untilGone(this.#client, joinPath(this.#directory, obstacle.name), options);
    // The reply follows the event at once.
    if (other?.leaving !== undefined) await unlessAborted(Promise.allSettled([other.leaving]), options);
    const view = this.view;
    if (view === undefined) return this.#listFor(place, options);
    const nearest = view.obstacleBefore(place.number, place.mode);
    if (this.#isOwn(nearest) && nearest?.name !== obstacle.name) return aheadOf(place, view);
    if (!view.lists(place)) return this.#listFor(place, options);
    if (nearest === undefined && other?.leaving !== undefined && this.#standingOf(place).watchedOn?.aborted === false)
      return aheadOf(place, view);
    return (await this.#askForEach(view, place, obstacle, options)) ?? this.#listFor(place, options);
  }

  /**
   * Asks whether the place exists, and each obstacle back to one of this client. Returns undefined
   * if a listing is cheaper, or has to explain a failure.
   */
  async #askForEach(view: LineView, place: OwnMember, gone: Member<string>, { signal }: CallOptions): Promise<Ahead | undefined> {
    const requestsMax = view.countBefore(Number.POSITIVE_INFINITY) / NAMES_PER_REQUEST - this.#asking;
    const asked: Member<string>[] = [];
    for (let member: Member<string> | undefined = place; member !== undefined; member = view.obstacleBefore(member.number, place.mode)) {
      if (member !== place && member.name !== gone.name && this.#isOwn(member)) break;
      if (asked.push(member) > requestsMax) return undefined;
    }
    // The place is asked for last.
    const asking = asked.reverse().map(({ name }) => this.#client.exists(joinPath(this.#directory, name), { signal, retry: false }));
    this.#asking += asking.length;
    const stats = await Promise.all(asking).catch(() => undefined);
    this.#asking -= asking.length;
    if (stats?.at(-1) === undefined || !view.isValid) return undefined;
    for (const [index, member] of asked.entries()) if (stats[index] === undefined) view.remove(member);
    return aheadOf(place, view);
  }

  async #listFor(place: OwnMember, options: CallOptions): Promise<Ahead> {
    const view = await this.list(options);
    if (!view.lists(place)) throw removedError(place);
    return aheadOf(place, view);
  }

  /**
   * Watches a place, so that any later reply shows that it still exists. The deletion of the place
   * ends the watch.
   */
  #watch(place: OwnMember): void {
    const standing = this.#standingOf(place);
    if (standing.watchedOn?.aborted === false) return;
    const connection = this.#client.connectionSignal;
    let hasFired = false;
    const watch = (): void => {
      hasFired = true;
      standing.watchedOn = undefined;
    };
    this.#client.getData(place.path, { watch, retry: false }).then(
      () => {
        if (!hasFired) standing.watchedOn = connection;
      },
      // Without the watch, the waiter asks for its place.
      () => {},
    );
  }

  #isOwn(member: Member<string> | undefined): boolean {
    return member !== undefined && this.#own.has(member.name);
  }

  #standingOf(place: OwnMember): Standing {
    return this.#own.get(place.name) ?? {};
  }
}

export function removedError({ path }: OwnMember): RecipeError {
  return new RecipeError('LOST', `${path} was removed by somebody else`);
}

function aheadOf({ number }: OwnMember, view: LineView): Ahead {
  return { members: view.endsBefore(number), count: view.countBefore(number), view };
}
