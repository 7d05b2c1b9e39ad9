import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { VIEWER_MODULE, viewerModule } from './bundles.ts';

it('the embedded viewer matches its source', async () => {
  const isCurrent = readFileSync(VIEWER_MODULE, 'utf8') === (await viewerModule());
  expect(isCurrent, 'run `npm run check pictures` and commit generated-viewer.ts').toBe(true);
});
