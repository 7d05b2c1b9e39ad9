import type { RunRecord } from '@quorate/testkit';

export const MARKUP = '</script><!--<script><img alt="&amp;">';

/** A record in which every text looks like HTML. */
export const MARKUP_RECORD: RunRecord = {
  title: MARKUP,
  lanes: [{ name: MARKUP, kind: 'server' }],
  events: [{ atMs: 1, lane: MARKUP, topic: 'commit', text: MARKUP, state: { applied: 1 } }],
  faults: [{ lane: MARKUP, text: MARKUP, fromMs: 0 }],
  txns: [{ zxid: 1, text: MARKUP, changes: [{ path: '/a', data: MARKUP }] }],
  violation: { property: MARKUP, message: MARKUP },
  test: MARKUP,
};
