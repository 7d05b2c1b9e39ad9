/** Gives the effects that this replica owns to its handlers: one at a time, and in order. */
import type { Clock } from '@quorate/ports';
import { MachineError, messageOf } from '../machine-error.js';
import {
  countThrough,
  type Effect,
  type Effects,
  effectAt,
  idOfEffect,
  isEarlier,
  isWaiting,
  lengthOf,
  type Position,
} from '../state/effects.js';
import type { Ledger } from '../state/ledger.js';
import { Type } from '../state/records.js';
import { assemble } from '../values/assembler.js';
import type { Alarm } from './alarm.js';
import type { Presence } from './presence.js';
import type { Proposals } from './proposals.js';
import type { Warnings } from './warnings.js';

/** The pause after the first failure of an effect. It doubles with each further one. */
const PAUSE_MS = 100;
const PAUSE_MS_MAX = 30_000;
/** The number of handled effects of a name that the log may not know of. A crash repeats them. */
const UNREPORTED_MAX = 256;
/** The time after which a running handler, or effects without one, are reported. */
const OVERDUE_MS = 60_000;

/** One attempt to handle an effect. */
export interface Attempt {
  readonly args: unknown;
  readonly id: string;
  readonly attempt: number;
  /** To be called once, at any time. */
  onEnd(failure: { readonly error: unknown } | undefined): void;
}

/** Begins an attempt, and returns the function that aborts it. Neither throws. */
export type Handler = (attempt: Attempt) => (reason: MachineError) => void;

interface DispatcherParts {
  readonly clock: Clock;
  readonly alarm: Alarm;
  readonly presence: Presence;
  readonly proposals: Proposals;
  readonly warnings: Warnings;
  /** Asks for a turn. */
  readonly wake: () => void;
}

interface Running {
  readonly effect: Effect;
  readonly id: string;
  readonly sinceMs: number;
  isAborted: boolean;
  abort(reason: MachineError): void;
}

export class Dispatcher {
  readonly #parts: DispatcherParts;
  readonly #handlers = new Map<string, Handler>();
  /** For each name, the last effect that was handled, and the one that the log is being told of. */
  readonly #handled = new Map<string, { last: Effect; reported: Position }>();
  #running: Running | undefined;
  #failing: { readonly id: string; readonly attempts: number; readonly retryAtMs: number } | undefined;
  /** The names whose effects nobody handles, and since when. */
  readonly #orphans = new Map<string, number>();

  constructor(parts: DispatcherParts) {
    this.#parts = parts;
  }

  /** The effects that this replica handles, or has not finished with. */
  get names(): readonly string[] {
    const running = this.#running === undefined ? [] : [this.#running.effect.name];
    return [...new Set([...this.#handlers.keys(), ...this.#handled.keys(), ...running])];
  }

  /** True if no handler runs, and the log knows of all that was handled. */
  get isIdle(): boolean {
    return this.#running === undefined && this.#handled.size === 0;
  }

  /** Sets the handler of a name, and returns the function that removes it. */
  handle(name: string, handler: Handler): () => void {
    this.#handlers.set(name, handler);
    this.#parts.wake();
    return () => {
      if (this.#handlers.get(name) === handler) this.#handlers.delete(name);
      this.#parts.wake();
    };
  }

  abort(reason: MachineError): void {
    if (this.#running === undefined || this.#running.isAborted) return;
    this.#running.isAborted = true;
    this.#running.abort(reason);
  }

  /**
   * Forgets the effects that a restored snapshot lacks. If the log has gone back, other effects
   * have their positions, and a report would drop those unhandled.
   */
  onRestored(effects: Effects): void {
    for (const [name, { last }] of this.#handled) if (!isWaiting(effects, last)) this.#handled.delete(name);
    const running = this.#running?.effect;
    if (running !== undefined && !isWaiting(effects, running))
      this.abort(new MachineError('ABORTED', `this replica has caught up by a snapshot, in which effect ${running.name} does not wait`));
  }

  /** Looks after the running attempt, or begins the next if `mayBegin`. */
  dispatch(ledger: Ledger, session: number, mayBegin: boolean): void {
    const { alarm, presence, warnings } = this.#parts;
    const running = this.#running;
    this.#reportOrphans(ledger);
    if (running === undefined) {
      const effect = mayBegin ? this.#next(ledger, session) : undefined;
      if (effect !== undefined && presence.keeps(effect.name)) this.#begin(effect, idOfEffect(ledger.seed, effect));
      return;
    }
    const { effect, id, sinceMs } = running;
    if (ledger.effects.queues.get(effect.name)?.owner !== session || !presence.keeps(effect.name))
      this.abort(new MachineError('ABORTED', `this replica has lost touch with the log, so another may take over effect ${effect.name}`));
    if (alarm.hasCome(sinceMs + OVERDUE_MS))
      warnings.lasting(
        `hung ${id}`,
        { effect: effect.name, id },
        `the handler of effect ${effect.name} has not returned for over a minute, and later effects wait for it: give its calls a timeout`,
      );
  }

  /** Tells the log what was handled, with one record on its way for each name. */
  report({ effects }: Ledger): void {
    for (const [name, handled] of this.#handled) {
      const queue = effects.queues.get(name);
      const first = queue && effectAt(queue, 0);
      if (first === undefined || isEarlier(handled.last, first)) {
        this.#handled.delete(name);
        continue;
      }
      if (isEarlier(handled.reported, first)) handled.reported = handled.last;
      const { index, ordinal } = handled.reported;
      this.#parts.proposals.propose(`done ${index} ${ordinal}`, [Type.DONE, name, index, ordinal]);
    }
  }

  /** Returns the oldest effect that is this replica's to handle, unless that has to wait. */
  #next({ effects }: Ledger, session: number): Effect | undefined {
    let oldest: { readonly effect: Effect; readonly at: number } | undefined;
    for (const name of this.#handlers.keys()) {
      const queue = effects.queues.get(name);
      if (queue?.owner !== session) continue;
      const handled = this.#handled.get(name);
      const at = handled === undefined ? 0 : countThrough(queue, handled.last);
      const effect = effectAt(queue, at);
      if (effect !== undefined && (oldest === undefined || isEarlier(effect, oldest.effect))) oldest = { effect, at };
    }
    return oldest !== undefined && oldest.at < UNREPORTED_MAX ? oldest.effect : undefined;
  }

  #begin(effect: Effect, id: string): void {
    const { clock, alarm, wake } = this.#parts;
    const failing = this.#failing?.id === id ? this.#failing : undefined;
    if (failing !== undefined && !alarm.hasCome(failing.retryAtMs)) return;
    const attempt = (failing?.attempts ?? 0) + 1;
    const running: Running = { effect, id, sinceMs: clock.now(), isAborted: false, abort() {} };
    const onEnd: Attempt['onEnd'] = (failure) => {
      this.#running = undefined;
      // A handler that was told to stop may have returned without doing its work.
      if (running.isAborted) this.#failing = { id, attempts: attempt, retryAtMs: 0 };
      else if (failure === undefined)
        this.#handled.set(effect.name, { last: effect, reported: this.#handled.get(effect.name)?.reported ?? effect });
      else this.#onFailure(running, attempt, failure.error);
      wake();
    };
    this.#running = running;
    alarm.hasCome(running.sinceMs + OVERDUE_MS);
    running.abort = (this.#handlers.get(effect.name) as Handler)({ args: assemble(effect.args), id, attempt, onEnd });
  }

  #onFailure({ effect: { name }, id }: Running, attempt: number, err: unknown): void {
    const { clock, warnings } = this.#parts;
    const pauseMs = Math.min(PAUSE_MS * 2 ** (attempt - 1), PAUSE_MS_MAX);
    this.#failing = { id, attempts: attempt, retryAtMs: clock.now() + pauseMs };
    const fact = `the handler of effect ${name} has failed in attempt ${attempt}, and is tried again in ${pauseMs} ms`;
    warnings.now({ err, effect: name, id, attempt }, `${fact}: ${messageOf(err)}`);
  }

  #reportOrphans({ effects: { queues } }: Ledger): void {
    const { clock, alarm, warnings } = this.#parts;
    for (const name of this.#orphans.keys()) if (queues.get(name)?.owner !== 0) this.#orphans.delete(name);
    for (const [name, queue] of queues) {
      if (queue.owner !== 0) continue;
      const sinceMs = this.#orphans.get(name) ?? clock.now();
      this.#orphans.set(name, sinceMs);
      if (alarm.hasCome(sinceMs + OVERDUE_MS))
        warnings.lasting(
          `orphans ${name}`,
          { effect: name },
          `${lengthOf(queue)} effects ${name} wait, and no replica handles them: call handle for that name`,
        );
    }
  }
}
