/**
 * Turns txns of the log into a page of changes (docs/decisions/clients.md#changes).
 *
 * A page ends with the cursor at which its scan has ended, so progress never overtakes a change. It
 * has no session id and no ACL. The answer is OTHER_HISTORY unless the log has the cursor's zxid
 * with the cursor's time. Two virtual ensembles with one `startDate` can pass for each other.
 */
import {
  type ChangeOf,
  type ChangesPage,
  type Cursor,
  type DecodedTxn,
  decodeTxn,
  formatZxid,
  hasHistory,
  isApacheTxn,
  isWithin,
  OpCode,
  type PageItem,
  type PageRefusal,
  type Txn,
  unreachable,
  type Zxid,
} from '@quorate/protocol/internal';
import type { Run } from '@quorate/zab';

type Change = ChangeOf<Uint8Array | null>;

export const OTHER_HISTORY: PageRefusal = { refusal: 'OTHER_HISTORY', reason: 'the history of the servers does not have that transaction' };

/** Returns the page that only names the place after a txn. */
export function pageAfter({ before, payload }: { readonly before: Zxid; readonly payload: Uint8Array }): ChangesPage | PageRefusal {
  // Under Apache's leader the next txn would be refused too, so a listing would be in vain.
  if (isApacheTxn(payload)) return fromApache();
  const { zxid, time } = decodeTxn(payload).header;
  return { items: [], end: { before, zxid, time }, hasMore: false };
}

/** The making of one page. Its first txn must be that of the cursor. */
export class ChangeScan {
  readonly #root: string;
  readonly #cursor: Cursor;
  /** The place after which the log is to be read next. */
  after: Zxid;

  constructor(root: string, cursor: Cursor) {
    this.#root = root;
    this.#cursor = cursor;
    this.after = cursor.before;
  }

  /** The page that lets the client ask again. */
  get emptyPage(): ChangesPage {
    return { items: [], end: this.#cursor, hasMore: true };
  }

  /**
   * Returns the page, or undefined if the cursor's own txn has filled the read.
   *
   * @param runs the txns that follow `after`, at least one.
   * @param lastZxid the last txn that this server has applied.
   * @throws ProtocolError if a txn is malformed.
   */
  take(runs: readonly Run[], lastZxid: Zxid): ChangesPage | PageRefusal | undefined {
    const items: PageItem[] = [];
    let end = this.#cursor;
    for (const { payloads } of runs) {
      for (const payload of payloads) {
        const decoded = decodeTxn(payload);
        const { zxid, time } = decoded.header;
        if (this.after < this.#cursor.zxid) {
          if (zxid !== end.zxid || time !== end.time) return OTHER_HISTORY;
          this.after = zxid;
          continue;
        }
        const refusal = unknownEffect(decoded);
        if (refusal !== undefined) return end === this.#cursor ? refusal : { items, end, hasMore: true };
        end = { before: end.zxid, zxid, time };
        const changes = addChanges([], decoded.txn, this.#root);
        if (changes.length > 0) items.push({ cursor: end, changes });
      }
    }
    const hasMore = end.zxid < lastZxid;
    return hasMore && end === this.#cursor ? undefined : { items, end, hasMore };
  }
}

/** Returns the refusal for a txn whose effect only the tree of that time could tell. */
function unknownEffect({ header, txn, fromApache: isApache }: DecodedTxn): PageRefusal | undefined {
  if (isApache === true) return fromApache();
  if (txn.type !== OpCode.closeSession || txn.paths !== null) return undefined;
  return { refusal: 'UNREADABLE', reason: `transaction ${formatZxid(header.zxid)} ended a session with too many ephemerals to list them` };
}

function fromApache(): PageRefusal {
  return { refusal: 'UNREADABLE', reason: "the effect of a transaction is unknown, because a leader of Apache's has made it" };
}

/** Adds what a txn changes in a subtree, and returns the list. */
function addChanges(changes: Change[], txn: Txn, root: string): Change[] {
  switch (txn.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      if (isShown(txn.path, root)) changes.push({ type: 'CREATED', path: txn.path, data: txn.data, version: 0 });
      return changes;
    case OpCode.setData:
      if (isShown(txn.path, root)) changes.push({ type: 'CHANGED', path: txn.path, data: txn.data, version: txn.version });
      return changes;
    case OpCode.delete:
    case OpCode.deleteContainer:
      if (isShown(txn.path, root)) changes.push({ type: 'DELETED', path: txn.path });
      return changes;
    case OpCode.closeSession:
      for (const path of txn.paths ?? []) if (isShown(path, root)) changes.push({ type: 'DELETED', path });
      return changes;
    case OpCode.multi:
      // Every part of a failed multi is an error.
      for (const part of txn.txns) addChanges(changes, part, root);
      return changes;
    case OpCode.setACL:
    case OpCode.check:
    case OpCode.error:
    case OpCode.createSession:
      return changes;
    default:
      return unreachable(txn);
  }
}

function isShown(path: string, root: string): boolean {
  return isWithin(root, path) && hasHistory(path);
}
