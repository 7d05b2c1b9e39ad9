/** The view of a run that pictures and the playground share: toolbar, diagram and side panel. */
import type { RunEvent, RunRecord, Topic } from '../../src/trace/run-record.js';
import { Diagram } from './diagram.js';
import { button, html } from './dom.js';
import type { Focus } from './focus.js';
import { Inspector } from './inspector.js';
import { type Layout, layOut } from './layout.js';
import { stateAfter } from './run-state.js';
import { TOPIC_NAMES } from './wording.js';

const ZOOM_STEP = 1.25;
/** The number of rows by which each key moves the cursor. */
const KEYS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, PageUp: -20, PageDown: 20, Home: -Infinity, End: Infinity };
const LEGEND = {
  message: '⟶ message',
  heartbeat: '⇢ not arrived',
  disk: '○ local step',
  stored: '● safe on disk',
  commit: '◆ committed: final',
  fault: '▇ fault',
};

export class Viewer {
  readonly element: HTMLElement;
  readonly #diagram = new Diagram((row) => this.#moveCursor(row));
  readonly #inspector: Inspector;
  readonly #search = html('input', { type: 'search', placeholder: 'Lane, path, zxid…', 'aria-label': 'Filter' });
  readonly #focus: Focus | undefined;
  /** The filter buttons that are switched off. */
  readonly #off = new Set<Topic | 'focus'>();
  #record: RunRecord;
  #layout: Layout = { lanes: [], rows: [], arrows: [] };
  /** The row under the cursor. */
  #cursorRow = 0;
  /** The index of the event that the reader chose last; Infinity to follow a live run. */
  #chosen: number;

  constructor(record: RunRecord, focus?: Focus) {
    this.#record = record;
    this.#focus = focus;
    this.#chosen = focus?.after ?? Infinity;
    const focused = [...(focus?.events ?? [])].map((index) => record.events[index]?.topic);
    for (const topic of ['vote', 'heartbeat'] as const) if (!focused.includes(topic)) this.#off.add(topic);
    this.#inspector = new Inspector(record, () => this.#render());
    const legend = Object.entries(LEGEND).map(([style, text]) => html('span', { class: style }, text));
    this.element = html(
      'main',
      {},
      this.#createToolbar(),
      this.#diagram.element,
      this.#inspector.element,
      html('footer', {}, '↓ time', ...legend),
    );
    this.#search.addEventListener('input', () => this.update());
    document.addEventListener('keydown', (event) => {
      const rows = KEYS[event.key];
      if (rows === undefined || (event.target as Element).closest('input, select, dialog')) return;
      event.preventDefault();
      this.#moveCursor(this.#cursorRow + rows);
    });
    this.update();
  }

  /** Redraws after the record has grown or the filters have changed. */
  update(record = this.#record): void {
    this.#record = record;
    this.#layout = layOut(record, (event, index) => this.isShown(event, index), this.#focus?.after);
    this.#cursorRow = Math.max(
      0,
      this.#layout.rows.findLastIndex(({ index }) => index <= this.#chosen),
    );
    this.#render();
  }

  /** Returns true if an event passes the filters. */
  isShown({ topic, lane, from, to, text }: RunEvent, index: number): boolean {
    if (this.#off.has(topic) || (!this.#off.has('focus') && this.#focus?.events.has(index) === false)) return false;
    const query = this.#search.value.trim().toLowerCase();
    if (query === '') return true;
    const searched = [lane, from, to, text].join(' ').toLowerCase();
    return query.split(/\s+/).every((word) => searched.includes(word));
  }

  #createToolbar(): HTMLElement {
    return html(
      'nav',
      {},
      this.#focus === undefined ? '' : this.#createToggle('focus', 'Only the violation'),
      ...Object.entries(TOPIC_NAMES).map(([topic, name]) => this.#createToggle(topic as Topic, name)),
      this.#search,
      button('↑', () => this.#moveCursor(this.#cursorRow - 1), { 'aria-label': 'Previous event' }),
      button('↓', () => this.#moveCursor(this.#cursorRow + 1), { 'aria-label': 'Next event' }),
      button('−', () => this.#diagram.zoomBy(1 / ZOOM_STEP), { 'aria-label': 'Zoom out' }),
      button('+', () => this.#diagram.zoomBy(ZOOM_STEP), { 'aria-label': 'Zoom in' }),
      this.#record.test === undefined ? '' : button('Copy as test', () => void copyAndShow(this.#record.test ?? ''), { class: 'primary' }),
    );
  }

  #createToggle(filter: Topic | 'focus', label: string): HTMLElement {
    const onClick = (): void => {
      if (!this.#off.delete(filter)) this.#off.add(filter);
      toggle.setAttribute('aria-pressed', String(!this.#off.has(filter)));
      this.update();
    };
    const toggle = button(label, onClick, { class: filter, 'aria-pressed': String(!this.#off.has(filter)) });
    return toggle;
  }

  #moveCursor(row: number): void {
    const { rows } = this.#layout;
    this.#cursorRow = Math.max(0, Math.min(rows.length - 1, row));
    const followsRun = this.#focus === undefined && row >= rows.length - 1;
    this.#chosen = followsRun ? Infinity : (rows[this.#cursorRow]?.index ?? 0);
    this.#render();
  }

  #render(): void {
    const record = this.#record;
    const row = this.#layout.rows[this.#cursorRow];
    const state = stateAfter(record, this.#chosen === Infinity ? Infinity : (row?.index ?? this.#chosen));
    this.#diagram.show({ record, layout: this.#layout, cursorRow: this.#cursorRow, unsafeZxid: this.#focus?.unsafeZxid }, state);
    this.#inspector.show(record, row?.event, state);
  }
}

/** Copies code, and also shows it, because a browser may deny access to the clipboard. */
async function copyAndShow(code: string): Promise<void> {
  let title = 'Copied to the clipboard';
  try {
    await navigator.clipboard.writeText(code);
  } catch {
    title = 'Select and copy this code';
  }
  const dialog = html(
    'dialog',
    {},
    html('h2', {}, title),
    html('pre', {}, code),
    html('form', { method: 'dialog' }, html('button', {}, 'Close')),
  );
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}
