/** Messaging on the stage, for a seed and a few interruptions: the long runs are `npm run test:recipes -- --only messaging`. */
import { runSimulated, runWithInterruptions } from '@quorate/testkit';
import { expect, test } from 'vitest';
import { messagingScenario } from '../../recipes/messaging/messaging-scenario.ts';
import { turn } from '../../recipes/turn.ts';

test('messaging holds what it promises under bad weather', async () => {
  const { violation } = await runSimulated(messagingScenario, { seed: 2, turn });
  expect(violation).toBeUndefined();
});

test('messaging holds it whichever request is interrupted', async () => {
  for await (const { interruption, violation } of runWithInterruptions(messagingScenario, { seed: 1, turn, every: 6_007 }))
    expect({ interruption, violation }).toEqual({ interruption, violation: undefined });
});
