/**
 * The three processes of one contender. Each gets its sid, an empty folder, and three addresses on
 * loopback. It prints "ready" once there is a leader.
 * Then it answers each line "BYTES OUTSTANDING MS" with a rate, or with 0 if it does not lead.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { processorMs } from '../compare/processes.js';

/** The time for which a process may be late with a line. */
const LATE_MS_MAX = 60_000;
/** The number of times that all three processes are asked, in case the leader changes. */
const ATTEMPTS = 10;

export interface Contender {
  readonly name: string;
  readonly command: readonly string[];
  /** True if its acknowledged commands survive a crash of the process, but not a loss of power. */
  readonly neverFlushes?: boolean;
  /** True if it is set up for one outstanding command, and is left out with more. */
  readonly isForSingleCommands?: boolean;
}

interface Member {
  readonly child: ChildProcessByStdio<Writable, Readable, null>;
  readonly lines: AsyncIterator<string>;
}

/** The groups whose processes must not outlive this one. */
const open = new Set<Group>();
process.on('exit', () => {
  for (const group of open) group.close();
});

export class Group {
  readonly name: string;
  readonly flushes: boolean;
  readonly isForSingleCommands: boolean;
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  readonly #members: readonly Member[];

  private constructor(contender: Contender, addresses: readonly string[]) {
    const { name, neverFlushes = false, isForSingleCommands = false } = contender;
    const [file = '', ...args] = contender.command;
    this.isForSingleCommands = isForSingleCommands;
    this.name = neverFlushes ? `${name}, never flushed` : name;
    this.flushes = !neverFlushes;
    open.add(this);
    this.#members = ['1', '2', '3'].map((sid) => {
      const home = join(this.#folder, sid);
      mkdirSync(home);
      const child = spawn(file, [...args, sid, home, ...addresses], { stdio: ['pipe', 'pipe', 'inherit'] });
      return { child, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
    });
  }

  static async start(contender: Contender): Promise<Group> {
    const addresses = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
    const group = new Group(contender, addresses);
    for (const member of group.#members) await group.#nextLine(member, 0);
    return group;
  }

  /** The processor time that the three processes have used; NaN on a system without /proc. */
  get processorMs(): number {
    return process.platform === 'linux' ? processorMs(this.#members.map(({ child }) => child.pid as number)) : Number.NaN;
  }

  /** Returns the commands per second that callers in the leader's process complete. */
  async measure(load: { readonly bytes: number; readonly outstanding: number; readonly timeMs: number }): Promise<number> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      for (const member of this.#members) {
        member.child.stdin.write(`${load.bytes} ${load.outstanding} ${Math.ceil(load.timeMs)}\n`);
        const perSecond = Number(await this.#nextLine(member, load.timeMs));
        if (perSecond > 0) return perSecond;
      }
      console.error(`${this.name} has lost its leader or a command, so the round is repeated.`);
      await sleep(1_000);
    }
    throw new Error(`${this.name} has no steady leader`);
  }

  close(): void {
    open.delete(this);
    for (const { child } of this.#members) child.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  async #nextLine({ child, lines }: Member, dueMs: number): Promise<string> {
    const timer = setTimeout(() => child.kill('SIGKILL'), dueMs + LATE_MS_MAX);
    const line = await lines.next();
    clearTimeout(timer);
    if (line.done === true) throw new Error(`a process of ${this.name} has ended, or was silent for ${LATE_MS_MAX} ms`);
    return line.value;
  }
}
