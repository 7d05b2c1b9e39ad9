/**
 * The virtual znodes from which a client reads the changes of a subtree
 * (docs/decisions/clients.md#changes).
 *
 * A request never waits for a change, because it holds up all later ones of its connection. A turn
 * scans one read of the log. The store gets one read at a time, and pages from memory do not wait
 * for it. A read has 256 KiB, or one larger txn. It waits for no write, and its failure only fails
 * that page.
 */
import type { Clock, Timer } from '@quorate/ports';
import {
  assert,
  CHANGES_PATH,
  type ChangesPage,
  ErrorCode,
  encodePage,
  Fifo,
  isProtocolError,
  OpCode,
  type PageRefusal,
  parsePagePath,
  type Request,
} from '@quorate/protocol/internal';
import type { DeliveredLog, HistoryRead, Status } from '@quorate/zab/internal';
import { type ChangeReaders, mayReadChanges } from '../access/change-readers.js';
import type { PendingRequest } from '../messages/pending-request.js';
import type { Database } from '../state/database.js';
import { ChangeScan, OTHER_HISTORY, pageAfter } from './change-scan.js';
import type { LocalAnswer } from './reads.js';
import { virtualData } from './virtual-znodes.js';

/** The size of the txns that one turn scans. A single txn may be larger. */
export const SCAN_BYTES = 256 * 1024;

/** The longest time of a read of the store. With a short session it is a sixth of the timeout. */
export const STORE_WAIT_MS_MAX = 1_000;

/** The wait is counted in steps, so that a process that was blocked does not blame its store. */
const STORE_STEP_MS = 50;

const TOO_OLD: PageRefusal = { refusal: 'TOO_OLD', reason: 'the log does not reach back that far' };
const NO_CURSOR: PageRefusal = { refusal: 'NO_CURSOR', reason: 'the last transaction is not in memory' };

export interface ChangeReadsOptions {
  readonly host: { readonly database: Database; readonly status: Status };
  readonly clock: Clock;
  /** Returns the log. It is made after the server's other parts. */
  readonly deliveredLog: () => DeliveredLog;
  /** Returns the present grants. */
  readonly changeReaders?: (() => ChangeReaders | undefined) | undefined;
  readonly onFailure: (error: Error) => void;
}

interface Reading {
  readonly pending: PendingRequest;
  /** Undefined for `NOW`. */
  readonly scan: ChangeScan | undefined;
  /** The time after which a read of the store counts as failed. */
  readonly limitMs: number;
  /** The time for which it has waited behind the reads of others. */
  queuedMs: number;
  /** The store's answer, until it is scanned. */
  stored: HistoryRead | undefined;
}

export function readsChanges(request: Request): request is Request & { readonly type: typeof OpCode.getData; readonly path: string } {
  return request.type === OpCode.getData && request.path.startsWith(CHANGES_PATH);
}

export class ChangeReads {
  readonly #options: ChangeReadsOptions;
  /** The readings that wait for a turn. Invariant: a turn is due if there are any. */
  readonly #due = new Fifo<Reading>();
  /** The readings that wait for the store, oldest first. */
  readonly #awaitingStore = new Set<Reading>();
  /** The read that the store performs, and its time so far. */
  #busy: { readonly reading: Reading; ms: number } | undefined;
  #storeTimer: Timer | undefined;
  readonly #answers = new WeakMap<PendingRequest, LocalAnswer>();

  constructor(options: ChangeReadsOptions) {
    this.#options = options;
  }

  /** Begins to make the page at a path. The port's `synced` is called once `answer` has it. */
  begin(pending: PendingRequest, path: string, sessionTimeoutMs: number): void {
    const wanted = parsePagePath(path);
    if (wanted === undefined) return this.#end(pending, { err: ErrorCode.BAD_ARGUMENTS, response: undefined });
    const { root, after } = wanted;
    if (!mayReadChanges(this.#options.changeReaders?.() ?? {}, root, pending.authIds))
      return this.#end(pending, { err: ErrorCode.NO_AUTH, response: undefined });
    const scan = after === 'NOW' ? undefined : new ChangeScan(root, after);
    const limitMs = Math.min(STORE_WAIT_MS_MAX, sessionTimeoutMs / 6);
    this.#schedule({ pending, scan, limitMs, queuedMs: 0, stored: undefined });
  }

  /** Returns the answer to a request that was begun here. No real znode can hide it. */
  answer(pending: PendingRequest): LocalAnswer {
    const answer = this.#answers.get(pending);
    assert(answer !== undefined, 'a page is made before it is sent');
    return answer;
  }

  stop(): void {
    this.#storeTimer?.cancel();
    this.#awaitingStore.clear();
  }

  #schedule(reading: Reading): void {
    this.#due.push(reading);
    if (this.#due.length === 1) this.#options.clock.defer(this.#takeTurn);
  }

  readonly #takeTurn = (): void => {
    const reading = this.#due.shift() as Reading;
    if (this.#due.length > 0) this.#options.clock.defer(this.#takeTurn);
    if (!reading.pending.port.isClosed) this.#guarded(() => this.#advance(reading));
  };

  #advance(reading: Reading): void {
    const { host, deliveredLog } = this.#options;
    const { scan, stored } = reading;
    // Without a leader, the log may soon be replaced. The client's next request waits in its port.
    if (!host.status.serving) return this.#endWith(reading, () => scan?.emptyPage ?? NO_CURSOR);
    if (scan === undefined) {
      const { last } = deliveredLog();
      return this.#endWith(reading, () => (last === undefined ? NO_CURSOR : pageAfter(last)));
    }
    reading.stored = undefined;
    const read = stored ?? deliveredLog().fromMemory(scan.after, SCAN_BYTES);
    if (read === undefined) return this.#awaitStore(reading);
    this.#endWith(reading, () => {
      if (read === 'TOO_OLD') return TOO_OLD;
      if (read === 'ABSENT') return OTHER_HISTORY;
      return read instanceof Error ? unreadable(read.message) : scan.take(read, host.database.lastZxid);
    });
  }

  #awaitStore(reading: Reading): void {
    this.#awaitingStore.add(reading);
    this.#storeTimer ??= this.#options.clock.setTimer(STORE_STEP_MS, this.#onStoreStep);
    this.#readStore();
  }

  #readStore(): void {
    const [reading] = this.#awaitingStore;
    if (this.#busy !== undefined || reading?.scan === undefined) return;
    this.#busy = { reading, ms: 0 };
    this.#options.deliveredLog().fromStore(reading.scan.after, SCAN_BYTES, (read) => {
      this.#busy = undefined;
      reading.stored = read;
      if (this.#awaitingStore.delete(reading)) this.#schedule(reading);
      this.#options.clock.defer(() => this.#readStore());
    });
  }

  readonly #onStoreStep = (): void => {
    this.#storeTimer = this.#awaitingStore.size > 0 ? this.#options.clock.setTimer(STORE_STEP_MS, this.#onStoreStep) : undefined;
    const busy = this.#busy;
    if (busy === undefined) return;
    busy.ms += STORE_STEP_MS;
    for (const reading of this.#awaitingStore) {
      if (reading !== busy.reading) reading.queuedMs += STORE_STEP_MS;
      const hasFailed = busy.ms > reading.limitMs;
      if (!hasFailed && reading.queuedMs <= reading.limitMs / 2) continue;
      this.#awaitingStore.delete(reading);
      // Behind many others, a client only has to ask again.
      const page = hasFailed ? unreadable('its store has not answered in time') : reading.scan?.emptyPage;
      this.#guarded(() => this.#endWith(reading, () => page));
    }
  };

  /** Answers with a page, or gives the reading another turn if `makePage` has none yet. */
  #endWith(reading: Reading, makePage: () => ChangesPage | PageRefusal | undefined): void {
    const page = orUnreadable(makePage);
    if (page === undefined) this.#schedule(reading);
    else this.#end(reading.pending, virtualData(encodePage(page), this.#options.host.database.tree));
  }

  #end(pending: PendingRequest, answer: LocalAnswer): void {
    this.#answers.set(pending, answer);
    pending.port.synced(pending);
  }

  #guarded(task: () => void): void {
    try {
      task();
    } catch (error) {
      this.#options.onFailure(error as Error);
    }
  }
}

/** A txn that is malformed can be in the log, if Apache's leader has made it. */
function orUnreadable<Page>(makePage: () => Page): Page | PageRefusal {
  try {
    return makePage();
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return unreadable(error.message);
  }
}

function unreadable(why: string): PageRefusal {
  return { refusal: 'UNREADABLE', reason: `the server cannot read its log: ${why}` };
}
