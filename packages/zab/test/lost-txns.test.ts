/** Two of three servers come back on old copies of their stores, and meet the intact one. */
import { counterOf, epochOf, makeZxid } from '@quorate/protocol';
import {
  type Effect,
  type KnownCommit,
  MemoryStorage,
  type ReplicaOptions,
  type Sid,
  type Storage,
  type StoredImage,
  UnreadableLogError,
} from '@quorate/zab/internal';
import { describe, expect, test } from 'vitest';
import { recordWarnings } from '../../../checks/harness/warnings.ts';
import { fatalErrors } from '../src/driver/fatal-errors.js';
import { decode, encode, TextsEnsemble } from './support/texts.js';

/** Server 1 is the intact one. A test changes the fields before the servers meet. */
class Scene {
  readonly backups: string[][] = [];
  readonly effects: Effect[] = [];
  /** The time that a backup takes, and whether it succeeds. */
  saving = { ms: 10, succeeds: true };
  onSaved = (): void => {};
  /** Replaces the stores' `readLog`. */
  readLog: Storage['readLog'] | undefined;
  note: KnownCommit | undefined;
  readonly ensemble: TextsEnsemble;
  readonly #copies = new Map<Sid, StoredImage>();

  constructor(options: Partial<ReplicaOptions> = {}) {
    this.ensemble = new TextsEnsemble({ change: (usual) => ({ ...this.#optionsOf(usual), ...options }) });
    this.write('old 1', 'old 2');
    for (const sid of [2, 3]) this.#copies.set(sid, this.imageOf(sid));
  }

  #optionsOf({ sid, storage, clock }: ReplicaOptions): Partial<ReplicaOptions> {
    return {
      reconfiguration: undefined,
      onEffect: (effect) => this.effects.push(effect),
      storage: {
        ...storage,
        recover: (done) => storage.recover((image) => done({ ...(image as StoredImage), notedCommit: sid === 1 ? this.note : undefined })),
        readLog: (...call) => (this.readLog ?? storage.readLog)(...call),
      },
      saveLostTxns: (_, done) => {
        let texts: string[];
        storage.recover((image) => {
          const { snapshot, runs } = image as StoredImage;
          const rest = runs.flatMap(({ payloads }) => payloads.map((payload) => decode([payload]).text));
          texts = [...(snapshot === undefined ? [] : decode([...snapshot.pieces]).texts), ...rest];
        });
        clock.setTimer(this.saving.ms, () => {
          if (this.saving.succeeds) this.backups.push(texts);
          done(this.saving.succeeds);
          this.onSaved();
        });
      },
    };
  }

  imageOf(sid: Sid): StoredImage {
    let found: unknown;
    this.ensemble.stores.get(sid)?.recover((image) => (found = image));
    this.ensemble.clock.advance(1);
    return found as StoredImage;
  }

  put(sid: Sid, { mark, acceptedEpoch, currentEpoch, snapshot, runs }: StoredImage): void {
    const store = new MemoryStorage({ clock: this.ensemble.clock });
    store.saveMark(mark, () => {});
    store.saveAcceptedEpoch(acceptedEpoch, () => {});
    store.saveCurrentEpoch(currentEpoch, () => {});
    if (snapshot !== undefined) store.installSnapshot(snapshot, [], () => {});
    for (const run of runs) store.append(run, () => {});
    this.ensemble.stores.set(sid, store);
  }

  write(...texts: string[]): void {
    for (const text of texts) this.ensemble.commit({ text });
  }

  stop(...sids: Sid[]): void {
    for (const sid of sids) this.ensemble.at(sid).replica.stop();
  }

  start(...sids: Sid[]): void {
    for (const sid of sids) this.ensemble.start(sid);
    this.ensemble.settle();
  }

  /** Stops all servers, and gives two of them their copies. */
  goBack(): void {
    this.note = this.ensemble.at(1).replica.knownCommit;
    this.stop(1, 2, 3);
    for (const [sid, image] of this.#copies) this.put(sid, image);
  }

  /** Lets the copies serve and write, while the intact server runs but hears nothing. */
  goBackUnheard(): void {
    const { network } = this.ensemble;
    network.partition([[1], [2, 3]]);
    this.stop(2, 3);
    for (const [sid, image] of this.#copies) this.put(sid, image);
    this.start(2, 3);
    this.write('new');
    network.heal();
    this.ensemble.settle();
  }

  /** The texts of the intact server; false if it does not serve. */
  get served(): string[] | false {
    const { replica, state } = this.ensemble.at(1);
    expect(this.ensemble.failures).toEqual([]);
    return replica.status.serving && state.texts;
  }

  get questions(): number {
    return this.effects.filter((effect) => effect.type === 'sendToLeader' && effect.message.type === 'MEND').length;
  }
}

const OLD = ['old 1', 'old 2'];
const numbered = (word: string, count: number): string[] => Array.from({ length: count }, (_, index) => `${word} ${index}`);

describe('Rule 61', () => {
  test.each([
    { history: 'ends in the same epoch', elections: 0, later: 0 },
    { history: 'goes on in a later epoch', elections: 0, later: 5 },
    { history: 'uses an epoch again, and is shorter', elections: 1, later: 1 },
    { history: 'uses an epoch again, and is longer', elections: 1, later: 5 },
    { history: 'skips an epoch', elections: 2, later: 5 },
  ])('Rule 61: a server saves its history, and then takes one that $history', ({ elections, later }) => {
    const scene = new Scene();
    for (let count = 0; count < elections; count++) scene.start(1, 2, 3);
    scene.write(...numbered('lost', 3));
    scene.goBack();
    scene.start(2, 3);
    scene.write(...numbered('new', later));
    scene.start(1);
    scene.write('last');
    expect(scene.backups).toEqual([[...OLD, ...numbered('lost', 3)]]);
    expect(scene.served).toEqual([...OLD, ...numbered('new', later), 'last']);
  });

  test('Rule 61: a server that has never stopped goes back too', () => {
    const scene = new Scene();
    scene.write('lost 1', 'lost 2');
    scene.goBackUnheard();
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost 1', 'lost 2']], [...OLD, 'new']]);
  });

  test('Rule 61: an Apache server that no longer votes does not suspend the rule', () => {
    const scene = new Scene();
    const removed = scene.ensemble.network.transport(4);
    removed.start({ onNotification() {}, onChannel: () => ({ onMessage() {}, onClose() {} }) });
    removed.notify(1, { state: 'LOOKING', electionEpoch: 1, vote: { leader: 4, zxid: makeZxid(0, 0), peerEpoch: 0 }, isApache: true });
    scene.write('lost 1', 'lost 2');
    scene.goBackUnheard();
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost 1', 'lost 2']], [...OLD, 'new']]);
  });

  test('Rule 61: txns after an old note are compared, and saved', () => {
    const scene = new Scene();
    const note = scene.ensemble.at(1).replica.knownCommit;
    scene.start(1, 2, 3);
    scene.write('lost 1', 'lost 2');
    scene.goBack();
    scene.note = note;
    scene.start(2, 3);
    scene.write('new');
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost 1', 'lost 2']], [...OLD, 'new']]);
  });

  test('Rule 61: the note stands in for a txn that only a snapshot has', () => {
    const scene = new Scene({ snapshotEvery: 1 });
    scene.start(1, 2, 3);
    scene.write('lost');
    expect(scene.imageOf(1).runs).toEqual([]);
    scene.goBack();
    scene.start(2, 3);
    scene.write('new');
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost']], [...OLD, 'new']]);
  });

  test('Rule 61: the proof may be only in the store of the leader', () => {
    const scene = new Scene({ snapshotEvery: 10, limits: { committedLogTxns: 1 } });
    scene.write(...numbered('lost', 5));
    scene.goBack();
    scene.start(2, 3);
    scene.write(...numbered('new', 12));
    expect(scene.imageOf(3).snapshot?.zxid).toBeGreaterThan(makeZxid(2, 1));
    scene.start(1);
    expect([scene.backups.length, scene.served]).toEqual([1, [...OLD, ...numbered('new', 12)]]);
  });

  test.each([
    { what: 'fails', saving: { ms: 10, succeeds: false } },
    { what: 'is slow', saving: { ms: 200_000, succeeds: true } },
  ])('Rule 61: the history stays while saving $what, even if the leader trims its log', ({ saving }) => {
    const scene = new Scene({ snapshotEvery: 5, limits: { committedLogTxns: 1 } });
    scene.write('lost');
    scene.goBack();
    const { snapshot, runs } = scene.imageOf(1);
    scene.saving = saving;
    scene.start(2, 3);
    scene.start(1);
    scene.write(...numbered('new', 30));
    expect([scene.served, scene.imageOf(1)]).toMatchObject([false, { snapshot, runs }]);
    scene.saving = { ms: 10, succeeds: true };
    scene.ensemble.clock.advance(60_000);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost']], [...OLD, ...numbered('new', 30)]]);
  });

  test('Rule 61: a crash before the backup is durable loses nothing', () => {
    const scene = new Scene();
    scene.write('lost');
    scene.goBack();
    scene.saving.ms = Number.MAX_SAFE_INTEGER;
    scene.start(2, 3);
    scene.start(1);
    scene.saving.ms = 10;
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost']], OLD]);
  });

  test('Rule 61: a leader that is not yet established steps down, and nothing is lost or saved', () => {
    const scene = new Scene();
    const { ensemble } = scene;
    scene.write('kept');
    scene.goBack();
    // The copies elect a leader, whose follower never completes its promise.
    (ensemble.stores.get(2) as MemoryStorage).saveAcceptedEpoch = () => {};
    for (const sid of [2, 3]) ensemble.start(sid);
    while (ensemble.at(3).replica.status.state !== 'LEADING') ensemble.clock.advance(1);
    scene.start(1);
    expect([scene.backups, scene.ensemble.at(3).state.texts]).toEqual([[], [...OLD, 'kept']]);
  });

  test('Rule 61: a leader that needs the saved server for its quorum is established', () => {
    const scene = new Scene();
    scene.write('lost');
    scene.goBack();
    scene.start(2, 3);
    scene.write('new');
    scene.stop(2);
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost']], [...OLD, 'new']]);
  });

  test('Rule 61: a server that asks for a snapshot does not depose a leader with a longer history', () => {
    const scene = new Scene();
    scene.start(1, 2, 3);
    scene.write('lost');
    scene.goBack();
    scene.start(2, 3);
    scene.write('new 1', 'new 2');
    scene.saving.ms = 1;
    scene.onSaved = () => scene.stop(2);
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[[...OLD, 'lost']], [...OLD, 'new 1', 'new 2']]);
    expect(scene.ensemble.rejections).not.toContainEqual(expect.stringContaining('steps down'));
  });

  test('Rule 61: a failover and a hand-over ask nothing', () => {
    const scene = new Scene();
    scene.effects.length = 0;
    scene.ensemble.leader.handOver(2);
    scene.ensemble.settle();
    scene.write('between');
    scene.stop(2);
    scene.ensemble.settle();
    expect([scene.questions, scene.served]).toEqual([0, [...OLD, 'between']]);
  });

  test.each([[[2]], [[]]])('Rule 61: a leader whose reads hang keeps no follower out, while %j are down', (down) => {
    const scene = new Scene({ snapshotEvery: 1, limits: { committedLogTxns: 0 } });
    scene.readLog = () => {};
    scene.stop(1, ...down);
    scene.ensemble.start(1);
    scene.ensemble.clock.advance(600);
    expect([scene.questions > 0, scene.backups, scene.served]).toEqual([true, [], OLD]);
  });

  test.each(['answers with', 'throws'])('Rule 61: a question stops no leader whose read %s an error', (manner) => {
    const scene = new Scene({ snapshotEvery: 1, limits: { committedLogTxns: 0 } });
    let reads = 0;
    scene.readLog = (_after, _bytesMax, done) => {
      const error = new Error(`read ${++reads} has timed out`);
      if (manner === 'throws') throw error.message as unknown as Error;
      scene.ensemble.clock.defer(() => done(error));
    };
    scene.stop(1);
    scene.start(1);
    expect([reads > 0, scene.backups, scene.served]).toEqual([true, [], OLD]);
  });

  test.each([true, false])('Rule 61: damage below a snapshot is no loss, and stops no leader: %s', (isDamaged) => {
    const scene = new Scene({ snapshotEvery: 1 });
    scene.write('last');
    const texts = [...OLD, 'last'];
    const readable = texts.slice(0, isDamaged ? -1 : undefined).map((text) => encode({ text }));
    scene.readLog = (after, _, done) => {
      const payloads = readable.slice(counterOf(after));
      const runs = [{ zxid: makeZxid(1, counterOf(after) + 1), payloads }];
      const none = isDamaged && after === makeZxid(1, readable.length) ? new UnreadableLogError('rot') : undefined;
      scene.ensemble.clock.defer(() => done(epochOf(after) === 1 && payloads.length > 0 ? runs : none));
    };
    scene.note = scene.ensemble.at(1).replica.knownCommit;
    scene.stop(1, 2, 3);
    scene.start(1, 3);
    expect([scene.backups, scene.served]).toEqual([[], texts]);
  });

  test('a learner gets a snapshot in place of a log that its leader cannot read', () => {
    const scene = new Scene({ snapshotEvery: 5, limits: { committedLogTxns: 0 } });
    scene.stop(1);
    scene.write(...numbered('new', 6));
    scene.readLog = (_after, _bytesMax, done) => scene.ensemble.clock.defer(() => done(new UnreadableLogError('rot')));
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[], [...OLD, ...numbered('new', 6)]]);
  });

  test('Rule 61: a question stops a server whose store has failed for good', () => {
    const scene = new Scene({ snapshotEvery: 1, limits: { committedLogTxns: 0 } });
    const error = new Error('the disk has failed');
    fatalErrors.add(error);
    scene.readLog = (_after, _bytesMax, done) => scene.ensemble.clock.defer(() => done(error));
    scene.stop(1);
    scene.ensemble.start(1);
    scene.ensemble.clock.advance(600);
    expect(scene.ensemble.failures).not.toEqual([]);
  });

  test('Rule 61: a zxid with the counter 0 is no commit', () => {
    const scene = new Scene();
    scene.start(1, 2, 3);
    scene.stop(1);
    scene.put(1, { ...scene.imageOf(1), snapshot: { zxid: makeZxid(2, 0), pieces: [encode({ texts: OLD })] }, runs: [] });
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[], OLD]);
  });

  test('Rule 61: a note of another history is ignored', () => {
    const scene = new Scene();
    scene.stop(1);
    const image = scene.imageOf(1);
    const zxid = makeZxid(1, 3);
    scene.put(1, { ...image, runs: [...image.runs, { zxid, payloads: [encode({ text: 'never committed' })] }] });
    scene.note = { zxid, checksum: 1 };
    scene.start(2, 3);
    scene.start(1);
    expect([scene.backups, scene.served]).toEqual([[], OLD]);
  });

  test.each(['onRejection', 'a warning'])('Rule 61: a server that cannot save reports the loss by %s, and follows', (way) => {
    const warnings = recordWarnings();
    const scene = new Scene({ saveLostTxns: undefined, ...(way !== 'onRejection' && { onRejection: undefined }) });
    scene.start(1, 2, 3);
    scene.write('lost');
    scene.goBackUnheard();
    const told = [...warnings, ...scene.ensemble.rejections].filter((text) => text.includes('without a backup'));
    expect([told.length, scene.served]).toEqual([1, [...OLD, 'new']]);
  });

  test('Rule 61: a server that cannot save does not truncate what it has delivered', () => {
    const scene = new Scene({ saveLostTxns: undefined });
    scene.write('kept');
    scene.goBackUnheard();
    expect([scene.served, scene.ensemble.at(1).state.texts]).toEqual([false, [...OLD, 'kept']]);
    expect(scene.ensemble.rejections).toContainEqual(expect.stringContaining('TRUNC would drop the delivered txn'));
  });
});
