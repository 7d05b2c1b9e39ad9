import type { Sid, Storage, Transport } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import type { Finding } from './contract-error.js';
import { StorageMonitor } from './storage-monitor.js';
import { TransportMonitor } from './transport-monitor.js';

/**
 * The monitors of an ensemble in which a fault may happen at any time, without their knowledge. So
 * a channel may close or fall silent. `virtualEnsemble` rejects with their finding. For
 * `wrapTransport` and `wrapStorage`, `simulate` returns it as its `violation`.
 */
export class PortMonitors {
  readonly #transports = new TransportMonitor({ report: (explain) => (this.#explain ??= explain) });
  readonly #stores = new Map<string, StorageMonitor>();
  readonly #onWentBack: ((finding: Finding) => void) | undefined;
  #explain: (() => Finding) | undefined;

  /** @param onWentBack as for `StorageMonitor`. If absent, such a loss is a violation. */
  constructor(onWentBack?: (finding: Finding) => void) {
    this.#onWentBack = onWentBack;
    this.#transports.isCalm = false;
  }

  /** The first violation. */
  get finding(): Finding | undefined {
    return this.#explain?.();
  }

  watchTransport(sid: Sid, transport: Transport): Transport {
    return this.#transports.watch(sid, transport);
  }

  /** @param losses how often a fault has destroyed data. A store need not keep what was before. */
  watchStorage(sid: Sid, storage: Storage, losses = 0): Storage {
    const located = (finding: Finding): Finding => ({ ...finding, detail: `${finding.detail}, store of server ${sid}` });
    const report = (finding: Finding): void => {
      this.#explain ??= () => located(finding);
    };
    const onWentBack = (finding: Finding): void => (this.#onWentBack === undefined ? report(finding) : this.#onWentBack(located(finding)));
    return getOrAdd(this.#stores, `${sid} ${losses}`, () => new StorageMonitor(report, onWentBack)).watch(storage);
  }

  /** Makes the checks that belong to the end of a run. */
  finish(): void {
    this.#transports.finish();
  }
}
