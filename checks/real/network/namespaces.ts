/**
 * Puts each server in its own network namespace, all attached to one bridge with the clients.
 * Blackhole routes cut or stall traffic. `tc` impairs it: with netem if the kernel has that, and
 * otherwise with a low rate and a short queue.
 */
import { execFileSync } from 'node:child_process';
import type { Sid } from '@quorate/zab';
import type { Network } from './network.ts';

/** Thrown if the kernel or the user's rights do not allow network namespaces. */
export class NoNamespaces extends Error {}

/** Delays, drops, reorders and duplicates some packets. */
const NETEM: readonly string[] = ['netem', ...words('delay 20ms 10ms loss 2% reorder 10% 50% duplicate 2%')];
/** Limits the rate, and drops packets when the queue is full. */
const NARROW: readonly string[] = ['tbf', ...words('rate 2mbit burst 4kb limit 16kb')];
const BRIDGE_HOST = 254;

export class NamespaceNetwork implements Network {
  readonly #sids: readonly Sid[];
  /** A prefix with the pid, so that concurrent runs do not collide. */
  readonly #name = `q${process.pid}`;
  /** A subnet reserved for tests (RFC 2544). */
  readonly #subnet = `198.18.${process.pid & 0xff}`;
  readonly #impairment: readonly string[];

  /** @throws NoNamespaces */
  constructor(sids: readonly Sid[]) {
    this.#sids = sids;
    try {
      this.#build();
    } catch (error) {
      this.#tearDown();
      throw new NoNamespaces(`network namespaces cannot be made here: ${(error as Error).message.trim()}`);
    }
    this.#impairment = this.#hasNetem() ? NETEM : NARROW;
    process.on('exit', this.#tearDown);
  }

  /** A description of how servers are impaired. */
  get description(): string {
    const without = this.#impairment === NETEM ? '' : 'this kernel has no netem (CONFIG_NET_SCH_NETEM); ';
    return `${without}impairment: tc qdisc ${this.#impairment.join(' ')}`;
  }

  hostOf(sid: Sid): string {
    return `${this.#subnet}.${sid}`;
  }

  /** Returns the command prefix that runs a process in a server's namespace. */
  launcher(sid: Sid): readonly string[] {
    return ['ip', 'netns', 'exec', this.#namespace(sid)];
  }

  async cut(one: Sid, other: Sid): Promise<void> {
    await this.stall(one, other);
    await this.stall(other, one);
  }

  async stall(from: Sid, to: Sid): Promise<void> {
    this.#runIn(from, 'ip', ['route', 'replace', 'blackhole', `${this.hostOf(to)}/32`]);
  }

  async impair(sid: Sid): Promise<void> {
    this.#runIn(sid, 'tc', ['qdisc', 'replace', 'dev', 'eth0', 'root', ...this.#impairment]);
  }

  async heal(): Promise<void> {
    for (const sid of this.#sids) {
      this.#runIn(sid, 'ip', words('route flush type blackhole'));
      // This fails if the server was not impaired.
      attempt(() => this.#runIn(sid, 'tc', words('qdisc del dev eth0 root')));
    }
  }

  async close(): Promise<void> {
    process.off('exit', this.#tearDown);
    this.#tearDown();
  }

  #build(): void {
    run('ip', ['link', 'add', this.#name, 'type', 'bridge']);
    run('ip', ['addr', 'add', `${this.#subnet}.${BRIDGE_HOST}/24`, 'dev', this.#name]);
    run('ip', ['link', 'set', this.#name, 'up']);
    for (const sid of this.#sids) {
      const port = this.#portOf(sid);
      run('ip', ['netns', 'add', this.#namespace(sid)]);
      run('ip', ['link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', this.#namespace(sid)]);
      run('ip', ['link', 'set', port, 'master', this.#name, 'up']);
      this.#runIn(sid, 'ip', words('link set lo up'));
      this.#runIn(sid, 'ip', ['addr', 'add', `${this.hostOf(sid)}/24`, 'dev', 'eth0']);
      this.#runIn(sid, 'ip', words('link set eth0 up'));
    }
  }

  #hasNetem(): boolean {
    const first = this.#sids[0] as Sid;
    return attempt(() => this.#runIn(first, 'tc', words('qdisc add dev lo root netem delay 1ms')));
  }

  readonly #tearDown = (): void => {
    for (const sid of this.#sids) {
      // Delete the link explicitly, because lingering connections keep a namespace alive.
      attempt(() => run('ip', ['link', 'del', this.#portOf(sid)]));
      attempt(() => run('ip', ['netns', 'del', this.#namespace(sid)]));
    }
    attempt(() => run('ip', ['link', 'del', this.#name]));
  };

  #runIn(sid: Sid, program: string, args: readonly string[]): void {
    run('ip', ['netns', 'exec', this.#namespace(sid), program, ...args]);
  }

  #portOf(sid: Sid): string {
    return `${this.#name}p${sid}`;
  }

  #namespace(sid: Sid): string {
    return `${this.#name}n${sid}`;
  }
}

function run(program: string, args: readonly string[]): void {
  execFileSync(program, args, { stdio: ['ignore', 'ignore', 'pipe'] });
}

function attempt(task: () => void): boolean {
  try {
    task();
    return true;
  } catch {
    return false;
  }
}

function words(text: string): readonly string[] {
  return text.split(' ');
}
