/**
 * Tests each decision about founding by itself (docs/decisions/histories.md#founding).
 * `packages/embedded/test/operators.test.ts` tests them together.
 */
import type { Zxid } from '@quorate/protocol';
import { describe, expect, test } from 'vitest';
import { isForeign } from '../src/founding/ensemble-id.js';
import { markAtStart, unanimity, VotersAbandonedError } from '../src/founding/founding-plan.js';
import type { FounderStanding } from '../src/messages.js';
import type { Mark, StoredImage } from '../src/storage.js';

const ID = '0123456789ab';
const zxid = (counter: number): Zxid => (2 ** 32 + counter) as Zxid;

function image(mark: Mark | undefined, txns = 0): StoredImage {
  const runs = txns === 0 ? [] : [{ zxid: zxid(1), payloads: Array.from({ length: txns }, () => new Uint8Array(1)) }];
  return { acceptedEpoch: 1, currentEpoch: 1, snapshot: undefined, runs, mark };
}

describe('the mark with which a server starts', () => {
  const start = (stored: StoredImage, voters: readonly number[], options = {}): Mark | undefined =>
    markAtStart(stored, { version: 0, voters }, { id: ID, ...options });

  test('an empty store waits for the others, and counts at once if it is alone', () => {
    expect(start(image(undefined), [1, 2, 3])).toEqual({ ensembleId: '', isPending: true, voters: [1, 2, 3], begins: 0 });
    expect(start(image(undefined), [1])).toEqual({ ensembleId: `#${ID}`, voters: [1], begins: 0 });
    expect(start(image(undefined), [1], { fromNothing: false })).toBeUndefined();
    expect(start(image(undefined, 2), [1, 2, 3])).toBeUndefined();
  });

  test('a mark from an earlier release is kept unchanged', () => {
    const mark = { ensembleId: 'shop' };
    expect(start(image(mark, 2), [1, 2, 3])).toBe(mark);
    expect(start(image(mark, 2), [1])).toBe(mark);
  });

  test('a former standalone server founds an ensemble from its history', () => {
    const mark = { ensembleId: `shop#${ID}`, voters: [1], begins: 0 as Zxid };
    expect(start(image(mark, 2), [1, 2, 3])).toEqual({ ...mark, isPending: true, voters: [1, 2, 3], begins: zxid(2) });
  });

  test.each([
    [[1, 2, 3], [1], false],
    [[1, 2, 3], [1, 2], true],
    [[1, 2, 3], [1, 2, 3, 4], true],
    [[1, 2, 3, 4, 5], [1, 2, 3], false],
    [[1, 2, 3, 4, 5], [1, 2, 3, 4], true],
  ])('changing the voters from %j to %j is allowed: %s', (known, voters, may) => {
    const mark = { ensembleId: 'shop', voters: known };
    if (may) expect(start(image(mark, 2), voters)).toBe(mark);
    else {
      expect(() => start(image(mark, 2), voters)).toThrow(VotersAbandonedError);
      expect(start(image(mark, 2), voters, { abandonsVoters: true })?.ensembleId).toMatch(/^shop/);
    }
  });
});

describe('founders', () => {
  const isNew: FounderStanding = { isNew: true, ensembleId: '', currentEpoch: 0, lastZxid: 0 as Zxid };
  const agree = (...standings: FounderStanding[]): FounderStanding | undefined =>
    unanimity({ version: 0, voters: [1, 2, 3] }, new Map(standings.map((standing, i) => [i + 1, standing])));

  test('agree only if every voter is new', () => {
    expect(agree(isNew, isNew, isNew)).toEqual(isNew);
    expect(agree(isNew, isNew)).toBeUndefined();
    expect(agree(isNew, isNew, { ...isNew, isNew: false })).toBeUndefined();
  });

  test('start from the newest history, and never mix the histories of two ensembles', () => {
    const [one, other] = ['a', 'b'].map((name, i) => ({ ...isNew, ensembleId: name, currentEpoch: 1, lastZxid: zxid(i + 1) })) as [
      FounderStanding,
      FounderStanding,
    ];
    expect(agree(isNew, one, { ...one, lastZxid: zxid(9) })).toMatchObject({ lastZxid: zxid(9) });
    expect(agree(isNew, one, other)).toBeUndefined();
  });
});

test.each([
  ['', 'shop', false],
  ['shop', 'farm', true],
  ['shop', `shop#${ID}`, false],
  [`#${ID}`, 'shop', false],
  [`shop#${ID}`, 'shop#ba9876543210', true],
])('the names %j and %j are foreign: %s', (a, b, foreign) => {
  expect([isForeign(a, b), isForeign(b, a)]).toEqual([foreign, foreign]);
});
