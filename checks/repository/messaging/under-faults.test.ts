/**
 * Simulates the messaging example with one seed. `npm run check recipes -- --only messaging` tries
 * more, and also interrupts its requests.
 */
import { runSimulated } from '@quorate/testkit';
import { expect, test } from 'vitest';
import { messagingScenario } from '../../simulated/recipes/messaging/messaging-scenario.ts';
import { turn } from '../../simulated/recipes/turn.ts';

test('messaging keeps its guarantees under random faults', async () => {
  const { violation } = await runSimulated(messagingScenario, { seed: 2, turn });
  expect(violation).toBeUndefined();
});
