/**
 * Bundles packages/dashboard/browser. The result is committed as strings, so that the package runs
 * from source, and builds without the page's libraries.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const DASHBOARD = new URL('../../packages/dashboard/', import.meta.url);
const LIBRARIES = ['preact', 'uplot', 'diff'];

export const PAGE_MODULE = fileURLToPath(new URL('src/http/generated-page.ts', DASHBOARD));

/** Returns the text that `PAGE_MODULE` must have. */
export async function pageModule(): Promise<string> {
  const licences = LIBRARIES.map((name) => `/*! ${name}\n${readFileSync(new URL(`node_modules/${name}/LICENSE`, DASHBOARD), 'utf8')}*/\n`);
  return `// Generated from packages/dashboard/browser by \`npm run check dashboard\`. Do not edit.
export const PAGE_STYLE: string = ${JSON.stringify(await bundled('page.css'))};
export const PAGE_SCRIPT: string = ${JSON.stringify((await bundled('main.tsx')) + licences.join(''))};
`;
}

async function bundled(entry: string): Promise<string> {
  const entryPoints = [fileURLToPath(new URL(`browser/page/${entry}`, DASHBOARD))];
  const { outputFiles } = await build({
    entryPoints,
    bundle: true,
    write: false,
    format: 'esm',
    target: 'es2022',
    minify: true,
    conditions: ['@quorate/source'],
  });
  return outputFiles.map(({ text }) => text).join('');
}
