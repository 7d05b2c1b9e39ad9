import { VirtualClock } from '@quorate/ports';
import { expect, test, vi } from 'vitest';
import { withoutRepeats } from '../src/logging/without-repeats.js';

function limited() {
  const clock = new VirtualClock();
  const warn = vi.fn();
  return { clock, lines: warn.mock.calls, log: withoutRepeats({ info() {}, warn, error() {} }, { clock }) };
}

test('a warning is repeated once a minute, with the number of those left out', () => {
  const { clock, lines, log } = limited();
  for (let second = 0; second <= 60; second++, clock.advance(1_000)) log.warn({ peer: 2 }, 'gone');
  log.warn({ peer: 3 }, 'gone');
  expect(lines.map(([fields]) => fields)).toEqual([{ peer: 2 }, { peer: 2, repeats: 59 }, { peer: 3 }]);
});

test('a flood of different warnings gives a hundred lines a minute', () => {
  const { clock, lines, log } = limited();
  for (let ms = 0; ms < 120_000; ms += 10, clock.advance(10)) log.warn({ err: new Error(String(ms)) }, 'refused');
  expect(lines).toHaveLength(200);
});
