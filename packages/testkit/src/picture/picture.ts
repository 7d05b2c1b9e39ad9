/** A run as a web page. The page's code is in packages/testkit/browser/viewer. */

import { type Recorded, recordOf } from '../trace/run-record.js';
import { VIEWER_SCRIPT, VIEWER_STYLE } from './generated-viewer.js';

/**
 * Returns a self-contained HTML page that shows a run. The page makes no network request.
 *
 * It opens with the filter "Only the violation". If the violation has a zxid, that shows all events
 * of this write. Otherwise it shows the last few events of each program, and the last faults,
 * elections and writes. A lane is shaded while it is down, paused or cut off, or has a slow link or
 * a slow or full disk.
 *
 * The run may be that of `underFaults`, the error of a transport's suite, or a result of `simulate`
 * or `runSimulated` with `record: true`. The page has only the first 20,000 heartbeat events. Its
 * tree is rebuilt from the committed writes, so it does not show a server that has applied one
 * wrongly. The tree omits ACLs and the built-in znodes, and shows only data that is text of at most
 * 60 bytes.
 *
 * For `underFaults`, "Copy as test" gives a call of `replay`, in which you replace `options` with
 * those of your test. For `simulate`, it gives a file for `node --test`, which needs the same
 * version of Quorate. Copy any `wrapStorage`, `wrapTransport` or `onLiveness` into it. In Quorate's
 * own repository, that file would test the last build, so repeat the original command there. A
 * picture of a suite or of `runSimulated` has no such button.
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
