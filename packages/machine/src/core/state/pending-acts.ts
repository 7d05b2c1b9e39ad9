/** Shows the timers and effects of a ledger to `migrate`, and builds them anew from its changes. */
import type { Steps } from '@quorate/protocol/internal';
import type { Pending, PendingEffect, PendingTimer } from '../pending.js';
import { assemble } from '../values/assembler.js';
import { deferredOf, emittedOf } from './command-runner.js';
import { addEffect, type Effect, emptied, idOfEffect, isEarlier, listEffects } from './effects.js';
import { idOfReplica, type Ledger } from './ledger.js';
import { listTimers, noTimers, setTimer, type Timers } from './timers.js';

/** The number of timers or effects in one step. */
const STEP_ACTS = 256;
/** An ordinal above those of all effects that one command can emit. */
const MOVED_ORDINAL = 2 ** 32;

/** The acts of a ledger during one call of `migrate`. The ledger itself never changes. */
export class PendingActs {
  readonly #ledger: Ledger;
  /** The effects by id, until one of the changed list has taken that id. */
  readonly #effects = new Map<string | undefined, Effect>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  *show(): Steps<Pending> {
    const ledger = this.#ledger;
    const pending: Pending = { now: ledger.timeMs, timers: [], effects: [] };
    for (const { command, args, key, dueMs, delayMs, session } of listTimers(ledger.timers)) {
      const timer = {
        command,
        args: assemble(args),
        key,
        ...(session === 0 ? { dueMs, delayMs } : { replica: idOfReplica(ledger, session) }),
      };
      if (pending.timers.push(timer) % STEP_ACTS === 0) yield;
    }
    for (const effect of listEffects(ledger.effects)) {
      const id = idOfEffect(ledger.seed, effect);
      this.#effects.set(id, effect);
      if (pending.effects.push({ effect: effect.name, args: assemble(effect.args), id }) % STEP_ACTS === 0) yield;
    }
    return pending;
  }

  /**
   * Returns a ledger in which exactly these timers and effects wait.
   *
   * @throws TypeError or MachineError BAD_VALUE if one of them is invalid.
   */
  *rebuild({ timers, effects }: Pending): Steps<Ledger> {
    if (!Array.isArray(timers) || !Array.isArray(effects)) throw new TypeError('timers and effects must remain arrays');
    return { ...this.#ledger, timers: yield* this.#rebuildTimers(timers), ...(yield* this.#rebuildEffects(effects)) };
  }

  *#rebuildTimers(list: readonly PendingTimer[]): Steps<Timers> {
    const ledger = this.#ledger;
    const nowMs = ledger.timeMs;
    const sessions = new Map<unknown, number>([...ledger.sessions.keys()].map((number) => [idOfReplica(ledger, number), number]));
    const timers = { ...noTimers(), lastNumber: ledger.timers.lastNumber };
    for (const timer of list) {
      checkTimer(timer);
      const { command, args, key, replica, dueMs = nowMs } = timer;
      const delayMs = Math.max(timer.delayMs ?? 0, dueMs - nowMs);
      const deferred = deferredOf(replica === undefined ? 'after' : 'monitor', { command, args, key, delayMs });
      // The monitor of a replica that has no session is due now.
      setTimer(timers, deferred, { nowMs, dueMs, session: sessions.get(replica) ?? 0 });
      if (timers.lastNumber % STEP_ACTS === 0) yield;
    }
    return timers;
  }

  /**
   * Moves an effect that is new in its queue behind all positions so far. Otherwise a DONE record
   * that is on its way could drop it unhandled. The effects after it move too, to keep the order.
   */
  *#rebuildEffects(list: readonly PendingEffect[]): Steps<Pick<Ledger, 'effects' | 'movedEffects'>> {
    const ledger = this.#ledger;
    const effects = emptied(ledger.effects);
    let { movedEffects } = ledger;
    let last: Effect | undefined;
    for (const { effect: name, args, id } of list) {
      const emitted = emittedOf(name, args);
      const before = this.#effects.get(id);
      this.#effects.delete(id);
      last =
        before?.name === name && (last === undefined || isEarlier(last, before))
          ? { ...before, ...emitted }
          : { ...emitted, index: ledger.index, ordinal: MOVED_ORDINAL + movedEffects++, timeMs: ledger.timeMs, id: before && id };
      addEffect(effects, last);
      if (effects.count % STEP_ACTS === 0) yield;
    }
    return { effects, movedEffects };
  }
}

function checkTimer(timer: PendingTimer): void {
  const { command, dueMs, delayMs = 0, replica } = Object(timer) as PendingTimer;
  if (typeof command !== 'string') throw new TypeError(`each timer needs the name of a command, not ${String(command)}`);
  if (!Number.isFinite(delayMs)) throw new TypeError(`delayMs of a timer of ${command} must remain a finite number`);
  if (replica === undefined ? !Number.isFinite(dueMs) : typeof replica !== 'string' || dueMs !== undefined)
    throw new TypeError(`a timer of ${command} needs either a finite number as dueMs, or an id as replica`);
}
