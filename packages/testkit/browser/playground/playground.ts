/** The playground's page: the viewer, with controls around a live ensemble. */
import { button, html, select } from '../viewer/dom.js';
import { stateAfter } from '../viewer/run-state.js';
import { Viewer } from '../viewer/viewer.js';
import { formatTime } from '../viewer/wording.js';
import { LiveEnsemble } from './live-ensemble.js';
import { type Action, formatFragment, RUN_MS_MAX, type Script, SERVER_COUNTS } from './script.js';
import { ServerCard } from './server-card.js';
import { Terminal } from './terminal.js';

const SPEEDS = ['1×', '0.1×', '0.01×', '0.001×'];
/** The real time between two frames. */
const FRAME_MS = 50;
/** The virtual time that one step, or one frame of catching up with a link, may cover. */
const LEAP_MS_MAX = 5_000;

export class Playground {
  readonly #terminal = new Terminal((line) => this.#perform({ type: 'command', line }));
  readonly #clock = html('code', { role: 'timer' });
  readonly #runButton = button('Stop time', () => this.#setRunning(!this.#isRunning), { class: 'primary' });
  readonly #live: LiveEnsemble;
  readonly #viewer: Viewer;
  readonly #cards: readonly ServerCard[];
  /** The visitor's clicks and commands. They wait for the next frame, so that none overlap. */
  readonly #queue: (() => Promise<void>)[] = [];
  #isRunning = true;
  #speed = 1;
  /** The number of events that `#hasNews` has examined. */
  #examined = 0;

  constructor(servers: number) {
    this.#live = new LiveEnsemble(servers, (text) => this.#terminal.print(text));
    this.#viewer = new Viewer(this.#live.record());
    this.#cards = Array.from({ length: servers }, (_, i) => new ServerCard(i + 1, (action) => this.#perform(action)));
    const cards = html('div', { class: 'cards' }, ...this.#cards.map(({ element }) => element));
    document.body.append(html('header', {}, this.#createControls(servers), cards), this.#viewer.element, this.#terminal.element);
  }

  /**
   * Fast-forwards through the actions of a link, then runs until the time limit.
   *
   * @throws if a server fails.
   */
  async run(actions: Script['actions']): Promise<void> {
    const live = this.#live;
    for (const { atMs, ...action } of actions) {
      while (atMs - live.nowMs > LEAP_MS_MAX) await live.advanceTo(live.nowMs + LEAP_MS_MAX).then(() => this.#showFrame(false));
      await live.advanceTo(atMs);
      await live.perform(action);
    }
    while (live.nowMs < RUN_MS_MAX) {
      const tasks = this.#queue.splice(0);
      for (const task of tasks) await task();
      // Multiples of 1/64 ms add up without rounding errors.
      if (this.#isRunning) await live.advanceTo(live.nowMs + Math.round(FRAME_MS * this.#speed * 64) / 64);
      await this.#showFrame(tasks.length > 0);
    }
    this.#terminal.print('The run has reached its limit of one virtual hour. Start over to continue.');
  }

  #createControls(servers: number): HTMLElement {
    const sizes = select(
      'Ensemble size',
      SERVER_COUNTS.map((count) => `${count} servers`),
      (choice) => startOver(Number.parseInt(choice, 10)),
    );
    sizes.value = `${servers} servers`;
    return html(
      'div',
      { class: 'controls' },
      html('h1', {}, 'Quorate playground'),
      this.#clock,
      this.#runButton,
      button('Step', () => this.#step()),
      select('Speed', SPEEDS, (choice) => {
        this.#speed = Number.parseFloat(choice);
      }),
      button('Heal all', () => this.#perform({ type: 'heal' }), { class: 'stored' }),
      sizes,
      button('Start over', () => startOver(servers)),
    );
  }

  #setRunning(isRunning: boolean): void {
    this.#isRunning = isRunning;
    this.#runButton.textContent = isRunning ? 'Stop time' : 'Run';
  }

  #step(): void {
    this.#setRunning(false);
    this.#queue.push(() => this.#live.advanceTo(this.#live.nowMs + LEAP_MS_MAX, () => this.#hasNews()));
  }

  #perform(action: Action): void {
    this.#queue.push(async () => {
      await this.#live.perform(action);
      history.replaceState(null, '', formatFragment(this.#live.script));
    });
  }

  /** Returns true if an event since the last call is visible or changes the state of a server. */
  #hasNews(): boolean {
    const { events } = this.#live.record();
    const first = this.#examined;
    this.#examined = events.length;
    return events.slice(first).some((event, i) => event.state !== undefined || this.#viewer.isShown(event, first + i));
  }

  async #showFrame(mustRedraw: boolean): Promise<void> {
    const record = this.#live.record();
    this.#clock.textContent = formatTime(this.#live.nowMs);
    if (this.#hasNews() || mustRedraw) {
      const state = stateAfter(record, Infinity);
      for (const card of this.#cards) card.show(record, state);
      this.#viewer.update(record);
    }
    if (record.violation !== undefined) throw new Error(record.violation.message);
    await new Promise((resolve) => setTimeout(resolve, FRAME_MS));
  }
}

export function startOver(servers: number): void {
  history.pushState(null, '', formatFragment({ servers, actions: [] }));
  location.reload();
}
