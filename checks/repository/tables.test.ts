/** The tables in pages that must agree with the code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN, NOT_GENERATED } from '../peers/differential/known-differences.ts';
import { withTables } from '../simulated/numbers/tables.ts';

test('the tables of docs/operating/numbers.md are what the formulas give: npm run check numbers -- --tables', () => {
  const page = readFileSync(new URL('../../docs/operating/numbers.md', import.meta.url), 'utf8');
  expect(withTables(page)).toBe(page);
});

test('the rows of docs/reference/compatibility.md are exactly those of KNOWN and NOT_GENERATED', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference/compatibility.md'), 'utf8');
  const rows = [...text.matchAll(/^\| (.+?) \| /gm)].map(([, first]) => first ?? '').filter((first) => first !== 'What');
  expect([...KNOWN.map(({ row }) => row), ...NOT_GENERATED.keys()].sort()).toEqual(rows.sort());
});
