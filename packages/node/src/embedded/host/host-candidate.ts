/**
 * One process's part in running the server of a computer.
 *
 * The process that holds the lock of the socket directory is the host. The others stand by on a
 * connection to it, which ends however the host ends, and then race for the lock. No timeout takes
 * the lock from a host whose socket accepts (docs/decisions/directory-lock.md).
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { onAbort } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { REST_MS } from '@quorate/server/internal';
import type { Logger } from '../../logging/logger.js';
import { listenLocal, type OwnSocket } from '../../net/local/local-socket.js';
import { listenUnix } from '../../server/clients/listen-unix.js';
import type { LockedDirectory } from '../../store/locked-directory.js';
import { SocketDirectory } from '../directory/socket-directory.js';
import type { EnsembleMember } from '../join/ensemble-member.js';
import { afterFailure, FILE_PURPOSE, HostMonitor, type HostReport, type HostStatus, STARTING } from './host-monitor.js';
import { followHost } from './host-reports.js';
import type { HostedServer } from './hosted-server.js';
import { screeningPlainUsers } from './plain-users.js';

/** The longest pause after a lost race. It is random, because both racers may have backed off. */
const RACE_PAUSE_MS_MAX = 10;
const RESTART_PAUSE_MS = 1_000;

/** The time between two reports of a host that has a problem, and between two races against it. */
const PROBLEM_INTERVAL_MS = 100;

/** The time for which a closing host serves on, so that the others can take what it has held. */
const LINGER_MS = 100;

export interface HostCandidateOptions {
  readonly directory: string;
  readonly purpose: HostReport['purpose'];
  readonly log: Logger;
  /** @param follow must be called with a member as soon as it exists. */
  start(signal: AbortSignal, follow: (member: EnsembleMember) => void): Promise<HostedServer>;
  onStatus(status: HostStatus & Pick<HostReport, 'rank'>): void;
  onFailure(error: Error): void;
}

export class HostCandidate {
  readonly #options: HostCandidateOptions;
  readonly #closing = new AbortController();
  readonly #monitor: HostMonitor;
  #hosted: HostedServer | undefined;
  /** The member that this process runs, from its start to its end. */
  #member: EnsembleMember | undefined;
  /** Sends a report, while this process is the host. */
  #report: (() => void) | undefined;
  #isRetired = false;
  /** The last failure, until a server serves again. */
  #failure: string | undefined;

  constructor(options: HostCandidateOptions) {
    this.#options = options;
    this.#monitor = new HostMonitor({
      purpose: options.purpose,
      clock: realClock,
      onStatus: (status) => this.#publish(status),
      onSilence: (problem) => options.log.error({ directory: options.directory }, problem),
    });
  }

  /** Hosts or stands by until `close`. Never rejects. */
  async run(): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      try {
        const sockets = new SocketDirectory(this.#options.directory);
        await this.#takeTurn(sockets).finally(() => sockets.close());
      } catch (error) {
        if (signal.aborted) break;
        this.#monitor.forget();
        this.#failure = `the server in ${this.#options.directory} has failed: ${(error as Error).message}`;
        this.#options.onFailure(error as Error);
        this.#publish({ isServing: false, problem: undefined });
        await sleep(RESTART_PAUSE_MS, undefined, { signal }).catch(() => {});
      }
    }
    this.#monitor.forget();
  }

  async retire(): Promise<void> {
    this.#isRetired = true;
    await this.#hosted?.retire?.();
  }

  close(): void {
    this.#closing.abort();
  }

  async #takeTurn(sockets: SocketDirectory): Promise<void> {
    const lock = await sockets.lock();
    if (lock === undefined) return this.#standBy(sockets);
    this.#monitor.forget();
    try {
      await this.#host(sockets, lock);
    } finally {
      await lock.release();
    }
  }

  async #standBy({ reports }: SocketDirectory): Promise<void> {
    const last = await followHost(reports, this.#monitor, this.#closing.signal);
    if (last !== undefined) this.#publish({ isServing: false, problem: STARTING });
    // The holder of the lock is starting or ending, or it was stopped just then.
    else await sleep(this.#monitor.isSilent ? PROBLEM_INTERVAL_MS : Math.random() * RACE_PAUSE_MS_MAX);
  }

  async #host(sockets: SocketDirectory, lock: LockedDirectory): Promise<void> {
    const { directory, purpose, log, start } = this.#options;
    const { signal } = this.#closing;
    const others = new Set<Socket>();
    let listener: AsyncDisposable | undefined;
    let reports: OwnSocket | undefined;
    let end: ((error?: Error) => void) | undefined;
    let timer: NodeJS.Timeout | undefined;
    /** The guests behind the first, at the close. The first starts its thread meanwhile. */
    let waiting: ReadonlySet<Socket> | undefined;
    const rankOf = (socket: Socket, index: number): number | undefined => {
      if (purpose !== FILE_PURPOSE) return undefined;
      if (waiting === undefined) return index;
      return waiting.has(socket) ? index + 1 : undefined;
    };
    const report = (): void => {
      const isServing = end !== undefined;
      const outlook = this.#member?.outlook;
      const problem = outlook?.problem ?? (isServing ? undefined : STARTING);
      const status = { isServing, problem, report: outlook?.report, readsNewNotes: true };
      // Without news, the host reports when a resting server wakes. A guest of 0.3.0 waits 2 s.
      const calmMs = REST_MS - ((performance.now() + PROBLEM_INTERVAL_MS) % REST_MS) + PROBLEM_INTERVAL_MS;
      clearTimeout(timer);
      timer = setTimeout(report, status.problem === undefined ? calmMs : PROBLEM_INTERVAL_MS);
      for (const [index, socket] of [...others].entries()) {
        const line: HostReport = { ...status, pid: process.pid, purpose, rank: rankOf(socket, index) };
        // A stopped process reads nothing, and needs only the newest report when it continues.
        if (socket.writableLength === 0) socket.write(`${JSON.stringify(line)}\n`);
      }
      this.#publish(status);
      const loss = lock.loss() ?? (reports?.isAt() === false ? new Error(`the sockets in ${lock.path} were deleted`) : undefined);
      if (loss !== undefined) end?.(loss);
    };
    const onGuest = (socket: Socket): void => {
      others.add(socket);
      // The guests behind this one move up.
      socket.on('error', () => {}).on('close', () => others.delete(socket) && this.#report?.());
      socket.resume();
      this.#report?.();
    };
    this.#report = report;
    const stopListening = onAbort(signal, () => end?.());
    try {
      reports = await listenLocal(sockets.reports, onGuest);
      report();
      const hosted = await start(signal, (member) => this.#follow(member));
      this.#hosted = hosted;
      listener = await listenUnix(screeningPlainUsers(hosted), sockets.clients);
      log.info({ directory }, 'this process runs the server');
      if (this.#isRetired) void hosted.retire?.();
      const failure = await new Promise<Error | undefined>((resolve) => {
        end = resolve;
        void hosted.ended.then((error) => resolve(error ?? new Error('it has stopped')));
        if (signal.aborted) resolve(undefined);
        report();
      });
      if (failure !== undefined) throw failure;
      waiting = new Set([...others].slice(1));
      report();
      if (others.size > 0) await sleep(LINGER_MS);
      // A member may take a while to leave, and serves the other processes until then.
      await hosted.close();
    } finally {
      stopListening();
      clearTimeout(timer);
      this.#report = undefined;
      await listener?.[Symbol.asyncDispose]();
      await this.#hosted?.close();
      this.#hosted = undefined;
      void reports?.close();
      for (const socket of others) socket.destroy();
    }
  }

  #follow(member: EnsembleMember): void {
    this.#member = member;
    member.watchReadiness(() => this.#report?.());
    void member.ended.then(() => {
      if (this.#member === member) this.#member = undefined;
    });
  }

  #publish(status: HostStatus & Pick<HostReport, 'rank'>): void {
    if (status.isServing) this.#failure = undefined;
    this.#options.onStatus(afterFailure(status, this.#failure));
  }
}
