/** Draws the visible rows of a layout as SVG. Time runs downwards. */
import type { FaultSpan, RunEvent, RunRecord } from '../../src/trace/run-record.js';
import { svg } from './dom.js';
import type { Arrow, Layout, Row } from './layout.js';
import { stateAfter } from './run-state.js';
import { formatTime, MESSAGE_MEANINGS } from './wording.js';

/** Sizes in pixels, before zooming. */
export const ROW_HEIGHT = 38;
export const TIME_WIDTH = 90;
const CHARACTER_WIDTH = 8.2;
const ARROW_GAP = 7;
const LABEL_GAP = 13;
const BADGE_WIDTH = 112;

export interface Scene {
  readonly record: RunRecord;
  readonly layout: Layout;
  readonly cursorRow: number;
  /** The zxid whose presence on each disk is shown at the violation. */
  readonly unsafeZxid: number | undefined;
}

export interface Viewport {
  readonly width: number;
  readonly firstRow: number;
  readonly lastRow: number;
}

export class Drawing {
  readonly #scene: Scene;
  readonly #viewport: Viewport;
  readonly #laneWidth: number;
  /** The arrows that cross the viewport. */
  readonly #arrows: readonly Arrow[];

  constructor(scene: Scene, viewport: Viewport) {
    this.#scene = scene;
    this.#viewport = viewport;
    this.#arrows = scene.layout.arrows.filter(({ fromRow, toRow = fromRow }) => fromRow <= viewport.lastRow && toRow >= viewport.firstRow);
    this.#laneWidth = (viewport.width - TIME_WIDTH) / Math.max(1, scene.layout.lanes.length);
  }

  /** Returns all shapes, back to front. */
  shapes(): SVGElement[] {
    const { record, layout, cursorRow } = this.#scene;
    const { firstRow, lastRow } = this.#viewport;
    return [
      this.#drawBand(cursorRow, 'cursor'),
      ...layout.lanes.map(({ name }) => svg('path', { class: 'lifeline', d: `M${this.#x(name)} 0V${y(lastRow + 1)}` })),
      ...(record.faults ?? []).flatMap((span) => this.#drawFault(span)),
      ...this.#arrows.map((arrow) => this.#drawArrow(arrow)),
      ...layout.rows
        .slice(firstRow, lastRow + 1)
        .map((row, i) => (row.isViolation ? this.#drawViolation(row, firstRow + i) : this.#drawEvent(row.event, firstRow + i))),
    ];
  }

  #x(lane: string | undefined): number {
    const column = this.#scene.layout.lanes.findIndex(({ name }) => name === lane);
    return TIME_WIDTH + (column < 0 ? 8 : (column + 0.5) * this.#laneWidth);
  }

  #drawBand(row: number, style: string): SVGElement {
    return svg('rect', { class: style, y: y(row - 0.5), width: this.#viewport.width, height: ROW_HEIGHT });
  }

  #drawFault({ lane, text, fromMs, toMs = Infinity }: FaultSpan): SVGElement[] {
    const { rows, lanes } = this.#scene.layout;
    const { firstRow, lastRow } = this.#viewport;
    const visible = rows.slice(firstRow, lastRow + 1);
    const before = visible.filter(({ event }) => event.atMs < fromMs).length;
    const through = visible.filter(({ event }) => event.atMs <= toMs).length;
    if (before === through || !lanes.some(({ name }) => name === lane)) return [];
    const width = this.#laneWidth - 12;
    // After scrolling, the first row is hidden behind the heads of the lanes.
    const labelRow = firstRow + (before === 0 && firstRow > 0 && through > 1 ? 1 : before);
    const box = { x: this.#x(lane) - width / 2, y: y(firstRow + before - 0.5), width, height: (through - before) * ROW_HEIGHT, rx: 6 };
    return [svg('g', { class: 'span' }, svg('rect', box), svg('text', { x: box.x + 6, y: y(labelRow) + 14 }, text))];
  }

  #drawArrow({ event, from, to, fromRow, toRow }: Arrow): SVGElement {
    // A message that has not arrived stops short of its addressee.
    const distance = this.#x(to) - this.#x(from);
    const dx = toRow === undefined ? distance - (Math.sign(distance) * this.#laneWidth) / 4 : distance;
    const dy = y(toRow ?? fromRow + 0.5) - y(fromRow);
    const length = Math.hypot(dx, dy) - ARROW_GAP;
    return svg(
      'g',
      {
        class: `arrow ${styleOf(event)}${toRow === undefined ? ' pending' : ''}`,
        transform: `translate(${this.#x(from)} ${y(fromRow)}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`,
      },
      svg('line', { x2: length - 6 }),
      svg('path', { d: `M${length} 0l-9 -4v8z` }),
    );
  }

  #drawEvent(event: RunEvent, row: number): SVGElement {
    const { lane, topic, text, to, from, atMs } = event;
    const x = this.#x(lane);
    const label = from === undefined || topic === 'client' ? text : `receives ${text}`;
    const meaning = to !== undefined && this.#scene.record.txns !== undefined ? MESSAGE_MEANINGS.get(text.split(' ')[0] ?? '') : undefined;
    const quoted = meaning === undefined ? '' : ` “${meaning}”`;
    const gloss = widthOf(label + quoted) <= this.#viewport.width - TIME_WIDTH ? quoted : '';
    const place = this.#placeLabel(label + gloss, x, row);
    return svg(
      'g',
      { class: `event ${styleOf(event)}`, transform: `translate(0 ${y(row)})` },
      svg(
        'text',
        { class: 'time', x: TIME_WIDTH - 12, y: 4 },
        this.#scene.layout.rows[row - 1]?.event.atMs === atMs ? '' : formatTime(atMs),
      ),
      topic === 'commit' ? svg('path', { d: `M${x} -9l9 9l-9 9l-9 -9z` }) : svg('circle', { cx: x, r: topic === 'disk' ? 5.5 : 3.5 }),
      svg('text', place, label, svg('tspan', {}, gloss)),
    );
  }

  /** Places a label beside its event, or above it if neither side has room. */
  #placeLabel(text: string, x: number, row: number): Record<string, string | number> {
    const { width } = this.#viewport;
    const needed = widthOf(text) + LABEL_GAP;
    if (needed <= width - x) return { x: x + LABEL_GAP, y: this.#labelOffset(row, false) };
    if (needed <= x - TIME_WIDTH) return { x: x - LABEL_GAP, y: this.#labelOffset(row, true), 'text-anchor': 'end' };
    return { x: Math.max(LABEL_GAP, Math.min(Math.max(TIME_WIDTH, x - needed / 2), width - widthOf(text))), y: -11 };
  }

  /** Returns the baseline of a label: above an arrow that leaves, below one that arrives. */
  #labelOffset(row: number, isLeft: boolean): number {
    if (this.#arrows.some(({ fromRow }) => fromRow === row)) return -6;
    return this.#arrows.some(({ from, to, toRow }) => toRow === row && this.#x(from) < this.#x(to) === isLeft) ? 15 : 4;
  }

  #drawViolation({ index }: Row, row: number): SVGElement {
    const { record, layout, unsafeZxid } = this.#scene;
    const baseline = y(row) + 4;
    const group = svg('g', { class: 'violation' }, this.#drawBand(row, 'band'), svg('text', { x: 12, y: baseline }, 'Violation'));
    if (unsafeZxid === undefined) {
      group.append(svg('text', { x: TIME_WIDTH + 8, y: baseline }, record.violation?.property ?? ''));
      return group;
    }
    const { servers } = stateAfter(record, index);
    for (const { name } of layout.lanes.filter(({ kind }) => kind === 'server')) {
      const isStored = (servers.get(name)?.onDisk ?? 0) >= unsafeZxid;
      const x = this.#x(name);
      const width = Math.min(BADGE_WIDTH, this.#laneWidth - 4);
      const verdict = isStored ? '✓ on disk' : '✗ not on disk';
      const badge = svg('rect', { x: x - width / 2, y: y(row) - 12, width, height: 24, rx: 12 });
      group.append(
        svg(
          'g',
          { class: isStored ? 'badge stored' : 'badge' },
          badge,
          svg('text', { x, y: baseline }, widthOf(verdict) <= width ? verdict : verdict.charAt(0)),
        ),
      );
    }
    return group;
  }
}

/** Returns the vertical centre of a row. */
export function y(row: number): number {
  return (row + 1) * ROW_HEIGHT;
}

function widthOf(text: string): number {
  return text.length * CHARACTER_WIDTH;
}

function styleOf({ topic, text, state }: RunEvent): string {
  const provesDurability = topic === 'disk' ? state?.onDisk !== undefined : topic === 'message' && text.startsWith('ACK ');
  return provesDurability ? 'stored' : topic;
}
