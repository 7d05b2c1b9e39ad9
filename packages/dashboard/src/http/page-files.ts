/** The files of the page, by name. They are strings, so that they survive a user's bundler. */
import { PAGE_SCRIPT, PAGE_STYLE } from './generated-page.js';

const PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Quorate</title>
<link rel="icon" href="dashboard.svg">
<link rel="stylesheet" href="dashboard.css">
<script type="module" src="dashboard.js"></script>
<noscript>This page needs JavaScript. Its data is at api/health and api/coordination.</noscript>
</html>
`;

const ICON = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16" fill="#2a5fd0">
<circle cx="8" cy="4" r="3"/><circle cx="4" cy="12" r="3"/><circle cx="12" cy="12" r="3"/></svg>
`;

export const FILES: ReadonlyMap<string, { readonly type: string; readonly body: string }> = new Map([
  ['', { type: 'text/html', body: PAGE }],
  ['dashboard.js', { type: 'text/javascript', body: PAGE_SCRIPT }],
  ['dashboard.css', { type: 'text/css', body: PAGE_STYLE }],
  ['dashboard.svg', { type: 'image/svg+xml', body: ICON }],
]);
