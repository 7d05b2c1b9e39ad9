/**
 * Faults during the founding of an ensemble. A founding happens once and takes a few milliseconds,
 * so faults at random times would miss it.
 */
import type { Sid } from '@quorate/zab';
import { between, chance, millis } from '../world/random-streams.js';
import type { Ambush, Step } from './ambush.js';
import { bothWays, type Scene } from './scene.js';

/** The steps from the agreement of the founders to the first txn. */
const FOUNDING_STEPS: readonly Step[] = [
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'FOUND',
  (effect) => effect.type === 'saveAcceptedEpoch',
  (effect) => effect.type === 'saveMark',
  (effect) => effect.type === 'saveCurrentEpoch',
  (effect) => effect.type === 'status' && effect.status.serving,
  (effect) => effect.type === 'append',
];

/** Crashes or isolates a few servers, one after another, each at a step of the founding. */
export function disturbFounding(scene: Scene, ambush: Ambush): void {
  const { random } = scene;
  let left = between(random, 1, 4);
  const onCaught = (sid: Sid): void => {
    scene.seen('fault at a step of the founding');
    if (--left > 0) ambush.lay(random, onCaught, FOUNDING_STEPS);
    if (chance(random, 500)) return scene.cut(bothWays([sid], scene.othersThan(sid)), `S${sid} is cut off`);
    scene.crash(sid);
    scene.later(chance(random, 500) ? millis(random, 0, 100) : scene.outageMs(), () => scene.restart(sid));
  };
  ambush.lay(random, onCaught, FOUNDING_STEPS);
}
