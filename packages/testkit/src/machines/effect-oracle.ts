/**
 * Judges how the effects of a machine are handled. It sees what the commands emit, in the order of
 * the log, and the beginning and end of each call of a handler.
 */
import type { PendingEffect } from '@quorate/machine';
import type { Verdict } from '../check/verdict.js';
import type { Caller } from './machine-history.js';
import { describeError } from './step-check.js';
import { differenceOf, type Image } from './value-image.js';

/** One call of `emit`, or an effect that a migration has added. */
export interface Emitted {
  /** The effect and its argument, for messages. */
  readonly name: string;
  readonly effect: string;
  readonly args: Image;
  /** The form in which an invariant sees it. A migration changes that. */
  shown: PendingEffect;
}

/** One call of a handler. */
export interface Handling extends Pick<Emitted, 'effect' | 'args'> {
  readonly emitted: Emitted;
  readonly process: Caller;
  readonly id: unknown;
  readonly signal: Pick<AbortSignal, 'aborted'>;
}

export class EffectOracle {
  readonly #verdict: Verdict;
  readonly #committed = new Set<Emitted>();
  /** The effects for which no handler has returned yet, in order. */
  readonly #waiting = new Set<Emitted>();
  /** The same by their kind, without the migrated ones. */
  readonly #queues = new Map<string, Set<Emitted>>();
  /** The effects of a migration. Replicas reach it at different times, so they have two forms. */
  readonly #migrated = new Set<Emitted>();
  readonly #ids = new Map<Emitted, unknown>();
  readonly #byId = new Map<unknown, Emitted>();
  readonly #running = new Set<Handling>();
  readonly #lastErrors = new Map<Emitted, unknown>();

  constructor(verdict: Verdict) {
    this.#verdict = verdict;
  }

  get waiting(): readonly Emitted[] {
    return [...this.#waiting];
  }

  /** Returns why an effect still waits; undefined if it does not. */
  faultOf(emitted: Emitted): string | undefined {
    if (!this.#waiting.has(emitted)) return undefined;
    const { name } = emitted;
    if ([...this.#running].some((each) => each.emitted === emitted && isActive(each))) return `the handler of ${name} has not returned`;
    if (!this.#lastErrors.has(emitted)) return `no replica has handled ${name}`;
    return `the handler of ${name} has only failed: ${describeError(this.#lastErrors.get(emitted))}`;
  }

  /** Notes an effect of a command that has returned. A replica runs only committed commands. */
  onEmitted(emitted: Emitted): void {
    this.#committed.add(emitted);
    this.#waiting.add(emitted);
    this.#queues.set(emitted.effect, (this.#queues.get(emitted.effect) ?? new Set<Emitted>()).add(emitted));
  }

  /** Notes the effects that a migration was given, and those that it has left. */
  onMigrated(before: readonly Emitted[], after: ReadonlySet<Emitted>): void {
    for (const emitted of after) if (!this.#committed.has(emitted)) this.onEmitted(emitted);
    for (const emitted of before) if (!after.has(emitted)) this.#waiting.delete(emitted);
    for (const emitted of [...before, ...after]) {
      this.#migrated.add(emitted);
      this.#queues.get(emitted.effect)?.delete(emitted);
    }
  }

  onBegun(handling: Handling): void {
    const fault =
      this.#faultOfContent(handling) ?? this.#faultOfId(handling) ?? this.#faultOfOrder(handling) ?? this.#faultOfOverlap(handling);
    if (fault !== undefined)
      this.#verdict.fail('Effects', `replica ${handling.process.name} began to handle ${handling.emitted.name} ${fault}`);
    this.#ids.set(handling.emitted, handling.id);
    this.#byId.set(handling.id, handling.emitted);
    this.#running.add(handling);
  }

  /** @param failure undefined if the handler has returned. */
  onEnded(handling: Handling, failure: { readonly thrown: unknown } | undefined): void {
    const { emitted } = handling;
    this.#running.delete(handling);
    if (failure !== undefined) return void this.#lastErrors.set(emitted, failure.thrown);
    this.#waiting.delete(emitted);
    this.#queues.get(emitted.effect)?.delete(emitted);
  }

  #faultOfContent({ emitted, effect, args }: Handling): string | undefined {
    if (!this.#committed.has(emitted)) return 'although its command had thrown';
    if (this.#migrated.has(emitted)) return undefined;
    if (effect !== emitted.effect) return `with the handler of ${effect}`;
    const difference = differenceOf(args, emitted.args);
    return difference && `with ${difference.one} as ${difference.path}, but it was emitted with ${difference.other}`;
  }

  #faultOfId({ emitted, id }: Handling): string | undefined {
    if (this.#ids.has(emitted) && this.#ids.get(emitted) !== id)
      return `with the id ${String(id)}, after ${String(this.#ids.get(emitted))}`;
    const other = this.#byId.get(id) ?? emitted;
    return other === emitted ? undefined : `with the id ${String(id)}, which ${other.name} has too`;
  }

  #faultOfOrder({ emitted }: Handling): string | undefined {
    const waiting = this.#queues.get(emitted.effect) as Set<Emitted>;
    const [first] = waiting;
    return waiting.has(emitted) && first !== emitted ? `before any handler had finished ${first?.name}` : undefined;
  }

  #faultOfOverlap(handling: Handling): string | undefined {
    const { effect, process } = handling;
    const other = [...this.#running].find((each) => isActive(each) && (each.effect === effect || each.process === process));
    return other && `while replica ${other.process.name} was handling ${other.emitted.name}, and its signal had not aborted`;
  }
}

/** Returns true if a handler can act, and has not been told to stop. */
function isActive({ signal, process }: Handling): boolean {
  return !signal.aborted && process.isRunning();
}
