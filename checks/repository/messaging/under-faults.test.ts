/**
 * Simulates the messaging example with one seed and a few interruptions. The long form is `npm run
 * test:recipes -- --only messaging`.
 */
import { runSimulated, runWithInterruptions } from '@quorate/testkit';
import { expect, test } from 'vitest';
import { messagingScenario } from '../../recipes/messaging/messaging-scenario.ts';
import { turn } from '../../recipes/turn.ts';

test('messaging keeps its guarantees under random faults', async () => {
  const { violation } = await runSimulated(messagingScenario, { seed: 2, turn });
  expect(violation).toBeUndefined();
});

test('messaging keeps its guarantees when a request is interrupted', async () => {
  for await (const { interruption, violation } of runWithInterruptions(messagingScenario, { seed: 1, turn, every: 6_007 }))
    expect({ interruption, violation }).toEqual({ interruption, violation: undefined });
});
