/** Errors and log lines send their reader to a section of the manual, which must have the cure. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';

/** Each link of a message, with words of the cure that its reader needs there. */
const CURES: Readonly<Record<string, readonly string[]>> = {
  '"Choose a store or a backup" in docs/operating/recovery.md': ['quorate doctor', '(#the-writes-before-the-damage)'],
  '"If a leader has lost writes" in docs/operating/recovery.md': ['lost-writes-', 'quorate backup'],
  '"Permanent loss of quorum" in docs/operating/recovery.md': ['--abandon-voters'],
  '"After a split" in docs/operating/recovery.md': ['initialize'],
  '"If Apache\'s servers lose writes" in docs/operating/from-apache.md': ['version-2'],
  '"Recovery" in docs/machines/operating.md': ['DIVERGED', 'two copies'],
  '"Timers" in docs/machines/acting.md': ['migrate'],
  '"Restarts and lost disks" in docs/machines/running.md': ['a copy of the chosen one'],
};

/** The verdicts of the test kit name a rule by its number, which zab-page.test.ts keeps stable. */
const RULES = 'docs/internals/zab.md';

/** Its links stand only in a page that is made from it. */
const PAGE_SOURCE = ':!packages/system/src/server/config/zoo-cfg-table.ts';

test('the table has every link of a message', async () => {
  const found = await run(ROOT, 'git', 'grep', '-h', String.raw`\.md\b`, 'packages/*/src/*.ts', PAGE_SOURCE, ':!*/generated-*');
  const code = found.split('\n').filter((line) => !/^\s*(\/\/|\/?\*)/.test(line));
  const links = code.flatMap((line) => line.match(/("[^"]+" in )?[\w/-]+\.md\b/g) ?? []);
  expect(new Set(links)).toEqual(new Set([...Object.keys(CURES), RULES]));
});

test.each(Object.entries(CURES))('%s has the cure', (link, words) => {
  const [, heading = '', page = ''] = /"(.+)" in (.+)/.exec(link) ?? [];
  const section = new RegExp(String.raw`^(#+) ${heading}\n([^]*?)(?=^(?!\1#)#{2,} |(?![^]))`, 'm');
  const [, , text] = section.exec(readFileSync(join(ROOT, page), 'utf8')) ?? expect.fail(`${page} lacks the heading`);
  for (const word of words) expect(text).toContain(word);
});
