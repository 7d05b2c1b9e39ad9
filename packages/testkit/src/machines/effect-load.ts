/**
 * The effect handlers of a simulated replica. Until the faults are over, some calls are slow and
 * some fail. Sometimes a handler is removed for a while, so that another replica takes over.
 * Chances are in thousandths.
 */
import { pause } from '@quorate/client/internal';
import type { Random } from '@quorate/ports';
import { between, chance, pick } from '../world/random-streams.js';
import type { AnyHandler } from './action-checker.js';
import { textOfCall } from './recorded-context.js';
import type { ReplicaProcess } from './replica-process.js';

/** The upper bounds for the pause of a slow call. The last one exceeds the session timeout. */
const PAUSES_MS = [10, 50, 300, 1_000, 6_000];
const REMOVED_MS_MAX = 1_500;

interface HandlingOptions {
  /** The user's handler. */
  readonly handler: AnyHandler | undefined;
  readonly random: Random;
  readonly isCalm: () => boolean;
}

/** Gives a replica its handler of an effect, in a later task. */
export function handleUnreliably(process: ReplicaProcess, effect: string, { handler, random, isCalm }: HandlingOptions): void {
  const { replica, clock, note, hasEnded } = process;
  let remove: (() => void) | undefined;
  const add = (): void => {
    if (!hasEnded()) remove = replica.handle(effect, unreliable);
  };
  const delayOrFail = async (signal: AbortSignal): Promise<void> => {
    if (isCalm()) return;
    if (chance(random, 200))
      await pause(clock, between(random, 1, pick(random, PAUSES_MS)), { signal: chance(random, 500) ? signal : undefined });
    if (chance(random, 60)) throw new Error('the test kit has made this call fail');
  };
  const unreliable: AnyHandler = async (args, context) => {
    const { id, signal, attempt } = context;
    note(`handles ${textOfCall(effect, args)} as ${id}, attempt ${attempt}`);
    if (remove !== undefined && !isCalm() && chance(random, 60)) {
      note(`removes its handler of ${effect}`);
      remove();
      remove = undefined;
      clock.setTimer(between(random, 0, REMOVED_MS_MAX), add);
    }
    try {
      await delayOrFail(signal);
      await handler?.(args, context);
      // The work is done, but the replica may never learn that.
      await delayOrFail(signal);
    } catch (error) {
      note(`fails to handle ${id}${signal.aborted ? ', after an abort' : ''}`);
      throw error;
    }
    note(`has handled ${id}${signal.aborted ? ', after an abort' : ''}`);
  };
  clock.defer(add);
}
