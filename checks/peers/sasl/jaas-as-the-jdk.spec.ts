/** Our parser of `jaas.conf` and the JDK's read the same files, which have the slips of typing. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pick, type Random, randomBelow, SeededRandom } from '@quorate/ports/internal';
import { UNDECODED_LINE } from '@quorate/protocol/internal';
import { expandProperties, type JaasSections, parseJaas } from '../../../packages/connect/src/sasl/jaas-syntax.ts';
import { JVM } from '../../harness/apache.ts';
import { test } from './fixtures.ts';

const FILE = `/* Logins of the ensemble. */
Server {
  a.DigestLoginModule required
  user_bob="hunter2" // the first user
  "user_a@b"=plain;
  b.Module Optional debug=true;
};
Client {
  a.Krb5LoginModule sufficient keyTab="/etc/\${app}/zk.keytab" principal="zk/host@REALM";
};
`;

const SLIPS = [
  ...'"\'\\/*;={}#,@.-_$07 \t\n\r\f\0é“\u0085\u00a0李😀',
  ...['\r\n', '//', '/*', '*/', '\\n', '\\"', '\\101', '\\477', '\\\n', '""', ' x=y ', ' debug=false ', 'Client{};'],
  ...['app', '/', '{app}', 'unset'].map((name) => `\${${name}}`),
];

const PROPERTIES = new Map([
  ['app', 'shop'],
  ['/', '/'],
]);

test('mistyped files are read alike, or refused by both', ({ folder }) => {
  const random = new SeededRandom(1);
  const texts = Array.from({ length: 50_000 }, () => mistyped(random));
  for (const [index, text] of texts.entries()) writeFileSync(join(folder, String(index)), text);
  const java = [...JVM, '-Dapp=shop', join(import.meta.dirname, 'ReadJaas.java'), folder];
  const theirs = execFileSync('java', java, { encoding: 'utf8', maxBuffer: 2 ** 28 }).split('\n');
  for (const [index, text] of texts.entries()) {
    const read = ourReading(text);
    // Only Quorate refuses a zero, as the sign of UTF-16 without a byte-order mark.
    if (read === UNDECODED_LINE) assert.ok(text.includes('\0'), text);
    else assert.deepEqual({ text, read }, { text, read: theirs[index] });
  }
  const refused = theirs.filter((line) => line === 'refused').length;
  assert.ok(refused > texts.length / 10 && refused < texts.length * 0.9, `${refused} files are refused, so one outcome is hardly tried`);
});

function mistyped(random: Random): string {
  const characters = [...FILE];
  for (let slips = 1 + randomBelow(random, 3); slips > 0; slips--) {
    const inserted = randomBelow(random, 4) === 0 ? '' : pick(random, SLIPS);
    characters.splice(randomBelow(random, characters.length + 1), randomBelow(random, 2), inserted);
  }
  return characters.join('');
}

/** Returns the line that ReadJaas.java should print. */
function ourReading(text: string): string {
  try {
    const sections = parseJaas(text);
    // The JDK expands the properties of every section, and refuses the file if one is not set.
    for (const name of sections.keys()) lineOf(sections, name);
    return lineOf(sections, 'Client') + lineOf(sections, 'Server');
  } catch (error) {
    if (error instanceof SyntaxError) return error.message.endsWith(UNDECODED_LINE) ? UNDECODED_LINE : 'refused';
    throw error;
  }
}

function lineOf(sections: JaasSections, section: string): string {
  const hex = (text: string): string => Buffer.from(text).toString('hex');
  const entries = (sections.get(section) ?? []).map(({ module, flag, options }) => {
    const sorted = [...options].sort(([a], [b]) => (a < b ? -1 : 1));
    return ` ${section} ${hex(module)} ${flag}${sorted.map(([key, value]) => ` ${hex(key)}=${hex(expandProperties(value, property))}`).join('')}`;
  });
  return entries.join('');
}

function property(name: string): string {
  const value = PROPERTIES.get(name);
  if (value === undefined) throw new SyntaxError(`${name} is not set`);
  return value;
}
