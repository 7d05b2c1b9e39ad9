/** Replicas of a list of texts in virtual time, written as a user of Zab alone writes them. */
import { VirtualClock } from '@quorate/ports';
import {
  type Application,
  type Config,
  MemoryNetwork,
  MemoryStorage,
  type Reconfiguration,
  Replica,
  type ReplicaOptions,
  type Run,
  type Sid,
  type Snapshot,
} from '@quorate/zab';
import { flushingSlowly } from './flushing-slowly.js';

export const encode = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value));
export const decode = (pieces: readonly Uint8Array[]) => JSON.parse(Buffer.concat(pieces).toString());

export class Texts implements Application, Reconfiguration {
  replica!: Replica;
  state: { texts: string[]; config?: Config } = { texts: [] };

  deliver({ zxid, payloads }: Run): void {
    for (const [i, payload] of payloads.entries()) {
      const { text, voters } = decode([payload]);
      if (text !== undefined) this.state.texts.push(text);
      if (voters !== undefined) this.state.config = { version: zxid + i, voters };
    }
  }

  snapshot(): Iterable<Uint8Array> {
    return [encode(this.state)];
  }

  restore(pieces: readonly Uint8Array[]): void {
    this.state = decode(pieces);
  }

  onStatus(): void {}

  onRequest(_from: Sid, payload: Uint8Array): void {
    this.replica.propose(payload);
  }

  inTxn(payload: Uint8Array): Config | undefined {
    const { voters } = decode([payload]);
    return voters && { version: 0, voters };
  }

  inSnapshot({ pieces }: Snapshot): Config | undefined {
    return decode(pieces).config;
  }

  proposeNoOp(): void {
    this.replica.propose(encode({}));
  }
}

export interface TextsOptions {
  readonly voters?: readonly Sid[];
  /** Methods that replace or join those of `Texts`. */
  readonly methods?: object & ThisType<Texts>;
  /** Returns the options that differ from the usual ones. */
  readonly change?: (usual: ReplicaOptions) => object;
}

/** Servers whose stores take time to flush, and read a snapshot's pieces late. */
export class TextsEnsemble {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly stores = new Map<Sid, MemoryStorage>();
  readonly failures: string[] = [];
  readonly rejections: string[] = [];
  readonly #servers = new Map<Sid, Texts>();
  readonly #options: TextsOptions;
  readonly #voters: readonly Sid[];

  constructor(options: TextsOptions = {}) {
    this.#options = options;
    this.#voters = options.voters ?? [1, 2, 3];
    for (const sid of this.#voters) {
      this.stores.set(sid, new MemoryStorage({ clock: this.clock }).format({ ensembleId: 'texts' }));
      this.start(sid);
    }
    this.settle();
  }

  /** Starts or restarts a server. */
  start(sid: Sid, voters = this.#voters): void {
    const { clock } = this;
    this.#servers.get(sid)?.replica.stop();
    const store = this.stores.get(sid) ?? new MemoryStorage({ clock });
    const server = Object.assign(new Texts(), this.#options.methods);
    const usual: ReplicaOptions = {
      sid,
      clock,
      tickTimeMs: 100,
      config: { version: 0, voters },
      transport: this.network.transport(sid),
      storage: {
        ...flushingSlowly(store, clock, () => true),
        saveSnapshot: (...call) => void clock.setTimer(50, () => store.saveSnapshot(...call)),
      },
      application: server,
      reconfiguration: server,
      onFailure: ({ message }) => this.failures.push(message),
      onRejection: ({ reason }) => this.rejections.push(reason),
    };
    server.replica = new Replica({ ...usual, ...this.#options.change?.(usual) });
    this.stores.set(sid, store);
    this.#servers.set(sid, server);
    server.replica.start();
  }

  at(sid: Sid): Texts {
    return this.#servers.get(sid) as Texts;
  }

  get leader(): Replica {
    const leader = [...this.#servers.values()].find(({ replica }) => replica.isServingLeader);
    if (leader === undefined) throw new Error(`no server leads. Failures: ${this.failures.join('; ')}`);
    return leader.replica;
  }

  settle(): void {
    this.clock.advance(5_000);
  }

  commit(command: object): void {
    this.leader.propose(encode(command));
    this.settle();
  }

  /** Proposes texts at short intervals, and returns them. */
  write(count: number): string[] {
    const texts = Array.from({ length: count }, (_, i) => `text ${i}`);
    for (const text of texts) {
      this.leader.propose(encode({ text }));
      this.clock.advance(10);
    }
    this.settle();
    return texts;
  }
}
