/** Runs the instances of an example service, each in a process and on a port of its own. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { until, WAIT_MS } from '../harness/until.ts';

export class Instances {
  readonly #program: string;
  readonly #cwd: string;
  readonly #readyPath: string;
  readonly #children = new Map<number, ChildProcess>();

  /** @param readyPath a route that succeeds once an instance is ready. */
  constructor(program: string, cwd: string, readyPath: string) {
    this.#program = program;
    this.#cwd = cwd;
    this.#readyPath = readyPath;
  }

  async start(port: number, variables: Readonly<Record<string, string>> = {}): Promise<void> {
    const env = { ...process.env, ...variables, PORT: String(port), QUORATE: 'file:./dev-only' };
    this.#children.set(port, spawn(process.execPath, [this.#program], { cwd: this.#cwd, env, stdio: ['ignore', 'ignore', 'inherit'] }));
    await until(
      `${this.#program} is ready`,
      async () => (await this.call(port, 'GET', this.#readyPath).catch(() => undefined))?.ok === true,
    );
  }

  call(port: number, method: string, path: string, body?: object): Promise<Response> {
    return fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
    });
  }

  kill(port: number): void {
    this.#children.get(port)?.kill('SIGKILL');
  }

  /** Asks an instance to end. Rejects if it does not. */
  async stop(port: number): Promise<void> {
    const child = this.#children.get(port) as ChildProcess;
    child.kill('SIGTERM');
    await once(child, 'exit', { signal: AbortSignal.timeout(WAIT_MS) });
  }

  [Symbol.dispose](): void {
    for (const port of this.#children.keys()) this.kill(port);
  }
}
