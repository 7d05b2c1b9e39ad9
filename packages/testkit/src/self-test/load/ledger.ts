/** A minimal replicated state machine: a count of txns and an order-sensitive digest of them. */

import {
  assert,
  concatBytes,
  decodeUtf8,
  ErrorCode,
  encodeUtf8,
  formatConfig,
  JuteReader,
  JuteWriter,
  parseConfig,
  type Zxid,
} from '@quorate/protocol/internal';
import { type Application, type Config, lastZxidOf, Replica, type Run, type Sid, type Status } from '@quorate/zab/internal';
import { replicaOptionsOf, type ServerContext, type SimServer } from '../../world/sim-ensemble.js';

/** The size of an ordinary txn. A longer one is the text of a configuration. */
const TXN_BYTES = 4;
/** The size of the state. The text of the last configuration follows, if there is one. */
const STATE_BYTES = 16;

/** Returns the configuration that a ledger's txn sets, if any. */
export function configInLedgerTxn(payload: Uint8Array): Config | undefined {
  return payload.length > TXN_BYTES ? parseConfig(decodeUtf8(payload)) : undefined;
}

/** A server that runs only Zab and the ledger. */
export class LedgerServer implements SimServer, Application {
  readonly replica: Replica;
  readonly onSynced: (tag: number) => void;
  readonly #onConfig: () => void;
  #configText: Uint8Array = new Uint8Array();
  #count = 0;
  #digest = 0;
  #last = 0 as Zxid;
  /** The last txn that this server has proposed since it became the leader. */
  #lastProposed = 0 as Zxid;

  constructor(context: ServerContext, onSynced: (tag: number) => void) {
    this.onSynced = onSynced;
    this.#onConfig = context.onConfig;
    this.replica = new Replica({
      ...replicaOptionsOf(context),
      application: this,
      // The load recognises its payloads by their identity.
      copyBytes: false,
      reconfiguration: {
        inTxn: configInLedgerTxn,
        inSnapshot: ({ pieces }) => configInLedgerTxn(concatBytes(pieces).subarray(STATE_BYTES)),
        proposeNoOp: () => this.propose(new Uint8Array(TXN_BYTES)),
      },
    });
  }

  get status(): Status {
    return this.replica.status;
  }

  get members(): readonly Sid[] {
    return this.replica.members;
  }

  get lastZxid(): Zxid {
    return this.#last;
  }

  get reconfigurer(): this {
    return this;
  }

  get config(): Config {
    return this.replica.config;
  }

  /** Proposes a configuration as `Server` does. The first call only records the initial one. */
  reconfigure(config: Config): number {
    const { replica } = this;
    if (!replica.isServingLeader || replica.isChanging) return ErrorCode.RECONFIG_IN_PROGRESS;
    const isRecorded = this.#configText.length > 0;
    if (isRecorded && !replica.isQuorumReady(config)) return ErrorCode.NEW_CONFIG_NO_QUORUM;
    this.propose(encodeUtf8(formatConfig({ ...(isRecorded ? config : replica.config), version: replica.nextZxid })));
    return isRecorded ? ErrorCode.OK : ErrorCode.RECONFIG_IN_PROGRESS;
  }

  start(): void {
    this.replica.start();
  }

  stop(): void {
    this.replica.stop();
  }

  state(): Uint8Array {
    const writer = new JuteWriter(STATE_BYTES);
    writer.int(this.#count);
    writer.int(this.#digest);
    writer.zxid(this.#last);
    return concatBytes([writer.finish(), this.#configText]);
  }

  deliver(run: Run): void {
    for (const payload of run.payloads) {
      this.#count++;
      for (let i = 0; i < payload.length; i++) this.#digest = Math.imul(this.#digest ^ (payload[i] as number), 0x01000193);
    }
    this.#last = lastZxidOf(run);
    const configText = run.payloads.findLast(({ length }) => length > TXN_BYTES);
    if (configText === undefined) return;
    this.#configText = configText;
    this.#onConfig();
  }

  /** Returns the state in three pieces, to exercise multi-piece snapshots. */
  snapshot(): Uint8Array[] {
    const bytes = this.state();
    return [bytes.subarray(0, 4), bytes.subarray(4, 8), bytes.subarray(8)];
  }

  restore(pieces: readonly Uint8Array[]): void {
    const bytes = concatBytes(pieces);
    const reader = new JuteReader(bytes);
    this.#count = reader.int();
    this.#digest = reader.int();
    this.#last = reader.zxid();
    this.#configText = bytes.subarray(STATE_BYTES);
  }

  handOver(to: Sid | undefined): void {
    this.replica.handOver(to);
  }

  propose(payload: Uint8Array): void {
    this.#lastProposed = this.replica.propose(payload);
  }

  /** Asserts that a leader loses no proposal when it moves on to its next epoch. */
  onStatus({ state, serving }: Status): void {
    if (state !== 'LEADING') this.#lastProposed = 0 as Zxid;
    else if (serving) assert(this.#last >= this.#lastProposed, 'a leader delivers all its proposals before it serves in its next epoch');
  }

  onRequest(_from: Sid, payload: Uint8Array): void {
    this.propose(payload);
  }
}
