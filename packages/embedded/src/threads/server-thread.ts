/**
 * The service's end of the thread that runs the server, or stands by to run it. A guest of `file:`
 * has that thread only while it needs it.
 */
import { isMainThread, type Worker } from 'node:worker_threads';
import type { ClientLogger } from '@quorate/client';
import { realClock, type Timer } from '@quorate/ports';
import type { Outlook } from '@quorate/server/internal';
import { awaitRelease, checkPermissions, librariesPath, type Scope, startThread } from '@quorate/system/internal';
import { type HostStatus, STARTING } from '../host/host-monitor.js';
import { standBy } from '../host/standby.js';
import { cachedProgram, LOADER } from './code-cache.js';
import { Stage, setStage } from './exit-stage.js';
import { lendLibraries } from './lent-libraries.js';
import type { FromThread, ThreadData, ToThread } from './messages.js';
import { threadLimits } from './thread-limits.js';

const RESTART_PAUSE_MS = 500;

/** The longest wait for the thread of `file:` to close. It may hang in a call of the disk. */
const FILE_CLOSE_MS_MAX = 10_000;

export const STOPPING = 'this instance is stopping';

/** The name of the thread in a debugger. */
const NAME = 'quorate';

export interface ServerThreadOptions extends Omit<ThreadData, 'unreadLines' | 'installedAt' | 'isChildOfMain' | 'program'> {
  readonly log: ClientLogger;
  /** Asks the service's resolver for the members. */
  resolve(): Promise<readonly string[]>;
}

export class ServerThread {
  readonly #options: ServerThreadOptions;
  #status: HostStatus = { isServing: false, problem: STARTING };
  #opening: { resolve(): void; reject(error: Error): void } | undefined;
  #outages = 0;
  #code: string | undefined;
  #worker: Worker | undefined;
  #timer: Timer | undefined;
  #standby: AbortController | undefined;
  /** True if the thread must exist even while another process is the host. */
  #isKept: boolean;
  /** True if the thread was told to end, because it is not needed. */
  #isStoppingThread = false;
  #closed: Promise<void> | undefined;
  /** The last message of each kind that a restarted thread must get again. */
  readonly #replayed = new Map<string | number, ToThread>();

  constructor(options: ServerThreadOptions) {
    this.#options = options;
    this.#isKept = options.join !== undefined;
    void this.#run();
  }

  /** Resolves when a server serves. Rejects if one fails before that: the caller must close. */
  async serving(): Promise<void> {
    if (this.#closed !== undefined) throw new Error(STOPPING);
    if (this.#status.isServing) return;
    await new Promise<void>((resolve, reject) => {
      this.#opening = { resolve, reject };
    });
  }

  /** The number of times that a server has ceased to serve. */
  get outages(): number {
    return this.#outages;
  }

  get problem(): string | undefined {
    return this.#status.problem;
  }

  get outlook(): Outlook {
    const { isServing, problem, report } = this.#status;
    return { service: this.#options.join?.options.name, isRunning: isServing || report !== undefined, problem, report };
  }

  /** Sends a message that holds until the next one of its kind. */
  tell(message: ToThread): void {
    this.#replayed.set(message.type === 'renewed' ? message.index : message.type, message);
    this.#worker?.postMessage(message);
  }

  /** Keeps the thread from now on, because only it can end the sessions at an exit. */
  keep(): void {
    this.#isKept = true;
    this.#standby?.abort();
  }

  /** Resolves when the thread has ended, or its disk has been given up. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    const { directory: dataDir, join, log } = this.#options;
    const worker = this.#worker;
    this.#timer?.cancel();
    this.#standby?.abort();
    this.#opening?.reject(new Error(STOPPING));
    if (worker === undefined) return;
    const exited = new Promise((resolve) => worker.once('exit', resolve));
    this.tell({ type: 'close' });
    if (join === undefined) return awaitRelease(exited, { dataDir, log, ms: FILE_CLOSE_MS_MAX });
    // A member limits its own close. But its thread cannot end before the threads of its disk.
    await Promise.race([
      exited,
      new Promise<void>((resolve) => worker.on('message', ({ type }: FromThread) => type === 'closed' && resolve())),
    ]);
    await awaitRelease(exited, { dataDir, log });
  }

  /** Starts the thread, as soon as it is needed. */
  async #run(): Promise<void> {
    const { directory, log } = this.#options;
    if (!this.#isKept) {
      this.#standby = new AbortController();
      // A deployment may remove the file before this guest takes over.
      this.#loadCode().catch(() => {});
      const onSilence = (problem: string): void => log.error({ directory }, problem);
      await standBy(directory, { onStatus: (status) => this.#onStatus(status), onSilence }, this.#standby.signal);
    }
    if (this.#closed !== undefined) return;
    try {
      const code = await this.#loadCode();
      const program = this.#options.join === undefined ? await cachedProgram(code) : undefined;
      if (this.#closed === undefined) this.#start(program === undefined ? code : LOADER, program);
    } catch (error) {
      this.#onExit(error as Error);
    }
  }

  async #loadCode(): Promise<string> {
    this.#code ??= (await (this.#options.join === undefined ? import('./file-thread-code.js') : import('./thread-code.js'))).code;
    return this.#code;
  }

  #start(script: string, program: ThreadData['program']): void {
    const { directory, join, minFencingToken, memoryBytes, stage } = this.#options;
    checkPermissions(directory, scopesOf(this.#options));
    const unreadLines = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    const workerData: ThreadData = {
      directory,
      join,
      minFencingToken,
      memoryBytes,
      stage,
      program,
      installedAt: librariesPath(),
      isChildOfMain: isMainThread,
      unreadLines,
    };
    // The service's loaders and preloaded modules must not run again in this thread.
    const env = { ...process.env, NODE_OPTIONS: '' };
    // The threads of the disk would inherit the tracking, and a close would wait for one of them.
    const worker = startThread(script, { name: NAME, workerData, env, trackUnmanagedFds: false, resourceLimits: threadLimits() });
    let cause: Error | undefined;
    worker.on('message', (message: FromThread) => this.#onMessage(message, worker, unreadLines));
    worker.on('error', (error: Error) => {
      cause = error;
    });
    worker.on('exit', (exitCode) => this.#onExit(cause ?? new Error(`it has exited with code ${exitCode}`)));
    for (const message of this.#replayed.values()) worker.postMessage(message);
    this.#worker = worker;
  }

  #onMessage(message: FromThread, worker: Worker, unreadLines: Int32Array): void {
    const { log, directory, resolve } = this.#options;
    switch (message.type) {
      case 'status':
        if (this.#isStoppingThread) return;
        if (message.isSpare && !this.#isKept) {
          this.#isStoppingThread = true;
          worker.postMessage({ type: 'close' } satisfies ToThread);
        }
        return this.#onStatus(message);
      case 'log':
        Atomics.sub(unreadLines, 0, 1);
        return log[message.level](message.fields, message.message);
      case 'failed': {
        const err = Object.assign(message.error, message.properties);
        if (this.#opening !== undefined) return this.#opening.reject(err);
        return log.error({ err, directory }, `the server has failed, and is started again: ${err.message}`);
      }
      case 'resolve':
        return void resolve()
          .then((found) => Array.from(found, String))
          .catch((error) => new Error(String(error?.message ?? error)))
          .then((result) => worker.postMessage({ type: 'resolved', result } satisfies ToThread));
      case 'borrow':
        return lendLibraries(message.port);
      case 'closed':
        return void worker.terminate();
    }
  }

  #onStatus(status: HostStatus): void {
    if (this.#status.isServing && !status.isServing) this.#outages++;
    this.#status = status;
    if (!status.isServing) return;
    this.#opening?.resolve();
    this.#opening = undefined;
  }

  #onExit(err: Error): void {
    this.#worker = undefined;
    setStage(this.#options.stage, Stage.ABSENT);
    if (this.#closed !== undefined) return;
    if (this.#isStoppingThread) {
      this.#isStoppingThread = false;
      return void this.#run();
    }
    if (this.#opening !== undefined) return this.#opening.reject(err);
    this.#onStatus({ isServing: false, problem: `the thread of the server has died: ${err.message}` });
    this.#options.log.error({ err, directory: this.#options.directory }, `${this.problem}; it is started again`);
    this.#timer = realClock.setTimer(RESTART_PAUSE_MS, () => void this.#run());
  }
}

/** Returns the permissions that the thread uses, besides those for its directory. */
function scopesOf({ join }: ServerThreadOptions): readonly Scope[] {
  const { accept, login } = join?.options.server?.peerSasl ?? {};
  return accept?.mechanism === 'GSSAPI' || login?.mechanism === 'GSSAPI' ? ['worker', 'net', 'addon'] : ['worker', 'net'];
}
