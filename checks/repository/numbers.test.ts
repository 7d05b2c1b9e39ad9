import { expect, test } from 'vitest';
import { type Check, checks } from '../simulated/numbers/checks.ts';

// The short form of `npm run check numbers`.
test('each formula of docs/operating/numbers.md agrees with what is simulated or counted', async () => {
  const all: Check[] = [];
  for await (const check of checks(0.05)) all.push(check);
  expect(all.length).toBeGreaterThan(40);
  expect(all.filter(({ agrees }) => !agrees)).toEqual([]);
});
