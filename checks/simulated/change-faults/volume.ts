/** The store of one server through its restarts, and how far back its log is bound to reach. */
import { LogStorage } from '@quorate/log';
import { MemoryDisk, type MemoryDiskOptions, oneIn, type Random } from '@quorate/ports/internal';
import { NO_ZXID, type Zxid } from '@quorate/protocol/internal';
import { MemoryStorage, type Storage } from '@quorate/zab';
import { parseFileName } from '../../../packages/log/src/file-names.ts';
import { imageOf, storeOf } from '../../harness/restorable-stores.ts';
import type { World } from './world.ts';

const MARK = { ensembleId: 'changes' };

export interface DiskPlan {
  readonly segmentBytes: number;
  readonly historyBytesMin: number;
  /** The time of each call. */
  readonly callMs: number;
}

interface DiskOptions extends DiskPlan {
  readonly random: Random;
  /** Called for each faulty call of a read of history, with the time that the call takes. */
  readonly onFaultyRead: (ms: number) => void;
}

/** The fault of each read of history: some of its calls fail, or each takes so long. */
export type ReadFault = 'FAILS' | { readonly callMs: number };

export abstract class Volume {
  protected readonly world: World;
  /** The zxid of the last snapshot from a leader, which has erased the log. */
  protected installed = NO_ZXID;
  /** The zxids of the snapshots that the server has begun to save, ascending. */
  protected saved: readonly Zxid[] = [];

  constructor(world: World) {
    this.world = world;
  }

  /** Marks the store as that of a founder. */
  abstract format(): Promise<void>;
  /** Returns the store for the next start of the server. */
  abstract open(): Storage;
  /** Copies the store as it is now. Each call of the result makes another volume from that copy. */
  abstract backUp(): Promise<() => Volume>;

  /** The places at which a log may begin, in memory or in the store. */
  get bases(): Zxid[] {
    return [this.installed, ...this.saved.slice(-2)];
  }

  /** Returns true if the store is bound to have every txn after this one. */
  mustReach(zxid: Zxid): boolean {
    return zxid >= this.installed && (zxid >= this.olderSnapshot || this.keepsAll());
  }

  /** Returns true if the store may not drop the log before its snapshots. */
  protected abstract keepsAll(): boolean;

  protected get olderSnapshot(): Zxid {
    return this.saved.at(-2) ?? NO_ZXID;
  }

  /** Notes the snapshots that a store is given. */
  protected watch<Store extends Storage>(store: Store): Store {
    const [install, save] = [store.installSnapshot.bind(store), store.saveSnapshot.bind(store)];
    store.installSnapshot = (snapshot, runs, done) => {
      this.world.sometimes.note('a store gets a snapshot from its leader');
      this.installed = Math.max(this.installed, snapshot.zxid) as Zxid;
      install(snapshot, runs, done);
    };
    store.saveSnapshot = (zxid, pieces, done) => {
      this.saved = [...this.saved, zxid].sort((a, b) => a - b);
      save(zxid, pieces, done);
    };
    return store;
  }
}

export class MemoryVolume extends Volume {
  readonly #store: MemoryStorage;

  constructor(world: World, store = new MemoryStorage({ clock: world.clock })) {
    super(world);
    this.#store = this.watch(store);
  }

  async format(): Promise<void> {
    this.#store.format(MARK);
  }

  open(): Storage {
    return this.#store;
  }

  async backUp(): Promise<() => Volume> {
    const image = await imageOf(this.#store);
    return () => {
      const volume = new MemoryVolume(this.world, storeOf(image, this.world.clock));
      volume.installed = image.snapshot?.zxid ?? NO_ZXID;
      return volume;
    };
  }

  protected keepsAll(): boolean {
    return false;
  }
}

export class DiskVolume extends Volume {
  readFault: ReadFault | undefined;
  readonly #options: DiskOptions;
  #disk: MemoryDisk;
  /** True while a read of history runs. Any other read that fails would rightly stop the server. */
  #readsHistory = false;

  constructor(world: World, options: DiskOptions, from?: MemoryDisk) {
    super(world);
    this.#options = options;
    const hooks: MemoryDiskOptions = { clock: { defer: (answer) => this.#answer(answer) }, onCall: () => this.#faultOfCall() };
    this.#disk = from?.copy(hooks) ?? new MemoryDisk(hooks);
  }

  async format(): Promise<void> {
    const store = this.open();
    await new Promise((resolve) => store.format(MARK, resolve));
    store.close();
  }

  open(): LogStorage {
    this.#disk = this.#disk.reopen();
    const store = new LogStorage({ disk: this.#disk, clock: this.world.clock, segmentBytes: this.#options.segmentBytes });
    const keepHistory = store.keepHistory.bind(store);
    store.keepHistory = (bytesMin) => {
      const read = keepHistory(bytesMin);
      if (read === undefined) throw new Error('the store takes itself for that of a user');
      return (range, done) =>
        this.#asReadOfHistory(() =>
          read(range, (result) => {
            if (Array.isArray(result)) this.#noteRead(range.after);
            done(result);
          }),
        );
    };
    return this.watch(store);
  }

  /** Call it while the server is down. */
  losePower(): void {
    this.world.sometimes.note('a disk loses power');
    this.#disk = this.#disk.crash(this.#options.random);
  }

  async backUp(): Promise<() => Volume> {
    const [disk, { installed, saved }] = [this.#disk.copy(), this];
    return () => Object.assign(new DiskVolume(this.world, this.#options, disk), { installed, saved });
  }

  protected keepsAll(): boolean {
    const segments = [...this.#disk.files()].filter(([name]) => parseFileName(name)?.kind === 'segment');
    return segments.reduce((bytes, [, { length }]) => bytes + length, 0) < this.#options.historyBytesMin;
  }

  #noteRead(after: Zxid): void {
    this.world.sometimes.note('history is read from a disk');
    if (after < this.olderSnapshot) this.world.sometimes.note('history is read from before the snapshots');
  }

  #asReadOfHistory(step: () => void): void {
    this.#readsHistory = true;
    try {
      step();
    } finally {
      this.#readsHistory = false;
    }
  }

  #faultOfCall(): 'IO' | undefined {
    if (!this.#readsHistory || this.readFault !== 'FAILS' || oneIn(this.#options.random, 3)) return undefined;
    this.world.sometimes.note('a read of history fails');
    this.#options.onFaultyRead(this.#options.callMs);
    return 'IO';
  }

  #answer(answer: () => void): void {
    const { clock, sometimes } = this.world;
    if (!this.#readsHistory) return void clock.setTimer(this.#options.callMs, answer);
    const fault = this.readFault;
    const { callMs } = typeof fault === 'object' ? fault : this.#options;
    if (typeof fault === 'object') this.#options.onFaultyRead(callMs);
    if (callMs > 1_000) sometimes.note('a read of history hangs');
    clock.setTimer(callMs, () => this.#asReadOfHistory(answer));
  }
}
