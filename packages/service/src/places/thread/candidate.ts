/**
 * One process's part in running the server of a machine.
 *
 * The process that holds the lock of the socket directory is the host. The others stand by on a
 * connection to it, which ends however the host ends, and then race for the lock. No timeout takes
 * the lock from a living host, so there are never two servers on one store.
 */
import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type LockedDirectory,
  type Logger,
  listenOwned,
  listenUnix,
  type OwnSocket,
  SocketDirectory,
  screeningPlainUsers,
} from '@quorate/node/internal';
import { afterFailure, HostView, REPORT_MS, type Report, STARTING, type Status } from './host-view.js';
import type { Hosted } from './hosted.js';

/** The longest pause after a lost race. It is random, because both racers may have backed off. */
const RACE_PAUSE_MS_MAX = 10;
const RESTART_PAUSE_MS = 1_000;

/** The time for which a closing host serves on, so that the others can take what it has held. */
const LINGER_MS = 100;

export interface CandidateOptions {
  readonly directory: string;
  readonly purpose: Report['purpose'];
  readonly log: Logger;
  start(signal: AbortSignal): Promise<Hosted>;
  /** Adds to the status of this process's server what the server itself knows. */
  explain(status: Status): Status;
  onStatus(status: Status): void;
  onFailure(error: Error): void;
}

export class Candidate {
  readonly #options: CandidateOptions;
  readonly #closing = new AbortController();
  #view: HostView;
  #hosted: Hosted | undefined;
  #isHost = false;
  #isRetired = false;
  /** The last failure, until a server serves again. */
  #failure: string | undefined;

  constructor(options: CandidateOptions) {
    this.#options = options;
    this.#view = new HostView(options.purpose);
  }

  /** Hosts or stands by until `close`. Never rejects. */
  async run(): Promise<void> {
    const { signal } = this.#closing;
    const looks = setInterval(() => this.#isHost || this.#look(), REPORT_MS);
    while (!signal.aborted) {
      try {
        const sockets = new SocketDirectory(this.#options.directory);
        await this.#takeTurn(sockets).finally(() => sockets.close());
      } catch (error) {
        if (signal.aborted) break;
        this.#view = new HostView(this.#options.purpose);
        this.#failure = `the server in ${this.#options.directory} has failed: ${(error as Error).message}`;
        this.#options.onFailure(error as Error);
        this.#publish({ isServing: false, problem: undefined });
        await sleep(RESTART_PAUSE_MS, undefined, { signal }).catch(() => {});
      }
    }
    clearInterval(looks);
  }

  async retire(): Promise<void> {
    this.#isRetired = true;
    await this.#hosted?.retire();
  }

  close(): void {
    this.#closing.abort();
  }

  async #takeTurn(sockets: SocketDirectory): Promise<void> {
    const lock = await sockets.lock();
    if (lock === undefined) return this.#standBy(sockets);
    this.#isHost = true;
    try {
      await this.#host(sockets, lock);
    } finally {
      this.#isHost = false;
      await lock.release();
    }
  }

  async #standBy({ reports }: SocketDirectory): Promise<void> {
    const { signal } = this.#closing;
    if (signal.aborted) return;
    const socket = connect({ path: reports });
    const leave = (): void => void socket.destroy();
    signal.addEventListener('abort', leave);
    let wasHeard = false;
    try {
      await new Promise<void>((resolve, reject) => {
        socket.on('error', () => {}).on('close', () => resolve());
        const lines = createInterface({ input: socket }).on('error', () => {});
        lines.on('line', (line) => {
          try {
            this.#view.hear(line);
            wasHeard = true;
            this.#publish(this.#view.status);
          } catch (error) {
            reject(error);
          }
        });
      });
    } finally {
      signal.removeEventListener('abort', leave);
      leave();
    }
    if (wasHeard) this.#view = new HostView(this.#options.purpose);
    // The holder of the lock is starting or ending, or it was stopped just then.
    else await sleep(this.#view.isSilent ? REPORT_MS : Math.random() * RACE_PAUSE_MS_MAX);
  }

  #look(): void {
    const wasSilent = this.#view.isSilent;
    this.#view.look();
    const { status, isSilent } = this.#view;
    if (isSilent && !wasSilent) this.#options.log.error({ directory: this.#options.directory }, String(status.problem));
    this.#publish(status);
  }

  async #host(sockets: SocketDirectory, lock: LockedDirectory): Promise<void> {
    const { directory, purpose, log, start } = this.#options;
    const { signal } = this.#closing;
    const others = new Set<Socket>();
    let listener: AsyncDisposable | undefined;
    let reports: OwnSocket | undefined;
    let end: ((error?: Error) => void) | undefined;
    const report = (): void => {
      const status = this.#options.explain({ isServing: end !== undefined, problem: end === undefined ? STARTING : undefined });
      const line = `${JSON.stringify({ ...status, pid: process.pid, purpose } satisfies Report)}\n`;
      // A stopped process reads nothing, and needs only the newest report when it continues.
      for (const socket of others) if (socket.writableLength === 0) socket.write(line);
      this.#publish(status);
      const loss = lock.loss() ?? (reports?.isAt() === false ? new Error(`the sockets in ${lock.path} were deleted`) : undefined);
      if (loss !== undefined) end?.(loss);
    };
    const reporter = createServer((socket) => {
      others.add(socket.on('error', () => {}).on('close', () => others.delete(socket)));
      socket.resume();
      report();
    });
    const timer = setInterval(report, REPORT_MS);
    const onClosing = (): void => end?.();
    signal.addEventListener('abort', onClosing);
    try {
      reports = await listenOwned(reporter, sockets.reports);
      const hosted = await start(signal);
      this.#hosted = hosted;
      listener = await listenUnix(screeningPlainUsers(hosted), sockets.clients);
      log.info({ directory }, 'this process runs the server');
      if (this.#isRetired) void hosted.retire();
      const failure = await new Promise<Error | undefined>((resolve) => {
        end = resolve;
        void hosted.ended.then((error) => resolve(error ?? new Error('it has stopped')));
        if (signal.aborted) resolve(undefined);
        report();
      });
      if (failure !== undefined) throw failure;
      if (others.size > 0) await sleep(LINGER_MS);
      // A member may take a while to leave, and serves the other processes until then.
      await hosted.close();
    } finally {
      signal.removeEventListener('abort', onClosing);
      clearInterval(timer);
      await listener?.[Symbol.asyncDispose]();
      await this.#hosted?.close();
      this.#hosted = undefined;
      this.#view = new HostView(purpose);
      void reports?.close();
      for (const socket of others) socket.destroy();
    }
  }

  #publish(status: Status): void {
    if (status.isServing) this.#failure = undefined;
    this.#options.onStatus(afterFailure(status, this.#failure));
  }
}
