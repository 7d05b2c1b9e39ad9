/** The client of a ZooKeeper ensemble: the API that most programs use. */
import {
  type Acl,
  type CreateRequest,
  type CreateTtlRequest,
  checkBoolean,
  checkFunction,
  checkString,
  ErrorCode,
  type GetChildrenPageResponse,
  type Id,
  NO_ZXID,
  OpCode,
  parentOf,
  type Stat,
  type Zxid,
} from '@quorate/protocol/internal';
import {
  type AddWatchOptions,
  type CallOptions,
  type CreateCallOptions,
  type CreateOptions,
  checkPath,
  checkWatch,
  type Data,
  isProtected,
  ownBytes,
  type RemoveWatchesOptions,
  signalOf,
  takes,
  type VersionOptions,
  type WatcherTypeOptions,
  type WatchOptions,
} from './calls/arguments.js';
import { ConfigCall, type ConfigChange, reconfigRequest, type StoredConfig } from './calls/config-calls.js';
import { retryAfterNoNode } from './calls/expected-errors.js';
import { type MultiResults, multiRequest, multiResults, type Operation } from './calls/multi.js';
import { type MultiReadResults, multiReadRequest, multiReadResults, type ReadOperation } from './calls/multi-read.js';
import { LenientCall, type Select } from './calls/promise-call.js';
import { type QuotaRoom, readQuotaRoom } from './calls/quota-room.js';
import type { ZnodeData } from './calls/readable.js';
import {
  createRequest,
  deleteRequest,
  getChildrenPageRequest,
  getEphemeralsRequest,
  setAclRequest,
  setDataRequest,
} from './calls/requests.js';
import * as select from './calls/results.js';
import { Transaction } from './calls/transaction.js';
import type { Watcher } from './calls/watcher.js';
import { CLIENT_OPTION_NAMES, type ClientOptions, connectTimeoutOf } from './client-options.js';
import { configPath } from './connection/chroot.js';
import { notConnectedError, withCallersLine } from './connection/failure-reasons.js';
import { type ChangesItem, type ChangesOptions, followChanges } from './high-level/changes.js';
import { Detour } from './high-level/detour.js';
import { follow, followedChildren, followedData, followedStat } from './high-level/follow.js';
import { type Created, ProtectedCreate } from './high-level/protected-create.js';
import { ProtectedSearch } from './high-level/protected-search.js';
import type { StandardSchema } from './high-level/standard-schema.js';
import { createPath, deleteSubtree } from './high-level/subtrees.js';
import { type Codec, jsonCodec, TypedValue } from './high-level/typed-value.js';
import { CatchUp } from './persistent-watches/catch-up.js';
import type { PersistentWatch } from './persistent-watches/persistent-watch.js';
import { SessionHolder } from './session-holder.js';
import { Rivals } from './waiting/rivals.js';
import { withDeadline } from './waiting/timers.js';

/**
 * A client of a ZooKeeper ensemble: one session, over one connection at a time.
 *
 * Calls may be made at any time. They are sent in the order in which they were made, and wait while
 * no server is connected. Every call may reject with a `ZooKeeperError` that has one of these
 * codes, or one that its own description names:
 * - `CONNECTION_LOSS`: the connection ended before the answer came. `cause` says how it ended. A
 *   write may have been done or not. The session lives on. Reads are retried first, as the option
 *   `retry` says.
 * - `SESSION_EXPIRED`: the session or the client has ended permanently. Nothing was done,
 *   unless the message says that the call was sent before.
 * - `AUTH_FAILED`: a server has refused the credentials of `addAuth`, or the login by SASL has
 *   failed. Nothing was done.
 * - `BAD_ARGUMENTS`: a path, version or size breaks a rule that the message names.
 * - `NO_AUTH`: the ACL forbids it.
 * - `THROTTLED_OP`: too many calls are waiting (`callsMax`, `callBytesMax`), or the server has too
 *   much to do. Nothing was done.
 *
 * @example
 * const mode = CreateMode.PERSISTENT_SEQUENTIAL;
 * const { path } = await client.create('/jobs/job-', 'payload', { mode });
 * const watch = (event) => console.log(event.type, event.path);
 * const { data, stat } = await client.getData(path, { watch });
 * await client.setData(path, 'other', { version: stat.version });
 */
export class Client extends SessionHolder {
  readonly #protectedSearch = new ProtectedSearch(this);
  readonly #rivals = new Rivals(this);
  readonly #detour = new Detour(this, Client.connect);

  /**
   * Makes a client and waits until it is connected. If that takes longer than `connectTimeoutMs`,
   * or if `signal` aborts, the client ends and the call rejects.
   *
   * @throws TypeError if an option breaks the rule in its description.
   * @throws ZooKeeperError CONNECTION_LOSS if no server has accepted the client in time. The
   * message says how the attempt at each server has failed.
   * @throws ZooKeeperError AUTH_FAILED if the login by SASL fails.
   * @throws ZooKeeperError SESSION_EXPIRED if the session of the option `session` does not exist
   * any more.
   * @throws the reason of the signal. If the platform made that reason, its `cause` says why there
   * was no connection.
   */
  static async connect(options: ClientOptions & CallOptions): Promise<Client> {
    const signal = signalOf(options, { call: 'a client', options: CLIENT_OPTION_NAMES });
    const { connectTimeoutMs = signal === undefined ? connectTimeoutOf(options.connector) : Infinity } = options;
    const onSlowServer = options.connector?.onSlowServer;
    const client = new Client({ ...options, connectTimeoutMs: onSlowServer === undefined ? connectTimeoutMs : Infinity });
    const { machine } = client.dispatch;
    const connected = (limit?: AbortSignal): Promise<void> => client.connected({ signal: limit });
    for (let rounds = 1; ; rounds++) {
      let isLate = false;
      const reason = (): Error => {
        isLate = true;
        return notConnectedError(rounds * connectTimeoutMs, machine.attemptFailures);
      };
      try {
        if (connectTimeoutMs === Infinity) await connected(signal);
        else await withDeadline({ clock: client.clock, ms: connectTimeoutMs, signal, reason }, connected);
        return client;
      } catch (error) {
        if (!isLate || onSlowServer === undefined || machine.attemptFailures.length > 0) {
          machine.abandon();
          throw withCallersLine(error);
        }
        if (rounds === 1) onSlowServer();
      }
    }
  }

  /**
   * Creates a znode. The path of a sequential znode is returned with its number.
   *
   * A container (`mode: CreateMode.CONTAINER`) is deleted by the servers when its last child is
   * gone. A znode with `ttlMs` is deleted when it has had no children and no change for that time.
   *
   * With `protected`, the create is retried if the connection is lost. It rejects with
   * CONNECTION_LOSS only if the client cannot list the children of the parent. If it rejects with
   * SESSION_EXPIRED, a znode that is not ephemeral may have been created.
   *
   * @throws ZooKeeperError NODE_EXISTS if there is a znode at the path.
   * @throws ZooKeeperError NO_NODE if the parent does not exist.
   * @throws ZooKeeperError NO_CHILDREN_FOR_EPHEMERALS if the parent is ephemeral.
   * @throws ZooKeeperError INVALID_ACL, also for a digest id that has no hash: see `digestId`.
   */
  create(path: string, data?: Data, options?: CreateCallOptions): Promise<Created> {
    return attempt(() => {
      const request = createRequest(path, data, options);
      const create = isProtected(options)
        ? () => this.#createProtected(request, options)
        : () => this.dispatch.call(request, select.created, options);
      if (!checkBoolean('parents', options?.parents ?? false)) return create();
      return retryAfterNoNode(create, () => createPath(this, parentOf(path), options?.acl, commonOptions(options)));
    });
  }

  /**
   * Creates the znode at a path and its parents, unless they exist. The new znodes have no data.
   * Other clients may create the same znodes at the same time. A path that exists needs no rights.
   *
   * @param options `acl` is the ACL of each znode that is created.
   */
  ensurePath(path: string, options?: CallOptions & Pick<CreateOptions, 'acl'>): Promise<void> {
    return attempt(() => {
      checkPath(path);
      signalOf(options, takes('ensurePath', 'acl'));
      return createPath(this, path, options?.acl, commonOptions(options));
    });
  }

  /**
   * Deletes a znode and everything below it, by many separate deletions. Resolves when there is no
   * znode at the path. Znodes that others create there meanwhile are deleted too.
   */
  deleteSubtree(path: string, options?: CallOptions): Promise<void> {
    return attempt(() => {
      checkPath(path);
      signalOf(options, takes('deleteSubtree'));
      return deleteSubtree(this, path, commonOptions(options));
    });
  }

  /**
   * Deletes a znode that has no children.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path.
   * @throws ZooKeeperError BAD_VERSION if the znode has another version.
   * @throws ZooKeeperError NOT_EMPTY if the znode has children.
   */
  delete(path: string, options?: VersionOptions): Promise<void> {
    return attempt(() => this.dispatch.call(deleteRequest(path, options?.version), select.nothing, options));
  }

  /**
   * Returns the Stat of a znode, or undefined if there is no znode. In that case `watch` is called
   * when the znode is created.
   */
  exists(path: string, options?: WatchOptions): Promise<Stat | undefined> {
    return attempt(() => {
      const request = this.#readRequest(OpCode.exists, path, options);
      const call = new LenientCall<Stat | undefined>(request, options?.watch, select.stat, ErrorCode.NO_NODE, () => undefined);
      return this.dispatch.submit(call, options);
    });
  }

  /**
   * Returns the data and the Stat of a znode. The data belong to the caller. They are empty if the
   * znode has none. `data.toString()` returns them as text.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path. `watch` is not registered
   * then.
   */
  getData(path: string, options?: WatchOptions): Promise<{ data: ZnodeData; stat: Stat }> {
    return attempt(() => this.dispatch.call(this.#readRequest(OpCode.getData, path, options), select.data, options, options?.watch));
  }

  /**
   * Replaces the data of a znode.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path.
   * @throws ZooKeeperError BAD_VERSION if the znode has another version.
   */
  setData(path: string, data: Data, options?: VersionOptions): Promise<Stat> {
    return attempt(() => this.dispatch.call(setDataRequest(path, data, options?.version), select.stat, options));
  }

  /** @internal Reads as `getData` does, but tells null from empty data, as Java's clients do. */
  getDataOrNull(path: string, options?: CallOptions): Promise<{ data: Uint8Array | null; stat: Stat }> {
    return attempt(() => this.dispatch.call(this.#readRequest(OpCode.getData, path, options), select.dataOrNull, options));
  }

  /** @internal Creates a znode whose data is null. */
  createNull(path: string, options?: CallOptions & Pick<CreateOptions, 'acl'>): Promise<Created> {
    return attempt(() => this.dispatch.call({ ...createRequest(path, undefined, options), data: null }, select.created, options));
  }

  /** @internal Replaces the data of a znode by null. */
  setNull(path: string, options?: VersionOptions): Promise<Stat> {
    return attempt(() => this.dispatch.call({ ...setDataRequest(path, '', options?.version), data: null }, select.stat, options));
  }

  /**
   * Returns the names of a znode's children, in no particular order, and the Stat of the znode.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path. `watch` is not registered
   * then.
   */
  getChildren(path: string, options?: WatchOptions): Promise<{ children: string[]; stat: Stat }> {
    return attempt(() =>
      this.dispatch.call(this.#readRequest(OpCode.getChildren2, path, options), select.children, options, options?.watch),
    );
  }

  /**
   * Returns the ACL and the Stat of a znode.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path.
   */
  getACL(path: string, options?: CallOptions): Promise<{ acl: Acl[]; stat: Stat }> {
    return attempt(() => {
      checkPath(path);
      return this.dispatch.call({ type: OpCode.getACL, path }, select.acl, options);
    });
  }

  /**
   * Replaces the ACL of a znode. The option `version` is compared with the `aversion` of its Stat.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path.
   * @throws ZooKeeperError BAD_VERSION if the ACL has another version.
   * @throws ZooKeeperError INVALID_ACL, as `create`. Entries of `getACL` pass as they are.
   */
  setACL(path: string, acl: readonly Acl[], options?: VersionOptions): Promise<Stat> {
    return attempt(() => this.dispatch.call(setAclRequest(path, acl, options?.version), select.stat, options));
  }

  /**
   * Sets a persistent watch, which stays until it is removed. It gets an event for every change at
   * the path, and with `recursive` also for every change below the path. The znode need not exist.
   * The client sets the watch again on every new connection. The watch ends with the session.
   * ZooKeeper servers before 3.6 do not support it.
   *
   * @example
   * await using watch = await client.addWatch('/config', { recursive: true });
   * for await (const event of watch) console.log(event.type, event.path);
   */
  addWatch(path: string, options?: AddWatchOptions): Promise<PersistentWatch> {
    return attempt(() => {
      const catchUp = options?.catchUp !== undefined && checkBoolean('catchUp', options.catchUp);
      return catchUp ? this.#addWatchWithCatchUp(path, options) : this.watches.add(path, options);
    });
  }

  /**
   * Removes the watches of this client at a path: those of one type, or all. Their watchers get a
   * last event: DATA_WATCH_REMOVED, CHILD_WATCH_REMOVED or PERSISTENT_WATCH_REMOVED. Apache
   * ZooKeeper before 3.9 refuses the types of persistent watches with MARSHALLING_ERROR.
   *
   * @throws ZooKeeperError NO_WATCHER if there is no such watch.
   */
  removeWatches(path: string, options?: RemoveWatchesOptions): Promise<void> {
    return attempt(() => this.watches.removeAll(path, options));
  }

  /**
   * Removes the one-shot watches that reads of a path have set with this function. It gets no
   * event, and other watchers of the path stay. The server's watch is removed in the background,
   * once the client has no watcher at the path. Does nothing if there is no such watch.
   *
   * A read that is still unanswered is not affected. Abort it by its `signal`.
   *
   * @throws ZooKeeperError BAD_ARGUMENTS if `path` is not a valid path.
   * @throws TypeError if `watch` is not a function.
   */
  unwatch(path: string, watch: Watcher): void {
    checkPath(path);
    checkFunction('watch', watch);
    this.dispatch.machine.unwatch(path, watch);
  }

  /**
   * Returns true if the connected server has watches of this client at a path, of one type or of
   * any. Apache ZooKeeper 3.8 also returns true if another client has such a watch.
   */
  checkWatches(path: string, options?: WatcherTypeOptions): Promise<boolean> {
    return attempt(() => this.watches.check(path, options));
  }

  /**
   * Performs all operations as one transaction, or none of them.
   *
   * @throws MultiError if an operation fails. It has the code, the path and the index of that
   * operation, and a code for each operation.
   *
   * @example
   * await client.multi([
   *   { op: 'check', path: '/config', version: 3 },
   *   { op: 'create', path: '/config/next', data: 'x' },
   * ]);
   */
  multi<const Operations extends readonly Operation[]>(operations: Operations, options?: CallOptions): Promise<MultiResults<Operations>> {
    const results: Select<MultiResults<Operations>> = (body, request) =>
      multiResults(body, request, this.chroot) as MultiResults<Operations>;
    return attempt(() => this.dispatch.call(multiRequest(operations), results, options));
  }

  /**
   * Returns an empty transaction. Each of its methods returns a transaction with one more
   * operation, and `commit` performs them as `multi` does.
   */
  transaction(): Transaction {
    return new Transaction(undefined, (operations, options) => this.multi(operations, options));
  }

  /**
   * Returns an async iterable of the data and the Stat of a znode: first as they are now, and then
   * again after each change. It gives undefined while there is no znode. A slow loop misses states
   * in between, and gets the newest one. The loop goes on after a reconnection, and ends with the
   * session.
   *
   * @throws ZooKeeperError BAD_ARGUMENTS at the call, if `path` is not a valid path.
   * @throws the reason of the signal, or ZooKeeperError NO_AUTH, in the loop.
   *
   * @example
   * for await (const config of client.watchData('/config')) apply(config?.data);
   */
  watchData(path: string, options?: CallOptions): AsyncIterable<{ data: ZnodeData; stat: Stat } | undefined> {
    return follow(this, path, followedData(this, path), options);
  }

  /**
   * Returns an async iterable of the names of a znode's children and the Stat of the znode. It
   * gives them again each time that a child is created or deleted. Otherwise it works like
   * `watchData`.
   */
  watchChildren(path: string, options?: CallOptions): AsyncIterable<{ children: string[]; stat: Stat } | undefined> {
    return follow(this, path, followedChildren(this, path), options);
  }

  /**
   * Returns an async iterable of every change in a subtree, with its value. An item is one whole
   * transaction. Items come in order, none missing and none twice, also after a reconnection.
   * Without `after`, the first item is the exact subtree. Store each item's cursor together with
   * its changes, and pass it as `after` to go on in another loop, session or process.
   *
   * The servers must grant the subtree's history by their option `changeReaders`.
   *
   * The changes of a znode that the client may not read can come 5 s late. While the server reads
   * its disk for a loop, the client's other calls wait, for at most 1.5 s or a quarter of the
   * session timeout for each loop.
   *
   * @throws ZooKeeperError BAD_ARGUMENTS at the call, if `path` is not valid or is in `/zookeeper`.
   * @throws TypeError at the call, if `after` is no cursor.
   * @throws ChangesError in the loop, if no server has the next change.
   * @throws ZooKeeperError NO_AUTH or SESSION_EXPIRED, or the reason of the signal, in the loop.
   * The last cursor stays valid.
   *
   * @example
   * for await (const item of client.changes('/orders', { after: saved })) await save(item);
   */
  changes(path: string, options?: ChangesOptions): AsyncIterable<ChangesItem> {
    return followChanges({ client: this, dispatch: this.dispatch, detour: this.#detour }, path, options);
  }

  /**
   * Reads the names of a znode's children in pages, in the order in which the children were
   * created. Use it if the list is too long for one reply.
   *
   * A child that exists throughout is listed at least once. It may be repeated, because the list
   * begins anew if the last child of a page is deleted before the next page is read.
   *
   * @throws ZooKeeperError UNIMPLEMENTED if the server is Apache ZooKeeper, which does not
   * know this request.
   *
   * @example
   * for await (const names of client.childrenPages('/messages')) console.log(names.length);
   */
  async *childrenPages(path: string, options?: CallOptions): AsyncGenerator<string[]> {
    let page = { children: [''], czxid: NO_ZXID, hasMore: true } as Omit<GetChildrenPageResponse, 'type'>;
    while (page.hasMore) {
      page = await this.childrenPage(path, { after: page.children.at(-1) as string, czxid: page.czxid }, options);
      if (page.children.length > 0) yield [...page.children];
    }
  }

  /** @internal Returns the children that follow the one with a name and a czxid. */
  childrenPage(
    path: string,
    { after, czxid, childrenMax }: { readonly after: string; readonly czxid: Zxid; readonly childrenMax?: number },
    options?: CallOptions,
  ): Promise<Omit<GetChildrenPageResponse, 'type'>> {
    return this.dispatch.call(getChildrenPageRequest(path, after, czxid, childrenMax), select.childrenPage, options);
  }

  /**
   * Returns an async iterable of the Stat of a znode. It gives the Stat again each time that the
   * znode is created, deleted or given data. Otherwise it works like `watchData`.
   */
  watchExists(path: string, options?: CallOptions): AsyncIterable<Stat | undefined> {
    return follow(this, path, followedStat(this, path), options);
  }

  /**
   * Returns an object that reads and writes the data of a znode as values of a schema. The schema
   * may come from any library that supports Standard Schema. The values are stored as JSON, unless
   * another codec is given.
   *
   * @throws TypeError if the schema is not a Standard Schema, or if the codec lacks a function.
   * @throws ZooKeeperError BAD_ARGUMENTS if `path` is not a valid path.
   */
  value<Input, Output>(path: string, schema: StandardSchema<Input, Output>, codec: Codec = jsonCodec): TypedValue<Input, Output> {
    checkPath(path);
    return new TypedValue(this, this.#rivals, path, schema, codec);
  }

  /**
   * Reads several znodes as they are at one moment. If a znode cannot be read, its result has an
   * `error`. The other results are not affected.
   *
   * @example
   * const [config, members] = await client.multiRead([
   *   { op: 'getData', path: '/config' },
   *   { op: 'getChildren', path: '/members' },
   * ]);
   */
  multiRead<const Operations extends readonly ReadOperation[]>(
    operations: Operations,
    options?: CallOptions,
  ): Promise<MultiReadResults<Operations>> {
    return attempt(() =>
      this.dispatch.call(multiReadRequest(operations), multiReadResults as Select<MultiReadResults<Operations>>, options),
    );
  }

  /**
   * Returns the ephemerals of this session whose paths begin with `prefix`, in no particular
   * order. The prefix may end within a name.
   */
  getEphemerals(prefix = '/', options?: CallOptions): Promise<string[]> {
    return attempt(() => this.dispatch.call(getEphemeralsRequest(prefix), select.ephemerals, options));
  }

  /**
   * Returns the number of znodes below a path, at any depth.
   *
   * @throws ZooKeeperError NO_NODE if there is no znode at the path.
   */
  getAllChildrenNumber(path: string, options?: CallOptions): Promise<number> {
    return attempt(() => {
      checkPath(path);
      return this.dispatch.call({ type: OpCode.getAllChildrenNumber, path }, select.totalNumber, options);
    });
  }

  /**
   * Returns the identities of this client that the server knows: those of `addAuth` (of a digest
   * only the user name), and the client's address under the scheme `ip`.
   */
  whoAmI(options?: CallOptions): Promise<Id[]> {
    return attempt(() => this.dispatch.call({ type: OpCode.whoAmI }, select.clientInfo, options));
  }

  /**
   * Waits until the connected server has applied everything that was committed on any server before
   * this call. A read after it shows at least that state.
   */
  sync(path = '/', options?: CallOptions): Promise<void> {
    return attempt(() => {
      checkPath(path);
      return this.dispatch.call({ type: OpCode.sync, path }, select.nothing, options);
    });
  }

  /**
   * Authenticates the client on this connection and every later one, for example by
   * `addAuth('digest', 'user:password')`. Resolves when a server has accepted the credentials.
   *
   * @throws ZooKeeperError AUTH_FAILED if a server refuses them. The client has then ended.
   */
  addAuth(scheme: string, auth: Data, options?: CallOptions): Promise<void> {
    return attempt(() => {
      checkString('scheme', scheme);
      return this.dispatch.authenticate({ type: OpCode.auth, authType: 0, scheme, auth: ownBytes('auth', auth) }, options);
    });
  }

  /**
   * Returns the members of the ensemble, also under a chroot. Like any read, it may lag behind the
   * leader. The version is 0 for a static ensemble. There are no voters if the server publishes no
   * configuration, like a standalone one.
   *
   * @throws ZooKeeperError MARSHALLING_ERROR if `/zookeeper/config` holds something else.
   */
  config(options?: WatchOptions): Promise<StoredConfig> {
    return attempt(() => {
      signalOf(options, takes('config', 'watch'));
      checkWatch(options?.watch);
      const request = { type: OpCode.getData, path: configPath(this.dispatch.chroot), watch: options?.watch !== undefined };
      return this.dispatch.submit(new ConfigCall(request, options?.watch), options);
    });
  }

  /** @internal Returns what the hard quota over a path still allows, if there is one. */
  quotaRoom(path: string, options?: CallOptions): Promise<QuotaRoom | undefined> {
    const read = (outer: string) => this.dispatch.call({ type: OpCode.getData, path: outer, watch: false }, select.data, options);
    return attempt(() => {
      signalOf(options, takes('quotaRoom'));
      return readQuotaRoom(this.dispatch.chroot, path, read);
    });
  }

  /**
   * Changes the members of the ensemble, and returns the new configuration. Start joining servers
   * first. After CONNECTION_LOSS the call is not retried: `sync` and `config` show the outcome.
   *
   * @throws ZooKeeperError RECONFIG_DISABLED unless the servers have `reconfigEnabled`.
   * @throws ZooKeeperError NO_AUTH unless this client may write `/zookeeper/config`.
   * @throws ZooKeeperError BAD_VERSION if the current version is not `fromConfig`.
   * @throws ZooKeeperError RECONFIG_IN_PROGRESS if another change is not complete yet.
   * @throws ZooKeeperError NEW_CONFIG_NO_QUORUM if too few of the new voters follow the leader.
   * @throws ZooKeeperError UNIMPLEMENTED if the server is standalone.
   *
   * @example
   * const { version: fromConfig } = await client.config();
   * await client.reconfig({ joining: ['server.4=zk4:2888:3888;2181'], leaving: [1], fromConfig });
   */
  reconfig(change: ConfigChange, options?: CallOptions): Promise<StoredConfig> {
    return attempt(() => this.dispatch.submit(new ConfigCall(reconfigRequest(change)), options));
  }

  #createProtected(request: CreateRequest | CreateTtlRequest, options: CallOptions | undefined): Promise<Created> {
    this.dispatch.check(request, options);
    return new ProtectedCreate(this, this.dispatch, this.#protectedSearch, request).run(options);
  }

  async #addWatchWithCatchUp(path: string, options: AddWatchOptions): Promise<PersistentWatch> {
    const catchUp = new CatchUp(this.dispatch, path, options.recursive === true);
    const watch = await this.watches.add(path, options, catchUp);
    try {
      await catchUp.learn(options);
      return watch;
    } catch (error) {
      await watch.remove();
      throw error;
    }
  }

  #readRequest<Type extends typeof OpCode.exists | typeof OpCode.getData | typeof OpCode.getChildren2>(
    type: Type,
    path: string,
    options: WatchOptions | undefined,
  ): { type: Type; path: string; watch: boolean } {
    checkPath(path);
    checkWatch(options?.watch);
    return { type, path, watch: options?.watch !== undefined };
  }
}

/** Returns the signal and the retry policy of a call, for the further calls that it makes. */
function commonOptions(options: CallOptions | undefined): CallOptions {
  return { signal: options?.signal, ...(options?.retry !== undefined && { retry: options.retry }) };
}

/**
 * Makes a call. If its arguments are wrong, the returned promise rejects, and nothing is thrown.
 * The stack of every error shows the line of the caller.
 */
function attempt<T>(call: () => Promise<T>): Promise<T> {
  try {
    return call().catch((error) => {
      throw withCallersLine(error);
    });
  } catch (error) {
    return Promise.reject(error);
  }
}
