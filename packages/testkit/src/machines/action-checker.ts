/** Takes the requests of commands, and the calls of handlers, to the oracles that judge them. */
import type { EffectContext, Machine, Pending } from '@quorate/machine';
import type { Verdict } from '../check/verdict.js';
import { getOrAdd } from '../get-or-add.js';
import type { CommandTally } from './command-tally.js';
import { EffectOracle, type Emitted } from './effect-oracle.js';
import type { Caller, Submit } from './machine-history.js';
import { type ContextRequest, type Envelope, textOfCall } from './recorded-context.js';
import { type Deferred, kindOf, propertyOf, TimerOracle } from './timer-oracle.js';
import { imageOf } from './value-image.js';

/** A handler of effects, without the types of its machine. */
export type AnyHandler = (args: unknown, context: EffectContext) => unknown;

/** The first run of a command at any replica. */
interface FirstRun {
  readonly index: number;
  readonly now: number;
  readonly version: number;
  readonly origin: Envelope[0];
  /** The process that has submitted it; undefined for the command of a timer or a monitor. */
  readonly caller: Caller | undefined;
  /** The id by which commands know that process. */
  readonly replica?: string | undefined;
  readonly requests: readonly ContextRequest[];
  readonly hasThrown: boolean;
}

/** Something that has not happened yet, although it must in the end. */
export interface Obligation {
  readonly property: string;
  /** Returns what is wrong; undefined once it has happened. */
  fault(): string | undefined;
}

/** The fields of a call that a timer or a monitor lacks. */
const NO_CALL = { id: undefined, number: 0, caller: undefined };

export class ActionChecker {
  readonly #verdict: Verdict;
  readonly #tally: CommandTally;
  readonly #timers: TimerOracle;
  readonly #effects: EffectOracle;
  /** The requests by tag, also those of commands that threw. */
  readonly #deferred = new Map<string, Deferred & Submit>();
  readonly #emitted = new Map<string, Emitted>();
  readonly #callers = new Map<string | undefined, Caller>();
  /** The time of the last command or migration. */
  #now = 0;

  constructor(verdict: Verdict, tally: CommandTally) {
    this.#verdict = verdict;
    this.#tally = tally;
    this.#timers = new TimerOracle(verdict);
    this.#effects = new EffectOracle(verdict);
  }

  /** Returns the call that a timer or a monitor makes. */
  submitOf(tag: string): Deferred & Submit {
    return this.#deferred.get(tag) as Deferred & Submit;
  }

  /** Returns what waits. Each list is made only if it is read. */
  pending(now: number): Pending {
    const [timers, effects] = [this.#timers, this.#effects];
    return {
      now,
      get timers() {
        return timers.waiting.map(({ shown }) => ({ ...shown }));
      },
      get effects() {
        return effects.waiting.map(({ shown }) => ({ ...shown }));
      },
    };
  }

  onFirstRun(run: FirstRun): void {
    const { index, now, version, origin, caller, replica, requests, hasThrown } = run;
    this.#now = now;
    if (caller !== undefined && replica !== undefined) this.#callers.set(replica, caller);
    if (typeof origin === 'string') {
      const deferred = this.submitOf(origin);
      this.#timers.onFired(deferred, { index, now });
      if (deferred.version < version && typeof deferred.trigger === 'number') this.#tally.upgrade.add('a timer across');
    }
    for (const request of requests) {
      if (request.type === 'emit') this.#onEmit(request, run);
      else if (request.type !== 'cancel') this.#onDefer(request, run);
      else if (!hasThrown) this.#timers.onCancelled(request.key as string, index);
    }
  }

  /** Notes the migration with which a version has begun. Both arguments have envelopes. */
  onMigrated(version: number, { before, after }: { readonly before: Pending; readonly after: Pending }): void {
    const setter = `migrate of version ${version}`;
    this.#now = before.now;
    for (const { args } of before.timers) this.#timers.onMigrated(this.submitOf(args[0]));
    for (const timer of after.timers) {
      const [tag, args, dueMs] = timer.args as Envelope;
      const trigger = timer.dueMs ?? this.#callers.get(timer.replica) ?? before.now;
      const name = `${textOfCall(timer.command, args)} from the ${kindOf(trigger)} of ${setter}`;
      const deferred = { ...NO_CALL, name, trigger, version: version - 1, shown: { ...timer, args, dueMs } };
      this.#deferred.set(tag as string, deferred);
      this.#set(deferred, setter);
    }
    const left = after.effects.map(({ effect, args: [tag, args] }) => {
      const added = { name: `${textOfCall(effect, args)} of ${setter}`, effect, args: imageOf(args, 'args'), shown: { effect, args } };
      getOrAdd(this.#tally.emitted, effect, () => version);
      return Object.assign(
        getOrAdd(this.#emitted, tag, () => added),
        { shown: added.shown },
      );
    });
    const given = before.effects.map(({ args }) => this.#emitted.get(args[0]) as Emitted);
    this.#effects.onMigrated(given, new Set(left));
    const names = new Set(after.effects.map(({ effect }) => effect));
    for (const { effect } of before.effects) if (!names.has(effect)) this.#tally.converted.add(effect);
  }

  /** Fails if a timer or a monitor waits for a command that the version in force lacks. */
  checkStranded({ version, commands }: Machine): void {
    const stranded = this.#timers.waiting.find(({ shown }) => !Object.hasOwn(commands as object, shown.command));
    if (stranded === undefined) return;
    const fact = `${stranded.name} cannot run, because version ${version} has no command ${stranded.shown.command}`;
    this.#verdict.fail(propertyOf(stranded), `${fact}. Keep that command, or convert what waits for it in migrate`);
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
      this.#tally.handled.add(effect);
    };
  }

  /**
   * Returns the monitors of ended processes, the waiting effects, and the timers that are due
   * within `withinMs` after the last command.
   */
  obligations(withinMs: number): Obligation[] {
    const isDue = ({ trigger }: Deferred): boolean => (typeof trigger === 'number' ? trigger <= this.#now + withinMs : trigger.hasEnded());
    const ofDeferred = (deferred: Deferred): Obligation => ({
      property: propertyOf(deferred),
      fault: () => (this.#timers.isWaiting(deferred) ? `${deferred.name} has not run` : undefined),
    });
    const ofEmitted = (emitted: Emitted): Obligation => ({ property: 'Effects', fault: () => this.#effects.faultOf(emitted) });
    return [...this.#timers.waiting.filter(isDue).map(ofDeferred), ...this.#effects.waiting.map(ofEmitted)];
  }

  #onEmit({ name: effect, text, tag, args, value }: ContextRequest, { index, version, hasThrown }: FirstRun): void {
    const emitted = { name: `${text} of command ${index}`, effect, args, shown: { effect, args: value } };
    this.#emitted.set(tag, emitted);
    if (hasThrown) return;
    this.#effects.onEmitted(emitted);
    this.#tally.emitted.set(effect, Math.max(version, this.#tally.emitted.get(effect) ?? 0));
  }

  #onDefer(request: ContextRequest, { index, now, version, caller, replica, hasThrown }: FirstRun): void {
    const { type, name: command, text, tag, key, delayMs, dueMs, value } = request;
    const trigger = type === 'after' ? now + (delayMs as number) : (caller as Caller);
    const shown = { command, args: value, key, ...(type === 'after' ? { dueMs } : { replica }) };
    const deferred = { ...NO_CALL, name: `${text} from the ${kindOf(trigger)} of command ${index}`, trigger, version, shown };
    this.#deferred.set(tag, deferred);
    if (!hasThrown) this.#set(deferred, `command ${index}`);
  }

  #set(deferred: Deferred, setter: string): void {
    const { trigger, shown, version } = deferred;
    const tally = this.#tally;
    this.#timers.onSet(deferred, setter);
    tally.deferred[kindOf(trigger)].add(shown.command);
    if (typeof trigger === 'number') tally.firstTimerVersion = Math.min(tally.firstTimerVersion, version);
  }
}
