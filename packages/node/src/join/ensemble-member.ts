/** Runs the steps of an instance on a timer, from its start to its graceful stop. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type CallOptions, Client, CONNECT_TIMEOUT_MS, isFinal } from '@quorate/client';
import { realClock } from '@quorate/ports';
import { membersOf } from '@quorate/protocol';
import type { Sid } from '@quorate/server';
import { inProcessConnector } from 'quorate';
import { silent } from '../monitoring/server-log.js';
import { WAITING_REPEAT_MS } from '../monitoring/waiting-text.js';
import type { RunningServer } from '../start-server.js';
import type { Phase } from './identity.js';
import type { Instance } from './instance.js';
import type { JoinSettings, MemberClientOptions } from './join-options.js';
import { idOf } from './roster.js';
import { onSigterm } from './sigterm.js';

const STEPS_PER_TICK = 5;

/**
 * The number of steps between two rounds of probes, per instance of the service. So an
 * instance sends probes at about the same rate, however large the service is.
 */
const STEPS_PER_PROBE = { waiting: 3, idle: 20 };

/** The longest wait for the first probes. They reveal a removal, or a copied directory. */
const FIRST_PROBES_MS_MAX = 2_000;

/** The wait after which an instance without a logger emits a process warning. */
const WARNING_AFTER_MS = 10_000;

/** One member of the ensemble. */
export interface MemberInfo {
  readonly sid: Sid;
  /** Its last known `listen` address; undefined if this instance has never been in contact. */
  readonly address: string | undefined;
  readonly votes: boolean;
}

/** This instance's part in the ensemble. */
export class EnsembleMember {
  /** Resolves when the member stops: with undefined after `close`, or with the fatal error. */
  readonly ended: Promise<Error | undefined>;
  readonly #instance: Instance;
  readonly #settings: JoinSettings;
  readonly #clients = new Set<Client>();
  readonly #stopped = new AbortController();
  #closed: Promise<void> | undefined;
  /** The number of calls that are waiting for other instances. */
  #waiters = 0;
  #stepsSinceRefresh = 0;
  /** The reason for having no server, and when to log it next. */
  #waiting: { readonly reason: string | undefined; readonly logAtMs: number } = { reason: undefined, logAtMs: 0 };

  /** Made by `joinEnsemble`. */
  constructor(instance: Instance, settings: JoinSettings) {
    this.#instance = instance;
    this.#settings = settings;
    this.ended = this.#run().finally(settings.handleSigterm ? onSigterm(this) : undefined);
  }

  /** The local server; undefined after `close`, and while a removed instance joins again. */
  get server(): RunningServer | undefined {
    return this.#instance.server;
  }

  /** All members, including this one. A stopped instance stays listed for `replaceAfterMs`. */
  get members(): readonly MemberInfo[] {
    const { config, directory, id: ownId } = this.#instance;
    return membersOf(config).map((sid) => {
      const id = idOf(config, sid);
      return { sid, address: id === ownId ? this.#settings.listen : directory.greetingOf(id)?.address, votes: config.voters.includes(sid) };
    });
  }

  /** True if this member is a voter. */
  get votes(): boolean {
    return this.server !== undefined && this.#instance.config.voters.includes(this.server.sid);
  }

  /**
   * Waits until this member serves, and has a vote if one is due to it.
   *
   * @throws the signal's reason, or an error if the member has retired or stopped.
   */
  async ready({ signal }: Pick<CallOptions, 'signal'> = {}): Promise<void> {
    await this.#waitUntil(() => this.#instance.isSettled || this.#instance.phase !== 'RUNNING', signal);
    signal?.throwIfAborted();
    this.#stopped.signal.throwIfAborted();
    if (this.#instance.phase !== 'RUNNING') throw new Error('this instance is stopping');
  }

  /**
   * Opens another session on the local server, for example after one has expired.
   *
   * @throws any error of `Client.connect`, or the error that stopped the member.
   */
  async connect({ signal, ...options }: MemberClientOptions & Pick<CallOptions, 'signal'> = {}): Promise<Client> {
    const client = await Client.connect({
      ...(signal === undefined && { connectTimeoutMs: CONNECT_TIMEOUT_MS }),
      ...this.#settings.client,
      ...options,
      connector: inProcessConnector(() => this.server),
      signal: AbortSignal.any(signal === undefined ? [this.#stopped.signal] : [this.#stopped.signal, signal]),
    });
    this.#clients.add(client);
    client.onState((state) => {
      if (isFinal(state)) this.#clients.delete(client);
    });
    return client;
  }

  /**
   * Gives up the leadership and the vote, if the ensemble can spare them. The clients keep working.
   * Resolves when the leader has decided, or after `leaveTimeoutMs`.
   */
  async retire(): Promise<void> {
    if (this.#instance.phase === 'RUNNING') this.#announce('LEAVING');
    await this.#waitUntil(() => this.#instance.isSettled || this.server === undefined, AbortSignal.timeout(this.#settings.leaveTimeoutMs));
  }

  /** Closes this member's clients, retires it, and stops its server. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    const { leaveTimeoutMs, log } = this.#settings;
    const timeout = AbortSignal.timeout(leaveTimeoutMs);
    if (this.#instance.phase === 'RUNNING') this.#announce('LEAVING');
    await this.#closeClients(timeout);
    this.#announce('CLOSING');
    await this.#waitUntil(() => this.#mayStop, timeout);
    if (timeout.aborted) log.warn({ sid: this.server?.sid }, `stopping after ${leaveTimeoutMs} ms, although others may need this instance`);
    this.#stopped.abort(new Error('the member is closed'));
    await this.ended;
  }

  get #mayStop(): boolean {
    const { directory, isSettled } = this.#instance;
    const phases = directory.present.map(({ phase }) => phase);
    if (this.server === undefined || phases.every((phase) => phase === 'CLOSING')) return true;
    // If all instances stop, the voters stay until the others have finished their work.
    return isSettled && !(this.votes && phases.includes('LEAVING'));
  }

  #announce(phase: Phase): void {
    this.#instance.phase = phase;
    void this.#instance.directory.refresh();
  }

  async #closeClients(signal: AbortSignal): Promise<void> {
    await Promise.allSettled([...this.#clients].map((client) => client.close({ signal })));
  }

  async #run(): Promise<Error | undefined> {
    const { signal } = this.#stopped;
    try {
      await Promise.race([this.#instance.directory.refresh(), sleep(FIRST_PROBES_MS_MAX, undefined, { ref: false })]);
      while (!signal.aborted) {
        this.#report(await this.#instance.step(realClock.now()));
        this.#probe();
        await this.#nextStep();
      }
      return undefined;
    } catch (error) {
      this.#settings.log.error({ err: error }, 'the member has failed');
      this.#stopped.abort(error);
      return error as Error;
    } finally {
      await this.#closeClients(signal);
      await this.#instance.close();
    }
  }

  /** Probes the leader if a call is waiting for its decision, and all instances if that is due. */
  #probe(): void {
    const { directory, leader } = this.#instance;
    if (this.#waiters > 0 && leader !== undefined) void directory.probe(leader.address);
    const isIdle = this.#waiters === 0 && this.server?.status.serving === true;
    if (++this.#stepsSinceRefresh <= (directory.present.length + 1) * STEPS_PER_PROBE[isIdle ? 'idle' : 'waiting']) return;
    this.#stepsSinceRefresh = 0;
    void directory.refresh();
  }

  /** Logs a reason for waiting once it has lasted a while, and then every `WAITING_REPEAT_MS`. */
  #report(reason: string | undefined): void {
    const { log, tickTimeMs } = this.#settings;
    const nowMs = realClock.now();
    const delayMs = log === silent ? WARNING_AFTER_MS : 2 * tickTimeMs;
    if (reason !== this.#waiting.reason) this.#waiting = { reason, logAtMs: nowMs + delayMs };
    if (reason === undefined || nowMs < this.#waiting.logAtMs) return;
    this.#waiting = { reason, logAtMs: nowMs + WAITING_REPEAT_MS };
    if (log === silent) process.emitWarning(`joinEnsemble is waiting: ${reason}`);
    else log.warn({ id: this.#instance.id }, `waiting: ${reason}`);
  }

  /** Waits until the condition holds, the signal aborts, or this member stops. */
  async #waitUntil(condition: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    this.#waiters++;
    while (!condition() && signal?.aborted !== true && !this.#stopped.signal.aborted) await this.#nextStep();
    this.#waiters--;
  }

  #nextStep(): Promise<void> {
    return sleep(this.#settings.tickTimeMs / STEPS_PER_TICK);
  }
}
