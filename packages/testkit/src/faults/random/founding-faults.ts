/**
 * Faults during the founding of an ensemble. A founding happens once and takes a few milliseconds,
 * so faults at random times would miss it.
 */
import type { Sid } from '@quorate/zab';
import { between, chance, millis } from '../../world/random-streams.js';
import type { ProtocolStep } from './failpoints.js';
import type { FaultContext } from './fault-context.js';

/** The steps from the agreement of the founders to the first txn. */
const FOUNDING_STEPS: readonly ProtocolStep[] = [
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'FOUND',
  (effect) => effect.type === 'saveAcceptedEpoch',
  (effect) => effect.type === 'saveMark',
  (effect) => effect.type === 'saveCurrentEpoch',
  (effect) => effect.type === 'status' && effect.status.serving,
  (effect) => effect.type === 'append',
];

/** Crashes or isolates a few servers, one after another, each at a step of the founding. */
export function disturbFounding(context: FaultContext): void {
  const { random } = context;
  let left = between(random, 1, 4);
  const onHit = (sid: Sid): void => {
    context.seen('fault at a step of the founding');
    if (--left > 0) context.failpoints.arm(random, onHit, FOUNDING_STEPS);
    if (chance(random, 500)) return context.isolate([sid], `S${sid} is cut off`);
    context.crash(sid, chance(random, 500) ? millis(random, 0, 100) : context.outageMs());
  };
  context.failpoints.arm(random, onHit, FOUNDING_STEPS);
}
