import { makeZxid } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Greeting } from '../src/join/core/greeting.js';
import type { Host } from '../src/join/core/host.js';
import { Lineage } from '../src/join/core/lineage.js';
import { forkOf, TERMS_MAX, type Timeline, withTerms } from '../src/join/core/timeline.js';

/** Epochs, each with the number of failed epochs before it, and the number of its txns. */
const epochs = fc.array(fc.record({ skipped: fc.nat(2), txns: fc.integer({ min: 1, max: 3 }) }), { minLength: 1, maxLength: 6 });
type Epochs = typeof epochs extends fc.Arbitrary<infer T> ? T : never;

const START: Timeline = { terms: [], committed: 0 };

/** Returns the timelines after each of these epochs. */
function continued(from: Timeline, more: Epochs, nonce: number, isWarm = false): Timeline[] {
  const timelines = [from];
  for (const { skipped, txns } of more) {
    const { terms, committed: base } = timelines.at(-1) as Timeline;
    const epoch = (terms.at(-1)?.epoch ?? 0) + skipped + 1;
    timelines.push({
      terms: [...terms, { epoch, base, wallMs: nonce, nonce, isWarm: isWarm || timelines.length > 1 }],
      committed: makeZxid(epoch, txns),
    });
  }
  return timelines.slice(1);
}

test('no two views of one history show a fork, whatever terms they have missed', async () => {
  const view = fc.tuple(fc.nat(), fc.func(fc.boolean()));
  const property = fc.property(epochs, fc.tuple(view, view), (history, views) => {
    const timelines = continued(START, history, 1);
    const [a, b] = views.map(([index, knows]) => {
      const { terms, committed } = timelines[index % timelines.length] as Timeline;
      return { terms: terms.filter(({ epoch }) => knows(epoch)), committed };
    });
    expect(forkOf(a as Timeline, b as Timeline)).toBeUndefined();
  });
  await fc.assert(property, { numRuns: 500 });
});

test('a copy that has missed a txn is outdated, however many epochs either side has had since', async () => {
  const property = fc.property(epochs, epochs, epochs, (before, ofOriginal, ofCopy) => {
    const snapshot = continued(START, before, 1).at(-1) as Timeline;
    const written = { ...snapshot, committed: snapshot.committed + 1 };
    // The copy's clock is behind, so its time cannot be the reason.
    for (const copy of continued(snapshot, ofCopy, 0))
      for (const original of [written, ...continued(written, ofOriginal, 2)])
        expect([forkOf(copy, original)?.outdated, forkOf(original, copy)?.outdated]).toEqual(['own', 'other']);
  });
  await fc.assert(property, { numRuns: 200 });
});

test('a copy that commits a proposal which the running original has dropped is outdated', async () => {
  const property = fc.property(epochs, epochs, epochs, (before, ofOriginal, ofCopy) => {
    const snapshot = continued(START, before, 1).at(-1) as Timeline;
    const original = continued(snapshot, ofOriginal, 2, true).at(-1) as Timeline;
    const copy = continued({ ...snapshot, committed: snapshot.committed + 1 }, ofCopy, 0).at(-1) as Timeline;
    expect([forkOf(copy, original)?.outdated, forkOf(original, copy)?.outdated]).toEqual(['own', 'other']);
  });
  await fc.assert(property, { numRuns: 200 });
});

test('of two exact copies that both go on, exactly one is outdated', async () => {
  const property = fc.property(epochs, epochs, epochs, (before, first, second) => {
    const snapshot = continued(START, before, 1).at(-1) as Timeline;
    const [a, b] = [continued(snapshot, first, 2).at(-1) as Timeline, continued(snapshot, second, 3).at(-1) as Timeline];
    const verdicts = [forkOf(a, b)?.outdated, forkOf(b, a)?.outdated];
    expect(verdicts.toSorted()).toEqual(['other', 'own']);
  });
  await fc.assert(property, { numRuns: 300 });
});

test('only the latest terms are kept', () => {
  const all = Array.from({ length: TERMS_MAX + 2 }, (_, index) => ({ epoch: index + 1, base: 0, wallMs: 0, nonce: 0, isWarm: true }));
  const kept = withTerms(all.slice(0, 5), all.slice(3));
  expect(kept).toEqual(all.slice(2));
  expect(withTerms(kept, all)).toBe(kept);
});

test("a follower takes its leader's term even after that epoch has ended, and nobody else's", () => {
  const [first, second] = continued(
    START,
    [1, 2].map((txns) => ({ skipped: 0, txns })),
    1,
  ) as [Timeline, Timeline];
  const greeting = (id: string, { terms }: Timeline) => ({ id, ensemble: 'e', terms, process: { committed: 0 } }) as Greeting;
  const lineage = new Lineage({ name: 'shop', id: 'follower', ensemble: 'e', terms: first.terms }, {} as Host);
  const server = { status: { serving: true, state: 'FOLLOWING', epoch: 2 }, lastZxid: second.committed } as Server;
  lineage.observe(server, greeting('leader', first));
  lineage.hear(greeting('other', second));
  expect(lineage.terms).toEqual(first.terms);
  lineage.hear(greeting('leader', second));
  expect(lineage.terms).toEqual(second.terms);
});

test('if each side has missed txns after the same base, both blame the one that began later', () => {
  const branch = (epoch: number, wallMs: number) => ({ terms: [{ epoch, base: 1, wallMs, nonce: 0, isWarm: false }], committed: 2 });
  const [earlier, later] = [branch(3, 10), branch(2, 20)];
  expect([forkOf(earlier, later)?.outdated, forkOf(later, earlier)?.outdated]).toEqual(['other', 'own']);
});
