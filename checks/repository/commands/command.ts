/** Runs the `quorate` command inside the test process, alone or as three servers. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { type ExitCode, main } from '@quorate/cli';
import { freePorts } from '../../harness/free-ports.ts';

/** A running command. */
export class Command {
  /** The output so far, stdout and stderr combined. */
  text = '';
  /** The exit code. */
  readonly code: Promise<ExitCode>;
  readonly #stop = new AbortController();
  readonly #looks = new Set<() => void>();

  constructor(...args: readonly string[]) {
    const [stdout, stderr] = [new PassThrough(), new PassThrough()];
    for (const output of [stdout, stderr])
      output.on('data', (chunk) => {
        this.text += chunk;
        for (const look of this.#looks) look();
      });
    this.code = main(args, { stdin: Readable.from([]), stdout, stderr, stop: this.#stop.signal });
  }

  /** Resolves when the output matches the pattern. Rejects if the command exits first. */
  says(pattern: RegExp): Promise<RegExpExecArray> {
    return new Promise((resolve, reject) => {
      const look = (): void => {
        const match = pattern.exec(this.text);
        if (match === null) return;
        this.#looks.delete(look);
        resolve(match);
      };
      this.#looks.add(look);
      look();
      void this.code.then((code) => reject(new Error(`it has ended with ${code}, and never said ${pattern}: ${this.text}`)));
    });
  }

  /** Stops the command, as SIGTERM does. */
  stop(): Promise<ExitCode> {
    this.#stop.abort();
    return this.code;
  }
}

/** Runs a command to its end. */
export async function run(...args: readonly string[]): Promise<{ readonly code: ExitCode; readonly text: string }> {
  const command = new Command(...args);
  const code = await command.code;
  return { code, text: command.text };
}

/** Three durable servers, each with a `zoo.cfg`. Disposal stops them and removes their files. */
export class Trio implements AsyncDisposable {
  readonly root = mkdtempSync(join(tmpdir(), 'quorate-trio-'));
  readonly #running = new Map<number, Command>();
  readonly #ports: readonly number[];
  readonly #settings: readonly string[];

  private constructor(ports: readonly number[], settings: readonly string[]) {
    this.#ports = ports;
    this.#settings = settings;
    for (const sid of [1, 2, 3]) this.empty(sid);
  }

  /** @param settings more lines for each `zoo.cfg`. */
  static async make(...settings: readonly string[]): Promise<Trio> {
    return new Trio(await freePorts(12), settings);
  }

  dataDir(sid: number): string {
    return join(this.root, String(sid));
  }

  clientAddress(sid: number): string {
    return `127.0.0.1:${this.#ports[sid + 5]}`;
  }

  adminPort(sid: number): string {
    return String(this.#ports[sid + 8]);
  }

  /** Gives a server an empty directory, with its `myid`. */
  empty(sid: number): void {
    rmSync(this.dataDir(sid), { recursive: true, force: true });
    mkdirSync(this.dataDir(sid));
    writeFileSync(join(this.dataDir(sid), 'myid'), String(sid));
  }

  /** Writes the `zoo.cfg` of a server. @param voters the servers that it names. */
  zooCfg(sid: number, voters: readonly number[] = [1, 2, 3]): string {
    const file = join(this.root, `${sid}.cfg`);
    const places = ['clientPortAddress=127.0.0.1', `clientPort=${this.#ports[sid + 5]}`, `dataDir=${this.dataDir(sid)}`];
    const admin = ['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${this.adminPort(sid)}`];
    const servers = voters.map((each) => `server.${each}=127.0.0.1:${this.#ports[each - 1]}:${this.#ports[each + 2]}`);
    writeFileSync(file, ['tickTime=200', 'initLimit=25', 'syncLimit=10', ...places, ...admin, ...servers, ...this.#settings].join('\n'));
    return file;
  }

  /** Runs `quorate serve`. @param args the arguments before the path of `zoo.cfg`. */
  start(sid: number, args: readonly string[] = [], voters?: readonly number[]): Command {
    const command = new Command('serve', ...args, this.zooCfg(sid, voters));
    this.#running.set(sid, command);
    return command;
  }

  /** Starts all three, and waits until each of them serves. */
  async serve(args: readonly string[] = []): Promise<void> {
    const all = [1, 2, 3].map((sid) => this.start(sid, args));
    await Promise.all(all.map((server) => server.says(/serving as/)));
  }

  async stop(...sids: readonly number[]): Promise<void> {
    await Promise.all(sids.map((sid) => this.#running.get(sid)?.stop()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop(1, 2, 3);
    rmSync(this.root, { recursive: true });
  }
}
