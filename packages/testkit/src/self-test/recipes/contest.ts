/**
 * A contest for a lock: several processes try again and again to acquire it, with and without a
 * timeout, and hold it for a while. All lock scenarios use this.
 */
import { type Hold, isRecipeError, type WaitOptions } from '@quorate/recipes';
import type { Holders } from '../../scenario/holders.js';
import type { Actor, Stage } from '../../scenario/scenario.js';
import { between, chance, millis, pick } from '../../world/random-streams.js';

export interface Acquirable {
  acquire(options: WaitOptions): Promise<Hold>;
  tryAcquire?(): Promise<Hold | undefined>;
}

/** The locks of a process, by the kind of their holds. */
type Locks = Readonly<Record<string, Acquirable>>;

/**
 * Runs the contest. In the end each process acquires everything once more, however long that takes.
 *
 * @param locks returns what a process may acquire. Each time it chooses one of them.
 */
export async function contest(stage: Stage, holders: Holders, locks: (actor: Actor) => Locks): Promise<void> {
  const names = ['a', 'b', 'c', 'd'].slice(0, between(stage.random, 2, 4));
  await Promise.all(names.map((name) => stage.spawn(name, (actor) => acquireInLoop(stage, actor, holders, locks(actor)))));
}

async function acquireInLoop(stage: Stage, actor: Actor, holders: Holders, locks: Locks): Promise<void> {
  while (!actor.finishSignal.aborted) {
    await actor.pause(millis(actor.random, 0, stage.sessionTimeoutMs / 10), actor.finishSignal);
    const [kind, lock] = pick(actor.random, Object.entries(locks));
    const held = await tryOnce(stage, actor, lock);
    if (held !== undefined) await holders.keep(actor, held, { kind, forMs: holdMs(stage, actor) });
  }
  for (const [kind, lock] of Object.entries(locks)) await holders.keep(actor, await lock.acquire({}), { kind, forMs: 1 });
}

/**
 * Returns how long to hold. Mostly that is short; sometimes it is longer than a session lasts
 * without its client.
 */
function holdMs({ sessionTimeoutMs }: Stage, { random }: Actor): number {
  return millis(random, 0, chance(random, 150) ? sessionTimeoutMs * 2 : sessionTimeoutMs / 4);
}

async function tryOnce(stage: Stage, actor: Actor, lock: Acquirable): Promise<Hold | undefined> {
  const { random, finishSignal } = actor;
  actor.inviteFault();
  if (lock.tryAcquire !== undefined && chance(random, 150)) return lock.tryAcquire();
  const timeoutMs = chance(random, 400) ? millis(random, 0, stage.sessionTimeoutMs) : undefined;
  const signal = chance(random, 500) ? finishSignal : undefined;
  try {
    return await lock.acquire({ timeoutMs, signal });
  } catch (error) {
    if (isRecipeError(error, 'TIMEOUT')) stage.seen('not had in time');
    else if (signal === undefined || error !== signal.reason) throw error;
    return undefined;
  }
}
