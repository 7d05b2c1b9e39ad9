/** The members of a group, kept up to date. */

import {
  type CallOptions,
  type Client,
  EventStream,
  inBatches,
  isFinal,
  Listeners,
  type PersistentWatch,
  unlessAborted,
  type WatchEvent,
} from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';
import {
  baseNameOf,
  checkFunction,
  isZooKeeperError,
  joinPath,
  parentOf,
  TextMap,
  TextSet,
  ZooKeeperError,
  type Zxid,
} from '@quorate/protocol/internal';
import { quietly } from '../parts/clean-up.js';
import { deriveSignal } from '../parts/derived-signal.js';
import { catchUp, persevere } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import { childrenOf } from '../parts/znodes.js';
import { ById } from './by-id.js';

/** A member of a group, as others see it. */
export interface MemberInfo {
  /** The name that the member has given itself. */
  readonly id: string;
  readonly data: Uint8Array;
  /** The txn by which the member joined. Of two members with the same id, the later one counts. */
  readonly joined: Zxid;
  /** The txn that wrote the member's data. */
  readonly changed: Zxid;
}

/**
 * A change of the group. `MISSED` means that the loop was too slow and that changes are left out:
 * look at `members`.
 */
export type GroupChange = { readonly type: 'JOINED' | 'LEFT' | 'CHANGED'; readonly member: MemberInfo } | { readonly type: 'MISSED' };

type MemberChange = Exclude<GroupChange, { readonly type: 'MISSED' }>;

/** The number of changes that a loop may lag behind. */
const CHANGES_KEPT_MAX = 1024;

/** The most reads that a view has under way. */
const READS_MAX = 1_000;

/** The beginning of a member's znode name, before the id. A protected create adds it. */
const PREFIX = /^_c_[0-9a-f]{32}-/;

/**
 * The members of a group. One recursive watch keeps them up to date, so a change costs each view
 * one event and one read.
 *
 * Invariant: what is read later is newer, so `members` goes back only if the servers do.
 */
export class GroupView implements AsyncDisposable {
  readonly path: string;
  readonly #client: Client;
  readonly #changes = new EventStream<GroupChange>(CHANGES_KEPT_MAX, () => ({ type: 'MISSED' }));
  readonly #listeners: Listeners<[ids: readonly string[]]>;
  /** The names of the members' znodes. */
  readonly #names = new TextSet();
  /** The znodes of each id, by name. A member that joins again has two for a while. */
  readonly #znodes = new TextMap<Map<string, MemberInfo>>();
  /** The members. Of several znodes with the same id, the newest counts. */
  readonly #members = new ById<MemberInfo>();
  /** The names of the znodes that must be read again. */
  readonly #dirty = new TextSet();
  /** True if the directory must be read again, and every znode in it. */
  #allDirty = true;
  /**
   * True while `#readDirty` runs, and before the first read. It is cleared in the turn that finds
   * nothing left to read. An event in a later turn would otherwise start no read.
   */
  #isReading = true;
  /** True once `open` has read the group. */
  #isOpen = false;
  #watch: PersistentWatch | undefined;
  readonly #controller = deriveSignal();
  #unsubscribe: () => void = () => {};

  private constructor(client: Client, path: string) {
    this.#client = client;
    this.path = path;
    this.#listeners = new Listeners(client.clock);
  }

  /** @internal */
  static async open(client: Client, path: string, options: CallOptions | undefined): Promise<GroupView> {
    const view = new GroupView(client, path);
    try {
      await view.#start(options);
      return view;
    } catch (error) {
      await view[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** The members, by ascending id. */
  get members(): readonly MemberInfo[] {
    return this.#members.list();
  }

  /** @internal */
  member(id: string): MemberInfo | undefined {
    return this.#members.get(id);
  }

  /**
   * The changes from the beginning of the loop on, until the view is disposed of or the session
   * ends. If the view fails, the loop throws the reason of `ended`.
   */
  get changes(): AsyncIterable<GroupChange> {
    return this.#changes;
  }

  /**
   * A signal that aborts when the view is not kept up to date any more: it was disposed of, the
   * session has ended, or it has failed.
   */
  get ended(): AbortSignal {
    return this.#controller.signal;
  }

  /** Calls `listener` after changes, until the returned function is called. */
  onChange(listener: () => void): () => void {
    checkFunction('listener', listener);
    return this.#listeners.add(() => listener());
  }

  /** @internal Does what `onChange` does, and names the ids that have changed. */
  onChangedIds(listener: (ids: readonly string[]) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Ends the view. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#endView(undefined);
    // If the server cannot be told, it forgets the watch together with the connection.
    if (this.#watch !== undefined) await quietly(this.#client, this.#watch.remove());
  }

  async #start(options: CallOptions | undefined): Promise<void> {
    this.#unsubscribe = this.#client.onState((state) => {
      if (isFinal(state))
        this.#endView(new ZooKeeperError('SESSION_EXPIRED', `the client is ${state}: nothing more is heard of ${this.path}`));
    });
    const watch = (event: WatchEvent): void => this.#onEvent(event);
    const add = (): Promise<PersistentWatch> => this.#client.addWatch(this.path, { recursive: true, watch, ...options });
    this.#watch = await persevere(this.#client, add, options);
    // Every member that joined before the call must be in the view.
    await catchUp(this.#client, this.path, options);
    await unlessAborted(this.#readDirty(), options);
    this.#isOpen = true;
  }

  #onEvent({ type, path }: WatchEvent): void {
    if (type === 'PERSISTENT_WATCH_REMOVED')
      return this.#fail(new RecipeError('LOST', `the watch of the view of ${this.path} was removed by removeWatches`));
    // The directory was created or deleted, or events were missed: EVENTS_MISSED has the path of
    // the watch.
    if (path === this.path) this.#allDirty = true;
    else if (parentOf(path) === this.path) this.#dirty.add(baseNameOf(path));
    if (!this.#isReading) this.#readDirty().catch((error) => this.#fail(error));
  }

  async #readDirty(): Promise<void> {
    const options = { signal: this.ended };
    this.#isReading = true;
    while (this.#allDirty || this.#dirty.size > 0) {
      if (this.#allDirty) {
        this.#allDirty = false;
        const { names } = await childrenOf(this.#client, this.path, options);
        for (const name of [...names, ...this.#names]) this.#dirty.add(name);
      }
      const names = [...this.#dirty];
      this.#dirty.clear();
      const members = await inBatches(names, (name) => this.#readMember(name, options), READS_MAX);
      for (const [index, name] of names.entries()) this.#setZnode(name, members[index]);
      this.#updateMembers([...new Set(names.map(idOf))].sort());
    }
    this.#isReading = false;
  }

  async #readMember(name: string, options: CallOptions): Promise<MemberInfo | undefined> {
    const path = joinPath(this.path, name);
    try {
      const { data, stat } = await persevere(this.#client, () => this.#client.getData(path, options), options);
      // The directory of another group or recipe is no member.
      if (stat.ephemeralOwner === 0n && data.length === 0 && !PREFIX.test(name)) return undefined;
      return { id: idOf(name), data, joined: stat.czxid, changed: stat.mzxid };
    } catch (error) {
      if (isZooKeeperError(error, 'NO_NODE')) return undefined;
      if (!this.#isOpen || !isZooKeeperError(error, 'NO_AUTH')) throw error;
      logTo(
        this.#client.logger,
        'warn',
        { path, code: error.code },
        `the view of ${this.path} leaves out ${path}, which its client may not read`,
      );
      return undefined;
    }
  }

  #setZnode(name: string, member: MemberInfo | undefined): void {
    const id = idOf(name);
    const znodes = this.#znodes.get(id) ?? new Map<string, MemberInfo>();
    if (member === undefined) {
      this.#names.delete(name);
      znodes.delete(name);
    } else {
      this.#names.add(name);
      znodes.set(name, member);
    }
    if (znodes.size === 0) this.#znodes.delete(id);
    else this.#znodes.set(id, znodes);
  }

  /** Works out the members with these ids, and reports how they differ from those before. */
  #updateMembers(ids: readonly string[]): void {
    const left: MemberChange[] = [];
    const others: MemberChange[] = [];
    for (const id of ids) {
      const [old, member] = [this.#members.get(id), newestOf(this.#znodes.get(id)?.values() ?? [])];
      this.#members.set(id, member);
      if (old !== undefined && old.joined !== member?.joined) left.push({ type: 'LEFT', member: old });
      if (member === undefined) continue;
      if (old?.joined !== member.joined) others.push({ type: 'JOINED', member });
      else if (old.changed !== member.changed) others.push({ type: 'CHANGED', member });
    }
    const changes = [...left, ...others];
    for (const change of changes) this.#changes.push(change);
    if (changes.length > 0) this.#listeners.callAll([...new Set(changes.map(({ member }) => member.id))]);
  }

  /** Ends the view by an error that no caller may be waiting for. */
  #fail(error: unknown): void {
    if (this.ended.aborted || isZooKeeperError(error, 'SESSION_EXPIRED')) return this.#endView(error);
    this.#changes.fail(error);
    this.#endView(error);
    void this.#watch?.remove();
    logTo(this.#client.logger, 'error', { path: this.path, err: error }, `the view of ${this.path} has stopped following`);
  }

  #endView(reason: unknown): void {
    if (this.ended.aborted) return;
    this.#unsubscribe();
    this.#controller.abort(reason ?? new RecipeError('DISPOSED', `the view of ${this.path} was disposed of`));
    this.#changes.end();
  }
}

/** Returns the id of the member that has a znode of this name. */
export function idOf(name: string): string {
  return name.replace(PREFIX, '');
}

function newestOf(members: Iterable<MemberInfo>): MemberInfo | undefined {
  let newest: MemberInfo | undefined;
  for (const member of members) if (member.joined > (newest?.joined ?? 0)) newest = member;
  return newest;
}
