/** Keeps the writes that an Apache leader has lost. The running server refuses that leader. */
import type { Zxid } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import type { LastCopy } from '../../store/last-copy.js';

const LOSS = 'an Apache leader has lost acknowledged writes, and this server refuses to follow';
const GUIDE = `A restart alone can leave a wrong tree: see "If Apache's servers lose writes" in docs/operating/from-apache.md`;

export class ApacheLoss {
  /** The number of losses that were found. */
  count = 0;
  readonly #lastCopy: LastCopy | undefined;
  readonly #log: Logger;
  #zxid: Zxid | undefined;

  /** @param lastCopy undefined for a server without a directory. */
  constructor(lastCopy: LastCopy | undefined, log: Logger) {
    this.#lastCopy = lastCopy;
    this.#log = log;
  }

  /** Keeps the history if it has lost writes. Reports each state once. */
  keepIfNeeded({ sid, lastZxid, holdsLostTxns }: Server): void {
    const log = this.#log;
    if (!holdsLostTxns || lastZxid === this.#zxid) return;
    this.#zxid = lastZxid;
    this.count++;
    if (this.#lastCopy === undefined) return log.warn({ sid }, `${LOSS}. It has them only in memory. ${GUIDE}`);
    this.#lastCopy.keep().then(
      (folder) => log.warn({ sid, folder }, `${LOSS}. It has saved its tree in ${folder}. ${GUIDE}`),
      (err: unknown) => log.warn({ sid, err }, `${LOSS}. It cannot save them, so copy its dataDir first. ${GUIDE}`),
    );
  }
}
