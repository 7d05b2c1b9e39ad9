/** Takes the requests of commands, and the calls of handlers, to the oracles that judge them. */
import type { EffectContext } from '@quorate/machine';
import type { Verdict } from '../check/verdict.js';
import { EffectOracle, type Emitted } from './effect-oracle.js';
import type { Caller, Submit } from './machine-history.js';
import type { ContextRequest, Envelope } from './recorded-context.js';
import { type Deferred, TimerOracle } from './timer-oracle.js';
import { imageOf } from './value-image.js';

/** A handler of effects, without the types of its machine. */
export type AnyHandler = (args: unknown, context: EffectContext) => unknown;

/** The first run of a command at any replica. */
interface FirstRun {
  readonly index: number;
  readonly now: number;
  readonly origin: Envelope[0];
  /** The process that has submitted it; undefined for the command of a timer or a monitor. */
  readonly caller: Caller | undefined;
  readonly requests: readonly ContextRequest[];
  readonly hasThrown: boolean;
}

/** Something that has not happened yet, although it must in the end. */
export interface Obligation {
  readonly property: string;
  /** Returns what is wrong; undefined once it has happened. */
  fault(): string | undefined;
}

export class ActionChecker {
  readonly #timers: TimerOracle;
  readonly #effects: EffectOracle;
  /** The requests by tag, also those of commands that threw. */
  readonly #deferred = new Map<string, Deferred & Submit>();
  readonly #emitted = new Map<string, Emitted>();
  /** The time of the last command. */
  #now = 0;

  constructor(verdict: Verdict) {
    this.#timers = new TimerOracle(verdict);
    this.#effects = new EffectOracle(verdict);
  }

  /** Returns the call that a timer or a monitor makes. */
  submitOf(tag: string): Submit {
    return this.#deferred.get(tag) as Submit;
  }

  onFirstRun({ index, now, origin, caller, requests, hasThrown }: FirstRun): void {
    this.#now = now;
    if (typeof origin === 'string') this.#timers.onFired(this.#deferred.get(origin) as Deferred, { index, now });
    for (const { type, name, text, tag, key, delayMs, args } of requests) {
      if (type === 'emit') {
        const emitted = { name: `${text} of command ${index}`, effect: name, args };
        this.#emitted.set(tag, emitted);
        if (!hasThrown) this.#effects.onEmitted(emitted);
      } else if (type !== 'cancel') {
        const [kind, trigger] = type === 'after' ? ['timer', now + (delayMs as number)] : ['monitor', caller as Caller];
        const deferred = {
          name: `${text} from the ${kind} of command ${index}`,
          key,
          trigger,
          id: undefined,
          number: 0,
          caller: undefined,
        };
        this.#deferred.set(tag, deferred);
        if (!hasThrown) this.#timers.onSet(deferred, index);
      } else if (!hasThrown) this.#timers.onCancelled(key as string, index);
    }
  }

  /** Returns a handler that opens the envelope, and reports its own beginning and end. */
  observed(process: Caller, effect: string, handler: AnyHandler): AnyHandler {
    // The replica refuses it.
    if (typeof handler !== 'function') return handler;
    return async (envelope, context) => {
      const [tag, args] = envelope as Envelope;
      const { id, signal } = context;
      const handling = { emitted: this.#emitted.get(tag as string) as Emitted, effect, args: imageOf(args, 'args'), process, id, signal };
      this.#effects.onBegun(handling);
      try {
        await handler(args, context);
      } catch (thrown) {
        this.#effects.onEnded(handling, { thrown });
        throw thrown;
      }
      this.#effects.onEnded(handling, undefined);
    };
  }

  /**
   * Returns the monitors of ended processes, the waiting effects, and the timers that are due
   * within `withinMs` after the last command.
   */
  obligations(withinMs: number): Obligation[] {
    const isDue = ({ trigger }: Deferred): boolean => (typeof trigger === 'number' ? trigger <= this.#now + withinMs : trigger.hasEnded());
    const ofDeferred = (deferred: Deferred): Obligation => ({
      property: typeof deferred.trigger === 'number' ? 'Timers' : 'Monitors',
      fault: () => (this.#timers.isWaiting(deferred) ? `${deferred.name} has not run` : undefined),
    });
    const ofEmitted = (emitted: Emitted): Obligation => ({ property: 'Effects', fault: () => this.#effects.faultOf(emitted) });
    return [...this.#timers.waiting.filter(isDue).map(ofDeferred), ...this.#effects.waiting.map(ofEmitted)];
  }
}
