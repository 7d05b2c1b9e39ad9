/** The store of a server in the model. It is immutable, so worlds can share it. */

import type { Zxid } from '@quorate/protocol';
import { extendChain, type Gap, type Run, type Salvage, type Snapshot, type StoredImage } from '@quorate/zab/internal';
import type { DiskOrder } from '../../world/disk-content.js';
import { fail } from './violation.js';

/** A txn. Its content is a number that is unique within a world. */
export interface ModelTxn {
  readonly zxid: Zxid;
  readonly content: number;
}

/** The data that would survive a crash. */
export interface ModelStore {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly snapshot: Snapshot | undefined;
  /** The whole history; the snapshot covers its first `covered` entries. */
  readonly entries: readonly ModelTxn[];
  readonly covered: number;
  /** The entries from the first unreadable one onwards. Empty if the store is undamaged. */
  readonly behind: readonly ModelTxn[];
  readonly unreadable: readonly Zxid[];
  /** True if the store has its mark. Its server may then vote, unless the store is damaged. */
  readonly marked: boolean;
}

/** The store of a founder. */
export const EMPTY_STORE: ModelStore = {
  acceptedEpoch: 0,
  currentEpoch: 0,
  snapshot: undefined,
  entries: [],
  covered: 0,
  behind: [],
  unreadable: [],
  marked: true,
};

/** Returns the store with the given entries made unreadable. */
export function damaged(store: ModelStore, unreadable: readonly Zxid[]): ModelStore {
  const from = store.entries.findIndex(({ zxid }) => unreadable.includes(zxid));
  return { ...store, entries: store.entries.slice(0, from), behind: store.entries.slice(from), unreadable };
}

/** Returns the last zxid of a history, or 0 if it is empty. */
export function lastZxidOfEntries(entries: readonly ModelTxn[]): Zxid {
  return entries[entries.length - 1]?.zxid ?? (0 as Zxid);
}

/** Returns true if `zxid` is 0 or in the history. */
export function containsZxid(entries: readonly ModelTxn[], zxid: Zxid): boolean {
  return zxid === 0 || entries.some((entry) => entry.zxid === zxid);
}

export function sameEntry(a: ModelTxn, b: ModelTxn): boolean {
  return a.zxid === b.zxid && a.content === b.content;
}

export function beginsWith(entries: readonly ModelTxn[], prefix: readonly ModelTxn[]): boolean {
  return prefix.length <= entries.length && prefix.every((entry, index) => sameEntry(entry, entries[index] as ModelTxn));
}

export function entriesOf(runs: readonly Run[]): ModelTxn[] {
  const entries: ModelTxn[] = [];
  for (const { zxid, payloads } of runs)
    for (let i = 0; i < payloads.length; i++) entries.push({ zxid: (zxid + i) as Zxid, content: (payloads[i] as Uint8Array)[0] as number });
  return entries;
}

/**
 * Returns the store after one more order has been flushed.
 *
 * @param committed the global log. A snapshot is just the length of a prefix of it.
 */
export function flushed(store: ModelStore, order: DiskOrder, committed: readonly ModelTxn[]): ModelStore {
  switch (order.type) {
    case 'append':
      if (order.run.zxid <= lastZxidOfEntries(store.entries)) fail('HistoryConsistency', 'a transaction was stored after a later one', 17);
      if (store.behind.length > 0) fail('HistoryConsistency', 'a transaction was appended to a damaged log', 17);
      return { ...store, entries: [...store.entries, ...entriesOf([order.run])] };
    case 'truncate':
      if (!containsZxid(store.entries, order.zxid))
        fail('HistoryConsistency', 'a log was truncated to a transaction that is not in it', 16);
      if (order.zxid < (store.snapshot?.zxid ?? 0)) fail('HistoryConsistency', 'a log was truncated to a point before its snapshot', 16);
      return { ...store, entries: store.entries.filter(({ zxid }) => zxid <= order.zxid), behind: [], unreadable: [] };
    case 'saveAcceptedEpoch':
      if (order.epoch < store.acceptedEpoch)
        fail(
          'PersistMonotonicity',
          `a server took back a promise: it lowered acceptedEpoch from ${store.acceptedEpoch} to ${order.epoch}`,
          7,
        );
      return { ...store, acceptedEpoch: order.epoch };
    case 'saveCurrentEpoch':
      if (order.epoch < store.currentEpoch)
        fail(
          'PersistMonotonicity',
          `a server went back to an earlier leader: it lowered currentEpoch from ${store.currentEpoch} to ${order.epoch}`,
          7,
        );
      if (order.epoch > store.acceptedEpoch)
        fail(
          'PersistMonotonicity',
          `a server joined epoch ${order.epoch}, but the latest promise on its disk is for epoch ${store.acceptedEpoch}`,
          6,
        );
      return { ...store, currentEpoch: order.epoch };
    case 'installSnapshot': {
      const covered = coveredBy(order.snapshot);
      const entries = [...committed.slice(0, covered), ...entriesOf(order.runs)];
      return { ...store, snapshot: order.snapshot, entries, covered, behind: [], unreadable: [] };
    }
    case 'mend': {
      const mended = entriesOf(order.runs);
      if (mended.length !== store.behind.length || !beginsWith(mended, store.behind))
        fail('MendedWhole', 'a damaged log was repaired with other transactions than it had before', 31);
      return { ...store, entries: [...store.entries, ...mended], behind: [], unreadable: [] };
    }
    case 'saveMark':
      return { ...store, marked: order.mark !== undefined };
  }
}

/** Returns the number of committed txns that a snapshot covers. */
export function coveredBy({ pieces }: Snapshot): number {
  return (pieces[0] as Uint8Array)[0] as number;
}

/** Returns the image that recovery finds. */
export function imageOf(store: ModelStore): StoredImage {
  const { acceptedEpoch, currentEpoch, snapshot, entries, covered, marked } = store;
  const mark = marked ? { ensembleId: 'model' } : undefined;
  const image = { acceptedEpoch, currentEpoch, snapshot, runs: runsOf(entries.slice(covered)), mark };
  return store.behind.length === 0 ? image : { ...image, damage: 'an entry cannot be read', salvage: salvageOf(store) };
}

/** Describes the damage: each range of unreadable entries is one gap. */
function salvageOf({ entries, behind, unreadable }: ModelStore): Salvage {
  const gaps: Gap[] = [];
  let chain = entries.reduce((before, { zxid, content }) => extendChain(before, zxid, Uint8Array.of(content)), 0);
  let after = lastZxidOfEntries(entries);
  let open: Pick<Gap, 'after' | 'chain'> | undefined;
  for (const { zxid, content } of behind) {
    const isLost = unreadable.includes(zxid);
    if (isLost) open ??= { after, chain };
    else if (open !== undefined) {
      gaps.push({ ...open, before: zxid, proof: chain });
      open = undefined;
    }
    chain = extendChain(chain, zxid, Uint8Array.of(content));
    after = zxid;
  }
  if (open !== undefined) gaps.push({ ...open, before: (after + 1) as Zxid, proof: chain });
  const runs = runsOf(behind.filter(({ zxid }) => !unreadable.includes(zxid)));
  return { gaps, runs, endIsKnown: open === undefined };
}

function runsOf(entries: readonly ModelTxn[]): Run[] {
  const runs: { zxid: Zxid; payloads: Uint8Array[] }[] = [];
  for (const { zxid, content } of entries) {
    const last = runs[runs.length - 1];
    const payload = Uint8Array.of(content);
    if (last !== undefined && zxid === last.zxid + last.payloads.length) last.payloads.push(payload);
    else runs.push({ zxid, payloads: [payload] });
  }
  return runs;
}
