/**
 * The programs that are committed as strings: the dashboard's page, the test kit's viewer, and the
 * disk thread. So their packages run from source, read no files, and build without a page's
 * libraries.
 */
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { dashboardBundle, testkitBundle } from './browser-bundles.ts';

const PACKAGES = new URL('../packages/', import.meta.url);
const BROWSER = 'the folder `browser` of this package';

/** Returns the path of each committed module, with the text that it must have. */
export async function generatedModules(): Promise<{ readonly path: string; readonly text: string }[]> {
  return [
    moduleOf('dashboard/src/http/generated-page.ts', BROWSER, {
      PAGE_STYLE: await dashboardBundle('page/page.css'),
      PAGE_SCRIPT: await dashboardBundle('page/main.tsx'),
    }),
    moduleOf('testkit/src/picture/generated-viewer.ts', BROWSER, {
      VIEWER_STYLE: await testkitBundle('viewer/viewer.css'),
      VIEWER_SCRIPT: await testkitBundle('viewer/main.ts'),
    }),
    moduleOf('system/src/store/generated-disk-thread.ts', 'disk-thread-main.ts', { PROGRAM: await diskThreadProgram() }),
  ];
}

function moduleOf(file: string, source: string, constants: Readonly<Record<string, string>>) {
  const header = `// Generated from ${source} by \`npm run generate\`. Do not edit.`;
  const lines = Object.entries(constants).map(([name, value]) => `export const ${name}: string = ${JSON.stringify(value)};`);
  return { path: fileURLToPath(new URL(file, PACKAGES)), text: [header, ...lines, ''].join('\n') };
}

async function diskThreadProgram(): Promise<string> {
  const entryPoints = [fileURLToPath(new URL('system/src/store/disk-thread-main.ts', PACKAGES))];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, platform: 'node', target: 'es2022', minifyWhitespace: true });
  return outputFiles.map(({ text }) => text).join('');
}
