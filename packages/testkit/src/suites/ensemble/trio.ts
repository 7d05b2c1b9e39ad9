/**
 * Three servers of Zab, with the default times, on the part under test.
 *
 * The servers have a clock of their own, which skips the time in which the part is idle. So a test
 * takes as long as the part needs, and has no short timeout that a busy computer could exceed.
 */
import { VirtualClock } from '@quorate/ports';
import { formatZxid } from '@quorate/protocol';
import { MemoryNetwork, MemoryStorage, Replica, type Sid, type Storage, type Transport } from '@quorate/zab';
import { getOrAdd } from '../../get-or-add.js';
import { magnitude } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';
import type { Trial } from '../trial.js';
import { Agreement } from './agreement.js';

/** The part under test. A port that it does not supply is one in memory. */
export interface TestedPart {
  transport?(sid: Sid): Promise<Transport>;
  storage?(sid: Sid): Promise<Storage | undefined>;
  /** Names something that the part has yet to do; undefined if it is idle. */
  pending(): string | undefined;
  /** True if that may be lost. The servers' time then passes meanwhile, so that they retry. */
  readonly mayLose: boolean;
  /** Describes lost messages that may explain why the servers make no progress. */
  losses?(): string[];
}

export const VOTERS: readonly Sid[] = [1, 2, 3];
export const SNAPSHOT_EVERY = 24;
/** The servers' time that one wait may skip. After that, their traffic is no sign of progress. */
const SKIPPED_MS_MAX = 60_000;
const PAYLOAD_BYTES_MAX = 256;

export class Trio {
  readonly #clock = new VirtualClock();
  readonly #network = new MemoryNetwork({ clock: this.#clock });
  readonly #stores = new Map<Sid, Storage>();
  readonly #running = new Map<Sid, Replica>();
  readonly #trial: Trial;
  readonly #part: TestedPart;
  readonly #agreement: Agreement;
  #statusChanges = 0;
  #payloadBytesMax = Infinity;

  constructor(trial: Trial, createPart: (clock: VirtualClock) => TestedPart) {
    this.#trial = trial;
    this.#part = createPart(this.#clock);
    this.#agreement = new Agreement(trial);
    trial.onCleanUp(() => this.#stopNow(VOTERS));
  }

  /** The leader, if every running server serves and votes under it. */
  get #leader(): Replica | undefined {
    const all = [...this.#running.values()];
    const leader = all.find(({ isServingLeader }) => isServingLeader);
    return all.every(({ status }) => status.serving && status.votes && status.epoch === leader?.status.epoch) ? leader : undefined;
  }

  /** Starts servers, and waits until all that run have a leader and its history. */
  async start(...sids: readonly Sid[]): Promise<void> {
    for (const sid of sids) await this.#startOne(sid);
    await this.write(0);
  }

  /** Stops servers as a crash does. */
  async stop(...sids: readonly Sid[]): Promise<void> {
    await this.#finishCalls();
    this.#stopNow(sids);
    await this.#trial.settle();
  }

  /** Stops all servers, at a moment when only the leader has its newest txn. */
  async stopWithLoneTxn(leader: Sid): Promise<void> {
    await this.#finishCalls();
    this.propose();
    this.#stopNow(VOTERS.filter((sid) => sid !== leader));
    this.#clock.advance(0);
    await this.stop(leader);
  }

  /** Lets the leader propose a txn in its next turn. The txn may be lost. */
  propose(): void {
    this.#leader?.propose(this.#payload());
  }

  /** Runs the tasks of the servers that are due within this time. */
  advance(ms: number): void {
    this.#clock.advance(ms);
  }

  /** Writes through all running servers in turn, and waits until each has delivered everything. */
  async write(count: number, bytes?: number): Promise<void> {
    const agreement = this.#agreement;
    const target = agreement.length + count;
    const all = [...this.#running.values()];
    const submit = (): void => {
      for (let i = agreement.length; i < target; i++) all[i % all.length]?.request(this.#payload(bytes));
    };
    const isDone = (): boolean => agreement.length >= target && all.every(({ lastDelivered }) => lastDelivered >= agreement.lastZxid);
    await this.#withLeader(submit, isDone, 'every server to deliver the writes');
  }

  handOver(to: Sid): Promise<void> {
    const isDone = (): boolean => this.#leader?.sid === to;
    return this.#withLeader((leader) => isDone() || leader.handOver(to), isDone, `a hand-over to server ${to}`);
  }

  /** Waits until the part has nothing left to do. */
  untilIdle(): Promise<void> {
    return this.#until(
      () => this.#part.pending() === undefined,
      () => 'a moment without traffic',
    );
  }

  /** Waits for a store's pending calls. Other clauses test a close while calls are pending. */
  async #finishCalls(): Promise<void> {
    if (!this.#part.mayLose) await this.untilIdle();
  }

  /** Acts once under each leader, or until `act` no longer returns false, and awaits a result. */
  #withLeader(act: (leader: Replica) => unknown, isDone: () => boolean, awaited: string): Promise<void> {
    let actedAt: number | undefined;
    const holds = (): boolean => {
      const leader = this.#leader;
      if (leader === undefined) return false;
      if (actedAt !== this.#statusChanges && act(leader) !== false) actedAt = this.#statusChanges;
      return isDone();
    };
    return this.#until(holds, () => (this.#leader === undefined ? 'a leader that all servers follow' : awaited));
  }

  #until(holds: () => boolean, awaited: () => string): Promise<void> {
    const [clock, part] = [this.#clock, this.#part];
    const skipEndMs = clock.now() + SKIPPED_MS_MAX;
    const maySkip = (): boolean => clock.now() < skipEndMs;
    const poll = (elapsedMs: number): boolean => {
      clock.advance(0);
      if (holds()) return true;
      const isIdle = part.pending() === undefined;
      if (isIdle && maySkip()) clock.step();
      clock.advance(isIdle || part.mayLose ? elapsedMs : 0);
      return false;
    };
    return this.#trial.drive(poll, () => ({ detail: this.#explain(awaited()) }), maySkip);
  }

  #explain(awaited: string): string {
    const pending = this.#part.pending();
    const states = VOTERS.map((sid) => {
      const replica = this.#running.get(sid);
      return `server ${sid} is ${replica === undefined ? 'down' : `${replica.status.state} at ${formatZxid(replica.lastDelivered)}`}`;
    });
    return `timed out waiting for ${awaited}${pending === undefined ? '' : `, and for ${pending}`}; ${[...(this.#part.losses?.() ?? []), ...states].join('; ')}`;
  }

  async #startOne(sid: Sid): Promise<void> {
    const clock = this.#clock;
    const transport = (await this.#part.transport?.(sid)) ?? this.#network.transport(sid);
    const storage = (await this.#part.storage?.(sid)) ?? getOrAdd(this.#stores, sid, () => new MemoryStorage({ clock }));
    const replica: Replica = new Replica({
      sid,
      config: { version: 0, voters: VOTERS },
      founding: { id: String(this.#trial.random.uint32()) },
      transport,
      storage,
      clock,
      snapshotEvery: SNAPSHOT_EVERY,
      limits: { committedLogTxns: SNAPSHOT_EVERY / 4 },
      application: {
        ...this.#agreement.stateOf(sid),
        onStatus: () => this.#statusChanges++,
        onRequest: (_, payload) => replica.propose(payload),
      },
      onFailure: (cause) => this.#trial.report(() => ({ detail: `server ${sid} stopped with ${String(cause)}`, cause })),
    });
    this.#payloadBytesMax = transport.payloadBytesMax ?? Infinity;
    this.#running.set(sid, replica);
    replica.start();
  }

  #stopNow(sids: readonly Sid[]): void {
    for (const sid of sids) {
      this.#running.get(sid)?.stop();
      this.#running.delete(sid);
    }
  }

  #payload(bytes = magnitude(this.#trial.random, PAYLOAD_BYTES_MAX)): Uint8Array {
    return randomBytes(this.#trial.random, Math.min(bytes, this.#payloadBytesMax));
  }
}
