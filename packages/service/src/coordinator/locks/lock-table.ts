/** The lines of this instance below one parent znode. They outlive sessions. */
import { onAbort, throwIfAborted, waitFor, withSignals } from '@quorate/client/internal';
import { bindContext, inRootContext } from '@quorate/ports/internal';
import { assert, TextMap } from '@quorate/protocol/internal';
import { type LockMode, RecipeError } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { BYTES_OF, checkHeapBudget } from '../memory/heap-budget.js';
import { quoted } from '../names.js';
import type { Task } from '../tasks.js';
import { LockBatch } from './batch.js';
import { LockDirectory, type OwnEntry } from './directory.js';
import { LockQueue, type QueuedRequest, WAITING_ENTRIES_MAX } from './lock-queue.js';
import { RecentUse } from './recent-use.js';

/** The number of requests that may wait in one instance. */
const WAITING_MAX = 1_000_000;

/** The number of rounds at a time. It keeps the calls of the client below its limit. */
const ROUNDS_MAX = 256;

export interface LockRequest {
  readonly mode: LockMode;
  readonly ifAvailable: boolean;
  readonly signal: AbortSignal | undefined;
}

export interface Grant {
  readonly task: Task;
  readonly fencingToken: number;
  /**
   * Aborts the task's signal, and then gives the lock back. Returns false if the release may leave
   * this process with the next request.
   */
  release(): boolean;
}

/** A request that was waiting at some time. Its line knows whether it has ended since. */
export interface Waiter {
  readonly name: string;
  readonly queue: Pick<LockQueue, 'has'>;
  readonly request: QueuedRequest;
}

export class LockTable {
  readonly path: string;
  readonly #context: Context;
  readonly #queues = new TextMap<LockQueue>();
  /** The lines that need a round. */
  readonly #due = new Set<LockQueue>();
  readonly #leaving = new Set<string>();
  readonly #batch = new LockBatch(() => this.#sendAtEndOfTurn());
  readonly #recentUse: RecentUse;
  #willSend = false;
  #rounds = 0;
  #waiting = 0;
  #held = 0;
  #closedBy: Error | undefined;

  constructor(context: Context, path: string) {
    this.path = path;
    this.#context = context;
    const { sessions } = context;
    this.#recentUse = new RecentUse(sessions.clock);
    sessions.onConnected(() => {
      for (const queue of this.#queues.values()) queue.requestRound();
    });
    onAbort(sessions.ended, (reason) => {
      this.close(reason as Error);
      // The session is about to be closed, and would leave its directories behind.
      this.#batch.send(sessions.client, true);
    });
  }

  get counts(): { readonly held: number; readonly waiting: number } {
    return { held: this.#held, waiting: this.#waiting };
  }

  /**
   * Waits until the requests so far have their entries. Returns those that still wait.
   *
   * @param name the only lock that matters; all locks if undefined.
   */
  async untilEntered(name: string | undefined): Promise<Waiter[]> {
    const names = name === undefined ? this.#queues.keys() : [name];
    const queues = [...names].filter((lock) => this.#queues.has(lock)).map((lock) => [lock, this.#queues.get(lock) as LockQueue] as const);
    await Promise.all(queues.map(([, queue]) => queue.untilEntered()));
    return queues.flatMap(([lock, queue]) => Array.from(queue.waiting, (request) => ({ name: lock, queue, request })));
  }

  /**
   * Waits for a lock. Returns undefined if a request with `ifAvailable` would have to wait.
   *
   * @throws the signal's reason; RecipeError FULL or DISPOSED; a refusal of the servers.
   */
  async acquire(name: string, wanted: LockRequest): Promise<Grant | undefined> {
    for (;;) {
      const grant = await this.#context.sessions.paced(this.#request(name, wanted));
      if (grant !== undefined && !this.#context.freshness.isFresh) await this.#untilFresh(grant, wanted);
      // The lock may be lost by the time that its holder may begin.
      if (grant === undefined || grant.task.check()) return grant;
      grant.release();
    }
  }

  /** Waits for the values, or for the loss of the lock. Releases it if the caller aborts. */
  async #untilFresh({ task, release }: Grant, { signal }: LockRequest): Promise<void> {
    const { sessions, freshness } = this.#context;
    const fresh = withSignals([signal, task.signal], (either) => waitFor<void>(either, (resolve) => freshness.whenFresh(resolve)));
    await sessions.paced(fresh.catch(() => {}));
    if (signal?.aborted !== true) return;
    release();
    throw signal.reason;
  }

  async #request(name: string, wanted: LockRequest): Promise<Grant | undefined> {
    throwIfAborted(wanted.signal);
    if (this.#closedBy !== undefined) throw this.#closedBy;
    if (this.#waiting >= WAITING_MAX)
      throw new RecipeError('FULL', `the lock ${quoted(name)} was not requested, because ${WAITING_MAX} requests are waiting already`);
    const names = this.#queues.size;
    const parts = this.#waiting + Math.min(this.#waiting, names * WAITING_ENTRIES_MAX) + names;
    checkHeapBudget(this.#context.memory, parts * BYTES_OF.lockPart, 'requests for locks');
    this.#recentUse.onRequested();
    const queue = this.#queues.get(name) ?? this.#open(name);
    let stopListening = (): void => {};
    this.#waiting++;
    try {
      return await new Promise((resolve, reject) => {
        const inContext = bindContext((call: () => unknown) => call()) as QueuedRequest['inContext'];
        const grant = (entry: OwnEntry): Task => {
          stopListening();
          const granted = inContext(() => this.#grant(queue, request, entry));
          resolve(granted);
          return granted.task;
        };
        const { mode, ifAvailable, signal } = wanted;
        const madeAtMs = this.#context.sessions.clock.wallNow();
        const request: QueuedRequest = { mode, ifAvailable, madeAtMs, inContext, grant, decline: () => resolve(undefined), fail: reject };
        queue.add(request);
        // The signal of another hold may abort by being read, so the request is in its line first.
        stopListening = onAbort(signal, (reason) => {
          queue.remove(request);
          reject(reason);
        });
      });
    } finally {
      this.#waiting--;
      stopListening();
    }
  }

  /**
   * Waits until the calls so far have left this process, unless the caller is in a loop. If the
   * caller blocked the event loop first, its entry would stay in everybody's way. But a loop is
   * about to make its next request, and one write for both costs the servers half as much.
   */
  async beforeReturn(isUrgent: boolean): Promise<void> {
    const { sessions, untilSent } = this.#context;
    if (isUrgent || !this.#recentUse.isInLoop) await sessions.paced(Promise.resolve(untilSent()));
    this.#recentUse.onReturned();
  }

  /** Rejects the waiting requests and all later ones. Holders keep their locks. */
  close(reason: Error): void {
    this.#closedBy ??= reason;
    for (const queue of this.#queues.values()) queue.failWaiting(reason);
  }

  #grant(queue: LockQueue, request: QueuedRequest, entry: OwnEntry): Grant {
    const task = this.#context.tasks.begin(entry.client, this.#context.scopes.current);
    const release = (): boolean => {
      assert(this.#held > 0, 'a lock that is released was counted as held');
      this.#held--;
      task.end();
      return !queue.remove(request) && queue.isContended;
    };
    this.#held++;
    return { task, fencingToken: this.#context.tokens.of(entry.client, entry.czxid), release };
  }

  #open(name: string): LockQueue {
    const queue: LockQueue = new LockQueue(new LockDirectory(this.#context, this.path, name, this.#leaving), {
      batch: this.#batch,
      recentUse: this.#recentUse,
      tokens: this.#context.tokens,
      needsRound: () => {
        this.#due.add(queue);
        this.#sendAtEndOfTurn();
      },
      onEmpty: () => {
        assert(this.#queues.get(name) === queue, 'a lock has one line at a time');
        this.#queues.delete(name);
        this.#due.delete(queue);
      },
    });
    this.#queues.set(name, queue);
    return queue;
  }

  /** Lets the requests and releases of this turn gather, so that they share rounds and multis. */
  #sendAtEndOfTurn(): void {
    if (this.#willSend) return;
    this.#willSend = true;
    this.#context.atEndOfTurn(() => inRootContext(this.#send));
  }

  readonly #send = (): void => {
    this.#startRounds();
    this.#willSend = false;
    this.#batch.send(this.#context.sessions.client, !this.#recentUse.isInLoop);
  };

  #startRounds(): void {
    const { sessions } = this.#context;
    while (this.#due.size > 0 && this.#rounds < ROUNDS_MAX && sessions.isConnected && !sessions.ended.aborted) {
      const queue = this.#due.values().next().value as LockQueue;
      this.#due.delete(queue);
      this.#rounds++;
      void queue.round(sessions.client).then(() => {
        this.#rounds--;
        if (this.#due.size > 0) this.#sendAtEndOfTurn();
      });
    }
  }
}
