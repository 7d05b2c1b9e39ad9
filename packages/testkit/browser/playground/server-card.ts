/** The present state of one server, and the buttons that harm it. */
import type { RunRecord } from '../../src/trace/run-record.js';
import { button, html } from '../viewer/dom.js';
import type { RunState } from '../viewer/run-state.js';
import type { Action } from './script.js';

export class ServerCard {
  readonly element: HTMLElement;
  readonly #name: string;
  readonly #status = html('p');
  readonly #power: HTMLElement;
  #isDown = false;

  constructor(server: number, perform: (action: Action) => void) {
    this.#name = `S${server}`;
    this.#power = button('Crash', () => perform({ type: this.#isDown ? 'restart' : 'crash', server }));
    this.element = html(
      'div',
      { role: 'group', 'aria-label': this.#name },
      this.#status,
      this.#power,
      button('Cut', () => perform({ type: 'partition', servers: [server] })),
      button('Pause', () => perform({ type: 'pause', server })),
    );
  }

  show({ faults = [] }: RunRecord, { servers }: RunState): void {
    const role = servers.get(this.#name)?.role ?? 'down';
    const fault = faults.findLast(({ lane, toMs }) => lane === this.#name && toMs === undefined)?.text ?? '';
    this.#isDown = role === 'down';
    this.#power.textContent = this.#isDown ? 'Restart' : 'Crash';
    this.element.dataset.role = role;
    this.#status.replaceChildren(html('b', {}, this.#name), this.#isDown ? ' ' : ` ${role} `, html('span', { class: 'fault' }, fault));
  }
}
