/** A store as a machine uses it: it bears the machine's name, and gets only complete snapshots. */
import type { Zxid } from '@quorate/protocol';
import { type Completion, type Mark, nameOf, type Run, type Snapshot, type Storage, type StoredImage } from '@quorate/zab/internal';
import { MachineError } from '../core/machine-error.js';
import type { LogHandler } from '../core/ordered-log.js';
import { decodeSnapshot, decodeTxn } from './payloads.js';

const NAME_PREFIX = 'machine:';

interface MachineStorageOptions {
  readonly name: string;
  /** True if an empty store may take part in founding an ensemble. */
  readonly mayFound: boolean;
  readonly handler: LogHandler;
  /** Called after Zab has taken the contents of the store. */
  onRecovered(image: StoredImage): void;
}

export class MachineStorage implements Storage {
  readonly #store: Storage;
  readonly #options: MachineStorageOptions;
  /** The number of snapshots that a leader has sent. Each supersedes the saves before it. */
  #installs = 0;
  #isClosed = false;

  constructor(store: Storage, options: MachineStorageOptions) {
    this.#store = store;
    this.#options = options;
  }

  recover(done: (result: StoredImage | Error) => void): void {
    const { name, mayFound, onRecovered } = this.#options;
    const finish = (result: StoredImage | Error): void => {
      done(result);
      if (!(result instanceof Error)) onRecovered(result);
    };
    this.#store.recover((image) => {
      if (image instanceof Error) return finish(image);
      if (!mayFound || !isUnused(image)) return finish(refusalOf(image, name) ?? image);
      const mark: Mark = { ensembleId: NAME_PREFIX + name, begins: 0 as Zxid, isPending: true };
      this.#store.saveMark(mark, (error) => finish(error ?? { ...image, mark }));
    });
  }

  /**
   * Waits until the machine has made all pieces. If the store read them sooner, the machine would
   * have to apply its backlog in one turn of the event loop.
   */
  saveSnapshot(zxid: Zxid, pieces: Iterable<Uint8Array>, done: Completion): void {
    const installs = this.#installs;
    this.#options.handler.afterBacklog(() => {
      if (this.#isClosed) return;
      if (installs === this.#installs) this.#store.saveSnapshot(zxid, pieces, done);
      else done();
    });
  }

  wantsSnapshot(zxid: Zxid): boolean {
    return this.#options.handler.wantsSnapshot || this.#store.wantsSnapshot?.(zxid) === true;
  }

  installSnapshot(snapshot: Snapshot, runs: readonly Run[], done: Completion): void {
    this.#installs++;
    this.#store.installSnapshot(snapshot, runs, done);
  }

  append(run: Run, done: Completion): void {
    this.#store.append(run, done);
  }

  truncate(zxid: Zxid, done: Completion): void {
    this.#store.truncate(zxid, done);
  }

  saveAcceptedEpoch(epoch: number, done: Completion): void {
    this.#store.saveAcceptedEpoch(epoch, done);
  }

  saveCurrentEpoch(epoch: number, done: Completion): void {
    this.#store.saveCurrentEpoch(epoch, done);
  }

  mend(runs: readonly Run[], done: Completion): void {
    this.#store.mend(runs, done);
  }

  saveMark(mark: Mark | undefined, done: Completion): void {
    this.#store.saveMark(mark, done);
  }

  readLog(after: Zxid, bytesMax: number, done: (result: readonly Run[] | undefined | Error) => void): void {
    this.#store.readLog(after, bytesMax, done);
  }

  close(): void {
    this.#isClosed = true;
    this.#store.close();
  }
}

function isUnused({ mark, damage, snapshot, runs }: StoredImage): boolean {
  return mark === undefined && damage === undefined && snapshot === undefined && runs.length === 0;
}

/** Returns the error for a store with other data, before Zab can change it. */
function refusalOf({ mark, snapshot, runs }: StoredImage, name: string): Error | undefined {
  const owner = nameOf(mark?.ensembleId ?? '');
  if (owner.startsWith(NAME_PREFIX) && owner !== NAME_PREFIX + name)
    return new MachineError(
      'WRONG_MACHINE',
      `the store belongs to machine ${owner.slice(NAME_PREFIX.length)}: give ${name} one of its own`,
    );
  if (mark !== undefined && owner === '')
    return new MachineError('WRONG_MACHINE', `the store belongs to a server of znodes: give ${name} one of its own`);
  try {
    if (snapshot !== undefined) decodeSnapshot(snapshot);
    for (const payload of runs[0]?.payloads ?? []) decodeTxn(payload);
    return undefined;
  } catch (error) {
    return error as Error;
  }
}
