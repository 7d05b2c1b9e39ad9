/** The side panel: the event at the cursor, the servers' disks, and the znode tree. */
import type { RunEvent, RunRecord, ZnodeChange } from '../../src/trace/run-record.js';
import { html, select } from './dom.js';
import { type RunState, treeAfter } from './run-state.js';
import { formatTime, formatZxid } from './wording.js';

const ZNODES_SHOWN_MAX = 1000;

export class Inspector {
  readonly #event = html('section', { 'aria-label': 'Cursor' });
  readonly #servers = html('section', { 'aria-label': 'Servers' });
  readonly #tree = html('ul', { 'aria-label': 'Znodes' });
  readonly #treeOf: HTMLSelectElement;
  readonly element = html('aside', {}, this.#event);

  constructor({ lanes, txns }: RunRecord, onChange: () => void) {
    const servers = lanes.filter(({ kind }) => kind !== 'program').map(({ name }) => name);
    this.#treeOf = select('Tree of', ['committed', ...servers], onChange);
    if (txns !== undefined) this.element.append(this.#servers, html('section', {}, html('h2', {}, 'Znodes', this.#treeOf), this.#tree));
  }

  show(record: RunRecord, event: RunEvent | undefined, state: RunState): void {
    const route = [event?.from, event?.lane, event?.to].filter((lane) => lane !== undefined).join(' → ');
    this.#event.replaceChildren(
      html('h2', {}, `At ${formatTime(event?.atMs ?? 0)}`),
      html('p', {}, html('b', {}, route), ` ${event?.text ?? 'No event matches.'}`),
    );
    this.#servers.replaceChildren(
      html('h2', {}, 'Last write committed', html('code', {}, formatZxid(state.committed))),
      serverTable(state),
    );
    const znodes = treeAfter(record, state.servers.get(this.#treeOf.value)?.applied ?? state.committed);
    const paths = new Set(znodes.map(({ path }) => path));
    this.#tree.replaceChildren(html('li', {}, '/'), ...znodes.slice(0, ZNODES_SHOWN_MAX).map((znode) => znodeItem(znode, paths)));
    if (znodes.length > ZNODES_SHOWN_MAX) this.#tree.append(html('li', {}, `and ${znodes.length - ZNODES_SHOWN_MAX} more`));
  }
}

function serverTable({ servers, committed }: RunState): HTMLElement {
  const cell = (zxid: number): HTMLElement => html('td', { class: zxid >= committed ? 'stored' : '' }, formatZxid(zxid));
  const rows = [...servers]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([name, { onDisk, applied }]) => html('tr', {}, html('th', {}, name), cell(onDisk), cell(applied)));
  return html('table', {}, html('tr', {}, ...['', 'on disk', 'applied'].map((title) => html('th', {}, title))), ...rows);
}

function znodeItem({ path, data, ephemeral }: ZnodeChange, paths: ReadonlySet<string>): HTMLElement {
  const names = path.split('/');
  // No txn creates the built-in znodes, so their children show the whole path.
  const hasParent = paths.has(names.slice(0, -1).join('/'));
  const attributes = { title: path, style: `padding-left: ${hasParent ? names.length - 1 : 1}em` };
  return html(
    'li',
    attributes,
    hasParent ? (names.at(-1) ?? '') : path.slice(1),
    html('small', {}, ` ${data}${ephemeral ? ' ephemeral' : ''}`),
  );
}
