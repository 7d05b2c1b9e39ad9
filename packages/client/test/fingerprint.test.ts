import { expect, test } from 'vitest';
import { fingerprintOf } from '../src/high-level/json.js';

class Money {
  readonly #cents: number;
  constructor(cents: number) {
    this.#cents = cents;
  }
  get cents(): number {
    return this.#cents;
  }
  get negated(): Money {
    return new Money(-this.#cents);
  }
}

class Tags {
  readonly #all: number[];
  constructor(tag: number) {
    this.#all = [tag];
  }
  get all(): number[] {
    return this.#all;
  }
}

test.each<(number: number) => unknown>([
  (cents) => new Money(cents),
  (tag) => new Tags(tag),
  (count) => new RegExp(`a{${count}}`),
  (item) => new Set([item]),
])('a fingerprint changes only with a state that JSON does not show (%#)', (make) => {
  const [first, same, other] = [1, 1, 2].map((number) => fingerprintOf({ part: make(number) }));
  expect([same === first, other === first]).toEqual([true, false]);
});

test('a getter that leads back to its owner is followed once', () => {
  class Page {
    readonly #book = book;
    get book(): unknown {
      return this.#book;
    }
  }
  const book: object = new (class {
    get pages(): Page[] {
      return [page];
    }
  })();
  const page = new Page();
  expect(fingerprintOf(book)).toContain('instance 0');
});
