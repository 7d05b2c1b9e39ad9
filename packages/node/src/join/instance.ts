/**
 * One instance of a service. Each `step` moves it toward a running server: it finds or founds the
 * ensemble, waits for a sid, and starts the server. If it was removed, it applies for a sid again.
 */
import { formatConfig, parseConfig } from '@quorate/protocol';
import type { Config, Sid } from '@quorate/server';
import { type RunningServer, startServer } from '../start-server.js';
import { Autopilot } from './autopilot.js';
import { planEntry } from './entry-plan.js';
import { type Greeting, type Identity, type Phase, randomId, type Settled } from './identity.js';
import { InstanceChannels } from './instance-channels.js';
import { InstanceDirectory } from './instance-directory.js';
import type { InstanceFiles } from './instance-files.js';
import { InstancePort } from './instance-port.js';
import type { JoinSettings } from './join-options.js';
import { foundingConfig, holdsSid, idOf, serversOf, sidOf } from './roster.js';

const SESSION_TIMEOUT_TICKS_MAX = 120;

/** The configuration of an instance that knows none. Every real one is newer. */
const NO_CONFIG: Config = { version: -1, voters: [] };

export class Instance {
  readonly directory: InstanceDirectory;
  phase: Phase = 'RUNNING';
  readonly #settings: JoinSettings;
  readonly #files: InstanceFiles;
  readonly #port: InstancePort;
  #config = NO_CONFIG;
  #server: RunningServer | undefined;
  #channels: InstanceChannels | undefined;
  #autopilot: Autopilot | undefined;
  /** The result of the last step of `#autopilot`. */
  #settled: Settled | undefined;
  /** An error for the next step to throw. */
  #failure: Error | undefined;

  constructor(settings: JoinSettings, files: InstanceFiles) {
    this.#settings = settings;
    this.#files = files;
    this.#port = new InstancePort(settings, {
      greeting: () => this.#greeting,
      onCall: (call) => {
        this.directory.note(call.greeting);
        return call.greeting.opensChannel === true && this.#channels?.accept(call) === true;
      },
    });
    this.directory = new InstanceDirectory(settings, this.#port, {
      onGreeting: (greeting) => this.#onGreeting(greeting),
      isMember: (id) => sidOf(this.#config, id) !== undefined,
    });
    if (files.identity.config !== undefined) this.#learn(parseConfig(files.identity.config));
  }

  get id(): string {
    return this.#files.identity.id;
  }

  /** The newest committed configuration, from the local server or from another instance. */
  get config(): Config {
    return this.#config;
  }

  get server(): RunningServer | undefined {
    return this.#server;
  }

  /** The leader's latest greeting; undefined if this instance leads or knows no leader. */
  get leader(): Greeting | undefined {
    const leader = this.#server?.status.leader;
    return leader === undefined ? undefined : this.directory.greetingOf(idOf(this.#config, leader));
  }

  /** True if the leader knows whether this instance stays, and plans no further change. */
  get isSettled(): boolean {
    const settled = this.#settled ?? this.leader?.settled;
    const ids = this.phase === 'RUNNING' ? settled?.staying : settled?.leaving;
    return this.#server?.status.serving === true && ids?.includes(this.id) === true;
  }

  open(): Promise<void> {
    return this.#port.open();
  }

  /**
   * Takes the next step. Calls must not overlap.
   *
   * @returns the reason why this instance has no server, if it has to wait for one.
   * @throws the error that ends this instance.
   */
  async step(nowMs: number): Promise<string | undefined> {
    if (this.#failure !== undefined) throw this.#failure;
    const { identity } = this.#files;
    if (this.#server === undefined && this.phase !== 'RUNNING') return undefined;
    if (identity.ensemble === undefined) return this.#enter();
    if (identity.admission === undefined) return this.#takeSid();
    if (identity.isFounded !== true && this.#config.version > 0) await this.#files.update({ isFounded: true });
    if (!holdsSid(identity, this.#config)) await this.#giveUpSid(identity.admission.sid);
    else if (this.#server === undefined) await this.#startServer(identity.admission.sid);
    else this.#runAutopilot(this.#server, nowMs);
    return undefined;
  }

  async close(): Promise<void> {
    await this.#stopServer();
    await this.#port.close();
    await this.#files.close();
  }

  async #enter(): Promise<string | undefined> {
    const { log, votersMax } = this.#settings;
    const plan = planEntry(this.#files.identity, this.directory.survey, this.#settings);
    switch (plan.type) {
      case 'wait':
        return plan.reason;
      case 'nominate':
        await this.#publish({ nominee: plan.nominee });
        break;
      case 'join':
        await this.#publish({ ensemble: plan.ensemble });
        log.info({ id: this.id, ensemble: plan.ensemble }, 'joining the ensemble');
        break;
      case 'found': {
        const [ensemble, config] = [randomId(), foundingConfig(plan.ids, votersMax)];
        await this.#publish({ ensemble, config: formatConfig(config) });
        this.#learn(config);
        log.info({ id: this.id, ensemble, founders: plan.ids }, 'founding an ensemble');
      }
    }
    return undefined;
  }

  async #takeSid(): Promise<string | undefined> {
    const config = this.#config;
    const sid = sidOf(config, this.id);
    if (sid === undefined) return `no leader of ensemble ${this.#files.identity.ensemble} has admitted this instance yet`;
    // An old store must not vote under a new sid, because it lacks the promises made under that
    // sid. The admission proves that the ensemble commits without the old store.
    await this.#files.deleteStore();
    await this.#files.update({ admission: { sid, version: config.version }, config: formatConfig(config) });
    return undefined;
  }

  async #giveUpSid(sid: Sid): Promise<void> {
    this.#settings.log.warn({ sid }, 'this instance was removed, and joins again as a new member');
    await this.#stopServer();
    await this.#publish({ id: randomId(), admission: undefined });
  }

  /** Changes the identity, and tells the other instances. */
  async #publish(changes: Partial<Identity>): Promise<void> {
    await this.#files.update(changes);
    void this.directory.refresh();
  }

  async #startServer(sid: Sid): Promise<void> {
    const { identity, storeDir } = this.#files;
    const { server = {}, tickTimeMs, log } = this.#settings;
    const channels = new InstanceChannels({
      identity,
      port: this.#port,
      directory: this.directory,
      config: () => this.#config,
      onConfig: (config) => this.#learn(config),
    });
    this.#channels = channels;
    this.#server = await startServer({
      ...server,
      client: server.client ?? false,
      maxSessionTimeoutMs: server.maxSessionTimeoutMs ?? SESSION_TIMEOUT_TICKS_MAX * tickTimeMs,
      tickTimeMs,
      log,
      sid,
      servers: serversOf(parseConfig(identity.config ?? '')),
      dataDir: storeDir,
      autocreate: identity.isFounded !== true,
      reconfigEnabled: true,
      transport: () => channels.transport(sid, log),
    });
    void this.#server.ended.then((error) => {
      if (this.#channels === channels) this.#failure ??= error ?? new Error('the server was closed directly: use member.close()');
    });
  }

  async #stopServer(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    this.#channels = undefined;
    this.#autopilot = undefined;
    this.#settled = undefined;
    await server?.close();
  }

  #runAutopilot(server: RunningServer, nowMs: number): void {
    if (server.status.leader === server.sid) this.#autopilot ??= new Autopilot(server, this.directory, this.#settings);
    else this.#autopilot = undefined;
    this.#settled = this.#autopilot?.step(this.#greeting, nowMs);
  }

  get #greeting(): Greeting {
    return {
      ...this.#files.identity,
      config: this.#config === NO_CONFIG ? undefined : formatConfig(this.#config),
      address: this.#settings.listen,
      phase: this.phase,
      contacts: this.directory.present.map(({ address }) => address),
      settled: this.#settled,
    };
  }

  /** Learns from a greeting. Returns true if it comes from another instance. */
  #onGreeting({ id, address, ensemble, config }: Greeting): boolean {
    const { listen, dataDir, log } = this.#settings;
    const own = this.#files.identity.ensemble;
    if (id === this.id) {
      if (address !== listen && this.#channels === undefined)
        this.#failure ??= new TypeError(`dataDir ${dataDir} is a copy of that of ${address}: give this instance an empty directory`);
      return false;
    }
    if (own === undefined || ensemble === undefined) return true;
    if (ensemble === own && config !== undefined) this.#learn(parseConfig(config));
    if (ensemble !== own && this.directory.greetingOf(id)?.ensemble !== ensemble)
      log.error({ address, ensemble, own }, 'an instance of this service belongs to another ensemble');
    return true;
  }

  #learn(config: Config): void {
    if (config.version <= this.#config.version) return;
    this.#config = config;
    this.#channels?.closeRevoked();
  }
}
