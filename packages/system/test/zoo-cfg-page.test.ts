/** The table of keys agrees with the reader of zoo.cfg and with its page. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readZooCfg } from '../src/index.js';
import { KEY_TABLE, type KeyGroup, keysOf } from '../src/server/config/zoo-cfg-table.js';

const PAGE = join(import.meta.dirname, '../../../docs/operating/zoo-cfg.md');

const asCode = (words: readonly string[]): string => words.map((word) => `\`${word}\``).join(', ');

function section(title: string, lead: string, columns: readonly string[], groups: readonly KeyGroup[]): string {
  const rows = groups.map(({ keys, why, same = [] }) => [asCode(keys.split(/\s+/)), why, asCode(same)].slice(0, columns.length));
  const table = [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return [`## ${title}`, lead, table.join('\n')].join('\n\n');
}

test('the tables of the page are those of the code', async () => {
  const [written] = readFileSync(PAGE, 'utf8').split(/(?<=^<!-- The rest is generated .*$)/m);
  const { applied, own, ignored, refused } = KEY_TABLE;
  const sections = [
    section('Keys that are applied', 'These work as in ZooKeeper, except where the table says otherwise.', ['Keys', 'Effect'], applied),
    section('Keys that only Quorate has', "Apache's servers ignore these keys.", ['Keys', 'Effect'], own),
    section(
      'Keys that are ignored',
      'The server prints a note, unless the value is what it does anyway.',
      ['Keys', 'Why', 'No note for'],
      ignored,
    ),
    section(
      'Keys that are refused',
      'The server does not start, unless the value is what it does anyway.',
      ['Keys', 'Why', 'Accepted'],
      refused,
    ),
  ];
  await expect(`${[written, ...sections].join('\n\n')}\n`).toMatchFileSnapshot(PAGE);
});

/** Returns the notes or errors for a file with one more key. */
function toldOf(key: string): string {
  try {
    const text = `dataDir=/d\nclientPort=1\n${key.replace(/\.N$/, '.1')}=odd`;
    return readZooCfg('zoo.cfg', (path) => (path === 'zoo.cfg' ? text : '')).notes.join('\n');
  } catch (error) {
    return `refused: ${(error as Error).message}`;
  }
}

test('every key is in the table once, and is treated as the table says', () => {
  const all = Object.values(KEY_TABLE).flatMap((groups) => groups.flatMap(({ keys }) => keys.split(/\s+/)));
  expect(all.filter((key, at) => all.indexOf(key) !== at)).toEqual([]);
  for (const key of keysOf([...KEY_TABLE.applied, ...KEY_TABLE.own])) expect(toldOf(key)).not.toContain('not a ZooKeeper key');
  for (const key of keysOf(KEY_TABLE.ignored)) expect(toldOf(key)).toContain(`${key} changes nothing`);
  for (const key of keysOf(KEY_TABLE.refused)) expect(toldOf(key), key).toMatch(/^refused: zoo.cfg:3: /);
});
