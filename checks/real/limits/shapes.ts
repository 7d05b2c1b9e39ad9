/** The kinds of tasks with which a queue is filled. Each task carries its number. */
import type { AddOptions } from '@quorate/service';

export interface Shape {
  readonly text: string;
  optionsOf?(number: number): AddOptions;
}

const idOf = (number: number): string => String(number).padStart(36, '0');

export const SHAPES = {
  tiny: { text: '' },
  usual: { text: 'x'.repeat(1_000), optionsOf: (number) => ({ id: idOf(number) }) },
  large: { text: 'x'.repeat(5_000) },
  /** Two of these leave a quarter of a page of V8's heap empty. */
  document: { text: 'x'.repeat(100_000), optionsOf: () => ({ delayMs: 86_400_000 }) },
  /** The longest data, id and key, in characters of two bytes on the heap and three in the log. */
  longest: {
    text: '語'.repeat(131_000),
    optionsOf: (number) => ({ id: String(number).padEnd(1_000, '語'), key: String(number).padEnd(1_000, '語') }),
  },
  reminder: { text: 'x'.repeat(52), optionsOf: (number) => ({ id: idOf(number), delayMs: 86_400_000 }) },
  deferred: { text: '', optionsOf: (number) => ({ id: idOf(number), key: idOf(number), priority: 1, delayMs: 86_400_000 }) },
} satisfies Record<string, Shape>;

export type ShapeName = keyof typeof SHAPES;
