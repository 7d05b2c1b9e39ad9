/** The common parts of the requests of a log in znodes. */
import { type CallOptions, type Client, isFinal, isTransient, type Operation, unless } from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';
import { type Acl, isZooKeeperError } from '@quorate/protocol';
import { persevere } from '@quorate/recipes';
import type { Head, ZnodeLayout } from '../core/znode-layout.js';

/** The pause after a request has failed, in milliseconds. */
export const RETRY_MS = 100;

/** The number of znodes that one txn deletes. */
export const DELETES_MAX = 200;

/** The way of one replica to its znodes, during one connection of a session. */
export interface Access {
  readonly client: Client;
  readonly layout: ZnodeLayout;
  readonly acl: readonly Acl[] | undefined;
  /** The name of the replica. */
  readonly replica: string;
  readonly segmentBytes: number;
  /** A signal that aborts when the replica stops, or the session has ended. */
  readonly signal: AbortSignal;
  /** The options of each call, from `onceOn`. */
  readonly once: CallOptions;
}

/** The part of that way which a client without a replica has too. */
export type Route = Pick<Access, 'client' | 'layout' | 'acl' | 'once'>;

/**
 * Returns the options of calls that are sent once, on the current connection. A repetition by the
 * client would change the order of the requests. And the next connection may lead to servers that
 * have gone back, where the same generations and entries belong to another history.
 */
export function onceOn(client: Client): CallOptions {
  return { retry: false, signal: client.connectionSignal };
}

/** Returns true if a later attempt may succeed, in this session or the next. */
export function mayPass(error: unknown): boolean {
  return isTransient(error, 'SESSION_EXPIRED', 'SESSION_MOVED', 'NOT_READ_ONLY', 'OPERATION_TIMEOUT', 'REQUEST_TIMEOUT');
}

/** Returns true if a txn was refused because another replica was faster. */
export function isOutdated(error: unknown): boolean {
  return isZooKeeperError(error, 'BAD_VERSION') || isZooKeeperError(error, 'NO_NODE');
}

/** Returns the operation that lets a txn fail in any other generation. */
export function inGeneration({ head }: ZnodeLayout, generation: number): Operation {
  return { op: 'check', path: head, version: generation };
}

/** Returns the names of the children of a znode; none if it does not exist. */
export async function childrenOf({ client, once }: Route, path: string): Promise<string[]> {
  return (await unless('NO_NODE', client.getChildren(path, once)))?.children ?? [];
}

export async function headOf({ client, layout, once }: Route): Promise<Head | undefined> {
  const znode = await unless('NO_NODE', client.getData(layout.head, once));
  return znode && layout.decodeHead(znode.data, znode.stat);
}

/** Deletes an ephemeral from a session that goes on. Never rejects. */
export async function removeOwn(client: Client, path: string, isOwn?: () => Promise<boolean>): Promise<void> {
  const remove = async (): Promise<unknown> => (isOwn === undefined || (await isOwn())) && client.delete(path, { retry: false });
  try {
    if (!isFinal(client.state)) await unless('NO_NODE', persevere(client, remove));
  } catch (err) {
    // A client that is being closed refuses calls before its state says so.
    if (isFinal(client.state) || isZooKeeperError(err, 'SESSION_EXPIRED')) return;
    logTo(client.logger, 'warn', { err, path }, `${path} could not be removed, and stays until the session ends`);
  }
}
