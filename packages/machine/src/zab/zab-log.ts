/**
 * The ordered log of a machine on Zab alone. Every member sends its entries to the leader, which
 * adds the time and proposes them. An entry that is lost with a leader is repeated by the machine.
 */
import { type Clock, type Random, realClock, realRandom } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import { type Application, type Config, Replica, type Run, type Sid, type Status, type StoredImage } from '@quorate/zab';
import type { MachineError } from '../core/machine-error.js';
import type { LogHandler } from '../core/ordered-log.js';
import type { ClosableLog } from '../machine-replica.js';
import { MachineStorage } from './machine-storage.js';
import { MemberChanges } from './member-changes.js';
import type { MachineMemberOptions } from './member-options.js';
import { obstacleOf } from './obstacle.js';
import { configInTxn, configTxn, decodeSnapshot, decodeTxn, ENTRY_AT, encodeSnapshot, entryTxn, NO_OP_TXN } from './payloads.js';

const TICK_TIME_MS = 500;
const ENTRY_BYTES_MAX = 8 * 1024 * 1024;
/** The ticks for which a closing leader waits for its successor. */
const HAND_OVER_TICKS = 2;

export class ZabLog implements ClosableLog {
  readonly replica: string;
  readonly entryBytesMax: number;
  /** A few entries overlap the network with the disks. More would only make each one smaller. */
  readonly appendsMax = 4;
  replicas: readonly string[];
  /** Defined from `start` on. */
  zab!: Replica;
  changes!: MemberChanges;
  isRecovered = false;
  readonly #name: string;
  readonly #options: MachineMemberOptions;
  readonly clock: Clock;
  readonly #initial: Config;
  readonly #listeners = new Set<() => void>();
  #handler!: LogHandler;
  /** The last delivered configuration. */
  #config: Config | undefined;

  constructor(name: string, options: MachineMemberOptions) {
    const { sid, voters, transport, clock = realClock } = options;
    this.replica = String(sid);
    this.entryBytesMax = Math.min(ENTRY_BYTES_MAX, (transport.payloadBytesMax ?? Number.POSITIVE_INFINITY) - ENTRY_AT);
    this.#name = name;
    this.#options = options;
    this.clock = clock;
    this.#initial = { version: 0, voters: voters.toSorted((a, b) => a - b) };
    this.replicas = this.#initial.voters.map(String);
  }

  get obstacle(): string | undefined {
    return obstacleOf(this.zab, this.#options.host);
  }

  start(handler: LogHandler): void {
    const { sid, transport, storage, host, random = realRandom, autocreate = true } = this.#options;
    const { tickTimeMs = TICK_TIME_MS, initLimit = 10, syncLimit = 5, snapshotEvery } = this.#options;
    const onRecovered = (image: StoredImage): void => this.#onRecovered(image);
    this.#handler = handler;
    this.zab = new Replica({
      ...this.#options.zab,
      ...{ sid, transport, tickTimeMs, initLimit, syncLimit, clock: this.clock, config: this.#initial, copyBytes: false },
      ...(snapshotEvery !== undefined && { snapshotEvery }),
      storage: new MachineStorage(storage, { name: this.#name, mayFound: autocreate, handler, onRecovered }),
      founding: { id: foundingIdOf(random), fromNothing: autocreate },
      application: this.#application(),
      reconfiguration: {
        inTxn: configInTxn,
        inSnapshot: (snapshot) => decodeSnapshot(snapshot).config,
        proposeNoOp: () => void this.zab.propose(NO_OP_TXN),
      },
      onRejection: (rejection) => host?.onRejection?.(rejection),
      onFailure: (error) => {
        handler.onFailure(error);
        this.#notify();
      },
    });
    this.changes = new MemberChanges({
      replica: this.zab,
      clock: this.clock,
      config: () => this.#config,
      obstacle: () => this.obstacle,
      propose: (voters) => this.#proposeVoters(voters),
    });
    this.zab.start();
  }

  append(entry: Uint8Array): void {
    if (this.zab.isServingLeader) this.#propose(entry);
    else this.zab.request(entry);
  }

  sync(tag: number): void {
    this.zab.sync(tag);
  }

  /** Calls a listener after each change of Zab's status, until the returned function is called. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async close(failure: MachineError | undefined): Promise<void> {
    this.changes.stop();
    try {
      if (failure === undefined && this.zab.handOver()) await this.#handedOver();
      this.zab.stop();
    } finally {
      await this.#options.host?.release?.();
    }
  }

  /** Waits until a successor serves. If none does, the others hold an election. */
  #handedOver(): Promise<void> {
    const { tickTimeMs = TICK_TIME_MS } = this.#options;
    const { epoch } = this.zab.status;
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        unwatch();
        resolve();
      };
      const timer = this.clock.setTimer(HAND_OVER_TICKS * tickTimeMs, end);
      const unwatch = this.watch(() => {
        const { status } = this.zab;
        if (status.state === 'LOOKING' || (status.serving && status.epoch > epoch)) end();
      });
    });
  }

  #application(): Application {
    const handler = this.#handler;
    return {
      deliver: (run) => this.#deliver(run),
      snapshot: () => encodeSnapshot(this.#config, handler.snapshot()),
      restore: (pieces) => {
        const { config, machine } = decodeSnapshot({ pieces });
        handler.restore(machine);
        this.#setConfig(config);
      },
      onStatus: (status) => this.#onStatus(status),
      // A leader that pauses drops the entry. Its sender repeats it when the next epoch begins.
      onRequest: (_from, entry) => void (this.zab.isServingLeader && this.#propose(entry)),
      onRevalidate: (from, payload) => this.changes.onMessage(from, payload),
      onSynced: (tag) => handler.onSynced(tag),
    };
  }

  #deliver({ zxid, payloads }: Run): void {
    for (let at = 0; at < payloads.length; at++) {
      const txn = decodeTxn(payloads[at] as Uint8Array);
      if (txn.type === 'entry') this.#handler.deliver(txn.entry, txn.timeMs);
      else if (txn.type === 'config') this.#setConfig({ ...txn.config, version: (zxid + at) as Zxid });
    }
  }

  #setConfig(config: Config | undefined): void {
    this.#config = config;
    this.replicas = (config ?? this.#initial).voters.map(String);
    this.#handler.onReplicas();
    this.#notify();
  }

  #onStatus({ serving }: Status): void {
    // The members can change only after the log has recorded the first ones.
    if (this.zab.isServingLeader && this.#config === undefined && !this.zab.isChanging) this.#proposeVoters(this.#initial.voters);
    if (serving) this.#handler.onConnected();
    else this.#handler.onDisconnected();
    this.#notify();
  }

  /** Stops the only voter if it has no vote, because no other replica could ever restore that. */
  #onRecovered({ mark, damage }: StoredImage): void {
    const { config, pendingConfig, sid } = this.zab;
    const isAlone = pendingConfig === undefined && String(config.voters) === String(sid);
    if (isAlone && (mark === undefined || damage !== undefined)) {
      const fault = damage === undefined ? 'is empty or incomplete, and may not found the machine' : `is damaged: ${damage}`;
      this.#handler.onFailure(new Error(`it is the only voter, and its store ${fault}`));
    }
    this.isRecovered = true;
    this.#notify();
  }

  #propose(entry: Uint8Array): void {
    if (entry.length > 0 && entry.length <= this.entryBytesMax) this.zab.propose(entryTxn(entry, this.clock.wallNow()));
  }

  #proposeVoters(voters: readonly Sid[]): void {
    const addresses = new Map(
      voters.flatMap((sid) => {
        const address = this.#options.host?.addressOf?.(sid);
        return address === undefined ? [] : [[sid, address] as const];
      }),
    );
    this.zab.propose(configTxn({ version: 0, voters, addresses }));
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
    this.#options.host?.onStatus?.();
  }
}

/** Returns twelve hex digits. */
function foundingIdOf(random: Random): string {
  return [random.uint32(), random.uint32()].map((word) => (word >>> 8).toString(16).padStart(6, '0')).join('');
}
