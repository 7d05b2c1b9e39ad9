/**
 * A pool of receipts, so that the txns of one recipe need not wait for each other. A receipt is a
 * znode whose version shows whether a txn was performed (receipt.ts).
 */
import type { Client, Operation } from '@quorate/client';
import { type CreateMode, Fifo } from '@quorate/protocol/internal';
import type { ZnodeOptions } from './parents.js';
import { Receipt } from './receipt.js';

/**
 * The greatest number of txns of one recipe that are under way at the same time. Further txns wait.
 * Each txn needs a receipt, which is made when it is first needed.
 */
const RECEIPTS_MAX = 16;

export class Receipts {
  readonly #makeReceipt: () => Receipt;
  readonly #idle: Receipt[] = [];
  readonly #all: Receipt[] = [];
  readonly #waiting = new Fifo<(receipt: Receipt) => void>();

  /** Takes the same arguments as the constructor of `Receipt`. */
  constructor(client: Client, directory: string, directoryMode: CreateMode, options: ZnodeOptions) {
    this.#makeReceipt = () => new Receipt(client, directory, directoryMode, options);
  }

  /**
   * Performs operations as `Receipt.commit` does, but waits for earlier calls only if
   * `RECEIPTS_MAX` of them are under way.
   */
  async commit(operations: readonly Operation[], connection?: AbortSignal): Promise<void> {
    const receipt = await this.#takeReceipt();
    try {
      await receipt.commit(operations, connection);
    } finally {
      const next = this.#waiting.shift();
      if (next !== undefined) next(receipt);
      else this.#idle.push(receipt);
    }
  }

  /** Removes the receipts once no txn is under way. The next txns create new ones. */
  async remove(): Promise<void> {
    await Promise.all(this.#all.map((receipt) => receipt.remove()));
  }

  #takeReceipt(): Promise<Receipt> {
    const idle = this.#idle.pop();
    if (idle !== undefined) return Promise.resolve(idle);
    if (this.#all.length === RECEIPTS_MAX) return new Promise((resolve) => this.#waiting.push(resolve));
    const receipt = this.#makeReceipt();
    this.#all.push(receipt);
    return Promise.resolve(receipt);
  }
}
