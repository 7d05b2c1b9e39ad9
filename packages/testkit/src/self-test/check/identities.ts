/**
 * The identities of simulated clients: credentials and the resulting ids in the `digest` scheme.
 * The ids are precomputed, so they also test the server's own SHA-1.
 */
import { encodeUtf8 } from '@quorate/protocol/internal';

export interface Identity {
  readonly auth: Uint8Array;
  /** The id in an ACL: the user name and the digest of user name and password. */
  readonly id: string;
}

export const ANN: Identity = { auth: encodeUtf8('ann:apple'), id: 'ann:6q+u+bEVJTdGGyG40XXuyaDlxCA=' };
export const BOB: Identity = { auth: encodeUtf8('bob:banana'), id: 'bob:cBHW8xFZgaomwGzSgkNnXKZzh3A=' };

/** The ids that a connection has authenticated as, in order. */
export type ProvedIds = readonly string[];

export const NOBODY: ProvedIds = [];
