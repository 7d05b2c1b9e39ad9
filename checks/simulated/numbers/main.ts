/**
 * `npm run check numbers` compares the formulas of docs/operating/numbers.md with simulations and
 * counts. With `--tables` it regenerates the tables of that page instead.
 *
 * Exits with 1 if a formula disagrees, and with 2 if the command line is invalid.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { command } from '../../harness/command-line.ts';
import { checks } from './checks.ts';
import { withTables } from './tables.ts';

const PAGE = new URL('../../../docs/operating/numbers.md', import.meta.url);

await command(async () => {
  const { tables } = parseArgs({ options: { tables: { type: 'boolean', default: false } } }).values;
  if (tables) {
    writeFileSync(PAGE, withTables(readFileSync(PAGE, 'utf8')));
    return true;
  }
  let wrong = 0;
  for await (const { name, formula, found, agrees } of checks(1)) {
    if (!agrees) wrong++;
    console.log(`${agrees ? 'agrees' : 'WRONG '}  ${name}: formula ${formula}, found ${found}`);
  }
  console.log(wrong === 0 ? 'all formulas agree with what was found' : `${wrong} formulas are wrong`);
  return wrong === 0;
});
