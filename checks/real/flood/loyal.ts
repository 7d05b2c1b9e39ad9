/**
 * Well-behaved clients, which the flood must not harm. Each holds an ephemeral, keeps reading or
 * writing, and records its latencies.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@quorate/client';
import { connect } from '@quorate/node';
import { CreateMode } from 'quorate';

export const LOYAL_TIMEOUT_MS = 6_000;
const PAUSE_MS = 250;
/** One in this many clients writes. The others read. */
const WRITER_IN = 5;

/** Latency statistics, in milliseconds. */
export interface Waits {
  readonly count: number;
  readonly p50: number;
  readonly p99: number;
  readonly longest: number;
}

export class Loyal {
  readonly #client: Client;
  readonly #path: string;
  readonly #writes: boolean;
  #runs: Promise<void> | undefined;
  #isRunning = true;
  #waitsMs: number[] = [];
  #fault: string | undefined;

  private constructor(client: Client, path: string, writes: boolean) {
    this.#client = client;
    this.#path = path;
    this.#writes = writes;
  }

  static async connect(address: string, number: number): Promise<Loyal> {
    const client = await connect(address, { sessionTimeoutMs: LOYAL_TIMEOUT_MS });
    const path = `/loyal-${number}`;
    await client.create(path, '', { mode: CreateMode.EPHEMERAL });
    const loyal = new Loyal(client, path, number % WRITER_IN === 0);
    loyal.#runs = loyal.#run();
    return loyal;
  }

  /** Returns the latencies since the last call. */
  takeWaits(): readonly number[] {
    return this.#waitsMs.splice(0);
  }

  /** Stops the client, and returns its first fault, if any. */
  async end(): Promise<string | undefined> {
    this.#isRunning = false;
    await this.#runs;
    const stat = await this.#client.exists(this.#path).catch(() => undefined);
    if (stat?.ephemeralOwner !== this.#client.sessionId) this.#fault ??= `the session of ${this.#path} has expired`;
    await this.#client.close();
    return this.#fault;
  }

  async #run(): Promise<void> {
    while (this.#isRunning) {
      const askedAt = performance.now();
      try {
        await (this.#writes ? this.#client.setData(this.#path, String(askedAt)) : this.#client.exists(this.#path));
      } catch (error) {
        // The server has no reason to close this connection, so every error is a fault.
        this.#fault ??= `${this.#path}: ${(error as Error).message}`;
      }
      this.#waitsMs.push(performance.now() - askedAt);
      await sleep(PAUSE_MS);
    }
  }
}

export function waitsOf(all: readonly Loyal[]): Waits {
  const waits = all.flatMap((loyal) => loyal.takeWaits()).sort((a, b) => a - b);
  const at = (share: number): number => waits[Math.ceil(share * waits.length) - 1] ?? 0;
  return { count: waits.length, p50: at(0.5), p99: at(0.99), longest: at(1) };
}
