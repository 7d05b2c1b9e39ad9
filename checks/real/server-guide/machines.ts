/**
 * Emulates machines on one network. Each has its own name, address, network namespace and writable
 * root. Needs Linux, and root or user namespaces. The kernel removes everything when the process
 * exits.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { copyContent, makeRoot, PATH, run } from './roots.ts';

/** Thrown if the process may not create namespaces. */
export class NoMachines extends Error {}

/** A subnet reserved for tests (RFC 2544). It exists only in this process's namespace. */
const SUBNET = '198.18.0';
/** The parent of the roots. Every Linux has it, and each run mounts a private tmpfs over it. */
const ROOTS = '/mnt';

/**
 * Runs this program again with other arguments, in a new mount namespace and, with `net`, a new
 * network namespace. Returns true if it exits with 0.
 *
 * @throws NoMachines
 */
export async function runApart(args: readonly string[], { net }: { readonly net: boolean }): Promise<boolean> {
  const namespaces = [...(net ? ['--net'] : []), '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  if (process.getuid?.() !== 0) namespaces.unshift('--user', '--map-root-user');
  const trial = spawnSync('unshare', [...namespaces, 'true'], { encoding: 'utf8' });
  if (trial.status !== 0)
    throw new NoMachines(`needs Linux, iproute2, and root or user namespaces: ${trial.stderr ?? 'there is no unshare'}`);
  const program = [process.execPath, ...process.execArgv, process.argv[1] as string, ...args];
  const child = spawn('unshare', [...namespaces, ...program], { stdio: 'inherit' });
  // Because of `--kill-child`, this kills every process in the namespaces.
  const end = (): void => void child.kill('SIGKILL');
  process.once('exit', end);
  const status = await new Promise((resolve) => child.once('exit', resolve));
  process.off('exit', end);
  return status === 0;
}

export interface MachineOptions {
  readonly name: string;
  /** The text of extra programs, by name. */
  readonly programs?: Readonly<Record<string, string>>;
  /** Another root whose files are copied to this machine. */
  readonly content?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The uid that runs the machine's scripts. Default: root. */
  readonly uid?: number;
}

/** Connects new machines with each other. Each finds the others by their names. */
export function buildMachines(all: readonly MachineOptions[]): readonly Machine[] {
  run('mount', '-t', 'tmpfs', 'roots', ROOTS);
  run('ip', 'link', 'add', 'name', 'lan', 'type', 'bridge');
  run('ip', 'link', 'set', 'lan', 'up');
  const hosts = all.map(({ name }, index) => `${SUBNET}.${index + 1} ${name}\n`).join('');
  return all.map((options, index) => new Machine(options, `${SUBNET}.${index + 1}`, hosts));
}

export class Machine {
  readonly name: string;
  readonly root: string;
  readonly #env: Readonly<Record<string, string>>;
  readonly #uid: number;
  readonly #holder: ChildProcess;

  constructor({ name, programs = {}, content, env = {}, uid = 0 }: MachineOptions, address: string, hosts: string) {
    this.name = name;
    this.#env = { PATH, HOME: '/root', ...env };
    this.#uid = uid;
    this.root = join(ROOTS, name);
    makeRoot(this.root);
    if (content !== undefined) copyContent(content, this.root);
    writeFileSync(join(this.root, 'etc/hosts'), `127.0.0.1 localhost\n${hosts}`);
    for (const [program, script] of Object.entries(programs))
      writeFileSync(join(this.root, 'usr/local/bin', program), script, { mode: 0o755 });
    // A namespace exists only while a process is in it.
    this.#holder = spawn('unshare', ['--net', '--uts', 'sleep', 'infinity'], { stdio: 'ignore' });
    this.#holder.unref();
    const pid = `${this.#holder.pid}`;
    while (readlinkSync(`/proc/${pid}/ns/uts`) === readlinkSync('/proc/self/ns/uts')) run('sleep', '0.01');
    run('ip', 'link', 'add', 'name', `to-${name}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', pid);
    run('ip', 'link', 'set', `to-${name}`, 'master', 'lan', 'up');
    for (const command of [`hostname ${name}`, 'ip link set lo up', `ip addr add ${address}/24 dev eth0`, 'ip link set eth0 up'])
      run(...(this.#within(command.split(' ')) as [string, ...string[]]));
  }

  /** Starts a shell with a script. */
  start(script: string): ChildProcess {
    const user = `--userspec=${this.#uid}:${this.#uid}`;
    const [program, ...args] = this.#within(['chroot', user, this.root, 'sh', '-euc', script]);
    return spawn(program as string, args, { stdio: ['ignore', 'pipe', 'pipe'], env: this.#env });
  }

  /** Runs a script to its end and returns what it has printed. */
  async run(script: string): Promise<string> {
    const child = this.start(script);
    const ended = new Promise((resolve) => child.once('exit', resolve));
    const [output, errors, status] = await Promise.all([text(child.stdout as never), text(child.stderr as never), ended]);
    if (status !== 0) throw new Error(`${this.name}: status ${status} of ${script}\n${output}${errors}`);
    return output;
  }

  #within(command: readonly string[]): readonly string[] {
    return ['nsenter', '--target', `${this.#holder.pid}`, '--net', '--uts', ...command];
  }
}
