/** Calls the functions of a child process. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';

/** A failed call. The codes are those of `MachineError`, or EXITED. */
export interface Failure {
  readonly code: string | undefined;
  readonly message: string;
  readonly mayHaveBeenApplied: boolean;
}

type Functions = Record<string, (...args: never[]) => unknown>;
type Request = readonly [id: number, name: string, args: never[]];
type Reply = readonly [id: number, value: unknown, failure?: Failure];

/** Answers the parent's calls, and exits with the parent. */
export function serve(functions: Functions): void {
  process.on('disconnect', () => process.exit(1));
  const answer = async ([id, name, args]: Request): Promise<Reply> => {
    try {
      return [id, await functions[name]?.(...args)];
    } catch (error) {
      const { code, message, mayHaveBeenApplied = true } = error as Partial<Failure> & Error;
      return [id, undefined, { code, message, mayHaveBeenApplied }];
    }
  };
  process.on('message', (request: Request) => void answer(request).then((reply) => process.send?.(reply, () => {})));
}

export class Remote<Served extends Functions> {
  isFrozen = false;
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  readonly #kill = (): void => void this.#child.kill('SIGKILL');
  #lastId = 0;
  #hasExited = false;

  /**
   * @param env variables beside those of this process.
   * @param stderr the file descriptor for the child's error output.
   */
  constructor(program: string, env: Readonly<Record<string, string>> = {}, stderr: number | 'inherit' = 'inherit') {
    this.#child = fork(program, {
      execArgv: [],
      serialization: 'advanced',
      env: { ...process.env, ...env },
      stdio: ['inherit', 'inherit', stderr, 'ipc'],
    });
    process.prependListener('exit', this.#kill);
    this.#child.on('message', (reply: Reply) => this.#waiting.get(reply[0])?.(reply));
    this.#child.once('exit', () => {
      this.#hasExited = true;
      process.off('exit', this.#kill);
      for (const [id, settle] of this.#waiting) settle([id, undefined, EXITED]);
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The signal that has ended the process, if one has. */
  get signalCode(): NodeJS.Signals | null {
    return this.#child.signalCode;
  }

  /** @throws an error that is a `Failure`. */
  async call<Name extends keyof Served & string>(
    name: Name,
    ...args: Parameters<Served[Name]>
  ): Promise<Awaited<ReturnType<Served[Name]>>> {
    const id = ++this.#lastId;
    const [, value, failure] = await new Promise<Reply>((resolve) => {
      if (this.#hasExited) return resolve([id, undefined, EXITED]);
      this.#waiting.set(id, resolve);
      // A failure to send is followed by the exit.
      this.#child.send([id, name, args], () => {});
    });
    this.#waiting.delete(id);
    if (failure !== undefined) throw Object.assign(new Error(), failure);
    return value as Awaited<ReturnType<Served[Name]>>;
  }

  freeze(): void {
    this.isFrozen = this.#child.kill('SIGSTOP');
  }

  thaw(): void {
    this.isFrozen = !this.#child.kill('SIGCONT');
  }

  async kill(): Promise<void> {
    if (this.#child.kill('SIGKILL')) await once(this.#child, 'exit');
  }
}

const EXITED: Failure = { code: 'EXITED', message: 'the process has exited', mayHaveBeenApplied: true };
