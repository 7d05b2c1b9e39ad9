/**
 * Reads `/zookeeper/config` for a client that follows its ensemble
 * (docs/decisions/clients.md#following).
 *
 * A dynamic ensemble is watched. A static one is read once per connection and epoch, because it may
 * become dynamic. If the znode is unreadable or malformed, the client keeps the servers it has.
 */
import { type EnsembleConfig, ErrorCode, epochOf, OpCode, parseConfig, type ReplyMessage, type Zxid } from '@quorate/protocol/internal';
import { type Call, OwnCall } from '../calls/call.js';
import * as select from '../calls/results.js';

export interface ConfigWatchOptions {
  readonly path: string;
  /** Sends a call on the current connection. */
  readonly send: (call: Call) => void;
  /** Called with each configuration that was read from a dynamic ensemble. */
  readonly onConfig: (config: EnsembleConfig) => void;
}

export class ConfigWatch {
  readonly #options: ConfigWatchOptions;
  #isConnected = false;
  #isDynamic = false;
  /** The epoch of the last read on this connection; −1 if a read is due. */
  #epoch = -1;
  /** The unanswered read. Its reply includes any change whose event arrives in the meantime. */
  pending: Call | undefined;

  constructor(options: ConfigWatchOptions) {
    this.#options = options;
  }

  /**
   * Starts on a new connection. The first read waits for a reply, because a server that enforces
   * authentication ends a session whose first request comes before `addAuth`.
   */
  start(): void {
    this.#isConnected = true;
    this.#epoch = -1;
  }

  stop(): void {
    this.#isConnected = false;
    this.pending = undefined;
  }

  /** Notes the zxid of a reply, and reads the configuration if that is due. */
  onReply(zxid: Zxid): void {
    // A zxid with counter 0 counts toward the previous epoch. So the read waits for the first txn
    // of the new epoch, which may be the first configuration.
    const epoch = epochOf(Math.max(0, zxid - 1) as Zxid);
    if (epoch <= this.#epoch) return;
    this.#epoch = epoch;
    this.#read();
  }

  readonly #read = (): void => {
    if (!this.#isConnected || this.pending !== undefined) return;
    const watcher = this.#isDynamic ? this.#read : undefined;
    const request = { type: OpCode.getData, path: this.#options.path, watch: this.#isDynamic };
    this.pending = new OwnCall(request, (reply) => this.#onRead(reply), watcher);
    this.#options.send(this.pending);
  };

  #onRead(reply: ReplyMessage): void {
    this.pending = undefined;
    if (reply.err === ErrorCode.THROTTLED_OP) this.#epoch = -1;
    const config = configIn(reply);
    if (config === undefined || config.version === 0) return;
    if (!this.#isDynamic) {
      this.#isDynamic = true;
      this.#read();
    }
    this.#options.onConfig(config);
  }
}

function configIn({ response }: ReplyMessage): EnsembleConfig | undefined {
  if (response?.type !== OpCode.getData) return undefined;
  try {
    return parseConfig(select.data(response).data.toString());
  } catch {
    return undefined;
  }
}
