/** Summarizes committed txns, so that a page can rebuild the znode tree without a codec. */
import { decodeTxn, decodeUtf8, errorName, isProtocolError, OpCode, opCodeName, type Txn } from '@quorate/protocol/internal';
import type { RecordedTxn, ZnodeChange } from './run-record.js';

const PREVIEW_BYTES_MAX = 60;

export class TxnHistory {
  readonly txns: RecordedTxn[] = [];
  /** The session that owns each ephemeral znode, by path. */
  readonly #owners = new Map<string, bigint>();
  /** The indexes of the events that sent requests, by session and xid. */
  readonly #requests = new Map<string, number | undefined>();

  get lastZxid(): number {
    return this.txns.at(-1)?.zxid ?? 0;
  }

  onRequest({ session, xid }: { readonly session: bigint | undefined; readonly xid: number }, event: number | undefined): void {
    this.#requests.set(`${session} ${xid}`, event);
  }

  /** Appends a txn and returns its summary. */
  add(zxid: number, payload: Uint8Array): string {
    const txn = { zxid, ...this.#summarize(payload) };
    this.txns.push(txn);
    return txn.text;
  }

  #summarize(payload: Uint8Array): Omit<RecordedTxn, 'zxid'> {
    try {
      const { header, txn } = decodeTxn(payload);
      const changes = this.#changesOf(txn, header.clientId);
      const name = txn.type === OpCode.error ? `refusal ${errorName(txn.err)}` : opCodeName(txn.type);
      return {
        text: [name, ...changes.map(({ path }) => path)].join(' '),
        changes,
        request: this.#requests.get(`${header.clientId} ${header.cxid}`),
      };
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      // Zab alone replicates opaque payloads.
      return { text: '', changes: [] };
    }
  }

  #changesOf(txn: Txn, session: bigint): ZnodeChange[] {
    if ('data' in txn) {
      if ('ephemeral' in txn && txn.ephemeral) this.#owners.set(txn.path, session);
      return [{ path: txn.path, data: preview(txn.data), ephemeral: this.#owners.has(txn.path) }];
    }
    switch (txn.type) {
      case OpCode.multi:
        return txn.txns.flatMap((single) => this.#changesOf(single, session));
      case OpCode.delete:
      case OpCode.deleteContainer:
        return [this.#deleteZnode(txn.path)];
      case OpCode.closeSession:
        return [...this.#owners].filter(([, owner]) => owner === session).map(([path]) => this.#deleteZnode(path));
      default:
        return [];
    }
  }

  #deleteZnode(path: string): ZnodeChange {
    this.#owners.delete(path);
    return { path };
  }
}

/** Returns short text in quotes, and the size of any other data. */
function preview(data: Uint8Array | null): string {
  if (data === null || data.length === 0) return '';
  const text = data.length > PREVIEW_BYTES_MAX ? undefined : decodeUtf8(data, 0, data.length);
  return text === undefined || /[\p{Cc}\ufffd]/u.test(text) ? `${data.length} bytes` : `"${text}"`;
}
