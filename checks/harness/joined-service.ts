/** The instances of a service in this process. They are numbered from 1. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type EnsembleMember, type JoinedEnsemble, type JoinOptions, joinEnsemble } from '@quorate/node';
import { freePorts } from './free-ports.ts';

const WAIT_MS_MAX = 120_000;
const INSTANCES_MAX = 13;

export interface InstanceOptions extends Partial<JoinOptions> {
  /** The instances to which the name resolves for this one; by default those of `dns`. */
  readonly sees?: readonly number[];
}

export class Service implements AsyncDisposable {
  /** The instances to which the service's name resolves. */
  readonly dns = new Set<number>();
  readonly lines: string[] = [];
  readonly #ports: readonly number[];
  readonly #options: InstanceOptions;
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-join-'));
  readonly #running = new Map<number, JoinedEnsemble>();
  readonly #starts: Promise<JoinedEnsemble>[] = [];
  readonly #ended = new AbortController();
  readonly #timer = setTimeout(() => this.#ended.abort(new Error(`timed out after:\n${this.lines.slice(-60).join('\n')}`)), WAIT_MS_MAX);

  private constructor(ports: readonly number[], options: InstanceOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  static async create(options: InstanceOptions = {}): Promise<Service> {
    return new Service(await freePorts(INSTANCES_MAX), options);
  }

  port(host: number): number {
    return this.#ports[host - 1] as number;
  }

  address(host: number): string {
    return `127.0.0.1:${this.port(host)}`;
  }

  dataDir(host: number): string {
    return join(this.#folder, String(host));
  }

  /** Starts instances, and waits until all have joined. The caller may ignore the promise. */
  start(hosts: readonly number[], options: InstanceOptions = {}): Promise<unknown> {
    const starts = hosts.map((host) => this.#start(host, options));
    this.#starts.push(...starts);
    const all = Promise.all(starts);
    all.catch(() => {});
    return all;
  }

  at(host: number): JoinedEnsemble {
    return this.#running.get(host) as JoinedEnsemble;
  }

  async stop(...hosts: number[]): Promise<void> {
    await Promise.all(hosts.map((host) => this.#take(host).close()));
  }

  /** Stops an instance without telling the others. */
  async crash(host: number): Promise<void> {
    const member = this.#take(host);
    await member.server?.close();
    await member.ended;
  }

  async leader(): Promise<number> {
    const find = () => [...this.#running].find(([, { member }]) => member.server?.status.mode === 'leader')?.[0];
    await this.until(() => find() !== undefined);
    return find() as number;
  }

  /** Waits until all running instances see these voters, and these observers if given. */
  async hasMembers(voters: readonly number[], observers?: readonly number[]): Promise<void> {
    const lists = ({ members }: EnsembleMember, votes: boolean, hosts: readonly number[] | undefined): boolean => {
      const addresses = members.filter((one) => one.votes === votes).map(({ address }) => address);
      return hosts === undefined || (hosts.length === addresses.length && hosts.every((host) => addresses.includes(this.address(host))));
    };
    await this.until(() =>
      [...this.#running.values()].every(({ member }) => lists(member, true, voters) && lists(member, false, observers)),
    );
  }

  logged(pattern: RegExp): string[] {
    return this.lines.filter((line) => pattern.test(line));
  }

  logs(pattern: RegExp): Promise<void> {
    return this.until(() => this.logged(pattern).length > 0);
  }

  async until(holds: () => boolean): Promise<void> {
    while (!holds()) {
      this.#ended.signal.throwIfAborted();
      await sleep(25);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearTimeout(this.#timer);
    this.#ended.abort();
    await Promise.allSettled(this.#starts.map(async (start) => (await start).member.close()));
    rmSync(this.#folder, { recursive: true });
  }

  #take(host: number): EnsembleMember {
    const { member } = this.at(host);
    this.#running.delete(host);
    this.dns.delete(host);
    return member;
  }

  async #start(host: number, own: InstanceOptions): Promise<JoinedEnsemble> {
    const { sees = this.dns, ...options } = { ...this.#options, ...own };
    const write = (fields: object, message: string): void => void this.lines.push(`${host}: ${message} ${JSON.stringify(fields)}`);
    this.dns.add(host);
    const joined = await joinEnsemble({
      name: 'shop',
      dataDir: this.dataDir(host),
      listen: this.address(host),
      members: 'shop.test',
      autocreate: true,
      resolve: async () => [...sees].map((each) => this.address(each)),
      // The long limits tolerate a busy machine.
      server: { tickTimeMs: 250, initLimit: 60, syncLimit: 60, maxSessionTimeoutMs: 60_000 },
      client: { sessionTimeoutMs: 60_000 },
      handleSigterm: false,
      logger: { info: write, warn: write, error: write },
      signal: this.#ended.signal,
      ...options,
    });
    this.#running.set(host, joined);
    return joined;
  }
}
