/**
 * Finds the other instances, and keeps the latest greeting of each. Addresses come from the option
 * `members`, from incoming calls, and from the contacts of other instances.
 */
import { lookup } from 'node:dns/promises';
import { hostPort } from '@quorate/protocol';
import type { Survey } from './entry-plan.js';
import type { Greeting } from './identity.js';
import { isAddress, parseAddress } from './instance-address.js';
import type { InstancePort } from './instance-port.js';
import type { JoinOptions } from './join-options.js';

interface DirectoryHandler {
  /** Receives each greeting. Returns false to ignore it. */
  onGreeting(greeting: Greeting): boolean;
  /** Returns true if an instance must be remembered while it does not reply. */
  isMember(id: string): boolean;
}

export class InstanceDirectory {
  readonly #options: JoinOptions;
  readonly #port: InstancePort;
  readonly #handler: DirectoryHandler;
  /** The latest greeting of each other instance, by id. */
  readonly #greetings = new Map<string, Greeting>();
  /** The result of the latest contact with each address. */
  readonly #results = new Map<string, { readonly id?: string; readonly failure?: string }>();
  /** The addresses with a probe in flight. */
  readonly #probing = new Set<string>();
  #listed: readonly string[];
  #lookupFailure: string | undefined;
  #isResolving = false;

  constructor(options: JoinOptions, port: InstancePort, handler: DirectoryHandler) {
    this.#options = options;
    this.#port = port;
    this.#handler = handler;
    this.#listed = typeof options.members === 'string' ? [] : options.members;
    if (typeof options.members === 'string') this.#lookupFailure = 'not resolved yet';
  }

  greetingOf(id: string): Greeting | undefined {
    return this.#greetings.get(id);
  }

  /** Returns the id of the instance that now replies at the last known address of instance `id`. */
  occupantOf(id: string): string | undefined {
    return this.#results.get(this.#greetings.get(id)?.address ?? '')?.id;
  }

  /** The other instances whose latest contact succeeded. */
  get present(): Greeting[] {
    return [...this.#greetings.values()].filter(({ id }) => this.occupantOf(id) === id);
  }

  get survey(): Survey {
    const silent = [...this.#addresses].filter((address) => this.#results.get(address)?.id === undefined);
    const missing = silent.map((address) => `${address} (${this.#results.get(address)?.failure ?? 'not asked yet'})`);
    if (this.#lookupFailure !== undefined) missing.push(`${this.#options.members} (${this.#lookupFailure})`);
    return { others: this.present, missing };
  }

  /** Records a greeting from an incoming or outgoing call. */
  note(greeting: Greeting): void {
    if (!this.#handler.onGreeting(greeting)) return;
    this.#greetings.set(greeting.id, greeting);
    this.#results.set(greeting.address, { id: greeting.id });
  }

  /** Probes every address. Calls may overlap, so a slow address or resolver delays no other. */
  async refresh(): Promise<void> {
    for (const id of this.#greetings.keys()) if (this.occupantOf(id) !== id && !this.#handler.isMember(id)) this.#greetings.delete(id);
    const addresses = this.#addresses;
    for (const address of this.#results.keys()) if (!addresses.has(address)) this.#results.delete(address);
    const probes = [...addresses].map((address) => this.probe(address));
    await this.#resolve();
    for (const address of this.#addresses) if (!addresses.has(address)) probes.push(this.probe(address));
    await Promise.all(probes);
  }

  /** Exchanges greetings with one address, and records the result. */
  async probe(address: string): Promise<void> {
    if (this.#probing.has(address)) return;
    this.#probing.add(address);
    try {
      const { socket, greeting } = await this.#port.call(address, false);
      socket.destroy();
      this.#results.set(address, { id: greeting.id });
      this.note(greeting);
    } catch (error) {
      this.#results.set(address, { failure: reasonOf(error) });
    } finally {
      this.#probing.delete(address);
    }
  }

  get #addresses(): ReadonlySet<string> {
    const known = [...this.#greetings.values()].map(({ address }) => address);
    const addresses = new Set([...this.#listed, ...known, ...this.present.flatMap(({ contacts }) => contacts)]);
    addresses.delete(this.#options.listen);
    return addresses;
  }

  /** Resolves `members` if it is a name. After a failure, the earlier addresses stay in use. */
  async #resolve(): Promise<void> {
    const { members, listen, resolve = (name) => addressesOf(name, this.#port.family) } = this.#options;
    if (typeof members !== 'string' || this.#isResolving) return;
    this.#isResolving = true;
    try {
      const { port } = parseAddress(listen);
      const found = await resolve(members);
      this.#listed = found.map((entry: string) => (isAddress(entry) ? entry : hostPort(entry, port)));
      this.#lookupFailure = found.length === 0 ? 'no addresses' : undefined;
    } catch (error) {
      this.#lookupFailure = reasonOf(error);
    } finally {
      this.#isResolving = false;
    }
  }
}

async function addressesOf(name: string, family: number): Promise<string[]> {
  return (await lookup(name, { all: true, family })).map(({ address }) => address);
}

function reasonOf(error: unknown): string {
  const { code, message = String(error) } = Object(error) as Partial<NodeJS.ErrnoException>;
  return /^ERR_SSL|^ECONNRESET/.test(code ?? '') ? `${code}: is secret or tls the same on all instances?` : (code ?? message);
}
