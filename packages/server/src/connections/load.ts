/**
 * Counts and limits a server's outstanding requests (`RequestThrottler`,
 * `ZooKeeperServer.getInProcess`).
 *
 * At the limit, each connection processes one request at a time. Further requests wait in its port,
 * and then in its link. Nothing is lost, every client makes progress, and memory is bounded by the
 * limit plus one request per connection.
 */
import { OpCode, type Request } from '@quorate/protocol';
import type { HeapLimits } from '../messages/heap-limits.js';

/** The default limit on all outstanding requests. */
const OUTSTANDING_BYTES_MAX = 64 * 1024 * 1024;

/** The default limit on all outstanding large requests (`largeRequestMaxBytes`). */
const LARGE_REQUESTS_BYTES_MAX = 100 * 1024 * 1024;

/** Limits on requests. Only `bytesMax` is in effect by default. */
export interface RequestThrottle {
  /**
   * The limit on outstanding requests, in bytes; when absent, 64 MiB or a 32nd of the heap,
   * whichever is less. Above it, each connection processes one request at a time.
   * ZooKeeper's `globalOutstandingLimit` is a count instead.
   */
  readonly bytesMax?: number | undefined;
  /**
   * The limit on the number of outstanding requests (`requestThrottleLimit`). Above it, each
   * connection processes one request at a time, so the total can exceed it by one per connection.
   */
  readonly requestsMax?: number | undefined;
  /**
   * How long a request may wait in its port, in milliseconds (`throttledOpWaitTime`). After that it
   * fails with THROTTLED_OP when its turn comes. Ping, closeSession, addauth and setWatches are
   * exempt.
   */
  readonly waitMsMax?: number | undefined;
  /** The size from which a request counts as large, in bytes (`largeRequestThreshold`). */
  readonly largeRequestBytes?: number | undefined;
  /**
   * The limit on outstanding large requests, in bytes; 100 MiB when absent. A request that would
   * exceed it closes its connection (`largeRequestMaxBytes`).
   */
  readonly largeRequestsBytesMax?: number | undefined;
}

export class Load {
  readonly waitMsMax: number;
  readonly #bytesMax: number;
  readonly #requestsMax: number;
  readonly #largeRequestBytes: number;
  readonly #largeRequestsBytesMax: number;
  #requests = 0;
  #bytes = 0;
  #largeBytes = 0;

  constructor({ requestsBytesMax }: HeapLimits, throttle: RequestThrottle = {}) {
    this.waitMsMax = throttle.waitMsMax ?? Infinity;
    this.#bytesMax = throttle.bytesMax ?? Math.min(OUTSTANDING_BYTES_MAX, requestsBytesMax);
    this.#requestsMax = throttle.requestsMax ?? Infinity;
    this.#largeRequestBytes = throttle.largeRequestBytes ?? Infinity;
    this.#largeRequestsBytesMax = throttle.largeRequestsBytesMax ?? LARGE_REQUESTS_BYTES_MAX;
  }

  /** The number of outstanding requests. */
  get requests(): number {
    return this.#requests;
  }

  /** The total size of the outstanding requests. */
  get bytes(): number {
    return this.#bytes;
  }

  /** True if no more requests should be read into memory. */
  get isFull(): boolean {
    return this.#bytes >= this.#bytesMax;
  }

  /** True if a connection may have more than one outstanding request. */
  get hasRoom(): boolean {
    return !this.isFull && this.#requests < this.#requestsMax;
  }

  /** Returns false if a request of this size would exceed the limit on large requests. */
  admits(bytes: number): boolean {
    return bytes < this.#largeRequestBytes || this.#largeBytes + bytes <= this.#largeRequestsBytesMax;
  }

  /** Counts a request as outstanding. */
  begin(bytes: number): void {
    this.#requests++;
    this.#bytes += bytes;
    if (bytes >= this.#largeRequestBytes) this.#largeBytes += bytes;
  }

  /** Stops counting a request that was answered or lost its connection. */
  end(bytes: number): void {
    this.#requests--;
    this.#bytes -= bytes;
    if (bytes >= this.#largeRequestBytes) this.#largeBytes -= bytes;
  }
}

/** The requests that maintain or end a session, or that a client cannot retry. */
const EXEMPT: readonly number[] = [OpCode.ping, OpCode.auth, OpCode.sasl, OpCode.setWatches, OpCode.setWatches2, OpCode.closeSession];

export function mayBeThrottled({ type }: Request): boolean {
  return !EXEMPT.includes(type);
}
