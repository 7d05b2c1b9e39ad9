/**
 * Counts client traffic per server and per connection (`ServerStats`, `ServerCnxn`).
 *
 * The counts do not affect behaviour. A request that is answered at once has zero latency.
 */
import type { Zxid } from '@quorate/protocol';
import type { PendingRequest } from '../messages/pending-request.js';

/** The counts since the start or the last reset. */
export interface TrafficCounts {
  /** Messages of clients, handshakes and pings included. */
  readonly received: number;
  /** Replies and events. */
  readonly sent: number;
  /** The time from arrival to reply, in milliseconds; 0 before the first reply. */
  readonly latencyMinMs: number;
  readonly latencyAverageMs: number;
  readonly latencyMaxMs: number;
}

/** A snapshot of one client connection. */
export interface ConnectionInfo extends TrafficCounts {
  /** The client's address; undefined for an in-process client. */
  readonly address: string | undefined;
  /** The client's port number, if it has one. */
  readonly remotePort: number | undefined;
  /** The session id; 0n until the handshake completes. */
  readonly session: bigint;
  /** The negotiated timeout, in milliseconds; 0 before there is a session. */
  readonly timeoutMs: number;
  /** The wall-clock time at which the client connected. */
  readonly since: number;
  /** The number of unanswered requests. */
  readonly outstanding: number;
  /** The request that was answered last; undefined for none. */
  readonly last: LastAnswer | undefined;
}

export interface LastAnswer {
  readonly type: number;
  readonly xid: number;
  /** The zxid in the reply. */
  readonly zxid: Zxid;
  readonly latencyMs: number;
  /** When the reply was sent, by the clock of the server. */
  readonly atMs: number;
}

export class Traffic {
  received = 0;
  sent = 0;
  #answered = 0;
  #sumMs = 0;
  #minMs = Infinity;
  #maxMs = 0;

  /** Records the latency of a request. */
  answered(latencyMs: number): void {
    this.#answered++;
    this.#sumMs += latencyMs;
    if (latencyMs < this.#minMs) this.#minMs = latencyMs;
    if (latencyMs > this.#maxMs) this.#maxMs = latencyMs;
  }

  get counts(): TrafficCounts {
    return {
      received: this.received,
      sent: this.sent,
      latencyMinMs: this.#answered === 0 ? 0 : this.#minMs,
      latencyAverageMs: this.#answered === 0 ? 0 : this.#sumMs / this.#answered,
      latencyMaxMs: this.#maxMs,
    };
  }

  reset(): void {
    this.received = 0;
    this.sent = 0;
    this.#answered = 0;
    this.#sumMs = 0;
    this.#minMs = Infinity;
    this.#maxMs = 0;
  }
}

/** Counts the traffic of one connection, and adds it to the server's total. */
export class ConnectionTraffic {
  readonly #own = new Traffic();
  readonly #all: Traffic;
  #type = 0;
  #xid = 0;
  #zxid: Zxid | undefined;
  #latencyMs = 0;
  #atMs = 0;

  constructor(all: Traffic) {
    this.#all = all;
  }

  get counts(): TrafficCounts {
    return this.#own.counts;
  }

  get last(): LastAnswer | undefined {
    if (this.#zxid === undefined) return undefined;
    return { type: this.#type, xid: this.#xid, zxid: this.#zxid, latencyMs: this.#latencyMs, atMs: this.#atMs };
  }

  received(): void {
    this.#own.received++;
    this.#all.received++;
  }

  sent(): void {
    this.#own.sent++;
    this.#all.sent++;
  }

  /** Records a reply. */
  replied({ request, xid }: PendingRequest, zxid: Zxid, { latencyMs, atMs }: Pick<LastAnswer, 'latencyMs' | 'atMs'>): void {
    this.sent();
    this.#own.answered(latencyMs);
    this.#all.answered(latencyMs);
    if (request === undefined) return;
    this.#type = request.type;
    this.#xid = xid;
    this.#zxid = zxid;
    this.#latencyMs = latencyMs;
    this.#atMs = atMs;
  }

  /** Forgets what was counted for this connection. */
  reset(): void {
    this.#own.reset();
    this.#zxid = undefined;
  }
}
