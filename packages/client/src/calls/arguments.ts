/**
 * The arguments and options of calls, and their checks. They are checked before anything is sent.
 *
 * If a path, mode, version, ACL or size breaks a rule of ZooKeeper, the error is the
 * `ZooKeeperError` that a server would answer. If a value has a wrong type, the error is a
 * `TypeError`. The message of both names the rule.
 */

import {
  type Acl,
  type CreateMode,
  checkBoolean,
  checkFunction,
  checkOptions,
  checkString,
  createModeFromFlag,
  describeValue,
  encodeUtf8,
  hasTtl,
  isSequential,
  isTtl,
  isWellFormed,
  type OptionNames,
  refuse,
  TTL_MS_MAX,
  validatePath,
  WatcherType,
  ZooKeeperError,
} from '@quorate/protocol/internal';
import { abortReason } from '../waiting/aborts.js';
import type { RetryPolicy } from './retries.js';
import type { Watcher } from './watcher.js';

/** Data to store: bytes, or a string, which is stored as UTF-8. Bytes are copied at the call. */
export type Data = Uint8Array | string;

/** The options of every call. */
export interface CallOptions {
  /**
   * Ends the wait when it aborts: the call rejects with the reason of the signal. A request that
   * was not sent yet is withdrawn. One that was sent may have been done, so the outcome of an
   * aborted write is unknown.
   */
  readonly signal?: AbortSignal | undefined;
  /** The retry policy of this call, or false for no retries. Defaults to the client's `retry`. */
  readonly retry?: RetryPolicy | false | undefined;
  /**
   * True if a write may be done twice. The client then repeats it like a read if its outcome is
   * unknown. False when absent.
   *
   * The second attempt may fail because the first one succeeded: a `create` with NODE_EXISTS, a
   * `delete` with NO_NODE, a versioned call with BAD_VERSION.
   */
  readonly idempotent?: boolean | undefined;
}

export const CALL_OPTION_NAMES: OptionNames<CallOptions> = { signal: true, retry: true, idempotent: true };

/** The options of a read. */
export interface WatchOptions extends CallOptions {
  /**
   * Called once when the result of the read has changed, before any reply shows the change. The
   * watch is kept over reconnections, and ends with the session. A read that fails leaves no watch.
   * `signal` limits only the read; `client.unwatch` removes the watch.
   *
   * An error that the function throws is thrown again in a task of its own, where the platform
   * reports it.
   */
  readonly watch?: Watcher | undefined;
}

/** The options of `addWatch`. */
export interface AddWatchOptions extends CallOptions {
  /** True if the watch covers everything below the path too; false when absent. */
  readonly recursive?: boolean | undefined;
  /**
   * True to report changes missed between two connections as events, instead of `EVENTS_MISSED`;
   * false when absent. The client finds them by comparing znodes.
   *
   * Several changes of one kind become one event. A recreated znode yields both a deletion and a
   * creation. This costs memory for each znode, and a `getChildren` for each znode when the watch
   * is set and after such a reconnection.
   *
   * `addWatch` rejects if a znode is unreadable or there are more than 100,000. If that happens
   * later, the watch falls back to `EVENTS_MISSED`.
   */
  readonly catchUp?: boolean | undefined;
  /**
   * Called with every event. When absent, the events are kept for the first loop over the watch.
   *
   * An error that the function throws is thrown again in a task of its own, where the platform
   * reports it.
   */
  readonly watch?: Watcher | undefined;
}

/** The options of `checkWatches`. */
export interface WatcherTypeOptions extends CallOptions {
  /** The type of the watches; any when absent. */
  readonly type?: WatcherType | undefined;
}

/** The options of `removeWatches`. */
export interface RemoveWatchesOptions extends WatcherTypeOptions {
  /**
   * True if the watches are removed in the client even if no server can be told, because none is
   * connected or the connection ends; false when absent.
   */
  readonly local?: boolean | undefined;
}

/** The options of a write to a znode that exists. */
export interface VersionOptions extends CallOptions {
  /**
   * The version that the znode must have. If it has another, the call rejects with BAD_VERSION.
   * When this is absent or −1, any version matches. After 2^31 changes a version is negative.
   */
  readonly version?: number | undefined;
}

/** The options of a new znode. */
export interface CreateOptions {
  /** The kind of the znode; PERSISTENT when absent. */
  readonly mode?: CreateMode | undefined;
  /**
   * How long the znode may be without children and without new data before the servers delete it,
   * in milliseconds, 1 to 2^40 − 1 (34.8 years). The modes with a TTL require it, and the others
   * refuse it. The leader looks every 60 s for znodes whose time is over.
   */
  readonly ttlMs?: number | undefined;
  /** The permissions of the znode. When absent, everybody may do everything (`OPEN_ACL_UNSAFE`). */
  readonly acl?: readonly Acl[] | undefined;
}

/** The options of `create`. */
export interface CreateCallOptions extends CreateOptions, CallOptions {
  /**
   * True if the client makes the create safe to repeat, and repeats it after a lost connection;
   * false when absent.
   *
   * The name of the znode then begins with an id (`_c_<32 hexadecimal digits>-`), by which the
   * client finds its own znode again. If the call is aborted, its znode is deleted in the
   * background.
   */
  readonly protected?: boolean | undefined;
  /**
   * True if missing parents are created first, without data and with the same `acl`; false when
   * absent.
   */
  readonly parents?: boolean | undefined;
}

/** @throws ZooKeeperError BAD_ARGUMENTS if the path is not valid. */
export function checkPath(path: string, mode?: CreateMode): void {
  checkString('path', path);
  validatePath(path, mode !== undefined && isSequential(mode) ? { sequential: true } : undefined);
}

/**
 * Returns the option `protected`.
 *
 * @throws TypeError if it is not a boolean.
 */
export function isProtected(options: CreateCallOptions | undefined): boolean {
  return checkBoolean('protected', options?.protected ?? false);
}

/**
 * @throws ZooKeeperError BAD_ARGUMENTS if the mode does not exist, if a mode with a TTL has no
 * `ttlMs`, or if another mode has one.
 */
export function checkMode(mode: CreateMode, ttlMs: number | undefined): void {
  if (createModeFromFlag(mode) === undefined)
    throw new ZooKeeperError('BAD_ARGUMENTS', `mode must be one of CreateMode, 0 to 6, not ${describeValue(mode)}`);
  if (!hasTtl(mode)) {
    if (ttlMs !== undefined)
      throw new ZooKeeperError('BAD_ARGUMENTS', 'ttlMs goes with the modes PERSISTENT_WITH_TTL and PERSISTENT_SEQUENTIAL_WITH_TTL only');
  } else if (ttlMs === undefined || !isTtl(ttlMs)) {
    throw new ZooKeeperError(
      'BAD_ARGUMENTS',
      `ttlMs must be a whole number of milliseconds from 1 to ${TTL_MS_MAX}, not ${describeValue(ttlMs)}`,
    );
  }
}

/** @throws ZooKeeperError BAD_ARGUMENTS if the version is no int32. */
export function checkVersion(version: number): void {
  if (Number.isInteger(version) && version === (version | 0)) return;
  throw new ZooKeeperError(
    'BAD_ARGUMENTS',
    `version must be -1, for any, or the version of a Stat, from -2^31 to 2^31 - 1, not ${describeValue(version)}`,
  );
}

/**
 * @throws ZooKeeperError INVALID_ACL if the list is empty or has wrong permissions.
 * @throws TypeError if it is not a list of entries.
 */
export function checkAcl(acl: readonly Acl[]): void {
  if (!Array.isArray(acl)) refuse('acl', 'an array', acl);
  if (acl.length === 0) throw new ZooKeeperError('INVALID_ACL', 'acl must have at least one entry');
  for (const entry of acl) {
    if (typeof entry?.id?.scheme !== 'string' || typeof entry.id.id !== 'string')
      throw new TypeError('an entry of acl must be { perms, id: { scheme, id } } with two strings');
    if (!Number.isInteger(entry.perms) || entry.perms < 0 || entry.perms > 31)
      throw new ZooKeeperError('INVALID_ACL', `perms must be a combination of Permission, 0 to 31, not ${describeValue(entry.perms)}`);
  }
}

/**
 * Returns the caller's data as bytes that nobody else can write to.
 *
 * @throws TypeError if they are neither a string of whole characters nor a Uint8Array.
 */
export function ownBytes(name: string, data: Data): Uint8Array {
  if (typeof data === 'string') {
    if (!isWellFormed(data))
      throw new TypeError('data must be a string of whole characters: this one has half of a surrogate pair, which UTF-8 cannot represent');
    return encodeUtf8(data);
  }
  // The constructor always copies, while the `slice` of a subclass may not. A Uint8Array of another
  // realm is not an instance of the one here, but has the same tag.
  if (data instanceof Uint8Array || Object.prototype.toString.call(data) === '[object Uint8Array]') return new Uint8Array(data);
  refuse(name, 'a Uint8Array or a string', data);
}

/** @throws TypeError if the option `watch` is given and not a function. */
export function checkWatch(watch: Watcher | undefined): void {
  if (watch !== undefined) checkFunction('watch', watch);
}

/** @throws ZooKeeperError BAD_ARGUMENTS if the type does not exist. */
export function checkWatcherType(type: WatcherType): void {
  if (Object.values(WatcherType).includes(type)) return;
  throw new ZooKeeperError('BAD_ARGUMENTS', `type must be one of WatcherType, 1 to 5, not ${describeValue(type)}`);
}

/** The names of the options that a call takes. */
export interface Takes {
  /** The name of the call, for people to read. */
  readonly call: string;
  readonly options: readonly string[];
}

/** Returns the names of the options that a call takes: its own and those of every call. */
export function takes(call: string, ...own: readonly string[]): Takes {
  return { call, options: [...own, 'signal', 'retry', 'idempotent'] };
}

/**
 * Returns the signal among the options of a call, unless it is aborted already.
 *
 * @throws TypeError for options that the call does not take.
 * @throws the reason of an aborted signal.
 */
export function signalOf(options: CallOptions | undefined, taken: Takes): AbortSignal | undefined {
  checkOptions(taken.call, options, taken.options);
  const signal = options?.signal;
  if (signal?.aborted === true) throw abortReason(signal);
  return signal;
}
