/** A run as a web page. The page's code is in packages/testkit/browser/viewer. */

import { type Recorded, recordOf } from '../trace/run-record.js';
import { VIEWER_SCRIPT, VIEWER_STYLE } from './generated-viewer.js';

/**
 * Returns a self-contained HTML page that shows a run. The page makes no network request.
 *
 * @throws TypeError if the run was not recorded.
 */
export function picture(run: Recorded): string {
  // Without "<", no text of the run can end the script element or open a comment in it.
  const json = JSON.stringify(recordOf(run)).replaceAll('<', '\\u003c');
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'unsafe-inline'">
<style>${VIEWER_STYLE}</style>
<script type="application/json" id="record">${json}</script>
<script type="module">${VIEWER_SCRIPT}</script>
</html>
`;
}
