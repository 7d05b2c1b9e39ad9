/**
 * Makes transfers at all processes, and audits the books. A transfer with an id is repeated at any
 * process until it has an outcome. One without is sent once.
 */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { randomBelow, SeededRandom } from '@quorate/ports';
import type { Failure } from '../../harness/remote.ts';
import { until } from '../../harness/until.ts';
import { ACCOUNTS, OPENING_BALANCE, type Receipt, type Transfer } from './bank.ts';
import type { Branches } from './branches.ts';

const CUSTOMERS = 24;
/** One in this many transfers is read back, and repeated if it has an id. */
const SAMPLE_EVERY = 7;
/** The errors that a killed, frozen or closed process may cause. */
const EXPECTED = ['EXITED', 'CLOSED', 'TIMEOUT', 'OUTCOME_LOST'];

type Outcome = Receipt | 'REFUSED' | 'IN_DOUBT';

export class Customers {
  readonly #branches: Branches;
  readonly #random = new SeededRandom(1);
  readonly #made: { readonly transfer: Transfer; outcome: Outcome }[] = [];
  /** The number of acknowledged transfers of each process. */
  readonly #acknowledged = new Map<number, number>();
  readonly #loops: Promise<unknown>;
  #error: unknown;
  #isStopped = false;
  #repetitions = 0;
  #lastReceiptMs = performance.now();
  #longestPauseMs = 0;

  constructor(branches: Branches) {
    this.#branches = branches;
    this.#loops = Promise.all(Array.from({ length: CUSTOMERS }, () => this.#loop())).catch((error) => {
      this.#error = error;
    });
  }

  get receipts(): Receipt[] {
    return this.#made.flatMap(({ outcome }) => (typeof outcome === 'object' ? [outcome] : []));
  }

  /** Waits until each of these processes has acknowledged more transfers. */
  async progress(sids = this.#branches.sids, count = 40): Promise<void> {
    const countOf = (sid: number): number => this.#acknowledged.get(sid) ?? 0;
    const goals = sids.map((sid) => [sid, countOf(sid) + count] as const);
    await until(`processes ${sids} acknowledge transfers`, () => {
      assert.ifError(this.#error);
      return goals.every(([sid, goal]) => countOf(sid) >= goal);
    });
  }

  /** Stops the transfers, checks the books of every process, and returns a summary. */
  async audit(): Promise<string> {
    await this.progress();
    this.#isStopped = true;
    await this.#loops;
    assert.ifError(this.#error);
    for (const [sid, teller] of this.#branches.running) {
      const { balances, applied } = await teller.call('books');
      const expected = Array.from({ length: ACCOUNTS }, () => OPENING_BALANCE);
      for (const { transfer, outcome } of this.#made) {
        const count = applied.get(transfer.key) ?? 0;
        const allowed = outcome === 'IN_DOUBT' ? [0, 1] : [outcome === 'REFUSED' ? 0 : 1];
        assert(allowed.includes(count), `process ${sid} has applied transfer ${transfer.key} ${count} times: ${JSON.stringify(outcome)}`);
        expected[transfer.from] = (expected[transfer.from] as number) - count * transfer.amount;
        expected[transfer.to] = (expected[transfer.to] as number) + count * transfer.amount;
      }
      assert.deepEqual(balances, expected, `the balances at process ${sid} do not follow from the transfers`);
    }
    return (
      `${this.receipts.length} acknowledged transfers count once each, ${this.#repetitions} were repeated by id, ` +
      `and the sum is ${ACCOUNTS * OPENING_BALANCE}; the longest pause was ${Math.round(this.#longestPauseMs)} ms`
    );
  }

  /** Ends the transfers without waiting for them. */
  [Symbol.dispose](): void {
    this.#error ??= new Error('the check has ended');
  }

  async #loop(): Promise<void> {
    const draw = (bound: number): number => randomBelow(this.#random, bound);
    while (!this.#isStopped) {
      const transfer = { key: this.#made.length, from: draw(ACCOUNTS), to: draw(ACCOUNTS), amount: 1 + draw(200) };
      const made = { transfer, outcome: 'IN_DOUBT' as Outcome };
      this.#made.push(made);
      const id = draw(2) === 0 ? `transfer ${transfer.key}` : undefined;
      made.outcome = id === undefined ? await this.#send(transfer, id) : await this.#sendUntilKnown(transfer, id);
      if (transfer.key % SAMPLE_EVERY !== 0 || typeof made.outcome !== 'object') continue;
      const count = await (await this.#anyProcess())[1].call('countOf', transfer.key).catch((failure) => this.#tolerate(failure, 1));
      assert.equal(count, 1, `a read has missed transfer ${transfer.key}, which was acknowledged before it`);
      if (id === undefined) continue;
      this.#repetitions++;
      assert.deepEqual(await this.#sendUntilKnown(transfer, id), made.outcome, `${id} got another result the second time`);
    }
  }

  async #sendUntilKnown(transfer: Transfer, id: string): Promise<Outcome> {
    for (; ; this.#repetitions++) {
      const outcome = await this.#send(transfer, id);
      if (outcome !== 'IN_DOUBT') return outcome;
    }
  }

  async #send(transfer: Transfer, id: string | undefined): Promise<Outcome> {
    const [sid, teller] = await this.#anyProcess();
    try {
      const receipt = await teller.call('transfer', transfer, id);
      this.#acknowledged.set(sid, (this.#acknowledged.get(sid) ?? 0) + 1);
      this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - this.#lastReceiptMs);
      this.#lastReceiptMs = performance.now();
      return receipt;
    } catch (error) {
      const failure = error as Failure;
      if (failure.code === 'COMMAND_FAILED') return 'REFUSED';
      return this.#tolerate(failure, failure.mayHaveBeenApplied || id !== undefined ? 'IN_DOUBT' : 'REFUSED');
    }
  }

  #tolerate<Value>(failure: Failure, value: Value): Value {
    assert(EXPECTED.includes(failure.code ?? ''), `${failure.code}: ${failure.message}`);
    return value;
  }

  async #anyProcess() {
    for (; ; await pause(10)) {
      assert.ifError(this.#error);
      const running = [...this.#branches.running].filter(([, teller]) => !teller.isFrozen);
      const chosen = running[randomBelow(this.#random, Math.max(1, running.length))];
      if (chosen !== undefined) return chosen;
    }
  }
}
