/** The top of a picture, which says what went wrong. */
import { lastNotes } from '../../src/picture/digest.js';
import type { RunRecord } from '../../src/trace/run-record.js';
import { html } from './dom.js';
import type { Focus } from './focus.js';
import { stateAfter } from './run-state.js';
import { formatZxid, PROPERTY_MEANINGS } from './wording.js';

export function headline(record: RunRecord, focus: Focus | undefined): HTMLElement {
  if (record.violation === undefined || focus === undefined)
    return html('header', {}, html('h1', {}, record.title), html('p', {}, 'No rule was violated.'));
  const { property, message } = record.violation;
  return html(
    'header',
    { class: 'failed' },
    html('h1', {}, PROPERTY_MEANINGS.get(property) ?? `Violated: ${property}`, html('small', {}, record.title)),
    property === 'QuorumDurability' ? explainEarlyCommit(record, focus) : '',
    html('pre', {}, PROPERTY_MEANINGS.has(property) ? `${property}: ${message}` : message),
    listLastNotes(record, focus),
  );
}

/** Repeats the last notes, because the diagram may have them above its first screen. */
function listLastNotes({ events }: RunRecord, { after }: Focus): HTMLElement | string {
  const notes = lastNotes(events.slice(0, after + 1).filter(({ lane = '' }) => !/^S\d+$/.test(lane)));
  const texts = notes.map(({ atMs, lane, text }) => `${(atMs / 1000).toFixed(3)} s ${lane === undefined ? '' : `${lane} `}${text}`);
  return texts.length === 0 ? '' : html('p', {}, html('b', {}, 'Last notes: '), texts.join(' · '));
}

function explainEarlyCommit(record: RunRecord, { after, unsafeZxid = 0 }: Focus): HTMLElement {
  const { servers } = stateAfter(record, after);
  const voters = record.lanes.filter(({ kind }) => kind === 'server');
  const holders = voters.filter(({ name }) => (servers.get(name)?.onDisk ?? 0) >= unsafeZxid);
  const majority = Math.floor(voters.length / 2) + 1;
  return html(
    'p',
    {},
    `${record.events[after]?.lane} committed write ${formatZxid(unsafeZxid)} while it was on `,
    html('b', {}, `${holders.length} of ${voters.length} disks`),
    holders.length < majority ? `; a majority is ${majority}. ` : ', whose votes weigh too little. ',
    'The other servers could elect a new leader without it, and the write would be lost.',
  );
}
