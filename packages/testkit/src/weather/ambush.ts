/**
 * Crashes a server at a critical step of the protocol: just before an effect, right after that
 * turn, or a little later while the write or message is in flight. Random crashes rarely hit the
 * few milliseconds between two steps of a synchronization.
 */
import type { Random, VirtualClock } from '@quorate/ports';
import type { Effect, Sid } from '@quorate/zab';
import { between, chance, millis, pick } from '../world/random-streams.js';

/** A test for the effect with which a server takes a step of the protocol. */
export type Step = (effect: Effect) => boolean;

/** The critical steps, at which a crash must do no harm. */
const STEPS: readonly Step[] = [
  (effect) => effect.type === 'append',
  (effect) => effect.type === 'truncate' || effect.type === 'installSnapshot',
  (effect) => effect.type === 'installSnapshot' || effect.type === 'restore',
  (effect) => effect.type === 'saveAcceptedEpoch',
  (effect) => effect.type === 'saveCurrentEpoch',
  (effect) => effect.type === 'saveMark' || effect.type === 'mend',
  (effect) => effect.type === 'sendToLeader' && effect.message.type === 'ACKEPOCH',
  (effect) => effect.type === 'sendToLeader' && effect.message.type === 'ACK',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'LEADERINFO',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'PIECE',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'NEWLEADER',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'UPTODATE',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'COMMIT',
  (effect) => effect.type === 'sendToLearner' && effect.message.type === 'HANDOVER',
  (effect) => effect.type === 'status' && effect.status.serving,
  (effect) => effect.type === 'deliver',
];

/** Called with the server that must crash now. */
export type OnCaught = (sid: Sid, between: 'effects' | 'turns') => void;

interface Trap {
  readonly random: Random;
  readonly onCaught: OnCaught;
  readonly step: Step;
  left: number;
}

export class Ambush {
  readonly #clock: VirtualClock;
  #trap: Trap | undefined;
  #lifted = false;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  /** Picks a step and waits for any server to take it. Replaces the previous ambush. */
  lay(random: Random, onCaught: OnCaught, steps = STEPS): void {
    this.#trap = { random, onCaught, step: pick(random, steps), left: between(random, 1, 4) };
  }

  /** Ends all ambushes permanently, including crashes that are already scheduled. */
  lift(): void {
    this.#trap = undefined;
    this.#lifted = true;
  }

  /** Checks an effect that a server is about to perform against the current ambush. */
  onEffect(sid: Sid, effect: Effect): void {
    const trap = this.#trap;
    if (trap === undefined || !trap.step(effect) || --trap.left > 0) return;
    this.#trap = undefined;
    const { random, onCaught } = trap;
    if (chance(random, 400)) return onCaught(sid, 'effects');
    this.#clock.setTimer(chance(random, 400) ? 0 : millis(random, 0, 4), () => {
      if (!this.#lifted) onCaught(sid, 'turns');
    });
  }
}
