/**
 * Bundles the code in packages/testkit/browser.
 *
 * The viewer's bundle is committed as a string, because the test kit may not read files. A text
 * import would need a loader in every tool, and `Function.toString` has the helpers of bundlers.
 */
import { fileURLToPath } from 'node:url';
import { browserBundle } from '../harness/browser-bundle.ts';

const TESTKIT = new URL('../../packages/testkit/', import.meta.url);

/** The module through which `picture()` embeds the viewer. */
export const VIEWER_MODULE = fileURLToPath(new URL('src/picture/generated-viewer.ts', TESTKIT));

/** Returns the text that `VIEWER_MODULE` must have. */
export async function viewerModule(): Promise<string> {
  return `// Generated from packages/testkit/browser/viewer by \`npm run check pictures\`. Do not edit.
export const VIEWER_STYLE: string = ${JSON.stringify(await bundleForBrowser('viewer/viewer.css'))};
export const VIEWER_SCRIPT: string = ${JSON.stringify(await bundleForBrowser('viewer/main.ts'))};
`;
}

/** Returns the playground as one self-contained page. */
export async function playgroundPage(): Promise<string> {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Quorate playground</title>
<link rel="icon" href="data:,">
<style>${await bundleForBrowser('playground/playground.css')}</style>
<script type="module">${await bundleForBrowser('playground/main.ts')}</script>
</html>
`;
}

function bundleForBrowser(entry: string): Promise<string> {
  return browserBundle(new URL(`browser/${entry}`, TESTKIT), {
    // Names are kept, so that stack traces stay readable.
    minifyWhitespace: true,
    // The shell uses a few pure functions of @quorate/node. Tree shaking drops all the rest.
    external: ['node:*', 'jks-js', 'node-forge', 'prom-client', 'ws'],
  });
}
