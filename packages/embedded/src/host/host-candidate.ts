/**
 * Elects one of the processes that share a directory to run its server, and fails over when that
 * process ends (docs/decisions/services.md#shared-server).
 *
 * The process that holds the lock of the socket directory is the *host*. The others are its
 * *guests*. Each guest keeps a connection to the host, and gets *reports* over it, which serve as
 * status and as heartbeat. The connection ends however the host ends, and the guests then race for
 * the lock. No timeout takes the lock from a host whose socket accepts connections
 * (docs/decisions/storage.md#directory-lock).
 *
 * Invariants:
 *
 * 1. A candidate holds the lock from before its server starts until that server has closed, also
 *    after a failure. So two processes never run the server at once, unless the lock is deleted,
 *    or is taken across a mount.
 * 2. A host that closes or fails releases the lock and disconnects its guests, so one of the
 *    remaining candidates takes over.
 * 3. After `retire`, every server of this candidate is retired, also one that starts later.
 * 4. A host whose lock or report socket was deleted closes its server at its next report, because
 *    another process can then become the host.
 *
 * packages/embedded/test/host-hand-over.test.ts checks 1 to 3 at each change of host, and 4 for
 * both sockets. The values of the constants are judgements, and mutual exclusion depends on none.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { onAbort } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { REST_MS } from '@quorate/server/internal';
import type { LockedDirectory, Logger } from '@quorate/system/internal';
import { listenLocal, listenUnix, type OwnSocket } from '@quorate/system/internal';
import { SocketDirectory } from '../directory/socket-directory.js';
import type { EnsembleMember } from '../join/ensemble-member.js';
import { afterFailure, FILE_PURPOSE, HostMonitor, type HostReport, type HostStatus, STARTING } from './host-monitor.js';
import { followHost } from './host-reports.js';
import type { HostedServer } from './hosted-server.js';
import { refusingUnmarked } from './local-greeting.js';

/**
 * The longest pause after a lost race for the lock. The pause is random, because both racers may
 * have backed off. With a shorter one, they collide again and poll harder. A longer one adds to the
 * time of a failover.
 */
const RACE_PAUSE_MS_MAX = 10;

/**
 * The pause after a failure, before this process competes again. Other processes can take over
 * meanwhile. With a shorter pause, a lasting fault such as a full disk causes a tight loop of
 * restarts. A longer one prolongs the outage of a lone process.
 */
const RESTART_PAUSE_MS = 1_000;

/**
 * The time between two reports of a host that has a problem, and between two attempts at the lock
 * of a silent host. A shorter time costs processor time throughout an outage. A longer one leaves
 * the guests with a stale status. Its sum with `REST_MS` is the longest gap between two reports,
 * and must stay well below `SILENT_MS`, after which a guest takes the host for stopped.
 */
const PROBLEM_INTERVAL_MS = 100;

/**
 * The time for which a closing host goes on serving its guests, so that they can acquire the locks
 * and leaderships that its process has just released. With a shorter time, those wait for the next
 * server. A longer time delays every `close` of a host that has guests.
 */
const LINGER_MS = 100;

export interface HostCandidateOptions {
  readonly directory: string;
  readonly purpose: HostReport['purpose'];
  readonly log: Logger;
  /**
   * Starts the server. It is called only while this process holds the lock.
   *
   * @param follow must be called with the ensemble's member, if there is one, as soon as it exists.
   */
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

  /** Tells the present server, and any later one, that this process is about to leave. */
  async retire(): Promise<void> {
    this.#isRetired = true;
    await this.#hosted?.retire?.();
  }

  /** Begins to close. The promise of `run` resolves once the server and the lock are released. */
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
    // No report came: the holder of the lock is starting or ending, or was suspended while it did.
    else await sleep(this.#monitor.isSilent ? PROBLEM_INTERVAL_MS : Math.random() * RACE_PAUSE_MS_MAX);
  }

  /** Runs the server until `close`. Throws if the server fails, or the lock is lost. */
  async #host(sockets: SocketDirectory, lock: LockedDirectory): Promise<void> {
    const { directory, purpose, log, start } = this.#options;
    const { signal } = this.#closing;
    const others = new Set<Socket>();
    let listener: AsyncDisposable | undefined;
    let reports: OwnSocket | undefined;
    /** Ends the hosting. It is undefined until the server accepts clients. */
    let end: ((error?: Error) => void) | undefined;
    let timer: NodeJS.Timeout | undefined;
    /**
     * All guests but the first, once this host is closing. They keep a rank, and so go on waiting.
     * The first guest gets none, which tells it to start its server thread now (standby.ts).
     */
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
      // A healthy host reports at the multiples of `REST_MS`, when an idle server wakes anyway. It
      // skips a multiple that is less than `PROBLEM_INTERVAL_MS` away.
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
      // When a guest leaves, a new report gives the guests behind it their lower ranks.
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
      listener = await listenUnix(refusingUnmarked(hosted, directory, log), sockets.clients);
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
