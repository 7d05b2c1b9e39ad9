/** The directory of an instance. Writes take time, and a kill loses those in progress. */
import { type Clock, VirtualClock } from '@quorate/ports';
import { epochOf } from '@quorate/protocol';
import { type Completion, MemoryStorage, type Snapshot, type Storage, type StoredImage } from '@quorate/server';
import type { Files } from '../../../packages/embedded/src/join/core/host.ts';
import { type Identity, parseIdentity } from '../../../packages/embedded/src/join/core/identity.ts';
import { detachedImage } from '../../../packages/system/src/server/store/recorded-config.ts';
import { type Ailment, type DiskCall, SlowLane } from './ailment.ts';

const EMPTY: StoredImage = { acceptedEpoch: 0, currentEpoch: 0, snapshot: undefined, runs: [], mark: undefined };

/** A clock on which a `MemoryStorage` completes each call before it returns. */
const AT_ONCE: Clock = Object.assign(new VirtualClock(), { defer: (task: () => void) => task() });

function lastZxidIn({ snapshot, runs }: StoredImage): number {
  const last = runs.at(-1);
  return last === undefined ? (snapshot?.zxid ?? 0) : last.zxid + last.payloads.length - 1;
}

export class Volume {
  /** The text of the identity's file. */
  #identity: string | undefined;
  #store = storeOf(EMPTY);
  backup: Snapshot | undefined;
  ailment: Ailment | undefined;

  get identity(): Identity | undefined {
    return this.#identity === undefined ? undefined : parseIdentity(this.#identity);
  }

  set identity(identity: Identity) {
    this.#identity = JSON.stringify(identity);
  }

  get image(): StoredImage {
    let image = EMPTY;
    this.#store.recover((result) => {
      image = result as StoredImage;
    });
    return image;
  }

  /** Returns a snapshot of this volume. */
  copy(): Volume {
    const copy = new Volume();
    copy.#identity = this.#identity;
    copy.#store = storeOf(this.image);
    return copy;
  }

  /** Loses the store, and keeps the identity. */
  loseStore(): void {
    this.#store = storeOf(EMPTY);
  }

  files(process: Clock, latencyMs: number): Files {
    const later = this.#lane('flush', process, latencyMs);
    const slowly = (change: () => void, done: Completion): void => {
      later(() => {
        change();
        process.setTimer(latencyMs, done);
      });
    };
    const replace = (image: () => StoredImage, done: Completion): void =>
      slowly(() => {
        this.#store = storeOf(image());
      }, done);
    return {
      saveIdentity: (identity, done) => slowly(() => Object.assign(this, { identity }), done),
      lastCommit: (done) => done(lastZxidIn(this.image)),
      deleteStore: (done) => replace(() => EMPTY, done),
      setStoreAside: (_, done) => replace(() => EMPTY, done),
      detachStore: (done) => replace(() => detachedImage(this.image, process.wallNow()), done),
      restoreStore: (done) =>
        replace(
          () =>
            detachedImage({ ...EMPTY, snapshot: this.backup, acceptedEpoch: epochOf((this.backup as Snapshot).zxid) }, process.wallNow()),
          done,
        ),
      deleteBackup: (done) => slowly(() => Object.assign(this, { backup: undefined }), done),
    };
  }

  /** Opens the store for one server. Each call takes effect, in order, after the latency. */
  storage(process: Clock, latencyMs: number): Storage {
    const store = this.#store;
    let isOpen = true;
    const laneOf = (kind: DiskCall) => this.#lane(kind, process, latencyMs, () => isOpen);
    const [later, read, save] = [laneOf('flush'), laneOf('read'), laneOf('snapshot')];
    return {
      recover: (done) => void process.setTimer(latencyMs, () => isOpen && store.recover(done)),
      append: (run, done) => later(() => store.append(run, done)),
      truncate: (zxid, done) => later(() => store.truncate(zxid, done)),
      saveAcceptedEpoch: (epoch, done) => later(() => store.saveAcceptedEpoch(epoch, done)),
      saveCurrentEpoch: (epoch, done) => later(() => store.saveCurrentEpoch(epoch, done)),
      installSnapshot: (snapshot, runs, done) => later(() => store.installSnapshot(snapshot, runs, done)),
      mend: (runs, done) => later(() => store.mend(runs, done)),
      saveMark: (mark, done) => later(() => store.saveMark(mark, done)),
      saveSnapshot: (zxid, pieces, done) => save(() => store.saveSnapshot(zxid, pieces, done)),
      readLog: (after, bytesMax, done) => read(() => store.readLog(after, bytesMax, done)),
      close() {
        isOpen = false;
      },
    };
  }

  /** Returns a function that performs calls of one kind, after the ailment and the latency. */
  #lane(kind: DiskCall, process: Clock, latencyMs: number, isOpen = () => true): (call: () => void) => void {
    const isAffected = (call: DiskCall): boolean => call === kind || (call === 'flush' && kind === 'snapshot');
    const lane = new SlowLane(process, () => (this.ailment !== undefined && isAffected(this.ailment.call) ? this.ailment.delayMs : 0));
    return (call) => lane.pass(() => process.setTimer(latencyMs, () => isOpen() && call()));
  }
}

function storeOf({ acceptedEpoch, currentEpoch, snapshot, runs, mark }: StoredImage): MemoryStorage {
  const store = new MemoryStorage({ clock: AT_ONCE });
  const done = (): void => {};
  store.saveAcceptedEpoch(acceptedEpoch, done);
  store.saveCurrentEpoch(currentEpoch, done);
  store.saveMark(mark, done);
  if (snapshot !== undefined) store.installSnapshot(snapshot, [], done);
  for (const run of runs) store.append(run, done);
  return store;
}
