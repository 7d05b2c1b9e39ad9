/** The prompt and its output. `help` lists the commands, and the up arrow recalls earlier ones. */
import { html } from '../viewer/dom.js';

export class Terminal {
  readonly #output = html('pre', { role: 'log' });
  readonly #input = html('input', {
    'aria-label': 'Command',
    placeholder: 'create /greeting hello     ls -R /     help',
    spellcheck: 'false',
  });
  readonly element = html('div', { class: 'terminal' }, this.#output, html('label', {}, '>', this.#input));
  readonly #history: string[] = [];
  #position = 0;

  constructor(onLine: (line: string) => void) {
    this.#input.addEventListener('keydown', (event) => {
      const line = this.#input.value.trim();
      if (event.key === 'Enter' && line !== '') {
        this.#position = this.#history.push(line);
        onLine(line);
      } else if (event.key === 'ArrowUp') this.#position = Math.max(0, this.#position - 1);
      else if (event.key === 'ArrowDown') this.#position = Math.min(this.#history.length, this.#position + 1);
      else return;
      event.preventDefault();
      this.#input.value = this.#history[this.#position] ?? '';
    });
  }

  print(text: string): void {
    this.#output.append(`${text}\n`);
    this.#output.scrollTop = this.#output.scrollHeight;
  }
}
