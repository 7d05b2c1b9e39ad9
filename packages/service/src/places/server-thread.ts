/** The service's end of the thread that runs the server, or stands by to run it. */
import { Worker } from 'node:worker_threads';
import type { ClientLogger } from '@quorate/client';
import { lendLibraries, librariesPath, type Outlook } from '@quorate/node/internal';
import { Stage, setStage } from './exit-stage.js';
import { STARTING } from './thread/host-view.js';
import type { FromThread, ThreadData, ThreadStatus, ToThread } from './thread/messages.js';

const RESTART_PAUSE_MS = 500;

/** The name of the thread in a debugger. */
const NAME = 'quorate';

export interface ServerThreadOptions extends Omit<ThreadData, 'unreadLines' | 'installedAt'> {
  readonly code: string;
  readonly log: ClientLogger;
  /** Asks the service's resolver for the members. */
  resolve(): Promise<readonly string[]>;
}

export class ServerThread {
  /** Resolves when a server first serves. Rejects if one fails before that. */
  readonly opened: Promise<void>;
  readonly #options: ServerThreadOptions;
  #status: ThreadStatus = { isServing: false, problem: STARTING };
  #opening: { resolve(): void; reject(error: Error): void } | undefined;
  #worker: Worker | undefined;
  #restart: NodeJS.Timeout | undefined;
  #closed: Promise<void> | undefined;
  /** The last message of each kind that a restarted thread must get again. */
  readonly #standing = new Map<string, ToThread>();

  constructor(options: ServerThreadOptions) {
    this.#options = options;
    this.opened = new Promise((resolve, reject) => {
      this.#opening = { resolve, reject };
    });
    this.#start();
  }

  get problem(): string | undefined {
    return this.#status.problem;
  }

  get suspicion(): string | undefined {
    return this.#status.suspicion;
  }

  get outlook(): Outlook {
    const { isServing, problem, report } = this.#status;
    return { service: this.#options.join?.options.name, isRunning: isServing || report !== undefined, problem, report };
  }

  /** Sends a message that holds until the next one with the same key. */
  tell(key: string, message: ToThread): void {
    this.#standing.set(key, message);
    this.#worker?.postMessage(message);
  }

  /** Resolves when the thread has ended. */
  close(): Promise<void> {
    this.#closed ??= new Promise((resolve) => {
      clearTimeout(this.#restart);
      this.#opening?.reject(new Error('this instance is stopping'));
      if (this.#worker === undefined) return resolve();
      this.#worker.once('exit', () => resolve());
      this.tell('close', { type: 'close' });
    });
    return this.#closed;
  }

  #start(): void {
    const { code, directory, join, minFencingToken, stage } = this.#options;
    const workerData: ThreadData = {
      directory,
      join,
      minFencingToken,
      stage,
      installedAt: librariesPath(),
      unreadLines: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
    };
    // The service's loaders and preloaded modules must not run again in this thread.
    const env = { ...process.env, NODE_OPTIONS: '' };
    const worker = new Worker(code, { eval: true, name: NAME, workerData, env, execArgv: [] });
    let cause: Error | undefined;
    worker.on('message', (message: FromThread) => this.#onMessage(message, worker, workerData));
    worker.on('error', (error) => {
      cause = error;
    });
    worker.on('exit', (exitCode) => this.#onExit(cause ?? new Error(`it has exited with code ${exitCode}`)));
    for (const message of this.#standing.values()) worker.postMessage(message);
    this.#worker = worker;
  }

  #onMessage(message: FromThread, worker: Worker, { unreadLines }: ThreadData): void {
    const { log, directory, resolve } = this.#options;
    switch (message.type) {
      case 'status':
        this.#status = message;
        if (!message.isServing) return;
        this.#opening?.resolve();
        this.#opening = undefined;
        return;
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

  #onExit(err: Error): void {
    this.#worker = undefined;
    setStage(this.#options.stage, Stage.ABSENT);
    if (this.#closed !== undefined) return;
    if (this.#opening !== undefined) return this.#opening.reject(err);
    this.#status = { isServing: false, problem: `the thread of the server has died: ${err.message}` };
    this.#options.log.error({ err, directory: this.#options.directory }, `${this.problem}; it is started again`);
    this.#restart = setTimeout(() => this.#start(), RESTART_PAUSE_MS);
  }
}
