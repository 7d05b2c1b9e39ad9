/** A child process that can be started, killed and restarted. It is killed when this one exits. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';

const READY_MS = 90_000;

export interface ChildOptions {
  readonly program: URL;
  readonly args: readonly string[];
  /** The output that means the process is ready. */
  readonly ready: RegExp;
}

export class Child implements AsyncDisposable {
  readonly name: string;
  readonly #options: ChildOptions;
  #process: ChildProcess | undefined;
  readonly #onExit = (): void => void this.#process?.kill('SIGKILL');

  constructor(name: string, options: ChildOptions) {
    this.name = name;
    this.#options = options;
    // Kill the child when this process exits.
    process.on('exit', this.#onExit);
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /**
   * Starts the process, and resolves with the match of `ready`.
   * @throws Error if it exits first or is not ready in time.
   */
  start(): Promise<RegExpExecArray> {
    const { program, args, ready } = this.#options;
    const child = fork(program, args, { stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
    this.#process = child;
    return new Promise((resolve, reject) => {
      let said = '';
      const fail = (why: string): void => reject(new Error(`${this.name} ${why}: ${said}`));
      const timer = setTimeout(() => fail(`is not ready after ${READY_MS} ms`), READY_MS);
      child.once('exit', (code, signal) => {
        clearTimeout(timer);
        fail(`has ended with ${code ?? signal}`);
      });
      for (const stream of [child.stdout, child.stderr])
        stream?.on('data', (chunk: Buffer) => {
          said += chunk.toString();
          const match = ready.exec(said);
          if (match === null) return;
          clearTimeout(timer);
          resolve(match);
          // Keep reading, because a full pipe would block the child.
          said = '';
        });
    });
  }

  /** Sends a signal, and waits until the process has exited. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#process;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    await ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    process.off('exit', this.#onExit);
  }
}
