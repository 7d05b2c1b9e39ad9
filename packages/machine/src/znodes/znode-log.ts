/** An ordered log in znodes, for one replica, over one session after another. */
import { type Client, type ClientLogger, endsWithin, forwardAbort, isFinal, nextClient, onEnd } from '@quorate/client/internal';
import { platformWarning } from '@quorate/ports/internal';
import { type Acl, ZooKeeperError } from '@quorate/protocol';
import type { Machine } from '../core/definition.js';
import { type MachineError, messageOf } from '../core/machine-error.js';
import type { LogHandler } from '../core/ordered-log.js';
import { ZnodeLayout } from '../core/znode-layout.js';
import type { Labels } from '../operating/shared-metric.js';
import { SnapshotMeter } from '../operating/snapshot-meter.js';
import type { ClosableLog } from '../replica-options.js';
import { LogReader } from './log-reader.js';
import { type Lasting, LogSession } from './log-session.js';
import { onceOn } from './requests.js';

/**
 * Returns the client that the application uses now. It is called again after that client has ended.
 * The application closes its clients.
 *
 * @param options its signal aborts when the client is no longer needed.
 */
export type CurrentClient = (options: { readonly signal: AbortSignal }) => Client | Promise<Client>;

/** The pause before the application is asked again for a client, in milliseconds. */
const ASK_AGAIN_MS = 100;

/** The longest time that each step of closing waits for the servers, in milliseconds. */
const CLOSE_MS_MAX = 1_000;

/** The same for the step that frees the log. */
const TIDYING_MS_MAX = 3_000;

interface ZnodeLogOptions {
  readonly client: Client;
  /** The source of later clients; undefined if the log ends with the first. */
  readonly next: CurrentClient | undefined;
  readonly path: string;
  readonly acl: readonly Acl[] | undefined;
  readonly replica: string;
  readonly segmentBytes: number;
  readonly machine: Machine;
  readonly logger: Pick<ClientLogger, 'error'> | undefined;
  /** The file of the backup with which a new machine begins. */
  readonly restore: string | undefined;
}

export class ZnodeLog implements ClosableLog {
  readonly replica: string;
  /** Servers take requests of up to 1 MiB, unless `jute.maxbuffer` says otherwise. */
  readonly entryBytesMax = 1_000_000;
  readonly appendsMax = 2;
  readonly snapshots = new SnapshotMeter();
  /** True once the application has the replica. */
  isOpen = false;
  readonly #options: ZnodeLogOptions;
  readonly #closing = new AbortController();
  #client: Client;
  #lasting: Lasting | undefined;
  /** Undefined between two sessions. */
  #session: LogSession | undefined;
  /** The reason why the application has given no client. */
  #refusal: unknown;
  #running: Promise<void> | undefined;

  constructor(options: ZnodeLogOptions) {
    this.#options = options;
    this.#client = options.client;
    this.replica = options.replica;
  }

  get labels(): Labels {
    return { path: this.#options.path };
  }

  get replicas(): readonly string[] {
    return this.#lasting?.replicas ?? [];
  }

  get obstacle(): string | undefined {
    if (this.#session !== undefined) return this.#session.obstacle;
    return `its session has ended, and there is no new one${this.#refusal === undefined ? '' : `: ${messageOf(this.#refusal)}`}`;
  }

  start(handler: LogHandler): void {
    const { machine, restore } = this.#options;
    const reader = new LogReader(handler);
    this.#lasting = { handler, reader, machine, restore, snapshots: this.snapshots, replicas: [], attempts: 0, begunVersion: 0 };
    this.#running = this.#run(this.#lasting).catch((error) => handler.onFailure(error));
  }

  append(entry: Uint8Array): void {
    this.#session?.append(entry);
  }

  sync(tag: number): void {
    this.#session?.sync(tag);
  }

  onLagging(): void {
    this.#session?.onLagging();
  }

  onUpgraded(): void {
    const lasting = this.#lasting as Lasting;
    lasting.begunVersion = lasting.handler.version;
    this.#session?.onUpgraded();
  }

  /**
   * Waits for the first snapshot of a new version, and briefly for any other. Otherwise a log that
   * only short programs use would never be trimmed.
   */
  beforeClose(): Promise<void> | undefined {
    const stored = this.#session?.beforeClose();
    const { owesSnapshot, owesTidying } = this.#session?.compactor ?? {};
    return stored === undefined || owesSnapshot ? stored : this.#briefly(stored, owesTidying ? TIDYING_MS_MAX : CLOSE_MS_MAX);
  }

  /** Stops reading. If no server answers, this replica's znode is removed in the background. */
  async close(failure: MachineError | undefined): Promise<void> {
    this.#closing.abort();
    if (failure !== undefined && this.#client.state !== 'CLOSED') this.#report(failure);
    await this.#briefly(this.#running);
  }

  #report(failure: MachineError): void {
    const { path, logger } = this.#options;
    if (logger !== undefined) logger.error({ err: failure, path }, failure.message);
    // A failure to open is thrown to the caller.
    else if (this.isOpen) platformWarning(failure.message);
  }

  async #run(lasting: Lasting): Promise<void> {
    const { next } = this.#options;
    for (;;) {
      await this.#serve(this.#client, lasting);
      this.#closing.signal.throwIfAborted();
      if (next === undefined) throw endOf(this.#client);
      this.#client = await this.#nextClient(next);
    }
  }

  async #serve(client: Client, lasting: Lasting): Promise<void> {
    const { path, acl, replica, segmentBytes } = this.#options;
    const ending = new AbortController();
    const stops = [onEnd(client, () => ending.abort()), forwardAbort(ending, this.#closing.signal)];
    this.#session = new LogSession(
      { client, layout: new ZnodeLayout(path), acl, replica, segmentBytes, signal: ending.signal, once: onceOn(client) },
      lasting,
    );
    await this.#session.run();
    this.#session = this.#refusal = undefined;
    for (const stop of stops) stop();
  }

  #nextClient(next: CurrentClient): Promise<Client> {
    const { signal } = this.#closing;
    const ask = async (): Promise<Client | undefined> => {
      const client = await next({ signal });
      return isFinal(client.state) ? undefined : client;
    };
    return nextClient(ask, { clock: this.#client.clock, pauseMs: ASK_AGAIN_MS, signal, onUnreachable: (error) => (this.#refusal = error) });
  }

  /** Waits for a task while a server is connected, and for `msMax` at most. */
  async #briefly(task: Promise<void> | undefined, msMax = CLOSE_MS_MAX): Promise<void> {
    if (task !== undefined && this.#client.state === 'CONNECTED') await endsWithin(this.#client.clock, msMax, task);
  }
}

function endOf({ state, disconnectReason: cause }: Client): ZooKeeperError {
  const advice = 'open the machine again over a new client, or give openMachine a function that returns the current client';
  return new ZooKeeperError(state === 'AUTH_FAILED' ? state : 'SESSION_EXPIRED', `its client is ${state}: ${advice}`, { cause });
}
