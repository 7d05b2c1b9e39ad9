/** The tables in pages that must agree with the code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN, NOT_GENERATED } from '../peers/differential/known-differences.ts';

test('the rows of docs/reference/compatibility.md are exactly those of KNOWN and NOT_GENERATED', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference/compatibility.md'), 'utf8');
  const rows = [...text.matchAll(/^\| (.+?) \| /gm)].map(([, first]) => first ?? '').filter((first) => first !== 'What');
  expect([...KNOWN.map(({ row }) => row), ...NOT_GENERATED.keys()].sort()).toEqual(rows.sort());
});
