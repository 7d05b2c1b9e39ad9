/** Apache's `KerberosName` and our rules shorten the same names, which look like ASCII ones. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pick, type Random, randomBelow, SeededRandom } from '@quorate/ports/internal';
import { parseAuthToLocal, shortName } from '../../../packages/server/src/access/auth-to-local.ts';
import { CLASS_PATH, JVM } from '../../harness/apache.ts';
import { test } from './fixtures.ts';

/** Among them are the long s, the Kelvin sign, two Turkish i, and blanks and line ends. */
const CHARACTERS = [...'sSkKiIz_-1 \u017f\u212a\u0130\u0131äÄ\u00a0\u2003\u0085\u2028\v😀'];

const MEMBERS =
  String.raw`s K i ä \u017f \x6b \u0053 \w \W \s \S \d \v \- \p{Alpha} \P{Alpha} \p{Lower} \P{Lower} \p{Upper} \P{Upper} \p{L}`.split(' ');
const RANGES = ['a-z', 'A-Z', 'J-j', 'à-ÿ'];

test('random rules give the same name, unless we refuse them', ({ kdc, folder }) => {
  const random = new SeededRandom(1);
  const cases = Array.from({ length: 100_000 }, () => ({
    rule: `RULE:[1:$1]s/${pick(random, ['', '(?i)'])}${several(random, 2, () => atom(random))}/<$0>/g`,
    primary: several(random, 6, () => pick(random, CHARACTERS)),
  }));
  const file = join(folder, 'cases');
  writeFileSync(file, cases.map(({ rule, primary }) => `${rule}\t${primary}@R\n`).join(''));
  const java = [...JVM, kdc.javaOption, '-cp', CLASS_PATH, join(import.meta.dirname, 'ShortNames.java'), file];
  const theirs = execFileSync('java', java, { encoding: 'utf8', maxBuffer: 2 ** 28 }).split('\n');
  let changed = 0;
  for (const [index, { rule, primary }] of cases.entries()) {
    const rules = parseAuthToLocal(rule);
    if (typeof rules === 'string') continue;
    const name = shortName(rules, { primary, host: undefined, realm: 'R' }, undefined);
    assert.deepEqual({ rule, primary, name }, { rule, primary, name: theirs[index] });
    if (name !== primary) changed++;
  }
  assert.ok(changed > cases.length / 10, `only ${changed} rules have changed a name`);
});

function atom(random: Random): string {
  const members = several(random, 2, () => pick(random, [...MEMBERS, ...RANGES]));
  return (
    pick(random, [pick(random, MEMBERS), `[${members}]`, `[^${members}]`, pick(random, ['.', String.raw`\Qs\E`, '(k|I)'])]) +
    pick(random, ['', '+'])
  );
}

function several(random: Random, countMax: number, draw: () => string): string {
  return Array.from({ length: 1 + randomBelow(random, countMax) }, draw).join('');
}
