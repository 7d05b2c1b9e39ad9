/**
 * Runs the servers of one contestant on 127.0.0.1. All contestants are launched in the same way:
 * with empty directories, with the same environment, and in this process's scheduling group.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../../checks/harness/free-ports.ts';

/** The tmpfs of Linux. */
const MEMORY_FOLDER = '/dev/shm';
const START_MS_MAX = 60_000;
const POLL_MS = 20;

export interface Setup {
  readonly servers: number;
  /** True if the data is on disk. Otherwise it is in memory or on tmpfs. */
  readonly durable: boolean;
  readonly tickTimeMs: number;
}

export const THREE_DURABLE: Setup = { servers: 3, durable: true, tickTimeMs: 2_000 };
export const ONE_IN_MEMORY: Setup = { servers: 1, durable: false, tickTimeMs: 2_000 };

export interface Member {
  readonly sid: number;
  readonly home: string;
  /** The client port. */
  readonly port: number;
  readonly peerPort: number;
  readonly electionPort: number;
}

export interface Launcher {
  readonly name: string;
  /** Writes a server's configuration and returns its command line. */
  configure(member: Member, members: readonly Member[], setup: Setup): readonly string[];
  /** Returns true if the server leads, false if it follows, and undefined if it does not serve. */
  leads(port: number): Promise<boolean | undefined>;
}

export class Cluster {
  readonly #launcher: Launcher;
  readonly #folder: string;
  readonly #commands: ReadonlyMap<Member, readonly string[]>;
  readonly #processes = new Map<Member, ChildProcess>();
  #errors = '';
  /** The servers. After `serving`, the leader is first. */
  members: readonly Member[];

  private constructor(launcher: Launcher, setup: Setup, ports: readonly number[]) {
    this.#launcher = launcher;
    this.#folder = mkdtempSync(join(setup.durable ? tmpdir() : MEMORY_FOLDER, 'quorate-bench-'));
    process.on('exit', this.#discard);
    this.members = Array.from({ length: setup.servers }, (_, index) => {
      const [port = 0, peerPort = 0, electionPort = 0] = ports.slice(3 * index);
      const home = join(this.#folder, String(index + 1));
      mkdirSync(home);
      return { sid: index + 1, home, port, peerPort, electionPort };
    });
    this.#commands = new Map(this.members.map((member) => [member, launcher.configure(member, this.members, setup)]));
  }

  /** Prepares the servers without starting them. */
  static async create(launcher: Launcher, setup: Setup): Promise<Cluster> {
    return new Cluster(launcher, setup, await freePorts(3 * setup.servers));
  }

  get ports(): number[] {
    return this.members.map(({ port }) => port);
  }

  get pids(): number[] {
    return this.members.map((member) => this.#processes.get(member)?.pid as number);
  }

  /** Spawns the servers. They inherit only PATH, because variables change how a runtime starts. */
  start(): void {
    const { PATH } = process.env;
    for (const [member, [file = '', ...args]] of this.#commands) {
      const child = spawn(file, args, { cwd: member.home, env: { PATH }, stdio: ['ignore', 'ignore', 'pipe'] });
      const report = (error: Buffer | Error): void => {
        this.#errors = `${this.#errors}${error.toString()}`.slice(-2_000);
      };
      child.on('error', report).stderr.on('data', report);
      this.#processes.set(member, child);
    }
  }

  /** Waits until all servers serve, and moves the leader to the front of `members`. */
  async serving(): Promise<void> {
    const giveUpAt = performance.now() + START_MS_MAX;
    while (performance.now() < giveUpAt && [...this.#processes.values()].every(isRunning)) {
      const leads = await Promise.all(this.ports.map((port) => this.#launcher.leads(port)));
      const leader = leads.indexOf(true);
      if (leader >= 0 && !leads.includes(undefined)) {
        this.members = [...this.members.slice(leader), ...this.members.slice(0, leader)];
        return;
      }
      await sleep(POLL_MS);
    }
    throw new Error(`${this.#launcher.name} does not serve: ${this.#errors}`);
  }

  /** Sends a signal to all servers and waits until they have exited. Their data stays. */
  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const running = [...this.#processes.values()].filter(isRunning);
    for (const child of running) child.kill(signal);
    await Promise.all(running.map((child) => once(child, 'exit')));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    this.#discard();
  }

  readonly #discard = (): void => {
    process.off('exit', this.#discard);
    for (const child of this.#processes.values()) if (isRunning(child)) child.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  };
}

function isRunning({ pid, exitCode, signalCode }: ChildProcess): boolean {
  return pid !== undefined && exitCode === null && signalCode === null;
}
