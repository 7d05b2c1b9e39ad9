/** The load of a pod: it creates one znode after another at its local server, with a sync. */
import type { Clock } from '@quorate/ports';
import { CreateMode, ErrorCode, NO_ZXID, OPEN_ACL_UNSAFE, OpCode, type ServerMessage } from '@quorate/protocol';
import type { ClientPort, Server } from '@quorate/server';
import { spansIn, tokenOf } from '@quorate/server/internal';

const WRITE_EVERY_MS = 400;
const SESSION_TIMEOUT_MS = 10_000;

export interface Write {
  readonly path: string;
  /** The fencing token that a lock would have if this write had taken it. */
  readonly token: number;
  /** The greatest token that the service had handed out when this write began. */
  readonly fence: number;
}

interface WriterOptions {
  readonly name: string;
  readonly clock: Clock;
  server(): Server | undefined;
  fence(): number;
  onAcknowledged(write: Write): void;
}

export class Writer {
  readonly #options: WriterOptions;
  #port: ClientPort | undefined;
  /** The number of writes whose sync was answered too. */
  synced = 0;
  #count = 0;
  #fence = 0;
  /** True if the session is open, and no write is in flight. */
  #isFree = false;

  constructor(options: WriterOptions) {
    this.#options = options;
    this.#act();
  }

  get #path(): string {
    return `/${this.#options.name}-${this.#count}`;
  }

  #act(): void {
    this.#options.clock.setTimer(WRITE_EVERY_MS, () => this.#act());
    if (this.#port === undefined) return this.#connect();
    if (!this.#isFree) return;
    this.#isFree = false;
    this.#fence = this.#options.fence();
    const xid = 2 * ++this.#count;
    const request = { type: OpCode.create, path: this.#path, data: null, acl: OPEN_ACL_UNSAFE, flags: CreateMode.PERSISTENT } as const;
    this.#port.receive({ kind: 'request', xid, request });
    this.#port?.receive({ kind: 'request', xid: xid + 1, request: { type: OpCode.sync, path: '/' } });
  }

  #connect(): void {
    const server = this.#options.server();
    if (server?.status.serving !== true) return;
    const close = (): void => {
      this.#port = undefined;
      this.#isFree = false;
    };
    this.#port = server.accept({ send: (message) => this.#onMessage(message, server), close });
    const session = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: SESSION_TIMEOUT_MS };
    this.#port.receive({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...session });
  }

  #onMessage(message: ServerMessage, server: Server): void {
    const isWrite = message.kind === 'reply' && message.xid === 2 * this.#count;
    this.#isFree = !isWrite;
    if (message.kind !== 'reply' || message.err !== ErrorCode.OK) return;
    if (!isWrite) this.synced++;
    else this.#options.onAcknowledged({ path: this.#path, token: tokenOf(spansIn(server.tree), message.zxid), fence: this.#fence });
  }
}
