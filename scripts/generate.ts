/** `npm run generate` rewrites the committed bundles. */
import { writeFileSync } from 'node:fs';
import { generatedModules } from './generated-modules.ts';

for (const { path, text } of await generatedModules()) {
  writeFileSync(path, text);
  console.log(`Wrote ${path}`);
}
