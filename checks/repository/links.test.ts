import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pagesIn, ROOT } from '../../scripts/workspace.mjs';
import { brokenLinksOf } from '../harness/pages.ts';

const pages = pagesIn(ROOT);

test('there are pages', () => expect(pages.length).toBeGreaterThan(30));

test.each(pages)('%s has no broken link', (page) => expect(brokenLinksOf(join(ROOT, page))).toEqual([]));
