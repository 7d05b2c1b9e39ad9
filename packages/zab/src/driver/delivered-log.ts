/**
 * Reads the txns that the application has got, from memory or else from the store.
 *
 * A read never stops the server, and never returns a txn that was not delivered when it began: the
 * log also has proposals, which may yet be dropped.
 */
import { asError } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import { follows, type Log, lastZxidOf, type Run, upTo } from '../log.js';
import type { HistoryRead, LogRange, ReadHistory, Storage } from '../storage.js';

/** The state of the replica. Its log is undefined until the store is read. */
interface Delivering {
  log(): Log | undefined;
  applied(): Zxid;
}

export class DeliveredLog {
  readonly #replica: Delivering;
  readonly #storage: Storage;
  readonly #readStore: ReadHistory;

  /** @param historyBytesMin the length of the log that Quorate's own store is to keep. */
  constructor(replica: Delivering, storage: Storage, historyBytesMin = 0) {
    this.#replica = replica;
    this.#storage = storage;
    this.#readStore =
      storage.keepHistory?.(historyBytesMin) ??
      // A user's store does not say why it lacks a place.
      (({ after, bytesMax }, done) => storage.readLog(after, bytesMax, (runs) => done(runs ?? 'TOO_OLD')));
  }

  /** Changes the length of the log that Quorate's own store is to keep. */
  keep(historyBytesMin: number): void {
    this.#storage.keepHistory?.(historyBytesMin);
  }

  /** The last txn, and the zxid before it; undefined if that txn is not in memory. */
  get last(): { readonly before: Zxid; readonly payload: Uint8Array } | undefined {
    const [log, zxid] = [this.#replica.log(), this.#replica.applied()];
    const [before, payload] = [log?.before(zxid), log?.payloadAt(zxid)];
    return before === undefined || payload === undefined ? undefined : { before, payload };
  }

  /** Reads about `bytesMax` bytes, and at least one txn. Undefined if only the store can tell. */
  fromMemory(after: Zxid, bytesMax: number): readonly Run[] | 'ABSENT' | undefined {
    const [log, through] = [this.#replica.log(), this.#replica.applied()];
    if (log === undefined || after < log.base) return undefined;
    if (after >= through || !log.contains(after) || !log.contains(through)) return 'ABSENT';
    return log.runs(after, log.reach(after, through, bytesMax));
  }

  /** Does what `fromMemory` could not. It may call back before it returns, or never. */
  fromStore(after: Zxid, bytesMax: number, done: (result: HistoryRead) => void): void {
    const range = { after, through: this.#replica.applied(), bytesMax };
    try {
      this.#readStore(range, (read) => done(Array.isArray(read) ? deliveredPart(read, range) : read));
    } catch (error) {
      done(asError(error));
    }
  }
}

/** Returns the runs up to the end of the range, or up to the first hole. */
function deliveredPart(runs: readonly Run[], { after, through }: LogRange): HistoryRead {
  const parts: Run[] = [];
  let last = after;
  for (const run of runs) {
    const part = follows(last, run.zxid) ? upTo(run, through) : undefined;
    if (part === undefined) break;
    parts.push(part);
    last = lastZxidOf(part);
  }
  return parts.length > 0 ? parts : 'TOO_OLD';
}
