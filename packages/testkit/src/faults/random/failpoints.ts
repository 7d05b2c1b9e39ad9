/**
 * Crashes a server at a critical step of the protocol: just before an effect, right after that
 * turn, or a little later while the write or message is in flight. Random crashes rarely hit the
 * few milliseconds between two steps of a synchronization.
 */
import type { Random, VirtualClock } from '@quorate/ports';
import type { Effect, Sid } from '@quorate/zab';
import { between, chance, millis, pick } from '../../world/random-streams.js';

/** A test for the effect with which a server takes a step of the protocol. */
export type ProtocolStep = (effect: Effect) => boolean;

/** The critical steps, at which a crash must do no harm. */
const STEPS: readonly ProtocolStep[] = [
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

/** The critical steps, and those of an election. */
export const ALL_STEPS: readonly ProtocolStep[] = [
  ...STEPS,
  (effect) => effect.type === 'notify',
  (effect) => effect.type === 'openToLeader',
  (effect) => effect.type === 'status' && !effect.status.serving,
];

/** Called with the server that must crash now. */
export type OnHit = (sid: Sid, between: 'effects' | 'turns') => void;

interface Failpoint {
  readonly random: Random;
  readonly onHit: OnHit;
  readonly step: ProtocolStep;
  left: number;
}

export class Failpoints {
  readonly #clock: VirtualClock;
  #armed: Failpoint | undefined;
  #isDisabled = false;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  /** Picks a step and waits for any server to take it. Replaces the previous failpoint. */
  arm(random: Random, onHit: OnHit, steps = STEPS): void {
    this.#armed = { random, onHit, step: pick(random, steps), left: between(random, 1, 4) };
  }

  /** Ends all failpoints permanently, including crashes that are already scheduled. */
  disable(): void {
    this.#armed = undefined;
    this.#isDisabled = true;
  }

  /** Checks an effect that a server is about to perform against the armed failpoint. */
  onEffect(sid: Sid, effect: Effect): void {
    const armed = this.#armed;
    if (armed === undefined || !armed.step(effect) || --armed.left > 0) return;
    this.#armed = undefined;
    const { random, onHit } = armed;
    if (chance(random, 400)) return onHit(sid, 'effects');
    this.#clock.setTimer(chance(random, 400) ? 0 : millis(random, 0, 4), () => {
      if (!this.#isDisabled) onHit(sid, 'turns');
    });
  }
}
