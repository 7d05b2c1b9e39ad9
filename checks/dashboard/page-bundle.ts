/**
 * Bundles packages/dashboard/browser. The result is committed as strings, so that the package runs
 * from source, and builds without the page's libraries.
 */
import { fileURLToPath } from 'node:url';
import { browserBundle } from '../harness/browser-bundle.ts';

const DASHBOARD = new URL('../../packages/dashboard/', import.meta.url);

export const PAGE_MODULE = fileURLToPath(new URL('src/http/generated-page.ts', DASHBOARD));

/** Returns the text that `PAGE_MODULE` must have. */
export async function pageModule(): Promise<string> {
  return `// Generated from packages/dashboard/browser by \`npm run check dashboard\`. Do not edit.
export const PAGE_STYLE: string = ${JSON.stringify(await bundled('page.css'))};
export const PAGE_SCRIPT: string = ${JSON.stringify(await bundled('main.tsx'))};
`;
}

function bundled(entry: string): Promise<string> {
  return browserBundle(new URL(`browser/page/${entry}`, DASHBOARD), { minify: true });
}
