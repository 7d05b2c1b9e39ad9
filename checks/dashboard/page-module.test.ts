import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PAGE_MODULE, pageModule } from './page-bundle.ts';

it('the embedded page matches its source', async () => {
  const isCurrent = readFileSync(PAGE_MODULE, 'utf8') === (await pageModule());
  expect(isCurrent, 'run `npm run check dashboard -- --build` and commit generated-page.ts').toBe(true);
});
