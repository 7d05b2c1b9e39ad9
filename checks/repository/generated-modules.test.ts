import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generatedModules } from '../../scripts/generated-modules.ts';

test('the committed bundles match their sources', async () => {
  const stale = (await generatedModules()).filter(({ path, text }) => readFileSync(path, 'utf8') !== text).map(({ path }) => path);
  expect(stale, 'run `npm run generate` and commit these files').toEqual([]);
});
