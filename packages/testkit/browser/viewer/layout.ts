/**
 * Arranges events in rows. Rows are evenly spaced, because the gaps between events range from
 * microseconds to minutes.
 */
import type { Lane, RunEvent, RunRecord } from '../../src/trace/run-record.js';

export interface Row {
  /** The index of the row's last event, which labels it. */
  readonly index: number;
  readonly event: RunEvent;
  /** True for the row that shows the violation after the event. */
  readonly isViolation?: boolean;
}

export interface Arrow {
  readonly event: RunEvent;
  readonly from: string;
  readonly to: string;
  readonly fromRow: number;
  /** The row of the arrival; undefined if no arrival is shown. */
  toRow: number | undefined;
}

export interface Layout {
  readonly lanes: readonly Lane[];
  readonly rows: readonly Row[];
  readonly arrows: readonly Arrow[];
}

export function layOut(record: RunRecord, isShown: (event: RunEvent, index: number) => boolean, violationAfter?: number): Layout {
  const rows: Row[] = [];
  const arrows = new Map<number, Arrow>();
  /** True if the last row only ends an arrow, so that the reaction can share the row. */
  let endsArrow = false;
  for (const [index, event] of record.events.entries()) {
    if (isShown(event, index)) {
      const { lane = '', to, from, sent = -1, topic } = event;
      if (sharesRow(rows.at(-1), event, endsArrow)) rows.pop();
      const row = rows.push({ index, event }) - 1;
      const sending = arrows.get(sent);
      endsArrow = sending !== undefined && sending.toRow === undefined && sending.event.text === event.text;
      // Only the client's end of its messages is recorded, so their arrows are level.
      const isLevel = topic === 'client' || record.lanes.some(({ name, kind }) => name === lane && kind === 'program');
      if (to !== undefined) arrows.set(index, { event, from: lane, to, fromRow: row, toRow: isLevel ? row : undefined });
      else if (sending?.to === lane && sending.toRow === undefined) sending.toRow = row;
      else if (from !== undefined)
        arrows.set(index, { event, from: sending?.from ?? from, to: lane, fromRow: sending?.fromRow ?? row, toRow: row });
    }
    if (index === violationAfter) rows.push({ index, event, isViolation: true });
  }
  const active = new Set(rows.flatMap(({ event }) => [event.lane, event.from, event.to]));
  return { rows, arrows: [...arrows.values()], lanes: record.lanes.filter(({ name, kind }) => kind !== 'program' || active.has(name)) };
}

function sharesRow(row: Row | undefined, event: RunEvent, endsArrow: boolean): boolean {
  if (row === undefined || row.isViolation || row.event.lane !== event.lane || row.event.atMs !== event.atMs) return false;
  const isBroadcast = event.to !== undefined && row.event.to !== undefined && row.event.to !== event.to && row.event.text === event.text;
  return isBroadcast || (endsArrow && (event.from ?? event.to) === undefined);
}
