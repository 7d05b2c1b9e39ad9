/** Checks that the README's first example prints what it shows, in every module format. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';

const root = join(import.meta.dirname, '../..');

/** Runs the example as ESM, CommonJS and TypeScript. @param node the Node executable */
export async function tryReadme(folder: string, node = process.execPath): Promise<void> {
  const code = /^```ts\n([^]*?)^```/m.exec(readFileSync(join(root, 'README.md'), 'utf8'))?.[1] ?? '';
  const shown = [...code.matchAll(/\/\/ → (.*)$/gm)].map((match) => match[1]);
  const common = `(async () => {${code.replace(/^import (.*) from (.*);$/gm, 'const $1 = require($2);')}})();`;
  writeFileSync(join(folder, 'readme.mjs'), code);
  writeFileSync(join(folder, 'readme.cjs'), common);
  writeFileSync(join(folder, 'typed.mts'), code);
  const settings = [
    '--strict',
    '--skipDefaultLibCheck',
    '--target',
    'es2022',
    '--module',
    'node16',
    '--types',
    'node',
    '--typeRoots',
    join(root, 'node_modules/@types'),
  ];
  await run(folder, join(root, 'node_modules/.bin/tsc'), ...settings, 'typed.mts');
  for (const file of ['readme.mjs', 'readme.cjs', 'typed.mjs']) {
    const printed = (await run(folder, node, '--throw-deprecation', file)).trimEnd().split('\n');
    if (shown.length === 0 || printed.join('\n') !== shown.join('\n'))
      throw new Error(`${file} printed ${printed.join(' | ')}, and the README says ${shown.join(' | ')}`);
  }
}
