import { randomBelow, SeededRandom } from '@quorate/ports';
import { expect, test } from 'vitest';
import { OUTBOX_PAUSE_BYTES } from '../src/server/clients/limits.js';
import { LinkMemory } from '../src/server/clients/link-memory.js';

function newHolders(count: number) {
  return Array.from({ length: count }, () => ({
    isGone: false,
    destroy() {
      this.isGone = true;
    },
  }));
}

test('above the limit, the longest holders are disconnected, and no more than necessary', () => {
  const memory = new LinkMemory(100);
  const [first, second, third, fourth] = newHolders(4) as [Holder, Holder, Holder, Holder];
  memory.keep(first, 10);
  memory.keep(second, 40);
  memory.keep(third, 40);
  // The first client reads everything, so it becomes the newest holder.
  memory.keep(first, 0);
  memory.keep(first, 20);
  expect(gone(first, second, third, fourth)).toEqual([false, false, false, false]);
  memory.keep(fourth, 30);
  expect(gone(first, second, third, fourth)).toEqual([false, true, false, false]);
  // The closed connection reports its release later.
  memory.keep(second, 0);
  memory.keep(fourth, 40);
  expect(gone(first, second, third, fourth)).toEqual([false, true, false, false]);
  memory.keep(fourth, 41);
  expect(gone(first, second, third, fourth)).toEqual([false, true, true, false]);
});

test('clients get no buffer while more than a quarter of the limit is held', () => {
  const memory = new LinkMemory(100);
  const [one] = newHolders(1) as [Holder];
  memory.keep(one, 25);
  expect(memory.pauseBytes).toBe(OUTBOX_PAUSE_BYTES);
  memory.keep(one, 26);
  expect(memory.pauseBytes).toBe(0);
  memory.keep(one, 0);
  expect(memory.pauseBytes).toBe(OUTBOX_PAUSE_BYTES);
});

test('the total stays within the limit under random use', () => {
  const random = new SeededRandom(1);
  const memory = new LinkMemory(1_000);
  const all = newHolders(20);
  const kept = new Map<object, number>();
  for (let i = 0; i < 10_000; i++) {
    const one = all[randomBelow(random, all.length)] as Holder;
    const bytes = randomBelow(random, 3) === 0 ? 0 : randomBelow(random, 300);
    one.isGone = false;
    kept.set(one, bytes);
    memory.keep(one, bytes);
    for (const other of all) if (other.isGone) kept.delete(other);
    const sum = [...kept.values()].reduce((a, b) => a + b, 0);
    expect(sum).toBeLessThanOrEqual(1_000);
    expect(memory.pauseBytes === 0).toBe(sum > 250);
  }
});

type Holder = ReturnType<typeof newHolders>[number];

function gone(...all: readonly Holder[]): readonly boolean[] {
  return all.map(({ isGone }) => isGone);
}
