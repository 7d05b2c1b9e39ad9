/**
 * The store of a server: a directory, memory or a custom store. Tracks the last snapshot and
 * reports timings.
 */
import { type Clock, type Disk, realClock } from '@quorate/ports';
import { borrowing, borrowingLike, type Zxid } from '@quorate/protocol/internal';
import { MemoryStorage, type Storage, type StoredImage } from '@quorate/server';
import { CheckedStorage } from '@quorate/zab/internal';
import { whyOvertaken } from '../../apache/import-record.js';
import { DamageLog } from '../../logging/damage-log.js';
import type { Logger } from '../../logging/logger.js';
import type { CommitNote } from '../../store/commit-note.js';
import { type DirectoryStore, openDirectoryStore } from '../../store/directory-store.js';
import { awaitRelease } from '../../store/hung-disk.js';
import type { LastCopy } from '../../store/last-copy.js';
import { refuseMachine } from '../../store/refuse-machine.js';
import { recovered } from '../../store/store-calls.js';
import type { ServerConfig } from '../config/server-config.js';
import { meteredStorage } from './metered-storage.js';
import { imageAtStart, recordedConfigs } from './recorded-config.js';
import { spendAbandon, withoutSpentAbandon } from './spent-abandon.js';
import { checkSplit } from './split-guard.js';
import { snapshotTimeOf } from './store-files.js';

/** Receives the timings of a store. */
export interface StoreMeter {
  /** Wraps the disk to measure it. */
  disk(disk: Disk): Disk;
  /** Called when the store has been recovered at startup. */
  onRecovered(image: StoredImage, tookMs: number): void;
  /** Called when a snapshot taken by this server is durable. */
  onSaved(tookMs: number): void;
}

export interface LastSnapshot {
  readonly zxid: Zxid;
  /** The wall-clock time at which it was written. */
  readonly wallMs: number;
}

export interface StoreParts {
  readonly log: Logger;
  readonly clock: Clock;
  /** Undefined if nothing is measured. */
  readonly meter?: StoreMeter | undefined;
  /** True if the server has no peers and a thread of its own, which may then wait for the disk. */
  readonly ownsLoop?: boolean | undefined;
  readonly lostWritesDir?: string | undefined;
}

export class ServerStore {
  #onOpened!: () => void;
  readonly #opened = new Promise<void>((resolve) => (this.#onOpened = resolve));
  /** True if somebody has asked for `opened`. */
  #isAwaited = false;
  readonly storage: Storage;
  readonly damageLog: DamageLog;
  /** Undefined without a directory. */
  readonly commitNote: CommitNote | undefined;
  /** Undefined without a directory. */
  readonly lastCopy: LastCopy | undefined;
  /** Resolves when the store is closed, and another process may open its files. */
  readonly released: Promise<void>;
  /** A summary of the store at startup; undefined until it has been recovered. */
  found: (Pick<StoredImage, 'mark' | 'damage'> & { readonly isEmpty: boolean }) | undefined;
  /** True if the server goes on as an only voter although another ensemble lists it. */
  outranksCallers = false;
  /** The last snapshot; undefined if there is none yet. */
  lastSnapshot: LastSnapshot | undefined;
  readonly #config: ServerConfig;
  readonly #log: Logger;
  readonly #metered: Storage;
  /** The result of `read`, until the server takes it. */
  #image: Promise<StoredImage> | undefined;
  #closed = false;
  /** The last snapshot that was not written because the disk is nearly full. */
  #skipped: Zxid | undefined;

  constructor(config: ServerConfig, parts: StoreParts) {
    const { log, clock, meter } = parts;
    this.damageLog = new DamageLog(config, log);
    const { storage, released, commitNote, lastCopy } = this.#open(config, parts);
    this.released = released;
    this.commitNote = commitNote;
    this.lastCopy = lastCopy;
    this.#config = config;
    this.#log = log;
    this.#metered = meteredStorage(storage, clock, {
      onRecovered: (image, tookMs) => {
        meter?.onRecovered(image, tookMs);
        if (image.damage !== undefined) this.damageLog.onDamaged(image.damage);
        if (image.snapshot !== undefined)
          this.lastSnapshot = { zxid: image.snapshot.zxid, wallMs: snapshotTimeOf(config) ?? clock.wallNow() };
      },
      onSaved: (zxid, tookMs) => {
        if (zxid === this.#skipped) return;
        meter?.onSaved(tookMs);
        this.lastSnapshot = { zxid, wallMs: clock.wallNow() };
      },
      onInstalled: (zxid) => {
        this.lastSnapshot = { zxid, wallMs: clock.wallNow() };
      },
    });
    this.storage = {
      ...this.#metered,
      recover: (done) => {
        const finish = (result: StoredImage | Error): void => {
          this.#image = undefined;
          this.#onOpened();
          if (!this.#closed) done(result);
        };
        this.read().then((image) => {
          if (!this.#isAwaited) return finish(image);
          // The user's transport starts only after `startServer` has resolved, because it may use
          // the result.
          this.#onOpened();
          setImmediate(finish, image);
        }, finish);
      },
      close: () => {
        if (!this.#closed) storage.close();
        this.#closed = true;
      },
    };
    for (const wrapper of [this.#metered, this.storage]) borrowingLike(storage, wrapper);
  }

  /** Closes the store of a server that could not start, and waits until its files are free. */
  abandon(): Promise<void> {
    this.storage.close();
    return awaitRelease(this.released, { dataDir: this.#config.dataDir, log: this.#log });
  }

  /** Recovers the store. A server that starts after this call gets the same image. */
  read(): Promise<StoredImage> {
    this.#image ??= this.#recover();
    return this.#image;
  }

  async #recover(): Promise<StoredImage> {
    const stored = await recovered(this.#metered);
    const { dataDir, apacheLogDir } = this.#config;
    refuseMachine(stored, dataDir ?? 'the store');
    const overtaken = dataDir === undefined ? undefined : await whyOvertaken(dataDir, stored, apacheLogDir);
    if (overtaken !== undefined) throw new Error(overtaken);
    const config = withoutSpentAbandon(stored, recordedConfigs(stored, this.#config), this.#config, this.#log);
    const image = await imageAtStart(this.#metered, stored, config, this.#log);
    this.outranksCallers = await checkSplit(image, config);
    await spendAbandon(config);
    const { mark, damage, snapshot, runs } = image;
    this.found = { mark, isEmpty: snapshot === undefined && runs.length === 0, ...(damage !== undefined && { damage }) };
    return this.commitNote === undefined || this.found.isEmpty ? image : { ...image, notedCommit: this.commitNote.read() };
  }

  /** Resolves when the store has been read, or the server has got the error in reading it. */
  opened(): Promise<void> {
    this.#isAwaited = true;
    return this.#opened;
  }

  #open(
    { dataDir, storage, sid = 1 }: ServerConfig,
    { log, meter, ownsLoop, lostWritesDir }: StoreParts,
  ): Pick<ServerStore, 'storage' | 'released'> & Partial<DirectoryStore> {
    // No method is required, because a lone server never calls some of them.
    if (storage !== undefined) return { storage: borrowing(new CheckedStorage(storage(), [])), released: Promise.resolve() };
    if (dataDir === undefined) return { storage: new MemoryStorage({ clock: realClock }), released: Promise.resolve() };
    const onSkipped = (zxid: Zxid): void => {
      this.#skipped = zxid;
    };
    return openDirectoryStore({ sid, dataDir }, log, { damageLog: this.damageLog, meter, onSkipped, ownsLoop, lostWritesDir });
  }
}
