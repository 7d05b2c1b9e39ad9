import { platformWarning, realClock } from '@quorate/ports/internal';
import type { Trial } from '../trial.js';

/** The length of a burst. A part may close a channel on which much more is waiting. */
export const BURST = 99;
/** The bursts that overflow a counter of 16 bits. */
const BURSTS = Math.ceil(2 ** 16 / BURST) + 1;
/** The bursts that must fit into `timeoutMs`, so that all of them take a bearable time. */
const FIRST_BURSTS = BURSTS >> 3;
/** The virtual time between bursts. The channel outlasts the usual timeouts of up to a minute. */
const VIRTUAL_PAUSE_MS = 100;

/** Sends bursts until a 16-bit counter would overflow. If that is slow, stops early and warns. */
export async function age(trial: Trial, burst: () => Promise<unknown>): Promise<void> {
  const startMs = realClock.now();
  for (let count = 1; count <= BURSTS; count++) {
    await burst();
    if (trial.isVirtual) await trial.wait(VIRTUAL_PAUSE_MS);
    if (count <= FIRST_BURSTS && realClock.now() - startMs > trial.timeoutMs)
      return platformWarning(
        `the kit tried only ${count * BURST} messages in a row, because those took longer than timeoutMs. Raise it to overflow 16 bits`,
      );
  }
}
