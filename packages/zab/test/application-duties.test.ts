/** Each duty of an application is done for it, or its first breach is named. */
import { borrowing } from '@quorate/protocol/internal';
import type { Run, Snapshot, Storage } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { foundedName, isFounded, nameOf } from '../src/founding/ensemble-id.js';
import { initialConfig } from '../src/membership/config-history.js';
import { decode, encode, Texts, TextsEnsemble, type TextsOptions } from './support/texts.js';

type Methods = NonNullable<TextsOptions['methods']>;

const snapshotEvery = (txns: number) => () => ({ snapshotEvery: txns });

function* copyingFirst(server: Texts): Generator<Uint8Array> {
  for (const byte of encode(server.state)) yield Uint8Array.of(byte);
}

function* readingLate(server: Texts): Generator<Uint8Array> {
  yield Buffer.from(' ');
  yield encode(server.state);
}

describe('a snapshot', () => {
  function textsAfterRestart(ensemble: TextsEnsemble): string[] {
    ensemble.start(1);
    ensemble.settle();
    expect(ensemble.failures).toEqual([]);
    return ensemble.at(1).state.texts;
  }

  const ways: Record<string, (this: Texts) => Iterable<Uint8Array>> = {
    'a generator that copies the state in its first line'() {
      return copyingFirst(this);
    },
    *'a generator method that reads the live state'() {
      yield Buffer.from(' ');
      yield encode(this.state);
    },
    'a plain method whose generator reads the live state'() {
      return readingLate(this);
    },
  };

  describe.each(Object.entries(ways))('by %s', (_, snapshot) => {
    test.each([true, false])('counts each txn once, with copyBytes %s', (copyBytes) => {
      const ensemble = new TextsEnsemble({ methods: { snapshot }, change: () => ({ snapshotEvery: 6, copyBytes }) });
      const texts = ensemble.write(10);
      expect(textsAfterRestart(ensemble)).toEqual(texts);
    });

    test('counts each txn once as a localSnapshot', () => {
      const methods: Methods = {
        extraChanges: 0,
        localSnapshot: snapshot,
        *restoreInSteps(pieces: readonly Uint8Array[]) {
          yield;
          this.restore(pieces);
        },
      };
      const ensemble = new TextsEnsemble({ methods, change: ({ application }) => ({ snapshotEvery: 6, quickRestart: application }) });
      const texts = ensemble.write(10);
      expect(textsAfterRestart(ensemble)).toEqual(texts);
    });
  });

  test("by a collection's iterator lacks what is added later", () => {
    const kept = new Map<number, Uint8Array>();
    const restored: number[] = [];
    const methods = {
      deliver: ({ zxid }: Run) => kept.set(zxid, Uint8Array.of(1)),
      snapshot: () => kept.values(),
      restore: (pieces: readonly Uint8Array[]) => restored.push(pieces.length),
      inSnapshot: () => null,
    };
    const ensemble = new TextsEnsemble({ voters: [1], methods, change: snapshotEvery(6) });
    ensemble.write(10);
    textsAfterRestart(ensemble);
    expect(restored).toEqual([6]);
  });

  test('that is declared lazy is released if the store does not read it', () => {
    const events: string[] = [];
    function* pieces(): Generator<Uint8Array> {
      try {
        for (let i = 0; i < 3; i++) yield Uint8Array.of(events.push('piece'));
      } finally {
        events.push('released');
      }
    }
    let unread: Iterable<Uint8Array> = [];
    const saveSnapshot: Storage['saveSnapshot'] = (_zxid, given, done) => {
      unread = given;
      done();
    };
    const change: TextsOptions['change'] = ({ storage }) => ({ snapshotEvery: 1, storage: { ...storage, saveSnapshot } });
    const ensemble = new TextsEnsemble({ voters: [1], methods: { lazySnapshots: true, snapshot: pieces }, change });
    ensemble.write(1);
    expect(events).toEqual(['piece', 'released']);
    expect(() => [...unread]).toThrow('read too late');
    ensemble.settle();
    expect(ensemble.failures).toEqual([expect.stringContaining('read too late')]);
  });

  test.each([false, true])('may give all its pieces in one buffer, with lazySnapshots: %s', (lazySnapshots) => {
    const methods: Methods = {
      lazySnapshots,
      *snapshot() {
        const buffer = new Uint8Array(1);
        for (const byte of encode(this.state)) yield buffer.fill(byte);
      },
    };
    // Quorate's own stores borrow their bytes. Any other store would get copies in any case.
    const change: TextsOptions['change'] = ({ storage }) => ({ snapshotEvery: 2, storage: borrowing(storage) });
    const ensemble = new TextsEnsemble({ methods, change });
    const texts = ensemble.write(10);
    expect([textsAfterRestart(ensemble), ensemble.failures]).toEqual([texts, []]);
  });

  test.each(['snapshotIfIdle', 'snapshotBeforeStop'] as const)('waits for the end of a run if deliver calls %s', (call) => {
    const methods: Methods = {
      deliver(run: Run) {
        this.replica[call](() => {});
        Texts.prototype.deliver.call(this, run);
      },
    };
    const ensemble = new TextsEnsemble({ methods, change: () => ({ limits: { earlySnapshotChangesMin: 1 } }) });
    for (const text of 'abc') ensemble.commit({ text });
    expect(textsAfterRestart(ensemble)).toEqual([...'abc']);
  });

  test.each([encode({}), '{}', undefined, {}])('that is no list of pieces is named: %o', (result) => {
    const ensemble = new TextsEnsemble({ voters: [1], methods: { snapshot: () => result }, change: snapshotEvery(1) });
    ensemble.write(1);
    expect(ensemble.failures).toEqual([expect.stringContaining('snapshot must return a list of pieces')]);
  });
});

test('deliver may consume its array of payloads', () => {
  const methods: Methods = {
    deliver({ zxid, payloads }: Run) {
      Texts.prototype.deliver.call(this, { zxid, payloads: (payloads as Uint8Array[]).splice(0) });
    },
  };
  const ensemble = new TextsEnsemble({ methods });
  const texts = ensemble.write(5);
  expect([1, 2, 3].map((sid) => ensemble.at(sid).state.texts)).toEqual([texts, texts, texts]);
});

test('an exception of onRequest itself stops the leader, whose state may be half changed', () => {
  const ensemble = new TextsEnsemble({ methods: { onRequest: () => JSON.parse('') } });
  ensemble.at(1).replica.request(encode({}));
  ensemble.settle();
  expect(ensemble.failures).toEqual([expect.stringContaining('JSON')]);
});

describe('while a leader pauses', () => {
  test.each([1, 3])('the requests of server %i are kept, in order with its questions', (sid) => {
    const ensemble = new TextsEnsemble({ methods: { onRevalidate: Texts.prototype.onRequest } });
    const { replica, state } = ensemble.at(sid);
    const { epoch } = replica.status;
    ensemble.stores.delete(2);
    ensemble.start(2);
    const texts = Array.from({ length: 500 }, (_, i) => String(i));
    for (const [i, text] of texts.entries()) {
      expect(replica[sid === 1 && i % 3 === 0 ? 'revalidate' : 'request'](encode({ text }))).toBe(true);
      ensemble.clock.advance(1);
    }
    expect(replica.status).toMatchObject({ leader: 3, epoch: epoch + 1 });
    ensemble.settle();
    expect(state.texts).toEqual(texts);
  });

  test('to hand over, no request is kept for a later leadership', () => {
    const ensemble = new TextsEnsemble();
    const { leader } = ensemble;
    leader.handOver(1);
    leader.request(encode({ text: 'stale' }));
    ensemble.settle();
    ensemble.leader.handOver(3);
    ensemble.settle();
    expect([leader.isServingLeader, ensemble.at(3).state.texts]).toEqual([true, []]);
  });
});

describe('a change of members', () => {
  test('is refused until the first configuration is recorded', () => {
    expect(() => new TextsEnsemble().commit({ voters: [2, 3] })).toThrow('propose the voters 1, 2, 3 first');
  });

  test.each([
    { voters: [1], down: [], next: [1, 4] },
    { voters: [1, 2, 3], down: [1], next: [1, 2, 3, 4] },
    { voters: [1, 2, 3], down: [], next: [4] },
  ])('from $voters to $next is refused until server 4 runs', ({ voters, down, next }) => {
    const ensemble = new TextsEnsemble({ voters });
    ensemble.commit({ voters });
    for (const sid of down) ensemble.at(sid).replica.stop();
    ensemble.settle();
    expect(() => ensemble.commit({ voters: next })).toThrow('start each new server first');
    ensemble.start(4);
    ensemble.settle();
    ensemble.commit({ voters: next });
    expect(ensemble.leader.config.voters).toEqual(next);
  });

  test('that a follower has requested too early or malformed is reported, and stops no leader', () => {
    const ensemble = new TextsEnsemble();
    ensemble.commit({ voters: [1, 2, 3] });
    ensemble.at(1).replica.request(encode({ voters: [3, 4] }));
    ensemble.settle();
    expect(ensemble.rejections).toContainEqual(expect.stringContaining('a payload was dropped: RangeError: the voters 3, 4'));
    ensemble.at(1).replica.request(Buffer.from('no JSON'));
    ensemble.settle();
    expect(ensemble.rejections.at(-1)).toContain('a payload was dropped: SyntaxError');
    expect(ensemble.failures).toEqual([]);
  });

  test.each([null, false])('is not seen in a txn for which inTxn returns %s', (none) => {
    const ensemble = new TextsEnsemble({ methods: { inTxn: () => none } });
    expect(ensemble.write(2)).toEqual(ensemble.at(1).state.texts);
  });

  const forgetful: Methods = {
    restore(pieces: readonly Uint8Array[]) {
      this.state = { texts: decode(pieces).texts };
    },
  };
  test.each<[string, Methods]>([
    ['at once', forgetful],
    [
      'lazily',
      {
        ...forgetful,
        lazySnapshots: true,
        snapshot() {
          return copyingFirst(this);
        },
      },
    ],
  ])('that restore forgets stops the server, before it replaces its snapshot %s', (_, methods) => {
    const ensemble = new TextsEnsemble({ methods, change: snapshotEvery(4) });
    ensemble.commit({ voters: [1, 2, 3] });
    ensemble.commit({ voters: [2, 3] });
    ensemble.write(10);
    expect(ensemble.failures).toEqual([]);
    ensemble.start(1);
    ensemble.settle();
    ensemble.write(10);
    expect(ensemble.failures).toEqual([expect.stringMatching(/must keep the last configuration .* finds none/)]);
    ensemble.network.partition([[2, 3]]);
    ensemble.start(1);
    ensemble.settle();
    expect(ensemble.at(1).replica.config.voters).toEqual([2, 3]);
  });

  test.each([{ version: 0 }, { voters: [1, 2] }, { voters: ['1'] }, { addresses: {} }])('must not come back as %o', (wrong) => {
    const inSnapshot = ({ pieces }: Snapshot) => ({ ...decode(pieces).config, ...wrong });
    const ensemble = new TextsEnsemble({ voters: [1], methods: { inSnapshot }, change: snapshotEvery(1) });
    ensemble.commit({ voters: [1] });
    expect(ensemble.failures).toEqual([expect.stringContaining('a snapshot must keep the last configuration')]);
  });

  test.each<[string, Methods, unknown[]]>([
    ['nothing', { proposeNoOp() {} }, [expect.stringContaining('proposeNoOp has proposed nothing')]],
    [
      'a little later',
      {
        proposeNoOp() {
          this.replica.request(encode({}));
        },
      },
      [],
    ],
  ])('needs a txn in the next epoch, and proposeNoOp proposes %s', (_, methods, failures) => {
    const ensemble = new TextsEnsemble({ methods });
    ensemble.commit({ voters: [1, 2, 3] });
    ensemble.commit({ voters: [3] });
    expect(ensemble.failures).toEqual(failures);
  });

  describe.each([undefined, { id: 'a'.repeat(12) }])('with the founding %o', (founding) => {
    test.each([
      { voters: [1], edited: [1, 2, 3] },
      { voters: [1, 2, 3], edited: [1, 2, 3, 4, 5, 6, 7] },
      { voters: [1, 2, 3], edited: [3, 4, 5] },
    ])('does not come from editing the option from $voters to $edited', ({ voters, edited }) => {
      const ensemble = new TextsEnsemble({ voters, change: () => ({ founding }) });
      ensemble.commit({ voters });
      for (const sid of new Set([...voters, ...edited])) ensemble.start(sid, edited);
      ensemble.settle();
      expect(ensemble.leader.config.voters).toEqual(voters);
      ensemble.commit({ voters: edited });
      expect(ensemble.leader.config.voters).toEqual(edited);
    });
  });

  test("that begins an Apache leader's log still needs the old voters", () => {
    const given = { version: 0, voters: [1, 2, 3] };
    const history = { committed: undefined, pending: { version: 7, voters: [3, 4, 5] } };
    expect([initialConfig(given, history, given.voters), initialConfig(given, history, [])]).toEqual([given, given]);
  });
});

test.each<[string, TextsOptions]>([
  ['sid must be a whole number from 1 to 254, not "1"', { change: () => ({ sid: '1' }) }],
  ['sid must be a whole number from 1 to 254, not NaN', { change: () => ({ sid: Number.NaN }) }],
  ['snapshotEvery must be a number of txns, not NaN', { change: snapshotEvery(Number.NaN) }],
  ['the clock has no method setTimer', { change: () => ({ clock: undefined }) }],
  ['the storage is a promise', { change: ({ storage }) => ({ storage: Promise.resolve(storage) }) }],
  ['the storage has no method truncate', { change: ({ storage }) => ({ storage: { ...storage, truncate: undefined } }) }],
  ['the application has no method restore', { methods: { restore: undefined } }],
  ['reconfiguration has no method inSnapshot', { methods: { inSnapshot: undefined } }],
  ['inTxn must not be async', { methods: { async inTxn() {} } }],
  ['restore must not be a generator', { methods: { *restore() {} } }],
])('the constructor throws: %s', (message, options) => {
  expect(() => new TextsEnsemble(options)).toThrow(message);
});

test('a founding id of any form tells ensembles apart, and leaves their name alone', () => {
  const ids = ['', 'one', 'ABCDEF012345', 'x#0123456789ab', '0123456789ab'].map((id) => foundedName('shop', id));
  expect(ids.filter((id) => !isFounded(id) || nameOf(id) !== 'shop')).toEqual([]);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids.at(-1)).toBe('shop#0123456789ab');
});
