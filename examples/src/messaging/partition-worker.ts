/**
 * Consumes one partition: passes each message to the handler, and saves the progress.
 *
 * A message is handled at least once. Progress is saved after the work, so the next owner may
 * repeat the last few messages. A failing message is retried before any later one, to keep the
 * order of its key. After `triesMax` tries it becomes a dead letter.
 *
 * A crash during a message also counts as a try. Each owner records that it starts its first
 * message. If a successor finds such a record, it records every message until it has passed the one
 * that causes the crash.
 */

import type { Client } from 'quorate';
import { pause } from 'quorate/recipes';
import type { Broker, Message, Partition, Stored } from './broker.ts';
import { Notes } from './notes.ts';
import { OwnProgress } from './progress.ts';

/** The context in which a handler gets a message. */
export interface Delivery {
  /**
   * Aborts when the consumer loses the partition; another consumer may then get the same message.
   * As with a `Hold`, read this property again before each critical action. Reading it checks the
   * clock, which a saved reference to the signal does not.
   */
  readonly signal: AbortSignal;
  /**
   * A number greater than that of every earlier owner of the partition. A store that rejects lower
   * tokens than it has seen is safe from a consumer that was presumed dead.
   */
  readonly fencingToken: number;
  /** The number of this try, from 1. Tries that were never recorded are not counted. */
  readonly attempt: number;
}

/** Handles a message. If it throws or rejects, the try has failed. */
export type Handler = (message: Message, delivery: Delivery) => Promise<void> | void;

/** The retry settings, which may change while the worker runs. */
export interface Tries {
  /** How often a message is tried before it is a dead letter. */
  readonly triesMax: number;
  /** The pause before a retry. */
  readonly retryMs: number;
}

export interface WorkOptions {
  readonly client: Client;
  readonly broker: Broker;
  readonly partition: Partition;
  /** The znode that holds the progress. */
  readonly progressPath: string;
  /** Aborts when the partition must be given up. The worker reads it again before each try. */
  readonly signal: AbortSignal;
  readonly fencingToken: number;
  readonly handler: Handler;
  readonly tries: () => Tries;
  /** Resolves at once, or when a paused topic is resumed. */
  readonly gate: (signal: AbortSignal) => Promise<void>;
  /** Stores a dead letter. It may be called twice for the same message. */
  readonly bury: (message: Message, reason: string) => Promise<void>;
  /** Called after the progress is saved. */
  readonly onNoted?: ((position: number) => Promise<void>) | undefined;
}

/**
 * Works until the signal aborts and the current try has ended.
 * @throws RecipeError CONFLICT if another owner has taken over the partition.
 */
export async function work(options: WorkOptions): Promise<void> {
  const { client, progressPath, fencingToken, broker, partition } = options;
  const { progress, own } = await OwnProgress.takeOver(client, progressPath, fencingToken);
  const overtaken = new AbortController();
  const signal = AbortSignal.any([options.signal, overtaken.signal]);
  const notes = new Notes(client, own, progress, { onNoted: options.onNoted, onFailed: (error) => overtaken.abort(error) });
  try {
    for await (const stored of broker.read(partition, progress.position, { signal })) {
      await handle(options, notes, stored, signal);
      notes.handled(stored.position);
    }
  } catch (error) {
    // After an abort, the next owner redoes the interrupted message.
    if (!signal.aborted) throw error;
  } finally {
    await notes.end();
  }
  overtaken.signal.throwIfAborted();
}

/** Tries a message until it is handled or becomes a dead letter. @throws the signal's reason. */
async function handle(options: WorkOptions, notes: Notes, { message }: Stored, signal: AbortSignal): Promise<void> {
  const { client, handler, fencingToken } = options;
  // Reading `options.signal` makes the hold check the clock. After a pause of the process, this
  // code may run before the hold's timer.
  const throwIfLost = (): void => {
    options.signal.throwIfAborted();
    signal.throwIfAborted();
  };
  const delivery = (attempt: number): Delivery => ({
    fencingToken,
    attempt,
    get signal() {
      void options.signal;
      return signal;
    },
  });
  let reason = 'its consumer has ended while it was handled';
  for (;;) {
    await options.gate(signal);
    throwIfLost();
    const { attempt } = notes;
    if (attempt > options.tries().triesMax) return options.bury(message, `tried ${attempt - 1} times: ${reason}`);
    await notes.begin();
    throwIfLost();
    try {
      return await handler(message, delivery(attempt));
    } catch (error) {
      signal.throwIfAborted();
      reason = error instanceof Error ? error.message : String(error);
    }
    await notes.failed();
    await pause(client.clock, options.tries().retryMs, { signal });
  }
}
