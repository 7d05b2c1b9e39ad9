/**
 * A request on its way, and the queue that keeps requests in order.
 *
 * The machine allocates nothing else for a request: a call is its own link in the queue. The
 * creator of a call learns its outcome through its two methods. Invariant: exactly one of `onReply`
 * and `onFailure` is called, once.
 */
import type { Backlog } from '@quorate/ports/internal';
import type { ErrorName, ReplyMessage, Request } from '@quorate/protocol';
import { memoryOfCall } from './call-memory.js';
import { requestBytesAtMost } from './requests.js';
import type { Watcher } from './watcher.js';

export abstract class Call {
  readonly request: Request;
  /** The size of the request, in bytes, or a little more. */
  readonly bytes: number;
  /** The memory that the call takes while it waits. It must not change within a queue. */
  memoryBytes: number;
  /**
   * The watcher of the request. It is registered if the answer says that the server has set the
   * watch.
   */
  watcher: Watcher | undefined;
  /** The function that calls `watcher` in the context of its caller; undefined if it has none. */
  boundWatcher: Watcher | undefined = undefined;
  /** The number of the request on its connection; 0 before it is sent. */
  xid = 0;
  /**
   * The queue that holds this call, and its neighbours there. Only `CallQueue` writes these fields.
   */
  queue: CallQueue | undefined = undefined;
  previous: Call | undefined = undefined;
  next: Call | undefined = undefined;

  constructor(request: Request, watcher?: Watcher) {
    this.request = request;
    this.bytes = requestBytesAtMost(request);
    this.memoryBytes = memoryOfCall(request, this.bytes, watcher !== undefined);
    this.watcher = watcher;
  }

  /** Called when the server has answered. `reply.err` is 0 or the number of an error. */
  abstract onReply(reply: ReplyMessage): void;

  /**
   * Called if no answer will come. If the code is `CONNECTION_LOSS`, the request was sent and
   * may have been performed or not. If it is another code, the request was not sent and has had no
   * effect.
   *
   * @param reason the error that ended the connection or the session, if that is why.
   */
  abstract onFailure(code: ErrorName, reason?: Error): void;
}

/**
 * A call that the client makes for itself. It concerns only the current connection, so nobody needs
 * to hear that it has failed.
 */
export class OwnCall extends Call {
  override readonly onReply: (reply: ReplyMessage) => void;

  constructor(request: Request, onReply: (reply: ReplyMessage) => void = () => {}, watcher?: Watcher) {
    super(request, watcher);
    this.onReply = onReply;
  }

  override onFailure(): void {}
}

/** Calls in the order in which they came. Any of them can also be removed. */
export class CallQueue {
  readonly #backlog: Backlog;
  #first: Call | undefined;
  #last: Call | undefined;
  #length = 0;
  #bytes = 0;

  /** @param backlog counts the memory of the calls. */
  constructor(backlog: Backlog) {
    this.#backlog = backlog;
  }

  get length(): number {
    return this.#length;
  }

  /** The size of all calls together. */
  get bytes(): number {
    return this.#bytes;
  }

  push(call: Call): void {
    call.queue = this;
    call.previous = this.#last;
    if (this.#last === undefined) this.#first = call;
    else this.#last.next = call;
    this.#last = call;
    this.#length++;
    this.#bytes += call.bytes;
    this.#backlog.add(call.memoryBytes);
  }

  /** The oldest call. It stays in the queue. */
  get first(): Call | undefined {
    return this.#first;
  }

  /** Removes the oldest call and returns it. */
  shift(): Call | undefined {
    const call = this.#first;
    if (call !== undefined) this.remove(call);
    return call;
  }

  /** Removes a call, which must be in this queue. */
  remove(call: Call): void {
    const { previous, next } = call;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    call.queue = undefined;
    call.previous = undefined;
    call.next = undefined;
    this.#length--;
    this.#bytes -= call.bytes;
    this.#backlog.add(-call.memoryBytes);
  }
}
