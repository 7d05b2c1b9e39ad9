/** The three processes of the guide's box office, built from the text of the guide. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';
import { bundle } from '../../harness/bundle.ts';
import { readGuide, saveFiles } from '../../harness/machine-guide.ts';
import { WAIT_MS } from '../../harness/until.ts';
import type { Setting } from './branches.ts';

export const SIDS = [1, 2, 3];

/** The time after which a buyer asks another process. */
const ANSWER_MS = 10_000;

/** Lets the guide's imports find the sources. */
const FROM_SOURCE: Plugin = {
  name: 'quorate',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^quorate\// }, ({ path }) => ({
      path: join(import.meta.dirname, '../../../packages', path.slice('quorate/'.length), 'src/index.ts'),
    })),
};

export class BoxOffice implements AsyncDisposable {
  readonly #folder: string;
  readonly #program: string;
  readonly #ports: readonly number[];
  readonly #hosts: string | undefined;
  readonly #running = new Map<number, ChildProcess>();
  #failure: Error | undefined;

  private constructor(folder: string, program: string, ports: readonly number[], hosts: string | undefined) {
    this.#folder = folder;
    this.#program = program;
    this.#ports = ports;
    this.#hosts = hosts;
    process.on('exit', this.#killAll);
  }

  /** Builds the program. Through a client without servers, one of the processes runs the server. */
  static async build({ folder: parent, place, servers }: Setting): Promise<BoxOffice> {
    const folder = mkdtempSync(join(parent, 'seats-'));
    const { files, throughClient, httpPorts } = await readGuide();
    saveFiles(folder, { ...files, ...(place !== 'zab' && throughClient) });
    writeFileSync(join(folder, 'mails.txt'), '');
    const program = await bundle(pathToFileURL(join(folder, 'server.mjs')), { folder, plugins: [FROM_SOURCE] });
    return new BoxOffice(folder, program, httpPorts, servers?.map(({ port }) => `127.0.0.1:${port}`).join());
  }

  /** The lines that the handlers have written. */
  get mails(): string[] {
    return readFileSync(join(this.#folder, 'mails.txt'), 'utf8').split('\n').slice(0, -1);
  }

  /** Resolves right after a handler has written its mail. */
  async nextMail(): Promise<void> {
    const watcher = watch(join(this.#folder, 'mails.txt'));
    await once(watcher, 'change', { signal: AbortSignal.timeout(WAIT_MS) }).finally(() => watcher.close());
  }

  start(sid: number): void {
    const env = { ...process.env, SID: String(sid), PORT: String(this.#ports[sid - 1]), QUORATE: this.#hosts ?? 'file:./dev-only' };
    const child = spawn(process.execPath, [this.#program], { cwd: this.#folder, env, stdio: ['ignore', 'ignore', 'pipe'] });
    let errors = '';
    child.stderr.on('data', (text) => {
      errors += text;
    });
    child.once('close', () => {
      if (this.#running.get(sid) === child) this.#failure ??= new Error(`process ${sid} has ended by itself:\n${errors}`);
    });
    this.#running.set(sid, child);
  }

  async kill(sid: number): Promise<void> {
    const child = this.#running.get(sid);
    this.#running.delete(sid);
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }

  /**
   * Returns the answer of a process, or undefined if it has none. With a key, it is a command.
   *
   * @throws if a process has ended by itself.
   */
  async ask(sid: number, path: string, key?: string): Promise<string | undefined> {
    assert.ifError(this.#failure);
    const command = key !== undefined && { method: 'POST', headers: { 'Idempotency-Key': key } };
    try {
      const response = await fetch(`http://127.0.0.1:${this.#ports[sid - 1]}${path}`, {
        ...command,
        signal: AbortSignal.timeout(ANSWER_MS),
      });
      const text = await response.text();
      return response.status === 503 ? undefined : text.trim();
    } catch {
      return undefined;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#failure ??= new Error('the check has ended');
    await Promise.all(SIDS.map((sid) => this.kill(sid)));
    process.off('exit', this.#killAll);
  }

  readonly #killAll = (): void => {
    for (const child of this.#running.values()) child.kill('SIGKILL');
  };
}
