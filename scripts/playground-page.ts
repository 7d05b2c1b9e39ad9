import { testkitBundle } from './browser-bundles.ts';

/** Returns the playground as one self-contained page. With `manualUrl`, it links there. */
export async function playgroundPage(manualUrl?: string): Promise<string> {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Quorate playground</title>
<link rel="icon" href="data:,">
<style>${await testkitBundle('playground/playground.css')}</style>
<script type="module">${await testkitBundle('playground/main.ts')}</script>
${manualUrl === undefined ? '' : `<a class="manual" href="${manualUrl}">← The manual, and things to try</a>`}
</html>
`;
}
