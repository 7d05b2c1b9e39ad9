/**
 * Limits the entries and snapshots that are on their way over one connection, for all its machines.
 *
 * Machines that wait get equal shares of the bytes, so a small request overtakes the snapshots of
 * others. This is self-clocked fair queueing. The writes of one machine keep their order. They do
 * not wait for its reads, so a replica that lags can still say so.
 *
 * The window holds for both directions, so the session and its locks stay alive while large
 * machines open. A sudden run of large entries can exceed it once.
 */
import type { Client } from '@quorate/client';
import { readsInTurn, resizedWindow, TURN_READS, WINDOW_BYTES_MIN } from '../core/window-size.js';
import type { Access } from './requests.js';

/** Requests that are sent together. */
export interface Load<Result> {
  readonly bytes: number;
  /** The number of its requests, if they are reads. */
  readonly reads?: number;
  send(): Promise<Result>;
  /** Returns the bytes that were really carried, if they may differ from `bytes`. */
  carried?(result: Result): number;
}

interface Waiting {
  readonly bytes: number;
  /** The place in the queue: the share that each machine will have had when this load is sent. */
  readonly share: number;
  start(): void;
}

type Sender = Pick<Access, 'client' | 'once' | 'signal'>;

/** The windows by the signal of their connection. Machines share nothing but their client. */
const windows = new WeakMap<object, Window>();

/** Sends a load at once if there is room, or else in its turn. One that is too large goes alone. */
export function carry<Result>(sender: Sender, load: Load<Result>): Promise<Result> {
  return windowOf(sender).carry(sender, load);
}

/** Returns true if a load would be sent at once, and stay within the window. */
export function hasRoom(sender: Sender, bytes: number): boolean {
  return windowOf(sender).hasRoom(bytes);
}

function windowOf({ client, once }: Sender): Window {
  const connection = once.signal ?? client;
  if (!windows.has(connection)) windows.set(connection, new Window(client));
  return windows.get(connection) as Window;
}

class Window {
  readonly #client: Client;
  #bytesMax = WINDOW_BYTES_MIN;
  #unansweredBytes = 0;
  #carriedBytes = 0;
  /** The number of reads after which the window waits for the next turn of the event loop. */
  #readsLeft = TURN_READS;
  /** Sorted by `share`. Each machine limits its own loads. */
  readonly #waiting: Waiting[] = [];
  /** The `share` of the load that has left the queue last, and of each machine's newest ones. */
  #share = 0;
  readonly #readShares = new WeakMap<Sender, number>();
  readonly #writeShares = new WeakMap<Sender, number>();

  constructor(client: Client) {
    this.#client = client;
  }

  hasRoom(bytes: number): boolean {
    return this.#waiting.length === 0 && this.#readsLeft > 0 && this.#unansweredBytes + bytes <= this.#bytesMax;
  }

  carry<Result>(sender: Sender, load: Load<Result>): Promise<Result> {
    const { bytes } = load;
    if (this.hasRoom(bytes)) return this.#send(sender, load);
    const shares = load.reads !== undefined ? this.#readShares : this.#writeShares;
    const share = Math.max(this.#share, shares.get(sender) ?? 0) + bytes;
    shares.set(sender, share);
    return new Promise((resolve) => {
      const at = this.#waiting.findLastIndex((other) => other.share <= share) + 1;
      this.#waiting.splice(at, 0, { bytes, share, start: () => resolve(this.#send(sender, load)) });
      this.#startWaiting();
    });
  }

  async #send<Result>({ signal }: Sender, load: Load<Result>): Promise<Result> {
    signal.throwIfAborted();
    const { clock, sessionTimeoutMs } = this.#client;
    const sentMs = clock.now();
    const carriedBefore = this.#carriedBytes;
    const reply = load.send();
    this.#unansweredBytes += load.bytes;
    this.#readsLeft -= load.reads ?? 0;
    if (this.#readsLeft <= 0) this.#awaitTurn();
    try {
      const result = await reply;
      this.#carriedBytes += load.carried?.(result) ?? load.bytes;
      const trip = { ms: clock.now() - sentMs, bytes: this.#carriedBytes - carriedBefore };
      this.#bytesMax = resizedWindow(this.#bytesMax, trip, sessionTimeoutMs);
      return result;
    } finally {
      this.#unansweredBytes -= load.bytes;
      this.#startWaiting();
    }
  }

  #awaitTurn(): void {
    const { clock } = this.#client;
    const sinceMs = clock.now();
    clock.defer(() => {
      this.#readsLeft = readsInTurn(clock.now() - sinceMs);
      this.#startWaiting();
    });
  }

  #startWaiting(): void {
    for (let next = this.#waiting[0]; next !== undefined && this.#readsLeft > 0; next = this.#waiting[0]) {
      if (this.#unansweredBytes > 0 && this.#unansweredBytes + next.bytes > this.#bytesMax) return;
      this.#waiting.shift();
      this.#share = next.share;
      next.start();
    }
  }
}
