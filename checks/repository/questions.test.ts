// The README leads to the answer of each question in two clicks: to docs/README.md, and from there to the answer.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const root = resolve(import.meta.dirname, '../..');
const textOf = (page: string): string => readFileSync(join(root, page), 'utf8');

const index = 'docs/README.md';
const questions = [...textOf(index).matchAll(/^\| (.*[?]) \| \[(.*)\]\(([^)#]*)#?(.*)\) \|$/gm)].map(
  ([, question = '', answer = '', page = '', anchor = '']) => ({ question, answer, page: join('docs', page), anchor }),
);

/** Returns a page, or what stands below the heading that the anchor names. */
function sectionOf(page: string, anchor: string): string {
  const sections = textOf(page).split(/^(?=#+ )/m);
  const anchorOf = (section: string): string =>
    (/^#+ (.*)$/m.exec(section)?.[1] ?? '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
  return anchor === '' ? textOf(page) : (sections.find((section) => anchorOf(section) === anchor) ?? '');
}

test('the README leads to the questions, of which there are twenty', () => {
  expect(textOf('README.md')).toContain(`](${index})`);
  expect(questions.length).toBeGreaterThanOrEqual(20);
});

test.each(questions)('$question', ({ answer, page, anchor }) => {
  const words = [...answer.matchAll(/`([^`]+)`/g)].map(([, word = '']) => word);
  expect(words).not.toEqual([]);
  const section = sectionOf(page, anchor);
  for (const word of words) expect(section).toContain(word);
});
