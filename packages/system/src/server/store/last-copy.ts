/**
 * Saves a backup if a leader has lost writes that this server has. Under Quorate's leader, the
 * server follows once the backup is durable. It refuses Apache's leader until it restarts.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '@quorate/ports';
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import type { LostTxns } from '@quorate/zab/internal';
import type { Logger } from '../../logging/logger.js';
import { writeBackup } from '../../store/backup-file.js';
import { saveBackup } from '../../store/save-backup.js';
import { databaseOf } from '../../store/stored-database.js';

const APACHE_LOSS = 'an Apache leader has lost acknowledged writes, and this server refuses to follow until it is restarted';
const APACHE_GUIDE = `see "If Apache's servers lose writes" in docs/operating/from-apache.md`;
const LOSS = 'the leader has lost acknowledged writes that this server has';
const GUIDE = 'see "If a leader has lost writes" in docs/operating/backup.md';

/** The pause after a failure. Each try may fill the rest of the disk. */
const RETRY_MS = 5_000;

export class LastCopy {
  /** Resolves when no backup is being written. It never rejects. */
  saved = Promise.resolve();
  /** The number of losses that were found. */
  count = 0;
  readonly #dataDir: string | undefined;
  readonly #log: Logger;
  readonly #clock: Clock;
  #zxid: Zxid | undefined;
  /** The last history that could not be saved, until one is saved. */
  #failure: { readonly zxid: Zxid; readonly atMs: number } | undefined;

  constructor(dataDir: string | undefined, log: Logger, clock: Clock) {
    this.#dataDir = dataDir;
    this.#log = log;
    this.#clock = clock;
  }

  /** Saves the tree if an Apache leader has lost writes. Saves each state at most once. */
  saveIfNeeded(server: Server): void {
    const { sid, lastZxid } = server;
    const [dataDir, log] = [this.#dataDir, this.#log];
    if (!server.holdsLostTxns || lastZxid === this.#zxid) return;
    this.#zxid = lastZxid;
    this.count++;
    if (dataDir === undefined) return log.warn({ sid }, `${APACHE_LOSS}. It has them only in memory: ${APACHE_GUIDE}`);
    const file = this.#fileOf(lastZxid);
    this.saved = this.#save(file, lastZxid, () => server.snapshot()).then(
      () => log.warn({ sid }, `${APACHE_LOSS}. It has saved its tree in ${file}: ${APACHE_GUIDE}`),
      (err: unknown) =>
        log.warn({ sid, err }, `${APACHE_LOSS}. It cannot save a backup, so copy ${dataDir} before a restart: ${APACHE_GUIDE}`),
    );
  }

  /** Saves the server's whole history. Calls `done` with true once that is durable. */
  saveLost(server: Server, lost: LostTxns, done: (isSaved: boolean) => void): void {
    const { sid } = server;
    const zxid = lost.lastZxid;
    if (this.#failure?.zxid !== zxid) {
      this.count++;
      // A process that is killed for its memory cannot say so afterwards.
      this.#log.warn({ sid }, `${LOSS}. It now saves them, which can take four times the size of its data in memory: ${GUIDE}`);
    } else if (this.#clock.now() < this.#failure.atMs + RETRY_MS) return done(false);
    let file = this.#fileOf(zxid);
    // An earlier backup with this zxid may be of another history.
    for (let number = 2; existsSync(file); number++) file = this.#fileOf(zxid, `-${number}`);
    const saving = this.#save(file, zxid, () => stateAfter(server, lost)).then(
      () => {
        this.#failure = undefined;
        this.#log.warn({ sid, file }, `${LOSS}. It has saved them in ${file}, and now takes the leader's history: ${GUIDE}`);
        done(true);
      },
      (err: unknown) => {
        this.#failure = { zxid, atMs: this.#clock.now() };
        const way = `Make room in ${this.#dataDir}, or stop the server, move its data away, except myid, and start it again`;
        this.#log.warn({ sid, err }, `${LOSS}. It stays out of the ensemble while it cannot save ${file}. ${way}: ${GUIDE}`);
        done(false);
      },
    );
    this.saved = this.saved.then(() => saving);
  }

  #fileOf(zxid: Zxid, suffix = ''): string {
    return join(this.#dataDir as string, `lost-writes-${formatZxid(zxid)}${suffix}.backup`);
  }

  /** Calls `state` before it returns. */
  async #save(file: string, zxid: Zxid, state: () => Iterable<Uint8Array>): Promise<void> {
    await saveBackup(file, writeBackup(zxid, state()), undefined);
  }
}

/** Applies the rest of the log to a copy of the tree, because clients must not see those txns. */
function stateAfter(server: Server, { runs }: LostTxns): Iterable<Uint8Array> {
  if (runs.length === 0) return server.snapshot();
  return databaseOf({ snapshot: { zxid: server.lastZxid, pieces: [...server.snapshot()] }, runs }).snapshot();
}
