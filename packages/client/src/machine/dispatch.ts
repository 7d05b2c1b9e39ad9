/**
 * Hands the calls of a client to its machine: checks them, binds them to their signals, and repeats
 * them if that is safe.
 */
import type { Clock, Random } from '@quorate/ports';
import { type AuthRequest, checkBoolean, type Request } from '@quorate/protocol/internal';
import { type CallOptions, signalOf } from '../calls/arguments.js';
import type { Call } from '../calls/call.js';
import { checkDigestIds } from '../calls/digest-ids.js';
import { type CallTerms, PromiseCall, type Select } from '../calls/promise-call.js';
import { checkSize, operationOf, takenBy } from '../calls/requests.js';
import { nothing } from '../calls/results.js';
import { Retries, type RetryRule, retryRule, WHILE_IT_LIVES } from '../calls/retries.js';
import type { Watcher } from '../calls/watcher.js';
import { calls } from '../client-log.js';
import { requestBelow, shownPath } from '../connection/chroot.js';
import { explainAbort } from '../connection/failure-reasons.js';
import type { AuthCall } from './auth-list.js';
import type { ClientMachine } from './client-machine.js';

export interface DispatchOptions {
  readonly machine: ClientMachine;
  readonly clock: Clock;
  readonly random: Random;
  readonly requestBytesMax: number;
  /** The root of the client; undefined if it is the root of the servers. */
  readonly chroot: string | undefined;
  /** The rule by which calls are retried; undefined if none are. */
  readonly rule: RetryRule | undefined;
}

export class Dispatch {
  readonly machine: ClientMachine;
  readonly clock: Clock;
  readonly chroot: string | undefined;
  readonly #requestBytesMax: number;
  readonly #terms: CallTerms;
  /** True while the calls are the library's own. A lack of memory does not refuse those. */
  isOwn = false;

  constructor({ machine, clock, random, requestBytesMax, chroot, rule }: DispatchOptions) {
    this.machine = machine;
    this.clock = clock;
    this.chroot = chroot;
    this.#requestBytesMax = requestBytesMax;
    const retries = new Retries<PromiseCall<unknown>>(clock, random, (call) => {
      if (call.settled) return call.onGivenUp();
      call.xid = 0;
      machine.submit(call);
    });
    this.#terms = { retries, rule, idempotent: false, chroot };
  }

  call<T>(request: Request, select: Select<T>, options: CallOptions | undefined, watcher?: Watcher): Promise<T> {
    return this.submit(new PromiseCall(request, watcher, select), options);
  }

  submit<T>(call: PromiseCall<T>, options: CallOptions | undefined): Promise<T> {
    this.check(call.request, options);
    call.terms = this.#termsOf(options);
    this.#abortOn(call, options?.signal);
    return this.#traced(call, () => (this.#lacksMemoryFor(call) ? call.refuse(this.machine.backlog) : this.machine.submit(call)));
  }

  #lacksMemoryFor({ terms }: Pick<PromiseCall<unknown>, 'terms'>): boolean {
    return !this.isOwn && terms?.rule !== WHILE_IT_LIVES && this.machine.isBacklogFull();
  }

  /**
   * Submits credentials. They need no retry, because the machine sends them on every connection.
   */
  authenticate(request: AuthRequest, options: CallOptions | undefined): Promise<void> {
    this.check(request, options);
    const call = new PromiseCall(request, undefined, nothing);
    this.#abortOn(call, options?.signal);
    return this.#traced(call, () =>
      this.#lacksMemoryFor(call) ? call.refuse(this.machine.backlog) : this.machine.addAuth(call as Call as AuthCall),
    );
  }

  /**
   * Sends a call, and tells the subscribers of the tracing channel. Returns the call's own promise,
   * so that a program runs the same way with and without them.
   */
  #traced<T>({ request, promise }: PromiseCall<T>, send: () => void): Promise<T> {
    if (calls.hasSubscribers) {
      const path = 'path' in request ? shownPath(request.path) : undefined;
      const call = (): Promise<T> => {
        send();
        return promise;
      };
      calls.tracePromise(call, { operation: operationOf(request), path, sessionId: this.machine.sessionId }).catch(() => {});
    } else {
      send();
    }
    return promise;
  }

  #abortOn<T>(call: PromiseCall<T>, signal: AbortSignal | undefined): void {
    if (signal === undefined) return;
    call.abortOn(signal, () => {
      explainAbort(signal.reason, this.machine.disconnectReason);
      if (this.machine.withdraw(call)) call.onGivenUp();
    });
  }

  /**
   * Checks a request and the options of its call.
   *
   * @throws ZooKeeperError BAD_ARGUMENTS if the request is longer than a server accepts.
   * @throws ZooKeeperError INVALID_ACL if a digest id has no hash.
   * @throws TypeError if an option is wrong.
   * @throws the reason of the signal if it is already aborted.
   */
  check(request: Request, options: CallOptions | undefined): void {
    if (options !== undefined) signalOf(options, takenBy(request));
    if (options?.idempotent !== undefined) checkBoolean('idempotent', options.idempotent);
    if (options?.retry !== undefined) retryRule(options.retry);
    checkDigestIds(request, this.machine.credentials);
    checkSize(this.chroot === undefined ? request : requestBelow(this.chroot, request), this.#requestBytesMax);
  }

  #termsOf(options: CallOptions | undefined): CallTerms {
    if (options?.retry === undefined && options?.idempotent === undefined) return this.#terms;
    const { retry, idempotent = false } = options;
    return { ...this.#terms, idempotent, rule: retry === undefined ? this.#terms.rule : retryRule(retry) };
  }
}
