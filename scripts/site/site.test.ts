/** The parts of the site that need no browser. `npm run check site` reads the whole. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { createMarkdownRenderer } from 'vitepress';
import { describe, expect } from 'vitest';
import { test } from '../../checks/harness/fixtures.ts';
import { writeFile } from '../package-folder.mjs';
import { brokenLinks } from './broken-links.ts';
import { markdownOptions } from './markdown.ts';
import { basePath, INDEX_PAGE, routeOf } from './paths.ts';
import { SEARCH } from './search.ts';
import { sidebarOf } from './sidebar.ts';

test('a link to no file, to no anchor or out of the base path is broken', ({ folder }) => {
  const sound = ['/base/guide/', 'guide/#here', 'guide/index.html#here', '#', 'https://example.com/'];
  const broken = ['/guide/', 'gone.html', 'guide/#gone', '#here', '../index.html'];
  writeFile(join(folder, 'guide/index.html'), '<h1 id="here">Guide</h1>');
  writeFile(join(folder, 'index.html'), [...sound, ...broken].map((link) => `<a href="${link}"></a>`).join(''));
  expect(brokenLinks({ folder, base: '/base/' })).toEqual(broken.map((link) => `/base/index.html has a broken link to ${link}`));
});

test('the sidebar follows the index, and has each page once, also one that the index lacks', () => {
  const table = '| group | pages |\n|---|---|\n| Start | [b](b.md) |\n| Test | [c](c/README.md), [a](a.md#x), [b](b.md) |';
  const pages = new Map(['a', 'b', 'c/README', 'c/d', 'e'].map((name) => [`docs/${name}.md`, `# ${name}`]));
  pages.set('docs/README.md', `# Index\n## All pages\n${table}`);
  expect(sidebarOf(pages)).toMatchObject([
    { text: 'Start', items: [{ text: 'Index' }, { text: 'b' }] },
    { text: 'Test', items: [{ link: '/docs/c/', items: [{ link: '/docs/c/d.html' }] }, { text: 'a' }] },
    { text: 'Other pages', collapsed: true, items: [{ text: 'e' }] },
  ]);
});

test("the sidebar has the groups and pages of the manual's index, in the same order", () => {
  const index = readFileSync(join(import.meta.dirname, '../..', INDEX_PAGE), 'utf8');
  const rows = index.slice(index.indexOf('## All pages')).match(/^\|.*\.md.*/gm) ?? [];
  const listed = (rows.join().match(/[\w./-]+\.md/g) ?? []).map((link) => posix.join('docs', link));
  const sidebar = sidebarOf(new Map(listed.toSorted().map((page) => [page, ''])).set(INDEX_PAGE, index));
  expect(sidebar.map(({ text }) => text)).toEqual(rows.map((row) => row.split('|')[1]?.trim()));
  expect(sidebar.flatMap(({ items = [] }) => items.map(({ link }) => link))).toEqual([INDEX_PAGE, ...listed].map(routeOf));
});

test('a base path gets its slashes, and must be a path', () => {
  expect(['', '/', 'a', '/a/b.c/'].map(basePath)).toEqual(['/', '/', '/a/', '/a/b.c/']);
  for (const given of ['https://example.com/a', '../a', 'a b']) expect(() => basePath(given)).toThrow('--base must be a path');
});

describe('the search', () => {
  const termsOf = (words: string): Set<unknown> => new Set(words.split(' ').map((word) => SEARCH.miniSearch?.options?.processTerm?.(word)));

  test.each([
    'watch watches watched Watching',
    'retry retries retried retrying',
    'run runs running',
    'write writes writing',
    'elect elected elections',
    'consistent consistency',
    'ACL ACLs acl',
  ])('takes "%s" as one word', (words) => {
    expect(termsOf(words).size).toBe(1);
  });

  test.each(['stat state', 'LOCKED locked', 'WAL wall', 'ping pin', 'event even'])('tells "%s" apart', (words) => {
    expect(termsOf(words).size).toBe(2);
  });

  test('ignores the frame of a question', () => {
    expect(termsOf('How do I use a lock')).toEqual(new Set([null, 'lock']));
  });
});

describe('a page', async () => {
  const renderer = await createMarkdownRenderer(
    '.',
    markdownOptions('/base/', () => {}),
    '/base/',
  );

  test.each([
    ['{{ a }}', '&#123;{ a }}'],
    ['`{{{a}}}`', '<code>&#123;&#123;{a}}}</code>'],
    ['Queue<T> and <b>', 'Queue&lt;T&gt; and &lt;b&gt;'],
    ['takes { signal }', 'takes { signal }'],
    ['user:x:id', 'user:x:id'],
    ["## 0.5: Apache's `zoo.cfg`", 'id="05-apaches-zoocfg"'],
    ['[a](../README.md#limits)', 'href="/base/#limits"'],
    ['[a](../examples/src/)', 'href="/base/source/examples/src.html"'],
  ])('renders %s', (text, html) => {
    expect(renderer.render(text, { relativePath: 'docs/a.md' })).toContain(html);
  });

  test('hides braces in a heading from Vue', () => {
    expect(renderer.render('# {{ a }}', {}).replace(/<[^>]*>/g, '')).not.toContain('{{');
  });
});
