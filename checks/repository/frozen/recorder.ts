/** Runs a script of commands, and takes one digest of every command, result, state and timer. */
import { createHash } from 'node:crypto';
import type { Machine } from '@quorate/machine';
import { pick, SeededRandom } from '@quorate/ports/internal';
import { BareMachine } from '../../harness/bare-machine.ts';

/** A room that no walk fills. */
const AMPLE_BYTES = 2 ** 18;

/** The commands of a walk. Each makes its argument. A command may be listed several times. */
export type Moves = readonly (readonly [command: string, argumentOf: () => unknown])[];

export interface Recording {
  /** The version in which each run of the script begins. */
  readonly first: Machine;
  /** The version to which `convert` leads, if there is one. */
  readonly next?: Machine | undefined;
  readonly onLine?: ((line: string) => void) | undefined;
}

export class Recorder<State> extends BareMachine<State> {
  readonly #recording: Recording;
  readonly #random: SeededRandom;
  readonly #hash = createHash('sha256');
  #notesStates = true;

  constructor(recording: Recording, seed: number) {
    super(recording.first);
    this.#recording = recording;
    this.#random = new SeededRandom(seed);
    this.now = 1_000_000;
  }

  digest(): string {
    return this.#hash.digest('hex').slice(0, 16);
  }

  /** Draws one of the choices; undefined if there is none. */
  readonly any = <const Choices extends unknown[]>(...choices: Choices): Choices[number] =>
    choices.length === 0 ? undefined : pick(this.#random, choices);

  override apply(name: string, args?: unknown): unknown {
    const result = super.apply(name, args);
    this.#note(name, args, result);
    return result;
  }

  convert(): void {
    if (this.#recording.next === undefined) return;
    this.upgrade(this.#recording.next);
    this.#note('conversion');
  }

  /** Runs many commands, and notes the state only at the end. */
  inBulk(work: () => void): void {
    this.#notesStates = false;
    work();
    this.#notesStates = true;
    this.#note('end of bulk');
  }

  /** Applies random commands. The time between them may go back. */
  walk(steps: number, moves: Moves): void {
    const known = moves.filter(([name]) => name in Object(this.machine.commands));
    for (let step = 0; step < steps; step++) {
      this.pass(this.any(0, 0, 0, 0, 1, 10, 50, 100, this.any(-70, 1_000, 1_000, 60_000)));
      const [name, argumentOf] = this.any(...known);
      const args = argumentOf();
      if (step % 4 === 0) this.findEdge(name, args);
      this.apply(name, args);
    }
  }

  /**
   * Notes the room at which a command begins to decide otherwise. That shows a change of one byte
   * in an estimate which the state does not store.
   */
  findEdge(name: string, args: unknown): void {
    if (this.machine.version === 1) return;
    const outcomeAt = (bytes: number): string => {
      const trial = Object.assign(new BareMachine(this.machine, { ...this.state, room: { bytes } }), { now: this.now });
      return textOf([trial.apply(name, args), { ...trial.state, room: null }]);
    };
    const usual = outcomeAt(AMPLE_BYTES);
    if (outcomeAt(0) === usual) return;
    let edge = 0;
    for (let step = AMPLE_BYTES / 2; step >= 1; step /= 2) if (outcomeAt(edge + step) !== usual) edge += step;
    this.#note('edge', name, edge);
  }

  #note(...facts: unknown[]): void {
    const line = textOf([this.now, ...facts, this.#notesStates && [this.state, this.timers]]);
    this.#hash.update(line);
    this.#recording.onLine?.(line);
  }
}

/** Shows all that replicas compare: also the order of keys, and which objects are shared. */
function textOf(whole: unknown): string {
  const seen = new Map<object, number>();
  return JSON.stringify(whole, (_, value: unknown) => {
    if (value === undefined || (typeof value === 'number' && !Number.isFinite(value))) return `<${value}>`;
    if (typeof value !== 'object' || value === null) return value;
    if (seen.has(value)) return `<object ${seen.get(value)}>`;
    seen.set(value, seen.size);
    if (value instanceof Map) return { map: [...value] };
    return value instanceof Set ? { set: [...value] } : value;
  });
}

export function range(length: number): number[] {
  return Array.from({ length }, (_, at) => at);
}
