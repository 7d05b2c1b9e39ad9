/** The history that the servers of an ensemble have delivered. Each server is held to it. */
import { concatBytes, formatZxid, type Zxid } from '@quorate/protocol/internal';
import type { Application, Sid } from '@quorate/zab';
import { difference } from '../../check/difference.js';
import type { Trial } from '../trial.js';

const RULE = 'all servers deliver the same history';
/** The state is the newest txns, so that snapshots both grow and shrink. */
const SNAPSHOT_TXNS = 48;

export class Agreement {
  readonly #trial: Trial;
  readonly #txns: { readonly zxid: Zxid; readonly payload: Uint8Array }[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  get length(): number {
    return this.#txns.length;
  }

  get lastZxid(): number {
    return this.#txns.at(-1)?.zxid ?? 0;
  }

  /** Returns the state of a server that starts. */
  stateOf(sid: Sid): Pick<Application, 'deliver' | 'snapshot' | 'restore'> {
    const txns = this.#txns;
    let applied = 0;
    const snapshot = (): Uint8Array[] => txns.slice(Math.max(0, applied - SNAPSHOT_TXNS), applied).map(({ payload }) => payload);
    return {
      snapshot,
      deliver: (run) => {
        for (const [i, payload] of run.payloads.entries()) {
          const txn = { zxid: (run.zxid + i) as Zxid, payload };
          if (applied === txns.length) txns.push({ ...txn, payload: new Uint8Array(payload) });
          this.#compare(txn, txns[applied++], `txn ${formatZxid(txn.zxid)} of server ${sid}`);
        }
      },
      restore: (pieces, zxid) => {
        applied = txns.findLastIndex((txn) => txn.zxid <= zxid) + 1;
        this.#compare(concatBytes(pieces), concatBytes(snapshot()), `the snapshot at ${formatZxid(zxid)} of server ${sid}`);
      },
    };
  }

  #compare(found: unknown, expected: unknown, subject: string): void {
    const different = difference(found, expected);
    if (different !== undefined) this.#trial.report(() => ({ rule: RULE, detail: `${subject}: ${different}` }));
  }
}
