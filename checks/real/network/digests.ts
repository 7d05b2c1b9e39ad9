/** Polls the digests of running servers. At the same zxid they must be equal. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../harness/ask.ts';

const PAUSE_MS = 50;

export class Digests {
  /** The first digest seen for each zxid. */
  readonly #seen = new Map<string, string>();
  #isRunning = true;
  /** The number of times that two servers agreed. */
  agreed = 0;
  readonly faults: string[] = [];
  readonly #runs: Promise<unknown>;

  constructor(addresses: readonly string[]) {
    this.#runs = Promise.all(addresses.map((address) => this.#pollDigest(address)));
  }

  async close(): Promise<void> {
    this.#isRunning = false;
    await this.#runs;
  }

  async #pollDigest(address: string): Promise<void> {
    let last = '';
    while (this.#isRunning) {
      // A server reports no digest while it is not serving.
      const answer = (await ask(address, 'hash').catch(() => '')).trim();
      const [, zxid = '', digest = ''] = /^(\w+): (\S+)$/.exec(answer) ?? [];
      if (zxid !== '' && answer !== last) this.#recordDigest(zxid, digest);
      last = answer;
      await sleep(PAUSE_MS);
    }
  }

  #recordDigest(zxid: string, digest: string): void {
    const before = this.#seen.get(zxid);
    if (before === undefined) this.#seen.set(zxid, digest);
    else if (before === digest) this.agreed++;
    else this.faults.push(`at ${zxid} one tree is ${before}, another ${digest}`);
  }
}
