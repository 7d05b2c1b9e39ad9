import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { onceAMinute } from '../../src/wire/ensemble-medium.js';

test('in each minute, a warning is given once, and at most 100 different ones are', () => {
  const clock = new VirtualClock();
  const given: string[] = [];
  const warn = onceAMinute(clock, ({ message }) => given.push(message));
  const givenOf = (messages: readonly string[]): string[] => {
    for (const message of messages) warn(new Error(message));
    return given.splice(0);
  };
  expect(givenOf(['server 1', 'server 2', 'server 1', 'client 12345', 'client 67890'])).toEqual(['server 1', 'server 2', 'client 12345']);
  clock.advance(59_999);
  expect(givenOf(['server 1'])).toEqual([]);
  clock.advance(1);
  const many = Array.from({ length: 101 }, (_, sid) => `server ${sid}`);
  expect(givenOf(many)).toEqual(many.slice(0, 100));
});
