/** The promises around the core of a caller. It opens and closes the replica for each role. */

import { type Client, untilAborted } from '@quorate/client/internal';
import { callPromise } from '@quorate/ports/internal';
import { abortable, checkOptionNames, NO_OPTIONS, SUBMIT_OPTIONS, timeoutOf } from '../call-options.js';
import { ASK_OWN_REPLICA, CallerCore, type CallerPort } from '../core/callers/caller-core.js';
import type { Query } from '../core/callers/questions.js';
import { isLoading, type Role } from '../core/callers/role.js';
import type { Machine } from '../core/definition.js';
import { isMachineError, MachineError, messageOf } from '../core/machine-error.js';
import { type Limits, limitsOf } from '../core/machine-options.js';
import type { PendingCall } from '../core/replica/call.js';
import { APPENDS_MAX, ENTRY_BYTES_MAX, ZnodeLayout } from '../core/znode-layout.js';
import type { MachineReplica } from '../machine-replica.js';
import type { SubmitOptions, WaitOptions } from '../replica-options.js';
import { type CallerHost, CallerSession } from './caller-session.js';
import { Clients, type CurrentClient } from './clients.js';
import { nameOf, type OpenMachineOptions, type ZnodeReplica } from './open-machine.js';

export type StandInFacts = Pick<CallerCore, 'knownBytes' | 'hasReplicas' | 'isWaiting'>;

/** The knowledge of what a process can hold. A caller that has it only stands in for a time. */
export interface StandInPolicy {
  /** Resolves with the size of the state; undefined if this process cannot hold that. */
  weigh(facts: StandInFacts): Promise<number | undefined>;
  /** Reserves the memory for a load that begins now. Returns false if it is no longer free. */
  reserve(facts: StandInFacts): boolean;
  /** Ends that reservation, because the load has ended in any way. */
  release(): void;
  /** Calls a listener if the state outgrows the stand-in that has just been opened. */
  watch(onOutgrown: () => void): void;
  /** Notes that the stand-in has stopped by itself, for lack of memory. */
  onTooLarge(): void;
}

interface CallerParts<State, C> {
  readonly client: Client;
  /** The source of later clients; undefined if the caller ends with the first. */
  readonly next: CurrentClient | undefined;
  readonly path: string;
  readonly machine: Machine<State, C>;
  readonly options: OpenMachineOptions;
  readonly policy?: StandInPolicy;
  /** False to wait for other replicas, however long they take. */
  readonly standsIn?: boolean;
  /** True to open a replica for good, without ever calling another. */
  readonly beginsAsReplica?: boolean;
  /** Opens a replica of the machine. */
  openReplica(signal: AbortSignal): Promise<ZnodeReplica<State, C>>;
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
  #session: CallerSession | undefined;
  /** The opening of the replica, and the closing of the one before. Neither rejects. */
  #loading: Promise<void> | undefined;
  #unloading: Promise<void> | undefined;
  #own: ZnodeReplica<State, C> | undefined;

  constructor(parts: CallerParts<State, C>) {
    const { client, next, path, machine, options, policy, standsIn = true, beginsAsReplica = false } = parts;
    const { signal } = this.#stopping;
    const name = nameOf(options.label ?? 'caller', client);
    const clients = new Clients(client, next);
    this.#parts = parts;
    this.#name = name;
    this.#clients = clients;
    this.#limits = limitsOf(options);
    const fullLog = () => (this.#own?.log.isFull === true ? this.#own.log : undefined);
    const port: CallerPort = {
      name,
      entryBytesMax: ENTRY_BYTES_MAX,
      appendsMax: APPENDS_MAX,
      get obstacle() {
        return clients.obstacle ?? fullLog()?.obstacle;
      },
      askForRoom: () => this.#own?.log.askForRoom() ?? true,
      append: (entry) => this.#session?.append(entry),
      onDue: () => this.#session?.stand(),
      onRole: () => this.#onRole(),
    };
    const { clock, random } = client;
    this.#core = new CallerCore({ machine, port, clock, random, limits: this.#limits, standsIn, stepsDown: policy !== undefined });
    const host: CallerHost = {
      core: this.#core,
      layout: new ZnodeLayout(path),
      acl: options.acl,
      name,
      head: undefined,
      onServed() {},
      weigh: () => this.#weigh(),
      changeRole: () => this.#changeRole(),
      onSent: (reply, generation) => this.#own?.log.readAhead(reply, generation),
      onFailure: this.#fail,
    };
    this.replaced = untilAborted(signal).then(() => this.#successor ?? Promise.reject(signal.reason));
    this.served = new Promise((resolve, reject) => {
      host.onServed = () => signal.aborted || resolve();
      this.replaced.then(() => resolve(), reject);
    });
    this.served.catch(() => {});
    const serve = (current: Client, ending: AbortSignal): Promise<void> => (this.#session = new CallerSession(current, ending, host)).run();
    this.ended = this.#end(beginsAsReplica ? undefined : clients.serveEach(signal, serve).catch(this.#fail));
    if (beginsAsReplica) this.becomeReplica();
  }

  get role(): Role {
    return this.#core.roles.role;
  }

  get isReplica(): boolean {
    return this.role === 'REPLICA';
  }

  /** The version that is known to have begun; 0 if none is. */
  get version(): number {
    return this.#own?.replica.status.version ?? this.#core.version;
  }

  submit(name: string, args?: unknown, options: SubmitOptions = NO_OPTIONS): Promise<unknown> {
    if (this.isReplica) return (this.#successor as unknown as Pick<this, 'submit'>).submit(name, args, options);
    return this.#call(options, (call) => {
      checkOptionNames('submit', options, SUBMIT_OPTIONS);
      const record = this.#core.encode({ name, args, id: options.id }, options.shrinks === true);
      this.#core.submit(abortable({ ...call, record, isSent: false }, options.signal));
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
    this.#core.roles.take('promote');
  }

  async close(): Promise<void> {
    this.#fail(closedError());
    await this.#successor?.close();
    await this.ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The replica, once it has taken over the calls. */
  get #successor(): MachineReplica<State, C> | undefined {
    return this.isReplica ? this.#own?.replica : undefined;
  }

  /** The policy holds only for the newest version, because only a replica can begin that. */
  get #policy(): StandInPolicy | undefined {
    return this.version === this.#parts.machine.version ? this.#parts.policy : undefined;
  }

  async #weigh(): Promise<void> {
    const core = this.#core;
    if (core.roles.due !== 'standIn' || this.#policy === undefined) return;
    const bytes = await this.#policy.weigh(core);
    if (bytes === undefined) core.roles.onTooSmall();
    else core.onSize(bytes);
  }

  async #changeRole(): Promise<void> {
    const { roles } = this.#core;
    const { due } = roles;
    if (due === undefined) return;
    if (due === 'standIn' && this.#policy?.reserve(this.#core) === false) roles.onTooSmall();
    else roles.take(due);
    await (this.#loading ?? this.#unloading);
  }

  #onRole(): void {
    if (isLoading(this.role)) this.#loading ??= this.#load();
    else if (this.role === 'CALLER') this.#unload();
    else if (this.role === 'REPLICA') {
      this.#own?.replica.takeOver(this.#core.outbox.takeWaiting());
      this.#stopping.abort();
    }
  }

  async #load(): Promise<void> {
    const { signal } = this.#stopping;
    try {
      await this.#unloading;
      this.#own = await this.#parts.openReplica(signal);
      if (!signal.aborted) this.#onLoaded(this.#own);
    } catch (error) {
      if (!this.#yieldsMemory(error) && !this.#core.roles.onLoadFailed()) this.#fail(error);
    } finally {
      this.#parts.policy?.release();
    }
  }

  #onLoaded({ replica, log }: ZnodeReplica<State, C>): void {
    const { roles } = this.#core;
    this.#core.version = Math.max(this.#core.version, replica.status.version);
    log.ownCaller = { name: this.#name, onAnswer: (answer) => this.#core.onAnswer(answer), onRoom: () => this.#core.onRoom() };
    void replica.ended.then((failure) => {
      if (replica === this.#own?.replica && !this.#yieldsMemory(failure)) this.#fail(failure ?? closedError());
    });
    roles.onLoaded(log.replica);
    if (this.role === 'STAND_IN') this.#policy?.watch(() => replica === this.#own?.replica && roles.onTooSmall());
  }

  #unload(): void {
    this.#unloading = this.#own?.replica.close() ?? this.#unloading;
    this.#loading = this.#own = undefined;
  }

  /** Steps down if a stand-in has failed for lack of memory. Returns false for other failures. */
  #yieldsMemory(failure: unknown): boolean {
    const policy = this.#policy;
    if (policy === undefined || !isMachineError(failure, 'STATE_TOO_LARGE')) return false;
    policy.onTooLarge();
    return this.#core.roles.onTooSmall();
  }

  #call(options: WaitOptions, begin: (call: PendingCall) => void): Promise<unknown> {
    return callPromise((resolve, reject) => {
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
  async #end(running: Promise<void> | undefined): Promise<MachineError | undefined> {
    try {
      return await (await this.replaced).ended;
    } catch (error) {
      await this.#loading;
      this.#unload();
      await this.#unloading;
      return isMachineError(error, 'CLOSED') ? undefined : (error as MachineError);
    } finally {
      await this.#clients.briefly(running);
    }
  }
}

function closedError(): MachineError {
  return new MachineError('CLOSED', 'the caller was closed');
}
