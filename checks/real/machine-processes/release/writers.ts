/** Writes to the journal at all replicas that run, and audits it. */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { isMachineError } from '@quorate/machine';
import { until } from '../../../harness/until.ts';
import type { Fleet } from './fleet.ts';
import { VALUES } from './journal.ts';

const WRITERS = 8;
const PAUSE_MS = 5;
/** The number of writes between two steps of a scenario. */
const STRETCH = 64;

export class Writers implements Disposable {
  readonly #fleet: Fleet;
  /** The result of each write, by its entry. */
  readonly #results = new Map<number, unknown>();
  #loops: Promise<unknown> | undefined;
  #entries = 0;
  #error: unknown;
  #isPaused = true;

  constructor(fleet: Fleet) {
    this.#fleet = fleet;
  }

  /** Begins or goes on to write, and waits until a stretch of writes is done and compared. */
  async progress(): Promise<void> {
    this.#isPaused = false;
    this.#loops ??= Promise.all(Array.from({ length: WRITERS }, () => this.#loop())).catch((error) => {
      this.#error = error;
    });
    const goal = this.#results.size + STRETCH;
    // The size of the state is measured when the state is compared.
    const sizes = [...this.#fleet.running.values()].map(({ replica }) => [replica, replica.status.stateBytes] as const);
    await until('writes are acknowledged and compared', () => {
      this.#fleet.assertSound();
      assert.ifError(this.#error);
      return this.#results.size >= goal && sizes.every(([{ status }, bytes]) => status.stateBytes !== bytes);
    });
  }

  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#loops;
    this.#loops = undefined;
    assert.ifError(this.#error);
  }

  /** Checks that all replicas have one state with each write once, and know the ids. */
  async audit(): Promise<void> {
    await this.pause();
    const replicas = [...this.#fleet.running.values()].map(({ replica }) => replica);
    const states = await Promise.all(
      replicas.map((replica) => replica.read(({ counts, recent, failures }) => ({ counts, recent, failures }))),
    );
    for (const state of states) assert.deepEqual(state, states[0]);
    assert.deepEqual(states[0]?.counts, new Map([...this.#results.keys()].map((entry) => [entry, 1])));
    const repeat = async (entry: number): Promise<void> =>
      assert.deepEqual(await this.#write(entry), this.#results.get(entry), `the repetition of write ${entry} has another result`);
    await Promise.all([...VALUES.keys(), this.#entries - 1].map(repeat));
    this.#fleet.assertSound();
  }

  [Symbol.dispose](): void {
    this.#error ??= new Error('the check has ended');
  }

  async #loop(): Promise<void> {
    for (; !this.#isPaused; await pause(PAUSE_MS)) {
      const entry = this.#entries++;
      this.#results.set(entry, await this.#write(entry));
    }
  }

  /** Repeats a write at another replica if its own is closed. */
  async #write(entry: number): Promise<unknown> {
    for (let turn = entry; ; turn++, await pause(PAUSE_MS)) {
      assert.ifError(this.#error);
      const running = [...this.#fleet.running.values()];
      const replica = running[turn % running.length]?.replica;
      try {
        if (replica !== undefined)
          return await replica.submit('write', { entry, value: VALUES[entry % VALUES.length] }, { id: `w${entry}` });
      } catch (error) {
        if (!isMachineError(error, 'CLOSED') && !isMachineError(error, 'OUTCOME_LOST')) throw error;
      }
    }
  }
}
