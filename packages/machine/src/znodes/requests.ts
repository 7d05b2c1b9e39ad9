/** The common parts of the requests of a log in znodes. */
import { type CallOptions, type Client, isTransient, type Operation } from '@quorate/client/internal';
import { type Acl, isZooKeeperError } from '@quorate/protocol';
import type { ZnodeLayout } from '../core/znode-layout.js';

/** The way of one replica to its znodes, for as long as one session lasts. */
export interface Access {
  readonly client: Client;
  readonly layout: ZnodeLayout;
  readonly acl: readonly Acl[] | undefined;
  /** The name of the replica. */
  readonly replica: string;
  readonly segmentBytes: number;
  /** A signal that aborts when the replica stops, or the session has ended. */
  readonly signal: AbortSignal;
}

/** The options of each call. A repetition by the client would change the order of the requests. */
export const ONCE: CallOptions = { retry: false };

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
export async function childrenOf(client: Client, path: string): Promise<string[]> {
  try {
    return (await client.getChildren(path, ONCE)).children;
  } catch (error) {
    if (isZooKeeperError(error, 'NO_NODE')) return [];
    throw error;
  }
}
