/** The bytes that an application gets do not depend on the way by which they have come. */
import type { Run } from '@quorate/zab';
import { expect, test } from 'vitest';
import { applicationBytes } from '../src/driver/application-bytes.js';
import { PIECE_BYTES_MAX } from '../src/driver/snapshot-reader.js';
import { type Texts, TextsEnsemble } from './support/texts.js';

const plain = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Returns replicas that keep each payload as text, and write one piece for each. */
function readingText(options: object = {}): TextsEnsemble {
  const methods = {
    deliver(this: Texts, { payloads }: Run) {
      this.state.texts.push(...payloads.map(String));
    },
    snapshot(this: Texts) {
      return this.state.texts.map(plain);
    },
    restore(this: Texts, pieces: readonly Uint8Array[]) {
      this.state.texts = pieces.map(String);
    },
  };
  return new TextsEnsemble({ methods, change: () => ({ reconfiguration: undefined, ...options }) });
}

test.each([plain, Buffer.from])('a payload of %o reads as text on every replica, also after a restart', (encode) => {
  const ensemble = readingText();
  ensemble.leader.propose(encode('änn'));
  ensemble.settle();
  ensemble.start(1);
  ensemble.settle();
  expect([1, 2, 3].map((sid) => ensemble.at(sid).state.texts)).toEqual([['änn'], ['änn'], ['änn']]);
});

test('a large piece is whole for a replica that gets it from the leader, as after a restart', () => {
  const ensemble = readingText({ snapshotEvery: 2 });
  const texts = ['a', `x${'ü'.repeat(PIECE_BYTES_MAX)}`, ...'bcdefgh'];
  for (const text of texts) {
    ensemble.leader.propose(plain(text));
    ensemble.settle();
  }
  ensemble.stores.delete(1);
  for (const sid of [1, 2]) {
    ensemble.start(sid);
    ensemble.settle();
    expect(ensemble.at(sid).state.texts.map(({ length }) => length)).toEqual(texts.map(({ length }) => length));
  }
});

test.each([
  [
    [PIECE_BYTES_MAX - 1, 1],
    [PIECE_BYTES_MAX - 1, 1],
  ],
  [
    [PIECE_BYTES_MAX, 1, 2],
    [PIECE_BYTES_MAX + 1, 2],
  ],
  [
    [PIECE_BYTES_MAX + 1, 0, 2],
    [PIECE_BYTES_MAX + 1, 2],
  ],
  [[PIECE_BYTES_MAX, PIECE_BYTES_MAX], [2 * PIECE_BYTES_MAX]],
  [[2 ** 28 + 1], [2 ** 28, 1]],
])('pieces of %j bytes are restored as %j', (given, restored) => {
  const { pieces } = applicationBytes({ transport: {}, storage: {} } as never);
  expect(pieces(given.map((length) => new Uint8Array(length))).map(({ length }) => length)).toEqual(restored);
});

test('without copyBytes, the arrays stay those that were given', () => {
  const { copy, exact, pieces } = applicationBytes({ copyBytes: false } as never);
  const given = [Buffer.alloc(PIECE_BYTES_MAX), Buffer.alloc(0)];
  for (const got of [given.map(copy), given.map(exact), pieces(given)])
    expect(got.map((bytes, at) => bytes === given[at])).toEqual([true, true]);
});
