/**
 * The unanswered requests of one connection, and the order of its replies (`CommitProcessor`).
 *
 * Writes go to the leader at once and are answered when their txn is applied here. A read waits for
 * the earlier writes of its connection and then sees the current tree. Replies are sent in request
 * order. A sync begins at once, and the reads behind it wait for it. A write is held until the
 * syncs before it are answered. Otherwise it could be applied before the reads in between.
 *
 * A sync with the xid of a ping renews a lease (docs/decisions/clients.md#leases). Its reply
 * follows those of earlier requests, but no later request waits for it.
 */
import {
  assert,
  type ClientMessage,
  ErrorCode,
  Fifo,
  type HandOut,
  handOutTo,
  OpCode,
  type ReplyMessage,
  type Response,
  type ServerMessage,
  Xid,
  type Zxid,
} from '@quorate/protocol/internal';
import { isWrite } from '../messages/forwarded-request.js';
import { idsBytes, MESSAGE_BYTES_MIN, requestBytes } from '../messages/message-bytes.js';
import type { Connection, PendingRequest } from '../messages/pending-request.js';
import type { ConnectionTraffic } from '../monitoring/traffic.js';
import type { ListReceiver, LongList } from '../requests/long-lists.js';
import { READ_COST_MAX } from '../requests/read-cost.js';
import type { LocalAnswer } from '../requests/reads.js';
import { BULKY_BYTES_MIN, bulkOf } from './bulky-requests.js';
import { Outbox } from './outbox.js';
import type { ClientLink, PortHost } from './port-host.js';

/**
 * The limit on a connection's outstanding requests, in bytes. One request is always allowed, and
 * requests over the limit wait in the port. A higher limit would not be faster, and the leader
 * would propose a longer run, which must be applied in one turn.
 */
const PENDING_BYTES_MAX = 256 * 1024;

export class ReplyQueue {
  readonly #port: Connection & ListReceiver;
  readonly #host: PortHost;
  readonly #link: ClientLink;
  readonly #handOut: HandOut;
  readonly #traffic: ConnectionTraffic;
  /** Unanswered requests in arrival order. Invariant: the first one, if any, is `waiting`. */
  readonly #pending = new Fifo<PendingRequest>();
  #pendingBytes = 0;
  /** The work of the reads among them, which may all be answered in one turn. */
  #pendingCost = 0;
  /** The size of the large writes among them. Each later read may return their data. */
  #largeWritesBytes = 0;
  /** The number of syncs that later requests wait for. */
  #unansweredSyncs = 0;
  /** The unanswered renewal. A second one is an ordinary sync. */
  #renewal: PendingRequest | undefined;
  /** True if the renewal has left `#pending`, because all earlier requests are answered. */
  #isRenewalAside = false;
  /** Defined while a long list is built. No message is processed meanwhile. */
  #outbox: Outbox | undefined;

  constructor(port: Connection & ListReceiver, host: PortHost, link: ClientLink, traffic: ConnectionTraffic) {
    this.#port = port;
    this.#host = host;
    this.#link = link;
    this.#handOut = handOutTo(link);
    this.#traffic = traffic;
  }

  /** The number of unanswered requests. */
  get length(): number {
    return this.#pending.length;
  }

  /** The size of the unanswered requests. */
  get bytes(): number {
    return this.#pendingBytes;
  }

  /** True if every reply has been sent. */
  get isEmpty(): boolean {
    return this.#pending.length === 0 && this.#outbox === undefined;
  }

  /** Returns true if the order of requests and the limits allow this message now. */
  mayTake(message: ClientMessage): boolean {
    if (this.#outbox !== undefined) return false;
    if (this.#unansweredSyncs > 0 && (message.kind !== 'request' || isWrite(message.request))) return false;
    return (
      this.#pending.length === 0 || (this.#pendingBytes < PENDING_BYTES_MAX && this.#pendingCost < READ_COST_MAX && this.#host.load.hasRoom)
    );
  }

  /**
   * Answers a request, or queues it if it or an earlier one waits. Returns false if that would
   * exceed the limit on large requests.
   */
  tryAdd(pending: PendingRequest): boolean {
    if (this.#pending.length === 0 && !pending.waiting) {
      this.#answer(pending);
      return true;
    }
    const bytes = bytesOf(pending);
    if (!this.#host.load.admits(bytes)) {
      this.#host.counts.largeRequestsRejected++;
      return false;
    }
    if (!pending.waiting && pending.request !== undefined) pending.cost = this.#host.costOf(pending.request) + this.#largeWritesBytes;
    this.#push(pending, bytes);
    return true;
  }

  addSync(pending: PendingRequest): void {
    this.#push(pending, bytesOf(pending));
    if (pending.xid === Xid.ping && this.#renewal === undefined) this.#renewal = pending;
    else this.#unansweredSyncs++;
    this.#answerReady();
  }

  /** Replies to a write whose txn was applied, and then to the reads that waited for it. */
  finish(pending: PendingRequest, zxid: Zxid, err: number, response: Response | undefined): void {
    const first = this.#shiftPending();
    assert(first === pending && pending.waiting, 'a txn answers the oldest request that waits');
    pending.waiting = false;
    this.#reply(pending, zxid, err, response);
    this.#answerReady();
  }

  /** Marks a sync as done. If it overtook earlier writes, its reply still waits for theirs. */
  synced(pending: PendingRequest): void {
    assert(pending.waiting, 'a sync is done once');
    pending.waiting = false;
    if (pending === this.#renewal && this.#isRenewalAside) this.#answer(pending);
    else this.#answerReady();
  }

  /**
   * Sends the reply whose list has been built, and the messages that waited for it. Returns true if
   * the connection may go on with its next message.
   */
  sendList(answer: LocalAnswer): boolean {
    const outbox = this.#outbox;
    assert(outbox !== undefined, 'a list is built for a reply in the outbox');
    outbox.complete(answer, (message) => {
      if (!this.#port.isClosed) this.#link.send(this.#handOut(message));
    });
    if (outbox.hasOverflown) this.#port.close();
    if (outbox.hasOverflown || !outbox.isEmpty) return false;
    this.#outbox = undefined;
    return true;
  }

  /** Sends a message behind the replies that have been made. */
  send(message: ServerMessage): void {
    if (this.#outbox === undefined) this.#link.send(this.#handOut(message));
    else this.#outbox.tryPush(message);
  }

  /** Drops everything, because the connection has closed. */
  clear(): void {
    this.#outbox = undefined;
    while (this.#pending.length > 0) this.#shiftPending();
  }

  /** Answers everything up to the next request that waits. */
  #answerReady(): void {
    for (let next = this.#pending.peek(); next !== undefined; next = this.#pending.peek()) {
      if (next.waiting && next !== this.#renewal) return;
      this.#shiftPending();
      if (next.waiting) this.#isRenewalAside = true;
      else this.#answer(next);
    }
  }

  #answer(pending: PendingRequest): void {
    if (pending.request === undefined) {
      this.#reply(pending, this.#host.lastZxid(), pending.err, pending.response);
      return;
    }
    if (pending === this.#renewal) {
      this.#renewal = undefined;
      this.#isRenewalAside = false;
    } else if (pending.request.type === OpCode.sync) {
      this.#unansweredSyncs--;
    }
    if (this.#link.isEnded === true) return;
    const { err, response, list } = this.#host.answer(pending, pending.request);
    this.#reply(pending, this.#host.lastZxid(), err, response, list);
  }

  #reply(pending: PendingRequest, zxid: Zxid, err: number, response: Response | undefined, list?: LongList): void {
    if (this.#port.isClosed) return;
    const { xid, sinceMs, request } = pending;
    const atMs = this.#host.nowMs();
    const latencyMs = sinceMs === undefined ? 0 : atMs - sinceMs;
    this.#traffic.replied(pending, zxid, { latencyMs, atMs });
    if (request !== undefined) this.#host.counts[isWrite(request) ? 'updates' : 'reads'].add(latencyMs);
    const hasBody = err === ErrorCode.OK || request === undefined;
    const reply: ReplyMessage = { kind: 'reply', xid, zxid, err, response: hasBody ? response : undefined };
    if (list === undefined) return this.send(reply);
    this.#outbox ??= new Outbox();
    if (this.#outbox.tryPush(reply, list)) this.#host.longLists.build(list, this.#port);
  }

  #push(pending: PendingRequest, bytes: number): void {
    pending.bytes = bytes;
    pending.sinceMs ??= this.#host.nowMs();
    this.#pending.push(pending);
    this.#pendingBytes += bytes;
    this.#pendingCost += pending.cost ?? 0;
    this.#largeWritesBytes += largeWriteBytes(pending);
    this.#host.load.begin(bytes);
    this.#host.bulky.begin(bulkOf(pending.request, bytes));
  }

  #shiftPending(): PendingRequest | undefined {
    const pending = this.#pending.shift();
    if (pending === undefined) return undefined;
    this.#pendingBytes -= pending.bytes;
    this.#pendingCost -= pending.cost ?? 0;
    this.#largeWritesBytes -= largeWriteBytes(pending);
    this.#host.load.end(pending.bytes);
    this.#host.bulky.end(bulkOf(pending.request, pending.bytes));
    return pending;
  }
}

function bytesOf({ request, authIds }: PendingRequest): number {
  if (request === undefined) return MESSAGE_BYTES_MIN;
  return requestBytes(request) + (isWrite(request) ? idsBytes(request, authIds) : 0);
}

function largeWriteBytes({ request, bytes }: PendingRequest): number {
  return bytes >= BULKY_BYTES_MIN && request !== undefined && isWrite(request) ? bytes : 0;
}
