// The answer to each question is two clicks from the README, by way of docs/README.md.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const root = resolve(import.meta.dirname, '../..');
const textOf = (page: string): string => readFileSync(join(root, page), 'utf8');

const index = 'docs/README.md';
const questions = [...textOf(index).matchAll(/^\| (.*[?]) \| \[(.*)\]\(([^)#]*)#?(.*)\) \|$/gm)].map(
  ([, question = '', answer = '', page = '', anchor = '']) => ({ question, answer, page: join('docs', page), anchor }),
);

/** Returns the section that the anchor names, or the whole page if the anchor is empty. */
function sectionOf(page: string, anchor: string): string {
  const sections = textOf(page).split(/^(?=#+ )/m);
  const anchorOf = (section: string): string =>
    (/^#+ (.*)$/m.exec(section)?.[1] ?? '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
  return anchor === '' ? textOf(page) : (sections.find((section) => anchorOf(section) === anchor) ?? '');
}

test('the README links to at least twenty questions', () => {
  expect(textOf('README.md')).toContain(`](${index})`);
  expect(questions.length).toBeGreaterThanOrEqual(20);
});

test.each(questions)('$question', ({ answer, page, anchor }) => {
  const words = [...answer.matchAll(/`([^`]+)`/g)].map(([, word = '']) => word);
  expect(words).not.toEqual([]);
  const section = sectionOf(page, anchor);
  for (const word of words) expect(section).toContain(word);
});
