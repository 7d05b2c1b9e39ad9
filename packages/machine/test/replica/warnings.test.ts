import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Warnings } from '../../src/core/replica/warnings.js';

test('a topic stays quiet for its time, and keeps its count, while others are reported', () => {
  const clock = new VirtualClock();
  const messages: string[] = [];
  const warnings = new Warnings(clock, (_, message) => messages.push(message));
  warnings.lasting('clock', {}, 'clock');
  for (let count = 0; count < 3; count++) warnings.event('timer', {}, 'timer');
  clock.advance(10_000);
  warnings.event('gone', {}, 'gone');
  warnings.lasting('clock', {}, 'clock');
  warnings.event('timer', {}, 'timer');
  expect(messages).toEqual(['clock', 'timer', 'gone', 'timer (and 2 more since the last warning)']);
});
