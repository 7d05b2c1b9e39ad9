/**
 * Keeps an instance a member of its ensemble. Each `step` moves it toward a running server: it
 * gets a sid, and starts the server. If it is removed or outdated, it applies for a sid again.
 */
import { epochOf, formatConfig, formatZxid, parseConfig, type Zxid } from '@quorate/protocol/internal';
import type { Config, Server, Sid } from '@quorate/server';
import { readConfig } from '@quorate/zab/internal';
import { Directory } from './directory.js';
import { Entry } from './entry.js';
import { whyNoLeader } from './explanations.js';
import type { Greeting, Phase } from './greeting.js';
import type { Host, Settings } from './host.js';
import { ABANDONED_MAX, type Identity, randomId } from './identity.js';
import { IdentityFile, type Task } from './identity-file.js';
import { type Dismissal, Lineage, yieldsToTwin } from './lineage.js';
import { LocalMember } from './local-member.js';
import { foundingConfig, holdsSid, sidOf } from './roster.js';
import { lastEpochOf } from './timeline.js';
import { TOKENS_ANEW, TokenUsers } from './token-users.js';

export const STEPS_PER_TICK = 5;

/** The configuration of an instance that knows none. Every real one is newer. */
const NO_CONFIG: Config = { version: -1, voters: [] };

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
  readonly tokenUsers: TokenUsers;
  phase: Phase = 'RUNNING';
  readonly #options: MembershipOptions;
  readonly #file: IdentityFile;
  readonly #entry: Entry;
  readonly #startedMs: number;
  #greetingCount = 0;
  /** The identity that the other instances were last told. */
  #published: Identity;
  /** The newest committed configuration, from the local server or from another instance. */
  #known = { config: NO_CONFIG, text: '' };
  #lineage: Lineage;
  #member: LocalMember | undefined;
  #dismissal: Dismissal | undefined;
  /** The steps for which this server has led although another instance knows a later epoch. */
  #overtakenSteps = 0;

  constructor(options: MembershipOptions) {
    const { identity, host, settings } = options;
    this.#options = options;
    this.#startedMs = host.clock.wallNow();
    this.#published = identity;
    this.#lineage = new Lineage(identity, host);
    this.#file = new IdentityFile(identity, host.files, (error) => (error === undefined ? this.#publish() : options.onFailure(error)));
    this.directory = new Directory(host, settings, {
      greeting: () => this.greeting(),
      ensemble: () => this.identity.ensemble,
      onGreeting: (greeting, isReply) => this.#onGreeting(greeting, isReply),
      isMember: (id) => sidOf(this.config, id) !== undefined,
    });
    this.tokenUsers = new TokenUsers(settings, this.directory);
    this.#entry = new Entry({ host, settings, file: this.#file, directory: this.directory, stopServer: this.#stopServer });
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
    return this.#dismissal === undefined ? this.#member : undefined;
  }

  get isBusy(): boolean {
    return this.#file.isBusy;
  }

  /** True if the server serves, no later epoch is known, and a restart would remember all that. */
  get isCurrent(): boolean {
    const status = this.member?.server?.status;
    if (status?.serving !== true || this.#overtaker(status.epoch) !== undefined) return false;
    const knowsTerm = lastEpochOf(this.identity.terms) >= lastEpochOf(this.member?.leader?.terms ?? this.#lineage.terms);
    return knowsTerm && this.identity.isFounded === true;
  }

  greeting(): Greeting {
    const { identity, member } = this;
    const { terms, committed } = this.#lineage;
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
        host: this.#options.host.name,
      },
    };
  }

  /** Takes the next step. Returns the reason why the server does not serve, if there is one. */
  step(): string | undefined {
    const reason = this.#file.isBusy ? undefined : this.#advance();
    const server = this.member?.server;
    if (server === undefined) return reason;
    this.#onStatus(server);
    this.#watchOvertaker(server);
    this.tokenUsers.review(this.config);
    this.member?.step(this.phase);
    return (
      reason ?? (server.status.serving ? undefined : whyNoLeader(server, this.config, this.directory, this.identity.isFounded === true))
    );
  }

  /** Makes this instance's store the first one of a new ensemble, and abandons the old ensemble. */
  inherit(lastZxid: number, done: () => void): void {
    const { host } = this.#options;
    const { name, ensemble: old, abandoned = [] } = this.identity;
    const [id, ensemble] = [randomId(host.random), randomId(host.random)];
    host.log.warn({ ensemble, abandoned: old }, `recovering: a new ensemble continues from txn ${formatZxid(lastZxid as Zxid)}`);
    const heir: Identity = {
      ...{ name, id, ensemble, isFounded: true, store: 'INHERITED' },
      ...{ admission: { sid: 1, version: 0 }, config: formatConfig(foundingConfig([id], 1)) },
      abandoned: [...abandoned, ...(old === undefined ? [] : [old])].slice(-ABANDONED_MAX),
    };
    this.#file.run(this.#stopServer, this.#file.replace(heir), (next) => {
      next();
      done();
    });
  }

  /** Stops the server. No task may be running. */
  close(done: () => void): void {
    this.#stopServer(() => done());
  }

  #advance(): string | undefined {
    const { identity, directory } = this;
    const { admission } = identity;
    const { host } = this.#options;
    const file = this.#file;
    if (this.#dismissal !== undefined) this.#standDown(this.#dismissal);
    else if (this.#member === undefined && this.phase !== 'RUNNING') return undefined;
    else if (admission === undefined) return this.#entry.step();
    else if (identity.store === 'INHERITED') file.run((done) => host.files.detachStore(done), file.update({ store: undefined }));
    else if (identity.isFounded !== true && this.config.version > 0) file.run(file.update({ isFounded: true }));
    else if (!holdsSid(identity, this.config)) this.#giveUpSid(admission.sid);
    else if (this.#member === undefined) {
      // The first replies reveal a removal, or a copied directory.
      if (!directory.isIncomplete) this.#startServer(admission.sid);
    } else if (identity.isFounded !== true) return this.#entry.awaitFounding(this.config);
    else if (identity.backup !== undefined) file.run((done) => host.files.deleteBackup(done), file.update({ backup: undefined }));
    else if (lastEpochOf(this.#lineage.terms) > lastEpochOf(identity.terms)) file.run(file.update({ terms: this.#lineage.terms }));
    return undefined;
  }

  /** Acts on a new durable identity, and tells the other instances what concerns them. */
  #publish(): void {
    const [before, { identity }] = [this.#published, this];
    this.#published = identity;
    const isReborn =
      identity.ensemble !== before.ensemble || identity.admission?.sid !== before.admission?.sid || identity.id !== before.id;
    if (isReborn) {
      this.#lineage = new Lineage(identity, this.#options.host);
      if (identity.ensemble !== before.ensemble || identity.admission !== undefined) this.#known = { config: NO_CONFIG, text: '' };
      if (identity.config !== undefined) this.#learn(parseConfig(identity.config));
    }
    if (isReborn || identity.nominee !== before.nominee || identity.isFounded !== before.isFounded) this.directory.refresh();
  }

  #giveUpSid(sid: Sid): void {
    const { host } = this.#options;
    host.log.warn({ sid }, 'this instance was removed, and joins again as a new member');
    this.#file.run(this.#stopServer, this.#file.update({ id: randomId(host.random), admission: undefined, config: undefined }));
  }

  #startServer(sid: Sid): void {
    const { identity, directory } = this;
    const { host, settings, onFailure } = this.#options;
    const member = new LocalMember({
      ...{ host, settings, identity, directory },
      config: () => this.config,
      onConfig: (config) => this.#learn(config),
      onStatus: (server) => {
        this.#onStatus(server);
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

  /** Keeps the timeline up to date. */
  #onStatus(server: Server): void {
    const lineage = this.#lineage;
    const leader = this.member?.leader;
    this.#extendTimeline(() => lineage.observe(server, leader));
    const { serving, epoch } = server.status;
    if (serving && leader?.process !== undefined && lastEpochOf(lineage.terms) < epoch) this.directory.probeInstance(leader.id);
  }

  /** Runs a change of the timeline. A new term may prove that this store is outdated. */
  #extendTimeline(extend: () => void): void {
    const { terms } = this.#lineage;
    extend();
    if (this.#lineage.terms !== terms) for (const other of this.directory.kin) this.#dismiss(this.#lineage.dismissalBy(other));
  }

  /** Returns an instance that has served in a later epoch of the same history. */
  #overtaker(epoch: number): Greeting | undefined {
    return this.directory.kin.find((other) => lastEpochOf(other.terms) > epoch && !this.#lineage.outdates(other));
  }

  /**
   * Catches a fork that the timelines are too short to prove. An overtaken leader loses its quorum
   * within syncLimit, unless that quorum is a copy. Steps are counted, so a pause proves nothing.
   */
  #watchOvertaker({ status }: Server): void {
    const overtaker = status.serving && status.state === 'LEADING' ? this.#overtaker(status.epoch) : undefined;
    this.#overtakenSteps = overtaker === undefined ? 0 : this.#overtakenSteps + 1;
    if (overtaker === undefined) return;
    this.directory.probeInstance(overtaker.id);
    if (this.#overtakenSteps > 3 * this.#options.settings.syncLimit * STEPS_PER_TICK)
      this.#dismiss({ reason: `it leads epoch ${status.epoch}, but ${overtaker.address} is in epoch ${lastEpochOf(overtaker.terms)}` });
  }

  /** Stops the server before it acknowledges another write. The next step does the rest. */
  #dismiss(dismissal: Dismissal | undefined): void {
    if (dismissal === undefined || this.#dismissal !== undefined) return;
    const member = this.#member;
    // The clients of a survivor that was waiting for a recovery have seen no other history.
    const isHarmless = dismissal.abandoned !== undefined && member?.server?.status.serving !== true;
    this.#dismissal = { ...dismissal, isFatal: !isHarmless && this.#options.wasReady() };
    // No txn of an outdated epoch may reach a follower, which does not know the term yet.
    member?.channels.stop();
    this.#options.host.clock.defer(() => member?.server?.stop());
  }

  /** Leaves the ensemble durably. The instance joins again only where `members` leads. */
  #standDown({ reason, abandoned, isFatal }: Dismissal): void {
    const { host, settings, onFailure } = this.#options;
    const { name, isFounded, backup } = this.identity;
    const outdated = isFounded === true && ({ isFounded, store: 'OUTDATED' } as const);
    const text = `this instance is outdated: ${reason}. Writes that only it has are not in the ensemble; its store is kept in ${settings.dataDir}`;
    this.#file.run(this.#stopServer, this.#file.replace({ name, id: randomId(host.random), abandoned, backup, ...outdated }), (done) => {
      this.#dismissal = undefined;
      if (isFatal === true) onFailure(new Error(`${text}. Restart it, and it joins as a new member`));
      else if (outdated !== false) host.log.warn({ dataDir: settings.dataDir }, `${text}. It joins again as a new member`);
      done();
    });
  }

  /** Learns from a greeting. Returns false if it is this instance's own, or outdated. */
  #onGreeting(other: Greeting, isReply: boolean): boolean {
    const { id, address, ensemble, config } = other;
    const { host, settings, onFailure } = this.#options;
    const own = this.identity;
    if (id === own.id && address === settings.listen) return false;
    this.#extendTimeline(() => this.#lineage.hear(other));
    this.#dismiss(this.#lineage.dismissalBy(other));
    if (this.#lineage.outdates(other)) return false;
    if (id === own.id) {
      // A call may be the last one of this directory's previous process. A reply proves a twin.
      if (!isReply) this.directory.probe(address);
      else if (this.#dismissal === undefined && yieldsToTwin(this.greeting(), other))
        onFailure(new TypeError(`dataDir ${settings.dataDir} is a copy of that of ${address}: give this instance an empty directory`));
      return false;
    }
    if (own.admission === undefined || ensemble === undefined || this.#dismissal !== undefined) return true;
    if (ensemble === own.ensemble) {
      this.tokenUsers.hear(other);
      if (config !== undefined && config !== this.#known.text) this.#hear(readConfig(config), other);
    } else if (this.directory.greetingOf(id)?.ensemble !== ensemble && own.abandoned?.includes(ensemble) !== true) {
      host.log.error({ address, ensemble, own: own.ensemble }, `an instance of this service belongs to another ensemble: ${address}`);
    }
    return true;
  }

  /** Believes a configuration only if its sender's terms would reveal that it comes from a fork. */
  #hear(config: Config | undefined, { terms, process }: Greeting): void {
    if (config !== undefined && (process === undefined || epochOf(config.version as Zxid) <= lastEpochOf(terms))) this.#learn(config);
  }

  #learn(config: Config): void {
    if (config.version <= this.config.version) return;
    this.#known = { config, text: formatConfig(config) };
    this.#member?.channels.closeRevoked();
  }
}
