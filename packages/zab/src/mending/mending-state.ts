/** The state of a store being mended, and the functions that verify the txns sent by peers. */
import type { Zxid } from '@quorate/protocol';
import type { Gap, Salvage } from '../driver/storage.js';
import type { ChannelId } from '../io.js';
import { follows, type Run } from '../log.js';
import type { Sid } from '../membership/config.js';
import { extendChain } from './content-chain.js';

/** A request for the txns above `after` and below `before`. */
export interface Question {
  readonly after: Zxid;
  readonly before: Zxid;
}

export interface MendingState {
  readonly salvage: Salvage;
  /** For each gap: the txns that others have sent. */
  readonly found: Map<Zxid, Uint8Array>[];
  /** For each gap: true once all of its txns have arrived and are verified. */
  readonly closed: boolean[];
  /** The last zxid of each other server that has reported one. */
  readonly ends: Map<Sid, Zxid>;
  /** The number of servers asked so far. They are asked round-robin. */
  asked: number;
  /** The channel to the server being asked, if any. */
  channel: ChannelId | undefined;
  /** The index of the gap whose txns above `after` are being requested. */
  gap: number;
  after: Zxid;
  /** True once all txns have been found and are being written. */
  ordered: boolean;
}

export function beginMending(salvage: Salvage): MendingState {
  return {
    salvage,
    found: salvage.gaps.map(() => new Map()),
    closed: salvage.gaps.map(() => false),
    ends: new Map(),
    asked: 0,
    channel: undefined,
    gap: 0,
    after: 0 as Zxid,
    ordered: false,
  };
}

/** Returns the last txn that the store has had, readable or not. */
export function endOf({ gaps, runs }: Salvage, below: Zxid): Zxid {
  let end: number = below;
  for (const { before } of gaps) end = Math.max(end, before - 1);
  for (const { zxid, payloads } of runs) end = Math.max(end, zxid + payloads.length - 1);
  return end as Zxid;
}

/** Returns true if these txns fill the gap: they are consecutive and match the stored checksum. */
export function isProven({ after, chain, proof }: Gap, found: ReadonlyMap<Zxid, Uint8Array>): boolean {
  let last = after;
  let reached = chain;
  for (const zxid of inOrder(found)) {
    if (!follows(last, zxid)) return false;
    reached = extendChain(reached, zxid, found.get(zxid) as Uint8Array);
    last = zxid;
  }
  return found.size > 0 && reached === proof;
}

/** Returns the history above `after` with the gaps filled, or undefined if holes remain. */
export function mended({ salvage, found }: MendingState, after: Zxid): Run[] | undefined {
  const parts: Run[] = [...salvage.runs];
  for (const txns of found) for (const zxid of inOrder(txns)) parts.push({ zxid, payloads: [txns.get(zxid) as Uint8Array] });
  parts.sort((a, b) => a.zxid - b.zxid);
  const runs: { readonly zxid: Zxid; readonly payloads: Uint8Array[] }[] = [];
  let last = after;
  for (const { zxid, payloads } of parts) {
    // A gap may begin below the snapshot.
    if (zxid <= after) continue;
    if (!follows(last, zxid)) return undefined;
    const run = runs[runs.length - 1];
    if (run === undefined || zxid !== last + 1) runs.push({ zxid, payloads: [...payloads] });
    else for (const payload of payloads) run.payloads.push(payload);
    last = (zxid + payloads.length - 1) as Zxid;
  }
  return runs;
}

function inOrder(found: ReadonlyMap<Zxid, Uint8Array>): Zxid[] {
  return [...found.keys()].sort((a, b) => a - b);
}
