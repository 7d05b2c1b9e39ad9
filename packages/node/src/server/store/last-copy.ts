/**
 * Saves a backup if an Apache leader has lost writes that this server has applied. The server
 * refuses that leader only until it restarts, because its store does not say what is committed.
 */
import { join } from 'node:path';
import { formatZxid, type Zxid } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import { writeBackup } from '../../store/backup-file.js';
import { saveBackup } from '../../store/save-backup.js';

const LOSS = 'an Apache leader has lost acknowledged writes, and this server refuses to follow until it is restarted';
const GUIDE = `see "If Apache's servers lose writes" in docs/operating/from-apache.md`;

export class LastCopy {
  /** Resolves when no backup is being written. It never rejects. */
  saved = Promise.resolve();
  #zxid: Zxid | undefined;

  /** Saves each state at most once. */
  saveIfNeeded(server: Server, dataDir: string | undefined, log: Logger): void {
    const { sid, lastZxid } = server;
    if (!server.holdsLostTxns || lastZxid === this.#zxid) return;
    this.#zxid = lastZxid;
    if (dataDir === undefined) return log.warn({ sid }, `${LOSS}. It has them only in memory: ${GUIDE}`);
    const file = join(dataDir, `lost-writes-${formatZxid(lastZxid)}.backup`);
    this.saved = saveBackup(file, writeBackup(lastZxid, server.snapshot()), undefined).then(
      () => log.warn({ sid }, `${LOSS}. It has saved its tree in ${file}: ${GUIDE}`),
      (err: unknown) => log.warn({ sid, err }, `${LOSS}. It cannot save a backup, so copy ${dataDir} before a restart: ${GUIDE}`),
    );
  }
}
