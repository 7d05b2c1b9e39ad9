import { expect, test } from 'vitest';
import { Trace } from '../src/trace/trace.js';

test.each(['closeToLeader', 'closeToLearner'] as const)('the trace shows the reason of a %s', (type) => {
  const trace = new Trace(() => 0);
  trace.onEffect(1, { type, channel: 1, reason: 'PROPOSAL has no txns' });
  expect(trace.last(1)).toEqual([expect.stringMatching(/closes .*: PROPOSAL has no txns$/)]);
});
