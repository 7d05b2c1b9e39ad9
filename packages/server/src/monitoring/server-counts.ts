/**
 * Counters since the server started (`ServerMetrics`). They do not affect its behaviour, and `srst`
 * does not reset them.
 */
import { EventType, OpCode } from '@quorate/protocol';
import { LatencyCounts } from './latency-counts.js';

/** The number of events of one type (`count`), and of the watchers they fired (`sum`). */
export interface FiredWatches {
  count: number;
  sum: number;
}

/** ZooKeeper's opcodes, −11 to 107, differ in their lowest seven bits. */
const SLOTS = 128;

function slotOf(type: number): number {
  return type === OpCode.getChildrenPage ? OpCode.getChildren : type & (SLOTS - 1);
}

export class ServerCounts {
  /** Handshakes that clients have begun, and how many of them came with a session. */
  connectionRequests = 0;
  connectionRevalidations = 0;
  /** Handshakes that the connection throttle has refused. */
  connectionsRejected = 0;
  /** Connections that the client or the network closed, or whose client did not read. */
  connectionsDropped = 0;
  /** Connections that the server has ended because they got no session in time. */
  handshakesExpired = 0;
  /** Sessions that this server expired: local ones, and global ones while it was the leader. */
  sessionsExpired = 0;
  /** Requests answered by THROTTLED_OP. */
  requestsThrottled = 0;
  /** Requests that had to wait because too many were outstanding. */
  requestsHeldBack = 0;
  /** Requests that exceeded the limit on large requests. */
  largeRequestsRejected = 0;
  /** Failed addauth requests and SASL logins. */
  authFailures = 0;
  /** Znodes with a TTL that the txns applied here have created, and deleted. */
  ttlZnodesCreated = 0;
  ttlZnodesDeleted = 0;
  /** Sizes of the txns that this server has proposed; −1 before the first. */
  proposalBytesLast = -1;
  proposalBytesMin = -1;
  proposalBytesMax = -1;
  /**
   * Latencies from arrival to reply, for writes and for all other requests. Failures count too, and
   * an immediate reply counts as 0.
   */
  readonly updates = new LatencyCounts();
  readonly reads = new LatencyCounts();
  readonly nodeCreatedWatches: FiredWatches = { count: 0, sum: 0 };
  readonly nodeDeletedWatches: FiredWatches = { count: 0, sum: 0 };
  readonly nodeChangedWatches: FiredWatches = { count: 0, sum: 0 };
  readonly nodeChildrenWatches: FiredWatches = { count: 0, sum: 0 };
  /** The requests of this server's clients, by `slotOf` their opcode. */
  readonly #requests = new Float64Array(SLOTS);

  /** Counts a request. */
  requested(type: number): void {
    (this.#requests[slotOf(type)] as number)++;
  }

  /** Returns the number of requests with an opcode. Pages of children count as getChildren. */
  requests(type: number): number {
    return this.#requests[slotOf(type)] as number;
  }

  /** Records the size of a proposal. */
  proposed(bytes: number): void {
    this.proposalBytesLast = bytes;
    if (bytes > this.proposalBytesMax) this.proposalBytesMax = bytes;
    if (bytes < this.proposalBytesMin || this.proposalBytesMin === -1) this.proposalBytesMin = bytes;
  }

  /** Counts an event that fired the watches of at least one connection. */
  fired(type: EventType, connections: number): void {
    const fired = this.#firedBy(type);
    fired.count++;
    fired.sum += connections;
  }

  #firedBy(type: EventType): FiredWatches {
    switch (type) {
      case EventType.nodeCreated:
        return this.nodeCreatedWatches;
      case EventType.nodeDeleted:
        return this.nodeDeletedWatches;
      case EventType.nodeDataChanged:
        return this.nodeChangedWatches;
      default:
        return this.nodeChildrenWatches;
    }
  }
}
