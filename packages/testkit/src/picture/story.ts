/** A run as text. */

import { refuseUnknown } from '@quorate/protocol/internal';
import { type Recorded, type RunEvent, recordOf, type Topic } from '../trace/run-record.js';
import { foldRepetitions, lastNotes } from './digest.js';

export interface StoryOptions {
  /**
   * True to include the messages between servers, and their disk writes. By default they appear
   * only if the run has neither programs nor txns, as in a transport's suite.
   */
  readonly messages?: boolean | undefined;
  /** True to include heartbeats; false if absent. */
  readonly heartbeats?: boolean | undefined;
  /** The number of events to include, counted back from the end; all if absent. */
  readonly last?: number | undefined;
  /**
   * True to fold what a lane repeats, as in polling, and to keep each program's last two notes
   * although `last` would omit them; false if absent.
   */
  readonly brief?: boolean | undefined;
}

const INTERNAL: readonly Topic[] = ['message', 'vote', 'disk'];

/**
 * Returns the events of a run up to its violation, one a line, with their times in seconds.
 *
 * @throws TypeError if the run was not recorded.
 */
export function story(run: Recorded, options: StoryOptions = {}): string {
  refuseUnknown('story', options, { messages: true, heartbeats: true, last: true, brief: true });
  const { title, lanes, events, txns, violation } = recordOf(run);
  const hasOnlyMessages = txns === undefined && lanes.every(({ kind }) => kind !== 'program');
  const { messages = hasOnlyMessages, heartbeats = false, last = events.length, brief = false } = options;
  const past = events
    .slice(0, (violation?.after ?? events.length) + 1)
    .filter(({ topic }) => (topic === 'heartbeat' ? heartbeats : messages || !INTERNAL.includes(topic)));
  const folded = brief ? foldRepetitions(past) : past.map((event) => ({ event, times: 1 }));
  const notes = brief ? lastNotes(past) : [];
  const shown = folded.filter(({ event }, index) => index >= folded.length - last || notes.includes(event));
  const omitted = past.length - shown.reduce((sum, { times }) => sum + times, 0);
  const width = Math.max(2, ...lanes.map(({ name }) => name.length));
  return [
    title,
    ...(omitted > 0 ? [`(${omitted} earlier events)`] : []),
    ...shown.map(({ event, times }) => formatEvent(event, width) + (times > 1 ? ` (${times} times)` : '')),
    ...(violation === undefined ? [] : [`Violated: ${violation.property}: ${violation.message}`]),
  ].join('\n');
}

function formatEvent({ atMs, lane = '**', to, from, text }: RunEvent, laneWidth: number): string {
  const arrow = to !== undefined ? `→ ${to} ` : from !== undefined ? `← ${from} ` : '';
  return `${(atMs / 1000).toFixed(4).padStart(9)}  ${lane.padEnd(laneWidth)}  ${arrow}${text}`;
}
