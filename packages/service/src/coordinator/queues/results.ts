/**
 * The way of a task's result from its worker to the calls of `run` that wait for it.
 *
 * If a call begins to wait while the report of a success is on its way, the machine keeps the run
 * open, and asks the worker for the result.
 */
import { type StandardSchema, unlessAborted, validate, withSignals } from '@quorate/client/internal';
import { Backlog } from '@quorate/ports/internal';
import { formatSessionId } from '@quorate/protocol/internal';
import { DATA_LENGTH_MAX, fullError, jsonOf, outputOf, RecipeError } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { BYTES_OF, checkHeapBudget } from '../memory/heap-budget.js';
import { quoted } from '../names.js';
import { errorOf, failureOf } from '../runs/failure.js';
import { STEP_ENTRIES, type StoredResult } from './machine/state.js';
import { RESULT_LIFETIME_MS } from './machine/waiters.js';
import type { QueueGroup } from './open-queue.js';
import type { AddedTask } from './task-submitter.js';
import { TurnBatch } from './turn-batch.js';

interface Answer extends AddedTask {
  readonly result: StoredResult;
}

/** The calls of `run` in this instance. */
export class Results {
  readonly #context: Context;
  readonly #group: QueueGroup;
  readonly #backlog: Backlog;
  readonly #closing = new AbortController();
  readonly #waiters = new Set<string>();
  readonly #ended: TurnBatch<string>;
  #calls = 0;

  constructor(context: Context, group: QueueGroup) {
    this.#context = context;
    this.#group = group;
    this.#backlog = new Backlog(context.sessions.clock);
    // If that fails, the machine drops the results after their lifetime.
    this.#ended = new TurnBatch(context.atEndOfTurn, (waiters) => {
      while (waiters.length > 0) group.replica.submit('stopWaiting', waiters.splice(-STEP_ENTRIES)).catch(() => {});
    });
  }

  /** @param add adds a task for which a call of this name waits. */
  async wait(add: (waiter: string) => Promise<AddedTask>, signal: AbortSignal | undefined): Promise<Answer> {
    this.#closing.signal.throwIfAborted();
    this.#checkMemory();
    if (this.#backlog.isFull()) return this.#backlog.refuse(fullError());
    const waiter = `${formatSessionId(this.#context.sessions.client.sessionId)}-${++this.#calls}`;
    const adding = add(waiter);
    this.#waiters.add(waiter);
    const bytes = BYTES_OF.run + (signal === undefined ? 0 : BYTES_OF.signal);
    this.#count(bytes);
    const answer = async (either: AbortSignal): Promise<Answer> => {
      const added = await unlessAborted(adding, { signal: either });
      return { ...added, result: await this.#group.replica.until('result', waiter, either) };
    };
    try {
      return await (signal === undefined ? answer(this.#closing.signal) : withSignals([signal, this.#closing.signal], answer));
    } finally {
      this.#count(-bytes);
      adding.then(
        () => this.#waiters.delete(waiter) && this.#ended.add(waiter),
        () => this.#waiters.delete(waiter),
      );
    }
  }

  /** Ends the calls. Their tasks stay in the queue. */
  close(reason: RecipeError): void {
    for (const waiter of this.#waiters) this.#ended.add(waiter);
    this.#waiters.clear();
    this.#ended.flush();
    this.#closing.abort(reason);
  }

  /** A measurement is not enough here, because a call grows when its task reaches the queue. */
  #checkMemory(): void {
    const { memory } = this.#context;
    // Each queue may always have a few calls, so that a flood at one does not starve the others.
    if (this.#backlog.bytes >= BYTES_OF.replica)
      checkHeapBudget(memory, memory.use.runBytes + memory.use.sendingBytes, 'calls of run that wait');
  }

  #count(bytes: number): void {
    this.#backlog.add(bytes);
    this.#context.memory.use.runBytes += bytes;
  }
}

/** Returns the form in which a worker stores what its task has returned. Never throws. */
export function storedResultOf(value: unknown): StoredResult {
  try {
    const json = value === undefined ? undefined : jsonOf('its result', value, isCollection);
    if (json === undefined || json.length <= DATA_LENGTH_MAX) return { type: 'returned', json };
    const fact = `its result has ${json.length} characters as JSON, and may have ${DATA_LENGTH_MAX}`;
    return { type: 'invalid', failure: { error: `${fact}: store it elsewhere, and return its name` } };
  } catch (error) {
    return { type: 'invalid', failure: failureOf(error) };
  }
}

/** Returns true for a `Map`, a `Set` and bytes. Many tasks return other things by accident. */
function isCollection(part: unknown): boolean {
  return ArrayBuffer.isView(part) || /^\[object (?:Map|Set|(?:Shared)?ArrayBuffer)\]$/.test(Object.prototype.toString.call(part));
}

/** Returns the result of a call of `run`, or throws its error. */
export async function resultOf({ id, result }: Answer, queue: string, schema: StandardSchema | undefined): Promise<unknown> {
  const task = `the task ${quoted(id)} of ${queue}`;
  switch (result.type) {
    case 'returned': {
      const value: unknown = result.json === undefined ? undefined : JSON.parse(result.json);
      return schema === undefined ? value : outputOf(`the result of ${task}, as JSON,`, await validate('a result', schema, value));
    }
    case 'failed':
      throw errorOf(result.failure);
    case 'invalid':
      throw new RecipeError('INVALID_DATA', `${task} has succeeded, but ${errorOf(result.failure).message}`);
    case 'dropped':
      throw new RecipeError('DISPOSED', `${task} was cancelled or removed`);
    case 'earlier':
      throw new RecipeError('CONFLICT', `${task} has succeeded earlier, and its result is not kept: use replace: true to run it again`);
    case 'forgotten': {
      const causes = `the queue was deleted or has gone back, or this instance was cut off for over ${RESULT_LIFETIME_MS} ms`;
      throw new RecipeError('LOST', `${task} may have run, but its result is lost: ${causes}`);
    }
  }
}
