/** A correct store on a simulated database. A test replaces one method to plant a bug. */
import { type Clock, VirtualClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import { storageSuite } from '@quorate/testkit';
import type { Mark, Run, Snapshot, Storage } from '@quorate/zab';
import type { Suite } from '../../../../checks/harness/run-suite.ts';

export interface Tables {
  acceptedEpoch: number;
  currentEpoch: number;
  mark: Mark | undefined;
  snapshot: Snapshot | undefined;
  /** One run for each txn. */
  rows: Run[];
}

type Transaction = () => unknown;

const COMMIT_MS = 1;
export const SNAPSHOT_MS = 10;

/** A connection, which commits transactions in order until it is closed. */
export class Database {
  readonly tables: Tables;
  readonly clock: Clock;
  isOpen = true;
  installs = 0;
  readonly #queue: Transaction[] = [];

  constructor(tables: Tables, clock: Clock) {
    this.tables = tables;
    this.clock = clock;
  }

  get base(): number {
    return this.tables.snapshot?.zxid ?? 0;
  }

  /** Queues transactions, each of which is atomic. */
  commit(...transactions: Transaction[]): void {
    for (const transaction of transactions) if (this.#queue.push(transaction) === 1) this.after(COMMIT_MS, () => this.#commitNext());
  }

  #commitNext(): void {
    this.#queue[0]?.();
    this.#queue.shift();
    if (this.#queue.length > 0) this.after(COMMIT_MS, () => this.#commitNext());
  }

  after(ms: number, task: () => void): void {
    this.clock.setTimer(ms, () => this.isOpen && task());
  }

  update(changes: Partial<Tables>): Transaction {
    return () => Object.assign(this.tables, changes);
  }

  insert(runs: readonly Run[]): Transaction {
    return () => {
      for (const row of rowsOf(runs)) this.tables.rows.push(row);
    };
  }

  keep(isKept: (zxid: Zxid) => boolean): Transaction {
    return () => (this.tables.rows = this.tables.rows.filter(({ zxid }) => isKept(zxid)));
  }

  above(after: number): Run[] {
    return this.tables.rows.filter(({ zxid }) => zxid > after);
  }

  /** Returns a transaction that does nothing if `installSnapshot` is called from now on. */
  unlessSuperseded(transaction: Transaction): Transaction {
    const { installs } = this;
    return () => installs === this.installs && transaction();
  }

  compact(zxid: Zxid, pieces: Iterable<Uint8Array>): Transaction {
    return () => Object.assign(this.tables, { snapshot: { zxid, pieces: [...pieces] }, rows: this.above(zxid) });
  }
}

export function rowsOf(runs: readonly Run[]): Run[] {
  return runs.flatMap(({ zxid, payloads }) => payloads.map((payload, i) => ({ zxid: (zxid + i) as Zxid, payloads: [payload] })));
}

function storeOn(db: Database): Storage {
  const has = (after: Zxid): boolean => after === db.base || db.tables.rows.some(({ zxid }) => zxid === after);
  return {
    recover: (done) => db.commit(() => done({ ...db.tables, runs: db.above(db.base) })),
    append: (run, done) => db.commit(db.insert([run]), done),
    truncate: (last, done) =>
      db.commit(
        db.keep((zxid) => zxid <= last),
        done,
      ),
    saveAcceptedEpoch: (acceptedEpoch, done) => db.commit(db.update({ acceptedEpoch }), done),
    saveCurrentEpoch: (currentEpoch, done) => db.commit(db.update({ currentEpoch }), done),
    saveMark: (mark, done) => db.commit(db.update({ mark }), done),
    mend: (_, done) => db.commit(() => done(new Error('this store is never damaged'))),
    installSnapshot(snapshot, runs, done) {
      db.installs++;
      db.commit(db.update({ snapshot, rows: rowsOf(runs) }), done);
    },
    saveSnapshot(zxid, pieces, done) {
      const compact = db.unlessSuperseded(db.compact(zxid, pieces));
      db.after(SNAPSHOT_MS, () => db.commit(compact, done));
    },
    readLog: (after, bytesMax, done) => db.commit(() => done(has(after) ? db.above(after).slice(0, bytesMax) : undefined)),
    close: () => void (db.isOpen = false),
  };
}

/** Returns the methods to replace. */
export type TableChange = (db: Database, sound: Storage) => Partial<Storage>;

export function tableStore(change: TableChange, createClock = (): Clock => new VirtualClock()): Suite {
  const world = () => {
    const clock = createClock();
    const tables: Tables = { acceptedEpoch: 0, currentEpoch: 0, mark: undefined, snapshot: undefined, rows: [] };
    const open = (): Storage => {
      const db = new Database(tables, clock);
      const sound = storeOn(db);
      return { ...sound, ...change(db, sound) };
    };
    return { clock, open };
  };
  return (options) => storageSuite({ ...options, world });
}
