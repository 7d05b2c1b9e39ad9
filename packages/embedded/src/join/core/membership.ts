/**
 * Keeps an instance a member of its ensemble. Each `step` moves it toward a running server: it
 * gets a sid, and starts the server. If it is removed or outdated, it applies for a sid again.
 */
import { epochOf, formatConfig, parseConfig, type Zxid } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/server';
import { diskObstacleOf, linkObstacleOf, readConfig } from '@quorate/zab/internal';
import { Directory } from './directory.js';
import { Enrollment } from './enrollment.js';
import { whyNoLeader, whySick } from './explanations.js';
import { ForkGuard } from './fork-guard.js';
import type { Greeting, Phase } from './greeting.js';
import { type Host, type Settings, STEPS_PER_TICK } from './host.js';
import type { Identity } from './identity.js';
import { IdentityFile, type Task } from './identity-file.js';
import { Lineage, yieldsToTwin } from './lineage.js';
import { LocalMember } from './local-member.js';
import { sidOf } from './roster.js';
import { lastEpochOf } from './timeline.js';
import { TOKENS_ANEW, TokenUsers } from './token-users.js';

/** The configuration of an instance that knows none. Every real one is newer. */
const NO_CONFIG: Config = { version: -1, voters: [] };

/** The time after which work on the instance's own files counts as hung, as a write of Zab does. */
const FILES_HUNG_MS = 10_000;

interface MembershipOptions {
  readonly identity: Identity;
  readonly host: Host;
  readonly settings: Settings;
  /** Returns true if the service may have used this instance's data. */
  wasReady(): boolean;
  /** Called when the status of the server has changed. */
  onStatus(): void;
  /** Receives the error that ends the instance. */
  onFailure(error: Error): void;
}

export class Membership {
  readonly directory: Directory;
  readonly enrollment: Enrollment;
  readonly tokenUsers: TokenUsers;
  phase: Phase = 'RUNNING';
  readonly #options: MembershipOptions;
  readonly #file: IdentityFile;
  readonly #forks: ForkGuard;
  readonly #startedMs: number;
  #greetingCount = 0;
  /** The steps for which the running task has lasted. A paused process takes none. */
  #busySteps = 0;
  /** The value of `hasSickDisk` that the other instances were last told. */
  #hadSickDisk = false;
  /** The identity that the other instances were last told. */
  #published: Identity;
  /** The newest committed configuration, from the local server or from another instance. */
  #known = { config: NO_CONFIG, text: '' };
  #member: LocalMember | undefined;

  constructor(options: MembershipOptions) {
    const { identity, host, settings } = options;
    this.#options = options;
    this.#startedMs = host.clock.wallNow();
    this.#published = identity;
    this.#file = new IdentityFile(identity, host.files, (error) => (error === undefined ? this.#publish() : options.onFailure(error)));
    this.directory = new Directory(host, settings, {
      greeting: () => this.greeting(),
      ensemble: () => this.identity.ensemble,
      onGreeting: (greeting, isReply) => this.#onGreeting(greeting, isReply),
      isMember: (id) => sidOf(this.config, id) !== undefined,
    });
    this.tokenUsers = new TokenUsers(settings, this.directory);
    this.#forks = new ForkGuard({ ...options, directory: this.directory, member: () => this.member });
    this.enrollment = new Enrollment({ ...options, file: this.#file, directory: this.directory, stopServer: this.#stopServer });
    if (identity.config !== undefined) this.#learn(parseConfig(identity.config));
  }

  get identity(): Identity {
    return this.#file.identity;
  }

  get config(): Config {
    return this.#known.config;
  }

  /** The running server and its surroundings; undefined if none runs or it is about to stop. */
  get member(): LocalMember | undefined {
    return this.#forks.outdated === undefined ? this.#member : undefined;
  }

  get isBusy(): boolean {
    return this.#file.isBusy;
  }

  get hasSickDisk(): boolean {
    const server = this.member?.server;
    if (server !== undefined && diskObstacleOf(server) !== undefined) return true;
    return (this.#busySteps / STEPS_PER_TICK) * this.#options.settings.tickTimeMs >= FILES_HUNG_MS;
  }

  /** True if the server serves, no later epoch is known, and a restart would remember all that. */
  get isCurrent(): boolean {
    const status = this.member?.server?.status;
    if (status?.serving !== true || this.#forks.overtaker(status.epoch) !== undefined) return false;
    const knowsTerm = lastEpochOf(this.identity.terms) >= lastEpochOf(this.member?.leader?.terms ?? this.#forks.lineage.terms);
    return knowsTerm && this.identity.isFounded === true;
  }

  greeting(): Greeting {
    const { identity, member } = this;
    const { terms, committed } = this.#forks.lineage;
    return {
      ...identity,
      terms,
      config: identity.admission === undefined ? identity.config : this.#known.text,
      address: this.#options.settings.listen,
      phase: this.phase,
      contacts: this.directory.contacts,
      settled: member?.verdict,
      process: {
        startedMs: this.#startedMs,
        sequence: ++this.#greetingCount,
        committed,
        server: member?.state,
        readsSpans: this.tokenUsers.readsSpans,
        disk: this.#options.host.disk?.(),
        hasSickDisk: this.hasSickDisk,
        host: this.#options.host.name,
      },
    };
  }

  /** Takes the next step. Returns the reason why the instance cannot be ready, if there is one. */
  step(): string | undefined {
    this.#busySteps = this.#file.isBusy ? this.#busySteps + 1 : 0;
    const reason = this.#stepMember();
    const { hasSickDisk } = this;
    if (hasSickDisk !== this.#hadSickDisk) this.directory.refresh();
    this.#hadSickDisk = hasSickDisk;
    if (hasSickDisk) return whySick(this.#options.settings.dataDir);
    const link = this.member?.server && linkObstacleOf(this.member.server);
    return link === undefined ? reason : `this instance trails the others, because ${link}. Check its network`;
  }

  /** Stops the server. No task may be running. */
  close(done: () => void): void {
    this.#stopServer(() => done());
  }

  #stepMember(): string | undefined {
    const reason = this.#file.isBusy ? undefined : this.#advance();
    const server = this.member?.server;
    if (server === undefined) return reason;
    this.#forks.observe(server);
    this.#forks.step(server);
    this.tokenUsers.review(this.config);
    this.member?.step(this.phase, this.hasSickDisk);
    return (
      reason ?? (server.status.serving ? undefined : whyNoLeader(server, this.config, this.directory, this.identity.isFounded === true))
    );
  }

  /** Begins the first task that is due. Returns the reason if the instance has to wait. */
  #advance(): string | undefined {
    const { identity, enrollment } = this;
    const { admission } = identity;
    const { outdated } = this.#forks;
    if (outdated !== undefined) enrollment.leave(outdated, () => (this.#forks.outdated = undefined));
    else if (this.#member === undefined && this.phase !== 'RUNNING') return undefined;
    else if (admission === undefined) return enrollment.step();
    else if (enrollment.keepSid(this.config)) return this.#serve(admission.sid);
    return undefined;
  }

  /** Starts the server of a member, and then keeps its files up to date. */
  #serve(sid: Sid): string | undefined {
    const { identity } = this;
    const { files } = this.#options.host;
    const { terms } = this.#forks.lineage;
    const file = this.#file;
    if (this.#member === undefined) {
      // The first replies reveal a removal, or a copied directory.
      if (!this.directory.isIncomplete) this.#startServer(sid);
    } else if (identity.isFounded !== true) return this.enrollment.awaitFounding(this.config);
    else if (identity.backup !== undefined) file.run((done) => files.deleteBackup(done), file.update({ backup: undefined }));
    else if (lastEpochOf(terms) > lastEpochOf(identity.terms)) file.run(file.update({ terms }));
    return undefined;
  }

  /** Acts on a new durable identity, and tells the other instances what concerns them. */
  #publish(): void {
    const [before, { identity }] = [this.#published, this];
    this.#published = identity;
    const isReborn =
      identity.ensemble !== before.ensemble || identity.admission?.sid !== before.admission?.sid || identity.id !== before.id;
    if (isReborn) {
      this.#forks.lineage = new Lineage(identity, this.#options.host);
      if (identity.ensemble !== before.ensemble || identity.admission !== undefined) this.#known = { config: NO_CONFIG, text: '' };
      if (identity.config !== undefined) this.#learn(parseConfig(identity.config));
    }
    if (isReborn || identity.nominee !== before.nominee || identity.isFounded !== before.isFounded) this.directory.refresh();
  }

  #startServer(sid: Sid): void {
    const { identity, directory } = this;
    const { host, settings, onFailure } = this.#options;
    const member = new LocalMember({
      host,
      settings,
      identity,
      directory,
      config: () => this.config,
      onConfig: (config) => this.#learn(config),
      onStatus: (server) => {
        this.#forks.observe(server);
        this.#options.onStatus();
      },
      onEnd: onFailure,
    });
    this.#member = member;
    this.tokenUsers.review(this.config);
    const isFounding = identity.isFounded !== true;
    if (isFounding && sid === 1 && identity.origin === undefined && !this.tokenUsers.readsSpans) host.log.warn({ sid }, TOKENS_ANEW);
    const tokens = { beginsAtClock: isFounding, hasPlainUsers: () => this.tokenUsers.hasPlainUsers };
    this.#file.run((done) => member.start({ sid, config: parseConfig(identity.config ?? ''), autocreate: isFounding, tokens }, done));
  }

  readonly #stopServer: Task = (done) => {
    const member = this.#member;
    this.#member = undefined;
    if (member === undefined) done();
    else member.close(done);
  };

  /** Learns from a greeting. Returns false if it is this instance's own, or outdated. */
  #onGreeting(other: Greeting, isReply: boolean): boolean {
    const { id, address, ensemble, config } = other;
    const { host, settings, onFailure } = this.#options;
    const own = this.identity;
    if (id === own.id && address === settings.listen) return false;
    if (!this.#forks.hear(other)) return false;
    if (id === own.id) {
      // A call may be the last one of this directory's previous process. A reply proves a twin.
      if (!isReply) this.directory.probe(address);
      else if (this.#forks.outdated === undefined && yieldsToTwin(this.greeting(), other))
        onFailure(
          new TypeError(
            `dataDir ${settings.dataDir} is a copy of that of ${address}: keep it, since it may have later writes, and give this instance an empty directory`,
          ),
        );
      return false;
    }
    if (own.admission === undefined || ensemble === undefined || this.#forks.outdated !== undefined) return true;
    if (ensemble === own.ensemble) {
      this.tokenUsers.hear(other);
      if (config !== undefined && config !== this.#known.text) this.#hear(readConfig(config), other);
    } else if (this.directory.greetingOf(id)?.ensemble !== ensemble && own.abandoned?.includes(ensemble) !== true) {
      host.log.error({ address, ensemble, own: own.ensemble }, `an instance of this service belongs to another ensemble: ${address}`);
    }
    return true;
  }

  /** Believes a configuration only if its sender's terms would reveal that it comes from a fork. */
  #hear(config: Config | undefined, { terms }: Greeting): void {
    if (config !== undefined && epochOf(config.version as Zxid) <= lastEpochOf(terms)) this.#learn(config);
  }

  #learn(config: Config): void {
    if (config.version <= this.config.version) return;
    this.#known = { config, text: formatConfig(config) };
    this.#member?.channels.closeRevoked();
  }
}
