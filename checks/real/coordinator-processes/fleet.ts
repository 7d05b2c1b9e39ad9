/** The processes of one service, with their directory and their journal. */
import assert from 'node:assert/strict';
import { type ChildProcess, fork } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../harness/free-ports.ts';
import { StallMeter } from '../../harness/stall-meter.ts';
import { until } from '../../harness/until.ts';
import { isAboutStalledHost } from './complaints.ts';
import type { Orders } from './instance.ts';
import { type Entry, Journal, nowMs } from './journal.ts';

type OrderTable = Readonly<Record<string, (...args: never[]) => unknown>>;

/** The environment in which sessions outlast a move of the server on an overloaded computer. */
export const PATIENT_SESSIONS = { SESSION_TIMEOUT_MS: '20000' };

export interface Setting {
  /** The bundle of the instance's program. */
  readonly program: string;
  readonly folder: string;
  readonly isShort: boolean;
}

export interface Launch {
  /** Another bundle than the fleet's. */
  readonly program?: string;
  /** A command that runs Node in a pid namespace of its own. */
  readonly through?: readonly string[];
}

export class Fleet implements Disposable {
  readonly folder: string;
  readonly program: string;
  readonly journal: Journal;
  /** The `where` of a directory that all processes of this fleet can share. */
  readonly file: string;
  readonly #children: ChildProcess[] = [];
  readonly #stalls: StallMeter;
  readonly #killAll = (): void => {
    for (const child of this.#children) child.kill('SIGKILL');
  };

  constructor({ program, folder }: Setting) {
    this.folder = mkdtempSync(join(folder, 'fleet-'));
    this.program = program;
    this.journal = new Journal(join(this.folder, 'journal'));
    this.file = `file:${join(this.folder, 'coordination')}`;
    // The workers of a process manager are not among the children.
    this.#stalls = new StallMeter(() => this.journal.all('started').map(({ pid }) => pid));
    process.on('exit', this.#killAll);
  }

  /** Returns the errors that instances have logged, except true reports of a stalled host. */
  complaints(): Entry<'complains'>[] {
    const hosts = this.journal.all('hosts');
    return this.journal.all('complains').filter((complaint) => !isAboutStalledHost(complaint, hosts, this.#stalls));
  }

  /** Returns the `where` of each of three machines. */
  async machines(): Promise<unknown[]> {
    const members = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
    return members.map((listen, index) => ({ join: { name: 'shop', dataDir: join(this.folder, `machine-${index}`), listen, members } }));
  }

  environment(where: unknown): NodeJS.ProcessEnv {
    return { ...process.env, WHERE: JSON.stringify(where), JOURNAL: this.journal.path };
  }

  /** Starts one instance for each `where`, and waits until all are open. */
  start<Known extends OrderTable = Orders>(
    wheres: readonly unknown[],
    env: NodeJS.ProcessEnv = {},
    { program = this.program, through = [] }: Launch = {},
  ): Promise<Instance<Known>[]> {
    const [execPath, ...execArgv] = [...through, process.execPath];
    return Promise.all(
      wheres.map(async (where) => {
        const startedMs = nowMs();
        const child = fork(program, { env: { ...this.environment(where), ...env }, execPath, execArgv, serialization: 'advanced' });
        this.#children.push(child);
        await until(`process ${child.pid} is open`, () => {
          assert.equal(child.exitCode ?? child.signalCode, null, `process ${child.pid} has exited`);
          return this.journal.all('opened', startedMs).some(({ pid }) => pid === (through.length > 0 ? 1 : child.pid));
        });
        return new Instance<Known>(child);
      }),
    );
  }

  [Symbol.dispose](): void {
    process.off('exit', this.#killAll);
    this.#stalls[Symbol.dispose]();
    this.#killAll();
  }
}

export class Instance<Known extends OrderTable = Orders> {
  readonly #child: ChildProcess;

  constructor(child: ChildProcess) {
    this.#child = child;
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  /** Gives an order and returns its result. An instance takes one order at a time. */
  async order<K extends keyof Known & string>(name: K, ...args: Parameters<Known[K]>): Promise<Awaited<ReturnType<Known[K]>>> {
    let reply: { result: Awaited<ReturnType<Known[K]>> } | undefined;
    this.#child.once('message', (message) => {
      reply = message as typeof reply;
    });
    this.#child.send({ name, args });
    await until(`process ${this.pid} has done ${name}`, () => {
      assert(reply !== undefined || this.#child.connected, `process ${this.pid} has ended before it has done ${name}`);
      return reply !== undefined;
    });
    return reply?.result as Awaited<ReturnType<Known[K]>>;
  }

  /** Makes the instance close its coordinator. Its process must then end by itself. */
  async close(): Promise<void> {
    assert.equal(await this.end('SIGINT'), 0);
  }

  /** Sends a signal, and returns the exit status. */
  async end(signal: NodeJS.Signals): Promise<number | null> {
    this.#child.kill(signal);
    await until(`process ${this.pid} has ended`, () => this.hasEnded);
    return this.#child.exitCode;
  }
}
