/** Stands between one store and its user, across restarts, and checks every callback. */
import { CRC32_START, crc32OfBytes, formatZxid, type HandOut, handOutTo, type Zxid } from '@quorate/protocol/internal';
import type { Completion, Storage, StoredImage } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import type { Finding } from './contract-error.js';
import { NO_EARLY_CALLBACK, ONE_CALLBACK, STORAGE_RULES } from './rules.js';
import { explainRead, extend, StoreRecord } from './store-record.js';

type Report = (finding: Finding) => void;

/** One instance of the store, up to its `close`. */
interface Opening {
  isClosed: boolean;
  /** The calls of the log lane that have not completed, the oldest first. */
  readonly pending: Set<{ readonly name: string }>;
}

export class StorageMonitor {
  /** The number of calls that have been answered, and of pieces that the store has read. */
  progress = 0;
  readonly #unanswered = new Set<{ readonly name: string }>();
  readonly #report: Report;
  readonly #onWentBack: Report;
  readonly #record = new StoreRecord();
  /** The checksums of the snapshots that the store was given. */
  readonly #snapshots = new Map<Zxid, Set<number>>();

  /** @param onWentBack receives a loss that a restored backup would cause too. */
  constructor(report: Report, onWentBack = report) {
    this.#report = report;
    this.#onWentBack = onWentBack;
  }

  /** The oldest call to the open store that has not called back. */
  get unanswered(): string | undefined {
    const [oldest] = this.#unanswered;
    return oldest?.name;
  }

  /** Returns an instance of the store as a server is to use it. */
  watch(storage: Storage): Storage {
    const record = this.#record;
    const handOut = handOutTo(storage);
    const opening: Opening = { isClosed: false, pending: new Set() };
    return {
      recover: (done) => this.#recover(opening, storage, done),
      append: (run, done, isVolatile) => {
        record.append(run);
        this.#write(opening, 'append', (own) => storage.append(handOut(run), own, isVolatile), done);
      },
      truncate: (zxid, done) => {
        record.truncate(zxid);
        this.#write(opening, 'truncate', (own) => storage.truncate(zxid, own), done);
      },
      saveAcceptedEpoch: (acceptedEpoch, done) => {
        record.change({ acceptedEpoch });
        this.#write(opening, 'saveAcceptedEpoch', (own) => storage.saveAcceptedEpoch(acceptedEpoch, own), done);
      },
      saveCurrentEpoch: (currentEpoch, done) => {
        record.change({ currentEpoch });
        this.#write(opening, 'saveCurrentEpoch', (own) => storage.saveCurrentEpoch(currentEpoch, own), done);
      },
      saveMark: (mark, done) => {
        record.change({ mark: mark?.ensembleId });
        this.#write(opening, 'saveMark', (own) => storage.saveMark(mark, own), done);
      },
      installSnapshot: (snapshot, runs, done) => {
        this.#noteSnapshot(snapshot.zxid, checksumOf(snapshot.pieces));
        record.change({ history: extend({ zxid: snapshot.zxid }, runs) });
        this.#write(opening, 'installSnapshot', (own) => storage.installSnapshot(handOut(snapshot), handOut(runs), own), done);
      },
      mend: (runs, done) => {
        record.change({ history: extend(record.history, runs) });
        this.#write(opening, 'mend', (own) => storage.mend(handOut(runs), own), done);
      },
      saveSnapshot: (zxid, pieces, done) => {
        const noted = { [Symbol.iterator]: () => this.#notePieces(zxid, pieces, handOut) };
        this.#call(opening, 'saveSnapshot', (own) => storage.saveSnapshot(zxid, noted, nullAsSuccess(own)), done);
      },
      wantsSnapshot: (zxid) => storage.wantsSnapshot?.(zxid) ?? false,
      readLog: (...call) => this.#readLog(opening, storage, ...call),
      close: () => {
        this.#unanswered.clear();
        opening.isClosed = true;
        storage.close();
      },
    };
  }

  #recover(opening: Opening, storage: Storage, done: (result: StoredImage | Error) => void): void {
    const onResult: typeof done = (result) => {
      if (isImage(result)) this.#onRecovered(result);
      done(result);
    };
    this.#call(opening, 'recover', (own) => storage.recover(own), onResult);
  }

  #onRecovered(image: StoredImage): void {
    const { snapshot, runs, acceptedEpoch, damage } = image;
    const loss = damage === undefined ? this.#record.explainLoss(image) : undefined;
    const isEmpty = snapshot === undefined && runs.length === 0 && acceptedEpoch === 0;
    const rule = STORAGE_RULES.kept;
    if (loss !== undefined)
      (isEmpty || this.#record.hasHeld(image) ? this.#onWentBack : this.#report)({ rule, detail: `recover: ${loss}` });
    if (snapshot && this.#snapshots.get(snapshot.zxid)?.has(checksumOf(snapshot.pieces)) === false)
      this.#report({ rule, detail: `recover: the snapshot at ${formatZxid(snapshot.zxid)} has other bytes than were saved` });
    if (snapshot) this.#noteSnapshot(snapshot.zxid, checksumOf(snapshot.pieces));
    this.#record.restart(image);
  }

  #readLog(opening: Opening, storage: Storage, ...[after, bytesMax, done]: Parameters<Storage['readLog']>): void {
    const { history } = this.#record;
    const onResult: typeof done = (result) => {
      const wrong = Array.isArray(result) ? explainRead(history, after, result) : undefined;
      if (wrong !== undefined) this.#report({ rule: STORAGE_RULES.read, detail: `readLog(${formatZxid(after)}): ${wrong}` });
      done(result);
    };
    this.#call(opening, 'readLog', (own) => storage.readLog(after, bytesMax, own), onResult);
  }

  /** Makes a call of the log lane. */
  #write(opening: Opening, name: string, start: (done: Completion) => void, done: Completion): void {
    const call = { name };
    const onDurable = this.#record.completion();
    opening.pending.add(call);
    this.#call<Parameters<Completion>>(
      opening,
      name,
      (own) => start(nullAsSuccess(own)),
      (error) => {
        const [oldest = call] = opening.pending;
        opening.pending.delete(call);
        if (error === undefined) onDurable();
        if (error === undefined && oldest !== call)
          this.#report({ rule: STORAGE_RULES.inOrder, detail: `${name} completed before an earlier ${oldest.name}` });
        done(error);
      },
    );
  }

  #call<Result extends unknown[]>(
    opening: Opening,
    name: string,
    start: (done: (...result: NoInfer<Result>) => void) => void,
    done: (...result: Result) => void,
  ): void {
    let [hasReturned, calls] = [false, 0];
    const call = { name };
    this.#unanswered.add(call);
    start((...result) => {
      if (this.#unanswered.delete(call)) this.progress++;
      if (!hasReturned) this.#report({ rule: NO_EARLY_CALLBACK, detail: `${name} called back synchronously` });
      if (++calls > 1) this.#report({ rule: ONE_CALLBACK, detail: `${name} called back twice` });
      if (opening.isClosed) this.#report({ rule: STORAGE_RULES.quietAfterClose, detail: `${name} called back` });
      done(...result);
    });
    hasReturned = true;
  }

  *#notePieces(zxid: Zxid, pieces: Iterable<Uint8Array>, handOut: HandOut): Generator<Uint8Array> {
    let checksum = CRC32_START;
    for (const piece of pieces) {
      checksum = crc32OfBytes(checksum, piece);
      this.progress++;
      yield handOut(piece);
    }
    this.#noteSnapshot(zxid, checksum);
  }

  #noteSnapshot(zxid: Zxid, checksum: number): void {
    getOrAdd(this.#snapshots, zxid, () => new Set<number>()).add(checksum);
  }
}

/** Returns true if a result of `recover` has a log. A store may pass anything. */
export function isImage(result: unknown): result is StoredImage {
  return Array.isArray((result as Partial<StoredImage> | undefined)?.runs);
}

/** Accepts the `done(null)` of Node's callbacks, as a server does. */
function nullAsSuccess(done: Completion): Completion {
  return (error) => done(error ?? undefined);
}

function checksumOf(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((checksum, piece) => crc32OfBytes(checksum, piece), CRC32_START);
}
