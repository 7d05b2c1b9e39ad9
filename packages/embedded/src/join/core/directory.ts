/**
 * Finds the other instances, and keeps the latest greeting of each.
 *
 * It probes the addresses of the option `members`, the instances of its own ensemble, and their
 * contacts. It never calls a stranger back. So two deployments that meet at a reused address soon
 * lose sight of each other.
 */

import { isError } from '@quorate/ports/internal';
import { InstanceCall, NO_GREETING } from './call.js';
import type { Survey } from './entry-plan.js';
import { type Greeting, parseGreeting, precedes } from './greeting.js';
import type { Host, Settings } from './host.js';

/** The ticks for which a new address may delay a decision by its silence. */
const FIRST_REPLY_TICKS = 4;

/** The ticks for which a caller counts as present, if this instance does not probe it. */
const CALLER_TICKS = 20;

interface DirectoryOwner {
  /** Returns this instance's current greeting. */
  greeting(): Greeting;
  /** Returns the id of this instance's ensemble. */
  ensemble(): string | undefined;
  /** Receives each greeting, as a reply or from a caller. Returns false to ignore it. */
  onGreeting(greeting: Greeting, isReply: boolean): boolean;
  /** Returns true if an instance must be remembered while it does not reply. */
  isMember(id: string): boolean;
}

/** The latest contact with an address. It has either the id that replied, or a failure. */
interface Contact {
  readonly atMs: number;
  readonly id?: string;
  readonly failure?: string;
}

export class Directory {
  readonly #host: Host;
  readonly #settings: Settings;
  readonly #owner: DirectoryOwner;
  /** The latest greeting of each other instance, by id. */
  readonly #greetings = new Map<string, Greeting>();
  readonly #contacts = new Map<string, Contact>();
  /** The addresses with a probe in flight, and the time at which it began. */
  readonly #probing = new Map<string, number>();
  /** The calls that wait for a reply, with their addresses. */
  readonly #pending = new Map<InstanceCall, string>();
  /** The number of the latest probe that each instance has answered. */
  readonly #answered = new Map<string, number>();
  #probeCount = 0;
  #listed: readonly string[];
  #lookupFailure: string | undefined;
  /** The time at which the lookup in flight began. */
  #resolvingSinceMs: number | undefined;
  /** The time of the last `announce`, until a lookup has ended after it. */
  #announcedMs: number | undefined;

  constructor(host: Host, settings: Settings, owner: DirectoryOwner) {
    this.#host = host;
    this.#settings = settings;
    this.#owner = owner;
    this.#listed = typeof settings.members === 'string' ? [] : settings.members;
    if (typeof settings.members === 'string') this.#lookupFailure = 'not resolved yet';
  }

  greetingOf(id: string): Greeting | undefined {
    return this.#greetings.get(id);
  }

  /** Returns true if the latest contact with an instance has succeeded. */
  isPresent(id: string): boolean {
    return this.#contactOf(id)?.id === id;
  }

  /** Returns the address of an instance, unless it is unknown or another one has taken it. */
  addressOf(id: string): string | undefined {
    return (this.#contactOf(id)?.id ?? id) === id ? this.#greetings.get(id)?.address : undefined;
  }

  /** Returns the reason why an instance is not present. */
  absenceOf(id: string): string {
    if (!this.#greetings.has(id)) return 'members does not lead to it';
    return this.#contactOf(id)?.failure ?? 'another instance has its address';
  }

  get present(): Greeting[] {
    return [...this.#greetings.values()].filter(({ id }) => this.isPresent(id));
  }

  /** The present instances of this instance's ensemble. */
  get sameEnsemble(): Greeting[] {
    return this.present.filter((greeting) => this.#isOfSameEnsemble(greeting));
  }

  /**
   * A present member of another ensemble of the service, as after a restore. An ensemble that was
   * given up for this one does not count.
   */
  get rival(): Greeting | undefined {
    return this.present.find(
      ({ ensemble = '', admission, isFounded }) =>
        admission !== undefined &&
        isFounded === true &&
        ensemble !== this.#owner.ensemble() &&
        this.#owner.greeting().abandoned?.includes(ensemble) !== true,
    );
  }

  /** The addresses that this instance recommends to others. */
  get contacts(): string[] {
    const known = this.#owner.ensemble() === undefined ? this.#instancesAt(this.#reachable(this.#listed)) : this.sameEnsemble;
    return known.map(({ address }) => address);
  }

  /** True if another instance stays, or DNS may list one that has not started yet. */
  get expectsOthers(): boolean {
    const isOurs = (greeting: Greeting): boolean => greeting.ensemble === undefined || this.#isOfSameEnsemble(greeting);
    if (this.present.some((greeting) => greeting.phase === 'RUNNING' && isOurs(greeting))) return true;
    if (typeof this.#settings.members !== 'string') return false;
    if (this.#isYoung(this.#announcedMs)) return true;
    const known = [this.#settings.listen, ...[...this.#greetings.values()].map(({ address }) => address)];
    return this.#listed.some((address) => !known.includes(address) && this.#contacts.get(address)?.id === undefined);
  }

  /** True if a member of this ensemble has replied at every address that is probed. */
  get hasOnlyMembers(): boolean {
    return [...this.#addresses].every((address) => {
      const greeting = this.#instanceAt(address);
      return greeting?.phase === 'RUNNING' && this.#isOfSameEnsemble(greeting) && this.#owner.isMember(greeting.id);
    });
  }

  get survey(): Survey {
    const reachable = this.#reachable(this.#listed);
    const silent = [...reachable].filter((address) => this.#contacts.get(address)?.id === undefined);
    const missing = silent.map((address) => `${address} (${this.#contacts.get(address)?.failure ?? 'not asked yet'})`);
    if (this.#lookupFailure !== undefined) missing.push(`${this.#settings.members} (${this.#lookupFailure})`);
    const [listed, reached] = [this.#instancesAt(this.#listed), this.#instancesAt(reachable)];
    return { listed, reached, present: this.present, missing, isIncomplete: this.isIncomplete };
  }

  /** True while the first lookup, or the first probe of a listed address, is still young. */
  get isIncomplete(): boolean {
    if (this.#listed.length === 0) return this.#isYoung(this.#resolvingSinceMs);
    return this.#listed.some((address) => !this.#contacts.has(address) && this.#isYoung(this.#probing.get(address)));
  }

  /** The number of probes that have begun. */
  get probeCount(): number {
    return this.#probeCount;
  }

  /** Returns true if an instance has answered a probe that began after the first `count` probes. */
  hasAnsweredSince(id: string, count: number): boolean {
    return (this.#answered.get(id) ?? 0) > count && this.isPresent(id);
  }

  /** Records a greeting from an incoming or outgoing call. Returns false if it is ignored. */
  note(greeting: Greeting, isReply = false): boolean {
    const known = this.#greetings.get(greeting.id);
    const latest = known !== undefined && precedes(greeting, known) ? known : greeting;
    if (!this.#owner.onGreeting(latest, isReply)) return false;
    const { id, address, process } = latest;
    this.#greetings.set(id, latest);
    this.#contacts.set(address, { atMs: this.#host.clock.now(), id });
    // A call that began before this process did would wait for its timeout, and hold up the next.
    if (known === undefined || known.process.startedMs !== process.startedMs)
      for (const [call, to] of [...this.#pending]) if (to === address) call.fail('a new process has the address');
    return true;
  }

  /** Probes every address. Rounds may overlap, so a slow address or resolver delays no other. */
  refresh(): void {
    const addresses = this.#addresses;
    this.#forgetAllBut(addresses);
    for (const address of addresses) this.probe(address);
    this.resolve();
  }

  /** Resolves `members` if it is a name. After a failure, the earlier addresses stay in use. */
  resolve(): void {
    const { members } = this.#settings;
    if (typeof members !== 'string' || this.#resolvingSinceMs !== undefined) return;
    this.#resolvingSinceMs = this.#host.clock.now();
    this.#host.resolve(members, (result) => {
      this.#resolvingSinceMs = undefined;
      this.#announcedMs = undefined;
      if (isError(result)) {
        this.#lookupFailure = result.message;
        return;
      }
      this.#listed = result;
      this.#lookupFailure = result.length === 0 ? 'no addresses' : undefined;
      this.explore();
    });
  }

  /** Tells the others that this instance stops, and looks for replacements. */
  announce(): void {
    this.#announcedMs = this.#host.clock.now();
    this.refresh();
  }

  /** Probes the addresses that have never been tried. */
  explore(): void {
    for (const address of this.#addresses) if (!this.#contacts.has(address)) this.probe(address);
  }

  probeInstance(id: string): void {
    const address = this.addressOf(id);
    if (address !== undefined) this.probe(address);
  }

  /**
   * Exchanges greetings with an address, and records the result.
   *
   * @param onReply receives the greeting, unless the call fails or the greeting is ignored.
   */
  call(address: string, opensChannel: boolean, onReply: (greeting: Greeting | undefined) => void): InstanceCall {
    const { clock } = this.#host;
    const before = this.#contacts.get(address);
    const call = new InstanceCall({
      clock,
      open: (handler) => this.#host.connect(address, handler),
      onMessage: (text) => {
        const greeting = parseGreeting(text);
        if (greeting === undefined) return call.fail(NO_GREETING);
        if (greeting.name !== this.#settings.name) return call.fail(`it belongs to the service "${greeting.name}"`);
        this.#pending.delete(call);
        this.#contacts.set(address, { atMs: clock.now(), id: greeting.id });
        onReply(this.note(greeting, true) ? greeting : undefined);
      },
      onFailure: (failure) => {
        this.#pending.delete(call);
        const latest = this.#contacts.get(address);
        // A greeting that came after this call began is the newer evidence.
        if (latest === before || latest?.id === undefined) this.#contacts.set(address, { atMs: clock.now(), failure });
        onReply(undefined);
      },
    });
    this.#pending.set(call, address);
    call.say({ ...this.#owner.greeting(), opensChannel });
    return call;
  }

  /** Exchanges greetings with an address, unless that is already under way. */
  probe(address: string): void {
    if (this.#probing.has(address)) return;
    this.#probing.set(address, this.#host.clock.now());
    const number = ++this.#probeCount;
    const call = this.call(address, false, (greeting) => {
      call.close();
      this.#probing.delete(address);
      if (greeting !== undefined) this.#answered.set(greeting.id, number);
    });
  }

  #isYoung(sinceMs: number | undefined): boolean {
    return sinceMs !== undefined && this.#host.clock.now() - sinceMs < FIRST_REPLY_TICKS * this.#settings.tickTimeMs;
  }

  #contactOf(id: string): Contact | undefined {
    return this.#contacts.get(this.#greetings.get(id)?.address ?? '');
  }

  #isOfSameEnsemble({ ensemble }: Greeting): boolean {
    return ensemble !== undefined && ensemble === this.#owner.ensemble();
  }

  #instanceAt(address: string): Greeting | undefined {
    return this.#greetings.get(this.#contacts.get(address)?.id ?? '');
  }

  #instancesAt(addresses: Iterable<string>): Greeting[] {
    return [...new Set([...addresses].flatMap((address) => this.#instanceAt(address) ?? []))];
  }

  /** The addresses to probe. */
  get #addresses(): ReadonlySet<string> {
    const known = [...this.#greetings.values()].filter(
      (greeting) => this.#owner.isMember(greeting.id) || (this.#isOfSameEnsemble(greeting) && this.isPresent(greeting.id)),
    );
    return this.#reachable([...this.#listed, ...known.flatMap(({ id }) => this.addressOf(id) ?? [])]);
  }

  /** Returns these addresses and all that their contacts lead to, except through strangers. */
  #reachable(starts: readonly string[]): ReadonlySet<string> {
    const addresses = new Set(starts);
    const followsAll = this.#owner.ensemble() === undefined;
    for (const address of addresses) {
      const greeting = this.#instanceAt(address);
      if (greeting !== undefined && (followsAll || this.#isOfSameEnsemble(greeting)))
        for (const contact of greeting.contacts) addresses.add(contact);
    }
    addresses.delete(this.#settings.listen);
    return addresses;
  }

  #forgetAllBut(addresses: ReadonlySet<string>): void {
    for (const call of this.#pending.keys()) if (call.isClosed) this.#pending.delete(call);
    const oldestMs = this.#host.clock.now() - CALLER_TICKS * this.#settings.tickTimeMs;
    for (const [address, { atMs }] of this.#contacts) if (!addresses.has(address) && atMs < oldestMs) this.#contacts.delete(address);
    for (const id of this.#greetings.keys()) {
      if (this.isPresent(id) || (this.#owner.isMember(id) && this.#contactOf(id) !== undefined)) continue;
      this.#greetings.delete(id);
      this.#answered.delete(id);
    }
  }
}
