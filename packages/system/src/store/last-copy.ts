/**
 * Keeps the history of a store whose leader has lost writes of it
 * (docs/decisions/histories.md#lost-writes). Its server, instance or replica of a machine follows
 * once that is durable.
 */
import type { LogStorage } from '@quorate/log';
import { realClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import type { LostTxns } from '@quorate/zab/internal';
import { type Logger, warnAloud } from '../logging/logger.js';
import { type KeepingPlaces, keepHistory } from './keep-history.js';

const LOSS = 'the leader has lost acknowledged writes that this server has';
const GUIDE = 'see "If a leader has lost writes" in docs/operating/recovery.md';

/** The pause after a failure. Without links, each try may fill the rest of the disk. */
const RETRY_MS = 5_000;

export class LastCopy {
  /** Resolves when no folder is being filled. It never rejects. */
  kept: Promise<unknown> = Promise.resolve();
  /** The number of losses that were found. */
  count = 0;
  readonly #storage: LogStorage;
  readonly #owner: KeepingPlaces & { readonly sid: number };
  readonly #log: Logger;
  /** The last history that could not be kept, until one is kept. */
  #failure: { readonly zxid: Zxid; readonly atMs: number } | undefined;

  constructor(storage: LogStorage, owner: KeepingPlaces & { readonly sid: number }, log: Logger) {
    this.#storage = storage;
    this.#owner = owner;
    this.#log = log;
  }

  /** The option of a `Replica`. */
  readonly saveLostTxns = ({ lastZxid: zxid }: LostTxns, done: (isSaved: boolean) => void): void => {
    const { sid, parent } = this.#owner;
    if (this.#failure?.zxid !== zxid) this.count++;
    else if (realClock.now() < this.#failure.atMs + RETRY_MS) return done(false);
    this.keep().then(
      (folder) => {
        this.#failure = undefined;
        warnAloud(this.#log, { sid, folder }, `${LOSS}. It has saved them in ${folder}, and now takes the leader's history: ${GUIDE}`);
        done(true);
      },
      (err: Error) => {
        this.#failure = { zxid, atMs: realClock.now() };
        const way = `Make room in ${parent}, or stop the server, move its data away, except a file myid, and start it again`;
        warnAloud(this.#log, { sid, err }, `${LOSS}. It stays out while it cannot save them: ${err.message}. ${way}: ${GUIDE}`);
        done(false);
      },
    );
  };

  /** Keeps the present history, and returns its folder. It never ends if the store closes first. */
  keep(): Promise<string> {
    return new Promise((resolve, reject) =>
      this.#storage.listHistory((files) => {
        if (files instanceof Error) return reject(files);
        this.kept = this.kept.then(() => keepHistory(files, this.#owner)).then(resolve, reject);
      }),
    );
  }
}
