/**
 * Runs the servers of one contestant on 127.0.0.1. All contestants are launched in the same way:
 * with empty directories, with the same environment, and in this process's scheduling group.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { choosePlaces, type Place, ServerProcess } from '../../../checks/harness/server-process.ts';

/** The tmpfs of Linux. */
const MEMORY_FOLDER = '/dev/shm';
const START_MS_MAX = 60_000;
const POLL_MS = 20;
/** The unit of `Stats.blocks`. */
const BLOCK_BYTES = 512;

export interface Setup {
  readonly servers: number;
  /** True if the data is on disk. Otherwise it is in memory or on tmpfs. */
  readonly durable: boolean;
  readonly tickTimeMs: number;
  /** The limit of a JVM's heap. Java's default is a quarter of the computer's memory. */
  readonly javaHeapMb?: number;
  /** The size of the container that Quorate is told to have, up to 512. Nothing enforces it. */
  readonly containerMib?: number;
  /** Further lines for the zoo.cfg of a server that has one. */
  readonly zooCfgLines?: readonly string[];
  /** The command that runs each server. */
  readonly through?: readonly string[];
}

export const THREE_DURABLE: Setup = { servers: 3, durable: true, tickTimeMs: 2_000 };
export const ONE_IN_MEMORY: Setup = { servers: 1, durable: false, tickTimeMs: 2_000 };

export interface Launcher {
  readonly name: string;
  /** The signal that ends a server whose data is discarded. The default is SIGKILL. */
  readonly stopSignal?: NodeJS.Signals;
  /** Writes a server's configuration and returns its command line. */
  configure(member: Place, members: readonly Place[], setup: Setup): readonly string[];
  /** Returns true if the server leads, false if it follows, and undefined if it does not serve. */
  leads(port: number): Promise<boolean | undefined>;
}

export class Cluster {
  readonly #launcher: Launcher;
  readonly #folder: string;
  /** The servers. After `serving`, the leader is first. */
  members: readonly ServerProcess[];

  private constructor(launcher: Launcher, setup: Setup, folder: string, places: readonly Place[]) {
    this.#launcher = launcher;
    this.#folder = folder;
    process.on('exit', this.#discard);
    // The servers inherit only PATH, because variables change how a runtime starts.
    const { PATH } = process.env;
    this.members = places.map((place) => {
      mkdirSync(place.home);
      const command = [...(setup.through ?? []), ...launcher.configure(place, places, setup)];
      return new ServerProcess(place, command, { cwd: place.home, env: { PATH } });
    });
  }

  /** Prepares the servers without starting them. */
  static async create(launcher: Launcher, setup: Setup): Promise<Cluster> {
    const folder = mkdtempSync(join(setup.durable ? tmpdir() : MEMORY_FOLDER, 'quorate-bench-'));
    return new Cluster(launcher, setup, folder, await choosePlaces(setup.servers, folder));
  }

  get ports(): number[] {
    return this.members.map(({ port }) => port);
  }

  get pids(): number[] {
    return this.members.map(({ pid }) => pid as number);
  }

  /** The room that the files of all servers take on the disk. */
  get diskBytes(): number {
    const paths = readdirSync(this.#folder, { recursive: true, encoding: 'utf8' }).map((name) => join(this.#folder, name));
    return paths.reduce((sum, path) => sum + BLOCK_BYTES * (statSync(path, { throwIfNoEntry: false })?.blocks ?? 0), 0);
  }

  start(): void {
    for (const member of this.members.toSorted((a, b) => a.sid - b.sid)) member.launch();
  }

  /** Waits until all servers serve, and moves the leader to the front of `members`. */
  async serving(): Promise<void> {
    const giveUpAt = performance.now() + START_MS_MAX;
    while (performance.now() < giveUpAt && this.members.every(({ isAlive }) => isAlive)) {
      const leads = await Promise.all(this.ports.map((port) => this.#launcher.leads(port)));
      const leader = leads.indexOf(true);
      if (leader >= 0 && !leads.includes(undefined)) {
        this.members = [...this.members.slice(leader), ...this.members.slice(0, leader)];
        return;
      }
      await sleep(POLL_MS);
    }
    throw new Error(`${this.#launcher.name} does not serve: ${this.members.map(({ logTail }) => logTail).join('')}`);
  }

  /** Sends a signal to all servers and waits until they have exited. Their data stays. */
  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill(signal)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop(this.#launcher.stopSignal);
    this.#discard();
  }

  readonly #discard = (): void => {
    process.off('exit', this.#discard);
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  };
}
