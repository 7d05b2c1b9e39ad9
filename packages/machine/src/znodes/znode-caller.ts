/** The promises around the core of a caller, and its change into a replica. */
import { type Client, untilAborted } from '@quorate/client/internal';
import { abortable, checkOptionNames, NO_OPTIONS, SUBMIT_OPTIONS, timeoutOf } from '../call-options.js';
import { ASK_OWN_REPLICA, CallerCore } from '../core/callers/caller-core.js';
import type { Query } from '../core/callers/questions.js';
import type { Machine } from '../core/definition.js';
import { isMachineError, MachineError, messageOf } from '../core/machine-error.js';
import { type Limits, limitsOf } from '../core/machine-options.js';
import type { PendingCall } from '../core/replica/call.js';
import { APPENDS_MAX, ENTRY_BYTES_MAX, ZnodeLayout } from '../core/znode-layout.js';
import type { MachineReplica } from '../machine-replica.js';
import type { SubmitOptions, WaitOptions } from '../replica-options.js';
import { type CallerHost, CallerSession } from './caller-session.js';
import { Clients, type CurrentClient } from './clients.js';
import { nameOf, type OpenMachineOptions } from './open-machine.js';

interface CallerParts<State, C> {
  readonly client: Client;
  /** The source of later clients; undefined if the caller ends with the first. */
  readonly next: CurrentClient | undefined;
  readonly path: string;
  readonly machine: Machine<State, C>;
  readonly options: OpenMachineOptions;
  /** Opens a replica of the machine. */
  openReplica(signal: AbortSignal): Promise<MachineReplica<State, C>>;
}

export class ZnodeCaller<State, C> {
  /** Resolves when calls can be made. If another process has a replica, that costs no write. */
  readonly served: Promise<void>;
  /** Resolves when a replica of its own has taken over. Rejects if the caller stops before. */
  readonly replaced: Promise<MachineReplica<State, C>>;
  readonly ended: Promise<MachineError | undefined>;
  readonly #parts: CallerParts<State, C>;
  readonly #name: string;
  readonly #limits: Limits;
  readonly #clients: Clients;
  readonly #core: CallerCore;
  /** Aborts when the core has stopped: with the failure, unless a replica has taken over. */
  readonly #stopping = new AbortController();
  /** True if the application itself has asked for a replica. */
  #needsState = false;
  #session: CallerSession | undefined;
  #opening: Promise<MachineReplica<State, C>> | undefined;
  #replica: MachineReplica<State, C> | undefined;

  constructor(parts: CallerParts<State, C>) {
    const { client, next, path, machine, options } = parts;
    const { signal } = this.#stopping;
    const name = nameOf(options.label ?? 'caller', client);
    const clients = new Clients(client, next);
    this.#parts = parts;
    this.#name = name;
    this.#clients = clients;
    this.#limits = limitsOf(options);
    const port = {
      name,
      entryBytesMax: ENTRY_BYTES_MAX,
      appendsMax: APPENDS_MAX,
      get obstacle() {
        return clients.obstacle;
      },
      append: (entry: Uint8Array, serial: number) => this.#session?.append(entry, serial),
      onNeedsReplica: () => this.#session?.stand(),
    };
    this.#core = new CallerCore({ machine, port, clock: client.clock, random: client.random, limits: this.#limits });
    const host: CallerHost = {
      core: this.#core,
      layout: new ZnodeLayout(path),
      acl: options.acl,
      name,
      head: undefined,
      onServed() {},
      standIn: () => this.#standIn(),
      onFailure: this.#fail,
    };
    this.replaced = untilAborted(signal).then(() => this.#replica ?? Promise.reject(signal.reason));
    this.served = new Promise((resolve, reject) => {
      host.onServed = resolve;
      this.replaced.then(() => resolve(), reject);
    });
    this.served.catch(() => {});
    const serve = (current: Client, ending: AbortSignal): Promise<void> => (this.#session = new CallerSession(current, ending, host)).run();
    this.ended = this.#end(clients.serveEach(signal, serve).catch(this.#fail));
  }

  get isReplica(): boolean {
    return this.#replica !== undefined;
  }

  /** The version that is known to have begun; 0 if none is. */
  get version(): number {
    return this.#replica?.status.version ?? this.#core.version;
  }

  submit(name: string, args?: unknown, options: SubmitOptions = NO_OPTIONS): Promise<unknown> {
    if (this.#replica !== undefined) return (this.#replica as unknown as Pick<this, 'submit'>).submit(name, args, options);
    return this.#call(options, (call) => {
      checkOptionNames('submit', options, SUBMIT_OPTIONS);
      const encoded = this.#core.encode({ name, args, id: options.id }, options.shrinks === true);
      this.#core.submit(abortable({ ...call, ...encoded, isSent: false }, options.signal));
    });
  }

  /** Resolves with the result of a query, or with `ASK_OWN_REPLICA`. It has no timeout. */
  async ask(query: Query, signal: AbortSignal | undefined): Promise<unknown> {
    return this.isReplica ? ASK_OWN_REPLICA : this.#call({ signal }, (call) => this.#core.ask(query, abortable(call, signal)));
  }

  /** Resolves when a replica has answered. Call it once at most, before any other call. */
  async greet(signal: AbortSignal | undefined): Promise<void> {
    if (!this.isReplica) await this.#call({ signal }, (call) => this.#core.greet(abortable(call, signal)));
  }

  /** Opens a replica, which takes over the calls in their order. */
  becomeReplica(): void {
    this.#needsState = true;
    this.#load().catch(this.#fail);
  }

  async close(): Promise<void> {
    this.#fail(closedError());
    await this.#replica?.close();
    await this.ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #standIn(): Promise<void> {
    const { hasReplicas } = this.#core;
    try {
      await this.#load();
    } catch (error) {
      // The replicas are only silent, and may answer later.
      if (!hasReplicas || this.#needsState || this.#stopping.signal.aborted) return this.#fail(error);
      this.#opening = undefined;
      this.#core.forgoReplica();
    }
  }

  async #load(): Promise<void> {
    const { signal } = this.#stopping;
    if (this.#opening !== undefined || signal.aborted) return;
    this.#core.expectReplica();
    this.#opening = this.#parts.openReplica(signal);
    const replica = await this.#opening;
    signal.throwIfAborted();
    void replica.ended.then((failure) => this.#fail(failure ?? closedError()));
    this.#core.drain((waiting) => {
      this.#replica = replica;
      replica.takeOver(waiting);
      this.#stopping.abort();
    });
  }

  #call(options: WaitOptions, begin: (call: PendingCall) => void): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#stopping.signal.throwIfAborted();
      const deadlineMs = this.#parts.client.clock.now() + timeoutOf(options, this.#limits.timeoutMs);
      begin({ resolve, reject, deadlineMs, isSettled: false });
    });
  }

  readonly #fail = (cause: unknown): void => {
    if (this.#stopping.signal.aborted) return;
    const fact = `caller ${this.#name} of the machine at ${this.#parts.path} has stopped`;
    const error = isMachineError(cause) ? cause : new MachineError('FAILED', `${fact}: ${messageOf(cause)}`, { cause });
    this.#core.stop(error);
    this.#stopping.abort(error);
  };

  /** @param running resolves when the znodes of this caller have been removed. */
  async #end(running: Promise<void>): Promise<MachineError | undefined> {
    try {
      return await (await this.replaced).ended;
    } catch (error) {
      await this.#opening?.then((replica) => replica.close()).catch(() => {});
      return isMachineError(error, 'CLOSED') ? undefined : (error as MachineError);
    } finally {
      await this.#clients.briefly(running);
    }
  }
}

function closedError(): MachineError {
  return new MachineError('CLOSED', 'the caller was closed');
}
