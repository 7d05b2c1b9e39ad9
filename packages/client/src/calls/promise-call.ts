/** A call whose outcome is a promise. */
import { type Backlog, bindContext, FULL_BACKLOG, rejectCaller } from '@quorate/ports/internal';
import {
  ErrorCode,
  type ErrorName,
  errorName,
  parentOf,
  type ReplyMessage,
  type Request,
  type Response,
  ZooKeeperError,
} from '@quorate/protocol/internal';
import { shownPath } from '../connection/chroot.js';
import type { SkippedReply } from '../connection/server-message-reader.js';
import { onAbort } from '../waiting/aborts.js';
import { Call } from './call.js';
import { BYTES_OF } from './call-memory.js';
import { operationOf } from './requests.js';
import { changesNothing, type Failures, type Retries, type RetryRule, WHILE_IT_LIVES } from './retries.js';
import type { Watcher } from './watcher.js';

/**
 * Turns a response into the caller's result. It may instead throw an error for the caller.
 */
export type Select<T> = (response: Response | undefined, request: Request) => T;

/**
 * The terms on which a call is retried. All calls without options of their own share one object.
 */
export interface CallTerms {
  readonly retries: Retries<PromiseCall<unknown>>;
  /** The rule by which calls are retried; undefined if none are. */
  readonly rule: RetryRule | undefined;
  /** True if the caller allows the request to be performed twice. */
  readonly idempotent: boolean;
  /** The root of the client, for error messages; undefined if it is the root of the servers. */
  readonly chroot: string | undefined;
}

export class PromiseCall<T> extends Call {
  readonly promise: Promise<T>;
  readonly #select: Select<T>;
  #resolve!: (value: T) => void;
  #reject!: (reason: unknown) => void;
  /** Stops listening to the caller's signal, if there is one. */
  #ignoreSignal: (() => void) | undefined;
  /** True once the promise has its outcome. */
  settled = false;
  /** The terms on which the call is retried; undefined if it never is. */
  terms: CallTerms | undefined = undefined;
  /** The failed attempts; undefined before the first failure. */
  #failures: Failures | undefined = undefined;

  constructor(request: Request, watcher: Watcher | undefined, select: Select<T>) {
    super(request, watcher);
    if (watcher !== undefined) this.boundWatcher = bindContext(watcher);
    this.#select = select;
    this.promise = new Promise<T>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /**
   * Rejects the call with the signal's reason once the signal aborts.
   *
   * @param withdraw is called just before that.
   */
  abortOn(signal: AbortSignal, withdraw: () => void): void {
    this.memoryBytes += BYTES_OF.signal;
    this.#ignoreSignal = onAbort(signal, (reason) => {
      withdraw();
      this.reject(reason);
    });
  }

  reject(reason: unknown): void {
    this.settled = true;
    this.#ignoreSignal?.();
    this.#reject(reason);
  }

  override onReply(reply: ReplyMessage): void {
    if (reply.err === ErrorCode.THROTTLED_OP && this.repeat('THROTTLED_OP')) return;
    if ('skipped' in reply) return this.reject(this.#tooLargeError(reply as SkippedReply));
    if (reply.err !== ErrorCode.OK) return this.onError(reply.err);
    try {
      this.resolve(this.#select(reply.response, this.request));
    } catch (error) {
      this.reject(error);
    }
  }

  override onFailure(code: ErrorName, reason?: Error): void {
    if (code === 'CONNECTION_LOSS' && this.repeat(code)) return;
    if (code === 'THROTTLED_OP' && this.terms?.rule === WHILE_IT_LIVES && this.repeat(code)) return;
    const isUnknown = code !== 'CONNECTION_LOSS' && this.#failures?.lost === true && !changesNothing(this.request);
    const explanation = isUnknown ? 'and what was sent before may have been performed' : explanations.get(code);
    this.reject(this.error(code, explanation, reason));
  }

  /** Rejects a call for which the process has no memory. */
  refuse(backlog: Backlog): void {
    this.settled = true;
    this.#ignoreSignal?.();
    rejectCaller(backlog.refusal(this.error('THROTTLED_OP', FULL_BACKLOG)), this.#reject);
  }

  /** Called if the caller has given up the call and it will not be sent. */
  onGivenUp(): void {}

  /**
   * Repeats the call after a failure, if its terms allow that. Returns false if the call has failed
   * permanently.
   */
  protected repeat(code: 'CONNECTION_LOSS' | 'THROTTLED_OP'): boolean {
    const { terms } = this;
    if (this.settled || terms === undefined) return false;
    const lost = code === 'CONNECTION_LOSS';
    if (lost && !terms.idempotent && !changesNothing(this.request)) return false;
    this.#failures ??= { count: 0, firstAt: 0, lost: false };
    if (lost) this.#failures.lost = true;
    return terms.rule !== undefined && terms.retries.repeatLater(this as PromiseCall<unknown>, terms.rule, this.#failures);
  }

  /** Handles an error number with which the server has answered. */
  protected onError(number: number): void {
    const code = errorName(number);
    this.reject(code === undefined ? this.error('SYSTEM_ERROR', `the server answered ${number}`) : this.error(code, this.explain(code)));
  }

  #tooLargeError({ skipped: { bytes, bytesMax } }: SkippedReply): ZooKeeperError {
    const advice = changesNothing(this.request) ? '' : ', and was done';
    return this.error(
      'BAD_ARGUMENTS',
      `the answer has ${bytes} bytes${advice}; this client takes ${bytesMax}: allow more by responseBytesMax of its connector`,
    );
  }

  /** Returns a hint about which znode is missing: for a create that is the parent. */
  protected explain(code: ErrorName): string | undefined {
    if (code === 'SESSION_CLOSED_REQUIRE_SASL_AUTH')
      return 'the server demands a login: connect with the option sasl, or call addAuth. On a medium, pass { medium, servers, sasl } to openEnsemble or openCoordinator';
    if (code !== 'NO_NODE' || !('path' in this.request)) return undefined;
    const chroot = this.terms?.chroot;
    const isCreate = operationOf(this.request) === 'create';
    const missing = isCreate ? parentOf(this.request.path) : this.request.path;
    if (chroot !== undefined && missing === '/') return `the chroot ${chroot} does not exist: create it first`;
    const below = chroot === undefined ? '' : `below the chroot ${chroot}`;
    if (!isCreate) return below || undefined;
    return `the parent ${missing} does not exist${below && ` ${below}`}: create it first, or use { parents: true }`;
  }

  protected resolve(value: T): void {
    this.settled = true;
    this.#ignoreSignal?.();
    this.#resolve(value);
  }

  protected error(code: ErrorName, explanation: string | undefined, cause?: Error): ZooKeeperError {
    const operation = operationOf(this.request);
    const path = 'path' in this.request ? shownPath(this.request.path) : undefined;
    const message = `${operation}${path === undefined ? '' : ` ${path}`}: ${code}${explanation === undefined ? '' : `, ${explanation}`}`;
    return new ZooKeeperError(code, message, { path, operation, cause });
  }
}

/** A call for which one error of the server is a result, such as NO_NODE for an exists request. */
export class LenientCall<T> extends PromiseCall<T> {
  readonly #expected: number;
  readonly #instead: () => T;

  /** @param instead returns the result if the server answers with the error `expected`. */
  constructor(request: Request, watcher: Watcher | undefined, select: Select<T>, expected: number, instead: () => T) {
    super(request, watcher, select);
    this.#expected = expected;
    this.#instead = instead;
  }

  protected override onError(number: number): void {
    if (number === this.#expected) this.resolve(this.#instead());
    else super.onError(number);
  }
}

const explanations: ReadonlyMap<ErrorName, string> = new Map([
  ['CONNECTION_LOSS', 'the connection ended before the answer came: the request may or may not have been performed'],
  ['SESSION_EXPIRED', 'the session has ended for good: the request was not performed, go on with a new client'],
  ['AUTH_FAILED', 'the credentials of addAuth or of the login have failed, and the client has ended: the request was not performed'],
  ['THROTTLED_OP', 'too many calls wait for an answer: the request was not sent'],
]);
