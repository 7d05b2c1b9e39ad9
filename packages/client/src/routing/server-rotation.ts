/**
 * Chooses the next server and the pause before the attempt (ZooKeeper: class `StaticHostProvider`).
 *
 * The servers are shuffled once and then tried in turn, so that the clients of an ensemble spread
 * over it. After a loss the next server is tried at once. From the second failure in a row on there
 * are pauses. They grow, and they are partly random, so that clients which lost the same server do
 * not come back at the same instant.
 */

import { type Random, randomBelow, shuffled } from '@quorate/ports/internal';
import { assert } from '@quorate/protocol';

/** The first pause, in milliseconds; it doubles with every further failure. */
const BACK_OFF_MIN_MS = 20;
/** The longest pause, in milliseconds (ZooKeeper waits up to 1,000). */
const BACK_OFF_MAX_MS = 1000;
/**
 * The time for which a connection must have served, in milliseconds. A shorter one counts as a
 * failure. Otherwise a client would connect again and again without pause to a server that drops
 * its clients at once.
 */
const STABLE_MS = 1000;

interface ServerLists {
  /** The servers of each round; at least one. */
  readonly preferred: readonly number[];
  /** Further servers. One of them is tried after each round that fails. */
  readonly fallback: readonly number[];
  /** The connected server, which comes last in the next round. */
  readonly current: number | undefined;
}

export class ServerRotation {
  /** The servers that the client was given at its start. */
  readonly seeds: readonly number[];
  readonly #random: Random;
  /** The preferred servers. Here and in `#fallback`, the next server to try comes first. */
  #order: number[];
  #fallback: number[] = [];
  /** The server that the caller has chosen, until the first attempt. */
  #first: number | undefined;
  /** The number of attempts since the last connection. */
  #attempts = 0;
  /** The number of attempts in a row that led to no stable connection. */
  #failures = 0;

  /**
   * @param servers the number of servers.
   * @param first the index of the server to begin with; any when absent.
   */
  constructor(servers: number, random: Random, first?: number) {
    assert(servers >= 1, 'there is a server to connect to');
    this.#random = random;
    this.#first = first;
    this.seeds = Array.from({ length: servers }, (_, index) => index);
    this.#order = shuffled(random, this.seeds);
    if (first !== undefined) swap(this.#order, 0, this.#order.indexOf(first));
  }

  /** The number of servers, including the fallbacks. */
  get size(): number {
    return this.#order.length + this.#fallback.length;
  }

  /** The servers, including the fallbacks. */
  get servers(): readonly number[] {
    return [...this.#order, ...this.#fallback];
  }

  /** Replaces the servers. */
  update({ preferred, fallback, current }: ServerLists): void {
    const others = fallback.filter((server) => !preferred.includes(server));
    this.#order = shuffled(this.#random, preferred);
    if (current !== undefined) this.postpone(current);
    this.#fallback = shuffled(this.#random, others);
  }

  /** Returns the index of the server for the next attempt. */
  next(): number {
    const isRoundOver = ++this.#attempts % (this.#order.length + 1) === 0;
    const queue = isRoundOver && this.#fallback.length > 0 ? this.#fallback : this.#order;
    const server = this.#first ?? (queue[0] as number);
    this.#first = undefined;
    if (server === queue[0]) queue.push(queue.shift() as number);
    return server;
  }

  /** Makes a server the last of the next round. */
  postpone(server: number): void {
    this.#order.sort((a, b) => Number(a === server) - Number(b === server));
  }

  /** Notes that a server has accepted the session. The next attempt begins a round. */
  connected(): void {
    this.#attempts = 0;
  }

  /** Returns the pause before the next attempt, in milliseconds; 0 up to the first failure. */
  pauseMs(): number {
    if (this.#failures <= 1) return 0;
    const pause = Math.min(BACK_OFF_MAX_MS, BACK_OFF_MIN_MS * 2 ** Math.min(this.#failures - 2, 10));
    return pause / 2 + randomBelow(this.#random, pause / 2);
  }

  /**
   * Notes the end of a connection that has served for this time, in milliseconds; 0 if it never
   * served.
   */
  ended(servedMs: number): void {
    this.#failures = servedMs >= STABLE_MS ? 0 : this.#failures + 1;
  }
}

function swap(order: number[], a: number, b: number): void {
  [order[a], order[b]] = [order[b] as number, order[a] as number];
}
