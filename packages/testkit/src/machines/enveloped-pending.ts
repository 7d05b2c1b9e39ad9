/** Translates what waits between the form of the replicas and the form that `migrate` expects. */
import type { Pending } from '@quorate/machine';
import { type Envelope, scaled, type TimeScale, unscaled } from './recorded-context.js';
import { PLAIN, restored } from './step-check.js';

/** Returns a copy without envelopes, and in the time of the commands. */
export function opened(pending: Pending, scale: TimeScale): Pending {
  const { now, timers, effects } = restored(PLAIN, pending) as Pending;
  for (const timer of timers) {
    const [, args, dueMs, delayMs] = timer.args as Envelope;
    timer.args = args;
    if (timer.dueMs !== undefined) timer.dueMs = dueMs ?? scaled(timer.dueMs, scale);
    if (timer.delayMs !== undefined) Object.assign(timer, { delayMs: delayMs ?? timer.delayMs * scale.factor });
  }
  for (const effect of effects) effect.args = (effect.args as Envelope)[1];
  return { now: scaled(now, scale), timers, effects };
}

interface Migration {
  /** The lists that the replica has given to the migration. */
  readonly before: Pending;
  readonly version: number;
  readonly scale: TimeScale;
}

/** Returns what `migrate` has left, in envelopes. An effect that keeps its id keeps its tag. */
export function enveloped({ timers, effects }: Pending, { before, version, scale }: Migration): Pending {
  const tags = new Map(before.effects.map(({ id, args }) => [id, (args as Envelope)[0]]));
  return {
    now: before.now,
    timers: timers.map((timer, at) => ({
      ...timer,
      args: [`timer ${version}.${at}`, timer.args, timer.dueMs, timer.delayMs] satisfies Envelope,
      dueMs: typeof timer.dueMs === 'number' ? unscaled(timer.dueMs, scale) : timer.dueMs,
    })),
    effects: effects.map((effect, at) => {
      const tag = tags.get(effect.id) ?? `effect ${version}.${at}`;
      tags.delete(effect.id);
      return { ...effect, args: [tag, effect.args] satisfies Envelope };
    }),
  };
}
