/** The promises, clients and signals around the core of an instance. */

import { type CallOptions, Client, CONNECT_TIMEOUT_MS, onEnd, waitFor, withSignals } from '@quorate/client/internal';
import { realClock } from '@quorate/ports/internal';
import { membersOf, refuseUnknown } from '@quorate/protocol/internal';
import type { ClientLink, Outlook, Presence, Sid, Surroundings } from '@quorate/server/internal';
import type { LinkPort, RunningServer } from '@quorate/system/internal';
import { inProcessConnector } from 'quorate';
import { SICK_DISK, whySick } from './core/explanations.js';
import { Instance } from './core/instance.js';
import { presenceOf } from './core/presence.js';
import { idOf } from './core/roster.js';
import type { InstanceFiles } from './instance-files.js';
import type { JoinSettings, MemberClientOptions } from './join-options.js';
import { MemberLog } from './member-log.js';
import { NodeHost } from './node-host.js';
import { answerRequest, instanceConnector } from './operator-requests.js';
import { SessionRelay } from './session-relay.js';
import { onSignals } from './signals.js';

/** The least time between two rounds of probes that the readers of reports cause. */
const LOOK_EVERY_MS = 500;

/** One member of the ensemble. */
export interface MemberInfo {
  readonly sid: Sid;
  /** Its last known `listen` address; undefined if this instance has never been in contact. */
  readonly address: string | undefined;
  readonly votes: boolean;
}

/** This instance's part in the ensemble. */
export class EnsembleMember {
  /**
   * Resolves when the member stops: with undefined after `close`, or with the fatal error. After an
   * error its clients are closed, so let the process exit and restart.
   */
  readonly ended: Promise<Error | undefined>;
  readonly #settings: JoinSettings;
  readonly #host: NodeHost;
  readonly #instance: Instance;
  readonly #clients = new Set<Client>();
  /** The connections that lead to a stand-in, each with the id of that instance. */
  readonly #relays = new Map<SessionRelay, string>();
  readonly #stopped = new AbortController();
  #closed: Promise<void> | undefined;
  /** The last reason why the instance has waited, until it is ready. */
  #reason: string | undefined;
  #onReadiness: (() => void) | undefined;
  #wasReady = false;
  #lookedAtMs = Number.NEGATIVE_INFINITY;

  private constructor(settings: JoinSettings, files: InstanceFiles) {
    const log = new MemberLog(settings, realClock);
    let end!: (error: Error | undefined) => void;
    this.ended = new Promise<Error | undefined>((resolve) => {
      end = resolve;
    }).then((error) => this.#release(error));
    this.#settings = settings;
    this.#host = new NodeHost(settings, {
      files,
      log,
      accept: (channel) => this.#instance.accept(channel),
      surroundings: () => this.#surroundings(),
    });
    this.#instance = new Instance(files.identity, {
      host: this.#host,
      settings,
      handler: {
        onStep: (reason) => {
          log.noteWaiting(reason);
          for (const [relay, id] of this.#relays) if (id !== this.#instance.standIn?.id) relay.closeWhenIdle();
          // A step that waits for the disk gives no reason.
          this.#reason = reason ?? (this.#instance.server?.status.serving === true ? undefined : this.#reason);
          if (this.#wasReady === this.isReady) return;
          this.#wasReady = this.isReady;
          this.#onReadiness?.();
        },
        onRequest: (text, call) =>
          answerRequest(text, call, { name: settings.name, instance: this.#instance, outlook: () => this.outlook }),
        onEnd: end,
      },
    });
  }

  /** Opens the port, and starts the instance. `joinEnsemble` calls it. */
  static async start(settings: JoinSettings, files: InstanceFiles): Promise<EnsembleMember> {
    const member = new EnsembleMember(settings, files);
    await member.#host.open();
    member.#instance.start();
    if (settings.handleSigterm) void member.ended.then(onSignals(member));
    return member;
  }

  /** The local server; undefined after `close`, and while a removed instance joins again. */
  get server(): RunningServer | undefined {
    return this.#instance.server && this.#host.running;
  }

  /**
   * All members, including this one. A stopped instance stays listed for `replaceAfterMs`. Only
   * instances of `joinEnsemble` can be members, and `/zookeeper/config` lists their ids instead of
   * their addresses.
   */
  get members(): readonly MemberInfo[] {
    const { config, directory, id: ownId } = this.#instance;
    return membersOf(config).map((sid) => {
      const id = idOf(config, sid);
      return { sid, address: id === ownId ? this.#settings.listen : directory.greetingOf(id)?.address, votes: config.voters.includes(sid) };
    });
  }

  /** True if this member is a voter. */
  get votes(): boolean {
    return this.server !== undefined && this.#instance.config.voters.includes(this.server.sid);
  }

  /**
   * The answer for a readiness probe. It is false from the loss of the leader until `ready` would
   * resolve again, while the disk is sick, and once the member has retired or failed. It can stay
   * true when other voters die, so await `ready` before you stop another instance.
   */
  get isReady(): boolean {
    return this.#instance.isReady;
  }

  /** @internal The things that this member knows without a quorum. */
  get outlook(): Outlook {
    const problem = this.#problem;
    const report = problem === undefined ? undefined : this.#instance.server?.reporter.status();
    return { service: this.#settings.name, isRunning: !this.#stopped.signal.aborted, problem, report };
  }

  /**
   * Waits until this member serves, has a vote if one is due to it, and has heard from every voter
   * that the leader counts on. Each call asks the voters anew. If one more loss would stop the
   * ensemble, it also waits up to `replaceAfterMs` for an observer that could take an absent vote,
   * unless that observer is degraded.
   *
   * @throws the signal's reason, or an error if the member has retired or stopped.
   */
  async ready(options: Pick<CallOptions, 'signal'> = {}): Promise<void> {
    refuseUnknown('EnsembleMember.ready', options, { signal: true });
    const { signal } = options;
    if (await waitFor<boolean>(signal, (resolve) => this.#instance.awaitReady(resolve))) return;
    if (this.#instance.phase === 'RUNNING') await this.ended;
    this.#stopped.signal.throwIfAborted();
    throw new Error('this instance is stopping');
  }

  /**
   * Opens another session, for example after one has expired. To get a new one after each expiry,
   * use `forEachSession(() => member.connect(), …)`.
   *
   * @throws any error of `Client.connect`, or the error that stopped the member.
   */
  async connect({ signal, ...options }: MemberClientOptions & Pick<CallOptions, 'signal'> = {}): Promise<Client> {
    const client = await withSignals([this.#stopped.signal, signal], (either) =>
      Client.connect({
        ...(signal === undefined && { connectTimeoutMs: CONNECT_TIMEOUT_MS }),
        ...this.#settings.client,
        ...options,
        connector: { ...inProcessConnector(() => this.server && this), outlook: () => this.outlook },
        signal: either,
      }),
    );
    this.#clients.add(client);
    onEnd(client, () => this.#clients.delete(client));
    return client;
  }

  /**
   * Gives up the leadership, and the vote if another instance can take it. The clients keep
   * working. Resolves when the others can do without this member, or after `leaveTimeoutMs`.
   */
  retire(): Promise<void> {
    return new Promise((resolve) => this.#instance.retire(() => resolve()));
  }

  /** @internal Gives a local client to the local server, or to the stand-in if there is one. */
  accept(link: ClientLink): LinkPort {
    const { standIn } = this.#instance;
    if (standIn !== undefined) {
      const { address, id } = standIn;
      const relay: SessionRelay = new SessionRelay(
        link,
        instanceConnector({ ...this.#settings, address, id }),
        () => void this.#relays.delete(relay),
      );
      this.#relays.set(relay, id);
      return relay;
    }
    if (this.server !== undefined) return this.server.accept(link);
    queueMicrotask(() => link.close());
    return { receive() {}, heard() {}, closed() {} };
  }

  /** @internal Calls `listener` at each step that finds `isReady` changed. */
  watchReadiness(listener: () => void): void {
    this.#onReadiness = listener;
  }

  /**
   * Closes this member's clients, retires it, and stops its server. A voter closes at once if the
   * other voters are a quorum without it. Otherwise it waits up to `leaveTimeoutMs` for an instance
   * that runs or appears in DNS to take its vote. That wait also ends after 3 s without a leader.
   *
   * If the disk hangs, this takes at most `leaveTimeoutMs`, the time of a server's close and 4 s
   * more, and logs a warning. A process that a signal would have ended then kills itself.
   */
  close(): Promise<void> {
    if (this.#closed === undefined) {
      this.#closed = this.ended.then(() => {});
      this.#host.limitClose();
      this.#instance.close((done) => void this.#closeClients(AbortSignal.timeout(this.#settings.leaveTimeoutMs)).then(done));
    }
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #problem(): string | undefined {
    if (this.isReady) return undefined;
    const { aborted, reason } = this.#stopped.signal;
    if (aborted) return reason.message;
    if (this.#instance.hasSickDisk) return whySick(this.#settings.dataDir);
    const own = `the member at ${this.#settings.listen}`;
    if (this.#instance.phase === 'RUNNING') return this.#reason ?? `${own} has no leader yet`;
    return this.#reason === undefined ? `${own} is stopping` : `${own} is stopping; ${this.#reason}`;
  }

  /** Returns what the last greetings have said of the members, and asks for newer ones. */
  #surroundings(): Surroundings {
    const { config, directory, settled, id: ownId } = this.#instance;
    this.#look();
    const stateOf = (id: string): Presence => (id === ownId ? this.#presence : presenceOf(id, directory, settled));
    const diskOf = (id: string) => (id === ownId ? this.#host.disk() : directory.greetingOf(id)?.process.disk);
    return {
      addresses: Object.fromEntries(this.members.map(({ sid, address }) => [sid, address])),
      disks: Object.fromEntries(this.members.map(({ sid }) => [sid, diskOf(idOf(config, sid))])),
      service: this.#settings.name,
      instances: Object.fromEntries(this.members.map(({ sid }) => [sid, stateOf(idOf(config, sid))])),
    };
  }

  get #presence(): Presence {
    const { phase, server, hasSickDisk } = this.#instance;
    const running = server?.status.serving === true ? 'serving' : 'waiting';
    return { state: phase === 'RUNNING' ? running : 'stopping', host: this.#host.name, problem: hasSickDisk ? SICK_DISK : undefined };
  }

  /** Probes the members. A resting instance does that too seldom for somebody who watches. */
  #look(): void {
    const { config, directory } = this.#instance;
    if (realClock.now() - this.#lookedAtMs < LOOK_EVERY_MS) return;
    this.#lookedAtMs = realClock.now();
    for (const sid of membersOf(config)) directory.probeInstance(idOf(config, sid));
  }

  async #closeClients(signal: AbortSignal): Promise<void> {
    await Promise.allSettled([...this.#clients].map((client) => client.close({ signal })));
  }

  async #release(error: Error | undefined): Promise<Error | undefined> {
    if (error !== undefined) this.#host.log.error({ err: error }, `the member has failed: ${error.message}`);
    this.#stopped.abort(error ?? new Error('the member is closed'));
    await this.#closeClients(this.#stopped.signal);
    for (const relay of this.#relays.keys()) relay.close();
    await this.#host.close();
    return error;
  }
}
