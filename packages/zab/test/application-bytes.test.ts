/** The bytes that an application gets do not depend on the way by which they have come. */
import { isDeepStrictEqual } from 'node:util';
import { CUT_BYTES_MAX } from '@quorate/protocol/internal';
import type { ReplicaOptions, Run, Storage } from '@quorate/zab';
import { expect, test } from 'vitest';
import { applicationBytes } from '../src/driver/application-bytes.js';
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
  const texts = ['a', `x${'ü'.repeat(CUT_BYTES_MAX)}`, ...'bcdefgh'];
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
    [CUT_BYTES_MAX - 1, 1],
    [CUT_BYTES_MAX - 1, 1],
  ],
  [
    [CUT_BYTES_MAX, 1, 2],
    [CUT_BYTES_MAX + 1, 2],
  ],
  [
    [CUT_BYTES_MAX + 1, 0, 2],
    [CUT_BYTES_MAX + 1, 2],
  ],
  [[CUT_BYTES_MAX, CUT_BYTES_MAX], [2 * CUT_BYTES_MAX]],
  [[2 ** 21 + 1], [2 ** 21 + 1]],
  [[2 ** 22], [2 ** 22]],
  [Array(33).fill(CUT_BYTES_MAX), [2 ** 21, CUT_BYTES_MAX]],
  [
    [CUT_BYTES_MAX, 2 ** 21],
    [2 ** 21, CUT_BYTES_MAX],
  ],
])('pieces of %j bytes are restored as %j', (given, restored) => {
  const { exactPieces, ownPieces } = applicationBytes({} as never);
  const pieces = given.map((length) => new Uint8Array(length));
  for (const got of [exactPieces(pieces), ownPieces(pieces)]) expect(got.map(({ length }) => length)).toEqual(restored);
});

test('a piece that is whole and exact is copied only for an application that may change it', () => {
  const { exactPieces, ownPieces } = applicationBytes({} as never);
  const given = [new Uint8Array(2 ** 21), new Uint8Array(CUT_BYTES_MAX + 1), new Uint8Array(1_000).subarray(1)];
  const shared = (pieces: Uint8Array[]): boolean[] => pieces.map(({ buffer }, at) => buffer === given[at]?.buffer);
  expect(shared(exactPieces(given))).toEqual([true, true, false]);
  expect(shared(ownPieces(given))).toEqual([false, false, false]);
});

test('bytes are equal whatever class they had before, and only those of a Buffer are passed on as one', () => {
  const { exact, passOn } = applicationBytes({} as never);
  expect(isDeepStrictEqual(exact(Buffer.from('ann')), exact(plain('ann')))).toBe(true);
  expect(Buffer.isBuffer(passOn(exact(plain('ann'))))).toBe(false);
  for (const cut of ['subarray', 'slice'] as const)
    expect((passOn(exact(Buffer.from('>ann'))[cut](1)) as Buffer).toString('base64')).toBe(btoa('ann'));
});

test('without copyBytes, the arrays stay those that were given', () => {
  const { copy, exact, own, exactPieces, ownPieces } = applicationBytes({ copyBytes: false } as never);
  const given = [Buffer.alloc(CUT_BYTES_MAX), Buffer.alloc(0)];
  for (const got of [given.map(copy), given.map(exact), given.map(own), exactPieces(given), ownPieces(given)])
    expect(got.map((bytes, at) => bytes === given[at])).toEqual([true, true]);
});

test.each([plain, Buffer.from])("a user's store gets the class of %o, also for bytes that the application passes on", (encode) => {
  const seen = new Set<string>();
  const see = (what: string, arrays: Iterable<Uint8Array>): void => {
    for (const bytes of arrays) seen.add(`${what} ${(bytes as Buffer).toString('base64')}`);
  };
  const change = ({ storage }: ReplicaOptions): object => {
    const watching: Storage = {
      ...storage,
      append(run, done) {
        see('txn', run.payloads);
        storage.append(run, done);
      },
      saveSnapshot(zxid, pieces, done) {
        const all = [...pieces];
        see('piece', all);
        storage.saveSnapshot(zxid, all, done);
      },
    };
    return { reconfiguration: undefined, snapshotEvery: 2, storage: watching };
  };
  const methods = {
    deliver() {},
    snapshot: () => [encode('state')],
    onRequest(this: Texts, _from: number, payload: Uint8Array) {
      this.replica.propose(payload.subarray(1));
    },
  };
  const ensemble = new TextsEnsemble({ methods, change });
  for (let round = 0; round < 4; round++) {
    ensemble.leader.propose(encode('ann'));
    ensemble.at(1).replica.request(encode('>bob'));
    ensemble.settle();
  }
  const shown = (text: string): string => (encode(text) as Buffer).toString('base64');
  expect(seen).toEqual(new Set([`txn ${shown('ann')}`, `txn ${shown('bob')}`, `piece ${shown('state')}`]));
});
