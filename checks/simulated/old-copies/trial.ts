/**
 * One short run of Zab alone, in which any servers return on older copies of their stores.
 *
 * The other servers run, freeze or crash meanwhile. Backups take time, and may fail.
 */
import { type KnownCommit, Replica, type Sid, type Storage } from '@quorate/zab/internal';
import { SimWorld } from '../../../packages/testkit/src/sim-world.ts';
import { drawKnobs, type Knobs } from '../../../packages/testkit/src/world/knobs.ts';
import { between, chance, millis, pick, RandomStreams } from '../../../packages/testkit/src/world/random-streams.ts';
import type { DiskBackup } from '../../../packages/testkit/src/world/server-disk.ts';
import { replicaOptionsOf, type ServerContext, SimEnsemble, type SimServer } from '../../../packages/testkit/src/world/sim-ensemble.ts';
import { bytesOf, Lineage, NOTHING, type Txn } from './lineage.ts';
import { LossChecker } from './loss-checker.ts';

/** The ticks within which all voters must serve one history, once the faults have ended. */
const RECOVERY_TICKS = 60;
/** The interval between the seeds in which no store goes back, and nothing may be saved. */
const SOUND_EVERY = 8;

interface Server extends SimServer {
  readonly replica: Replica;
  readonly applied: Txn;
}

/** A server's note of a commit. Like its store, it outlives the process and is part of a copy. */
interface Note {
  readonly commit: KnownCommit;
  readonly txn: Txn;
}

export function playOldCopies(seed: number, eventsKept = 1): Trial {
  const trial = new Trial(seed, eventsKept);
  trial.run();
  return trial;
}

function knobsOf(seed: number): Knobs {
  const random = new RandomStreams(seed).stream('knobs: copies');
  return {
    ...drawKnobs(seed),
    tickTimeMs: 500,
    weights: undefined,
    snapshotEvery: pick(random, [undefined, undefined, 3, 10]),
    limits: { committedLogTxns: pick(random, [1, 3, 500]) },
    framed: false,
    logDisks: chance(random, 30),
  };
}

class Trial extends SimWorld {
  readonly ensemble: SimEnsemble<Server>;
  readonly #random = this.streams.stream('trial');
  readonly #lineage = new Lineage();
  readonly #checker = new LossChecker(this.#lineage, this.verdict);
  readonly #notes = new Map<Sid, Note | undefined>();
  readonly #copies: { readonly sid: Sid; readonly disk: DiskBackup; readonly note: Note | undefined }[] = [];
  #hasGoneBack = false;
  #failurePermille = pick(this.#random, [0, 0, 500]);
  /** The number of backups that have become durable. */
  saved = 0;

  constructor(seed: number, eventsKept: number) {
    super(seed, knobsOf(seed), eventsKept);
    const checker = this.#checker;
    this.ensemble = new SimEnsemble(this, {
      observer: {
        onInput: (sid, input) => {
          this.trace.onInput(sid, input);
          checker.onInput(sid, input);
        },
        onEffect: (sid, effect) => {
          this.trace.onEffect(sid, effect);
          checker.onEffect(sid, effect);
        },
        onRecovered: (sid, image) => checker.onRecovered(sid, image, this.#notes.get(sid)?.txn),
        onSnapshotSaved: (sid, snapshot) => checker.onSnapshotSaved(sid, snapshot),
        onFailure: (sid, error) => this.#fail('UnexpectedException', `server ${sid} stopped with an error: ${error.stack}`),
        onDown: (sid) => this.trace.note(sid, sid, () => 'is down'),
        onFlushed() {},
      },
      createServer: (context) => this.#createServer(context),
    });
  }

  run(): void {
    const { ensemble } = this;
    for (const sid of ensemble.sids) ensemble.start(sid);
    this.#write(2);
    for (const sid of ensemble.sids) this.#copy(sid);
    for (let steps = between(this.#random, 3, 10); steps > 0 && this.#goesOn; steps--) {
      this.#strike();
      this.#write(millis(this.#random, 0, 3));
    }
    this.#failurePermille = 0;
    for (const sid of ensemble.sids) this.#bringBack(sid);
    for (let ticks = 0; ticks < RECOVERY_TICKS && this.#goesOn && !this.#hasRecovered; ticks++) this.#write(1);
    if (!this.#hasRecovered) this.#fail('Progress', 'the voters do not come to serve one history');
  }

  get #goesOn(): boolean {
    return this.verdict.isClean && !this.#checker.isMixed;
  }

  /** An observer stays out, with its data, while the leader's epoch is below its own. */
  get #hasRecovered(): boolean {
    const servers = this.ensemble.config.voters.map((sid) => this.ensemble.server(sid));
    return servers.every((server) => server?.status.serving === true && server.applied === servers[0]?.applied);
  }

  #strike(): void {
    const { ensemble } = this;
    const some = ensemble.sids.filter(() => chance(this.#random, 600));
    switch (pick(this.#random, ['copy', 'crash', 'go back', 'go back', 'hand over', 'return', 'return'] as const)) {
      case 'copy':
        for (const sid of some) this.#copy(sid);
        return;
      case 'crash':
        for (const sid of some) ensemble.crash(sid);
        for (const sid of some) ensemble.start(sid);
        return;
      case 'go back':
        return this.#goBack(some);
      case 'hand over':
        return ensemble.server(ensemble.leader ?? 0)?.handOver(undefined);
      case 'return':
        for (const sid of some) this.#bringBack(sid);
    }
  }

  #copy(sid: Sid): void {
    this.#copies.push({ sid, disk: this.ensemble.disk(sid).remember(), note: this.#notes.get(sid) });
  }

  /** Starts these servers on copies. Each of the others goes on, crashes or freezes. */
  #goBack(sids: readonly Sid[]): void {
    const { ensemble } = this;
    for (const sid of ensemble.sids) {
      const fate = sids.includes(sid) ? 'crash' : pick(this.#random, ['none', 'crash', 'crash', 'freeze', 'freeze']);
      if (fate === 'crash') ensemble.crash(sid);
      else if (fate === 'freeze') ensemble.process(sid)?.pause();
    }
    for (const sid of sids) {
      const copies = this.#copies.filter((copy) => copy.sid === sid);
      const { disk, note } = pick(this.#random, copies);
      if (this.knobs.seed % SOUND_EVERY !== 0) {
        this.#hasGoneBack = true;
        disk.restore();
        this.#notes.set(sid, note);
        this.trace.note(sid, sid, () => 'gets an old copy of its store');
      }
      ensemble.start(sid);
    }
  }

  #bringBack(sid: Sid): void {
    this.ensemble.start(sid);
    this.ensemble.process(sid)?.resume();
  }

  /** Lets every leader propose for about this many ticks, while the servers renew their notes. */
  #write(ticks: number): void {
    for (let left = ticks; left > 0 && this.#goesOn; left -= 0.25) {
      for (const sid of this.ensemble.sids) {
        const server = this.ensemble.server(sid);
        if (server === undefined || this.ensemble.isPaused(sid)) continue;
        const { replica, applied } = server;
        const commit = replica.knownCommit;
        if (commit?.zxid === applied.zxid && chance(this.#random, 400)) this.#notes.set(sid, { commit, txn: applied });
        if (!replica.isServingLeader) continue;
        for (let count = between(this.#random, 0, 2), last = this.#checker.lastOf(sid); count > 0; count--) {
          last = this.#lineage.add(replica.nextZxid, last);
          replica.propose(bytesOf(last));
        }
      }
      this.clock.advance(chance(this.#random, 100) ? 1 : this.knobs.tickTimeMs / 4);
    }
  }

  #createServer(context: ServerContext): Server {
    const { sid, storage } = context;
    const lineage = this.#lineage;
    let applied = NOTHING;
    const recover: Storage['recover'] = (done) =>
      storage.recover((image) => done(image instanceof Error ? image : { ...image, notedCommit: this.#notes.get(sid)?.commit }));
    const replica = new Replica({
      ...replicaOptionsOf(context),
      storage: { ...storage, recover },
      application: {
        deliver: (run) => (applied = lineage.endOf(undefined, [run])),
        snapshot: () => [bytesOf(applied)],
        restore: (pieces) => (applied = lineage.read(pieces.flatMap((piece) => [...piece]))),
        onStatus() {},
      },
      saveLostTxns: (_, done) => this.#save(context, done),
    });
    return {
      replica,
      get applied() {
        return applied;
      },
      get status() {
        return replica.status;
      },
      get lastZxid() {
        return applied.zxid;
      },
      start: () => replica.start(),
      stop: () => replica.stop(),
      handOver: (to) => void replica.handOver(to),
    };
  }

  /** Saves a backup, which takes time and may fail. A crash meanwhile leaves none. */
  #save({ sid, process }: ServerContext, done: (isSaved: boolean) => void): void {
    if (!this.#hasGoneBack) this.#fail('NoFalseLoss', `server ${sid} saves a backup, although no store has gone back`);
    const backup = this.#checker.lastOf(sid);
    process.setTimer(millis(this.#random, 0, 2 * this.knobs.tickTimeMs), () => {
      if (chance(this.#random, this.#failurePermille)) return done(false);
      const { backups } = this.#checker;
      backups.set(sid, [...(backups.get(sid) ?? []), backup]);
      this.saved++;
      done(true);
    });
  }

  #fail(property: string, message: string): void {
    if (!this.#checker.isMixed) this.verdict.fail(property, message);
  }
}
