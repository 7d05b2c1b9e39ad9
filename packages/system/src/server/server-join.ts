/**
 * The `join` option of a server. It asks a member for the configuration, follows as a non-member,
 * and then adds itself with an ordinary reconfig request (docs/decisions/elections.md#joining).
 *
 * If a change gives a sid to another computer, the connections to the former one are closed, so
 * that its ACKs do not count. The members connect back to a non-member at the address that it
 * announces.
 */
import { type Client, closeWithin, isCurableLogin, pause, throwIfAborted, withSignals } from '@quorate/client/internal';
import { connect } from '@quorate/connect';
import { realClock } from '@quorate/ports';
import { CONFIG_PATH, formatServerLine, isZooKeeperError, type MemberAddress } from '@quorate/protocol/internal';
import type { Config, StoredImage } from '@quorate/server';
import { digestLogin } from '../digest-login.js';
import { loggerOf } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { type JoinConfig, joinOf, type ServerAddress, type ServerConfig } from './config/server-config.js';
import { recordedConfigs } from './store/recorded-config.js';

/** The longest wait for the ensemble, unless the store knows the members. */
const ANSWER_MS_MAX = 60_000;
/** The longest wait if the store knows the members. They may need this server for a quorum. */
const RESTART_ANSWER_MS_MAX = 2_000;
/** The time after which a wait for a member is logged, and begins again. */
const CONNECT_MS_MAX = 10_000;
const RETRY_MS = 200;
const CLOSE_MS_MAX = 1_000;

const FIRST_SERVER = 'The first server of a new or restored ensemble starts without join';
const USED_STORE =
  'its store has been in use, and does not know these members. To take their data, and lose any write that only this store has, ' +
  'move its data away, except myid, and start it with join again';

/** The refusals that a retry cannot overcome, with advice. */
const REFUSALS: Readonly<Record<string, string>> = {
  NO_AUTH: `it may not write ${CONFIG_PATH}: give credentials by join.auth, --join-auth-file or QUORATE_JOIN_AUTH`,
  AUTH_FAILED: 'its credentials were rejected',
  SESSION_CLOSED_REQUIRE_SASL_AUTH: 'the members demand a login: give join.sasl, or a section Client in jaas.conf',
  RECONFIG_DISABLED: 'the members need reconfigEnabled=true',
  UNIMPLEMENTED: 'the members need reconfigEnabled=true, and a single one also standaloneEnabled=false',
  BAD_ARGUMENTS: 'a member has one of its ports, or the ensemble has groups and needs a full reconfig',
};

export class ServerJoin {
  readonly #config: ServerConfig;
  readonly #join: JoinConfig;
  readonly #own: ServerAddress;
  #hasLoggedIn = false;

  /** @param config checked options that have `join`. */
  constructor(config: ServerConfig) {
    this.#config = { ...config, reconfigEnabled: true, standaloneEnabled: false, autocreate: false };
    this.#join = joinOf(config) as JoinConfig;
    this.#own = config.servers?.find(({ sid }) => sid === (config.sid ?? 1)) as ServerAddress;
  }

  /** Returns the options with the ensemble's members. A new server is among them as an observer. */
  async resolve(image: StoredImage): Promise<ServerConfig> {
    const recorded = recordedConfigs(image, this.#config);
    const { version, voters, groups, addresses } = await this.#fetch(recorded);
    if (version === 0 || addresses === undefined) throw this.#refusal(REFUSALS.UNIMPLEMENTED as string);
    const hasOwnData = recorded.length === 0 && image.mark?.isPending !== true && image.mark !== undefined;
    if (hasOwnData && !addresses.has(this.#own.sid)) throw this.#refusal(USED_STORE);
    const members = new Map(addresses).set(this.#own.sid, this.#own);
    return {
      ...this.#config,
      groups,
      servers: [...members].map(([sid, address]) => ({ ...address, sid, observer: !voters.includes(sid) })),
    };
  }

  /**
   * Adds this server, unless it is a member. Retries until it is refused or the signal aborts.
   *
   * @param known the configuration of this server, which is synchronized.
   * @param port its client port, unless its entry in `servers` has one.
   */
  async add(known: Config, port: number, signal: AbortSignal): Promise<void> {
    if (known.version > 0 && this.#isMember(known)) return;
    const { sid, observer = false, secureClient, client = secureClient?.port === port ? undefined : { port } } = this.#own;
    const joining = [`server.${sid}=${formatServerLine({ ...this.#own, observer, client })}`];
    await this.#retry(signal, async (member, current) => {
      // `fromConfig` keeps two servers from taking the same sid.
      if (!this.#isMember(current)) await member.reconfig({ joining, fromConfig: current.version }, { signal });
    });
  }

  /** Returns the ensemble's configuration, or the recorded one if no member answers. */
  async #fetch(configs: readonly Config[]): Promise<Config> {
    const recorded = configs.at(-1);
    const { signal } = this.#join;
    const timeout = AbortSignal.timeout(recorded === undefined ? ANSWER_MS_MAX : RESTART_ANSWER_MS_MAX);
    let current: Config;
    try {
      current = await withSignals([timeout, signal], (either) => this.#retry(either, (_, config) => config));
    } catch (error) {
      throwIfAborted(signal);
      if (recorded !== undefined) return recorded;
      throw timeout.aborted ? this.#refusal(`no member has answered within ${ANSWER_MS_MAX / 1_000} s. ${FIRST_SERVER}`) : error;
    }
    this.#checkSid(current);
    // If this server is the only voter of its store's ensemble, another ensemble has answered.
    // A pending change to that effect proves nothing, because the others may have undone it.
    const voters = new Set(configs.flatMap((config) => config.voters));
    if (voters.size === 1 && voters.has(this.#own.sid)) throw this.#refusal(USED_STORE);
    return current;
  }

  #isMember(config: Config): boolean {
    this.#checkSid(config);
    return config.addresses?.has(this.#own.sid) === true;
  }

  #checkSid({ addresses }: Config): void {
    const holder = addresses?.get(this.#own.sid);
    if (holder !== undefined && peerText(holder) !== peerText(this.#own))
      throw this.#refusal(`its sid belongs to ${peerText(holder)}: choose another sid, or remove that member first`);
  }

  /** Runs `work` with a new session and the current configuration, until it succeeds. */
  async #retry<T>(signal: AbortSignal, work: (member: Client, current: Config) => T | Promise<T>): Promise<T> {
    const { hosts, tls, sasl, auth } = this.#join;
    const log = withoutRepeats(loggerOf(this.#config), { keyOf: (fields) => String('code' in fields && fields.code) });
    for (; ; await pause(realClock, RETRY_MS, { signal })) {
      let member: Client | undefined;
      try {
        member = await connect(hosts, { tls, sasl, signal, connectTimeoutMs: CONNECT_MS_MAX });
        this.#hasLoggedIn = true;
        if (auth !== undefined) await digestLogin(member, auth, { signal });
        await member.sync(CONFIG_PATH, { signal });
        return await work(member, await member.config({ signal }));
      } catch (error) {
        if (!isZooKeeperError(error)) throw error;
        const advice = this.#hasLoggedIn && isCurableLogin(error) ? undefined : REFUSALS[error.code];
        const detail = error.code === 'AUTH_FAILED' && error.cause !== undefined ? ` (${error.message})` : '';
        if (advice !== undefined) throw this.#refusal(advice + detail, { cause: error });
        log.warn({ sid: this.#own.sid, code: error.code, err: error }, 'retrying to join');
      } finally {
        if (member !== undefined) await closeWithin(member, CLOSE_MS_MAX);
      }
    }
  }

  #refusal(reason: string, options?: ErrorOptions): Error {
    return new Error(`server ${this.#own.sid} cannot join ${this.#join.hosts}: ${reason}`, options);
  }
}

function peerText({ host, quorumPort, electionPort }: MemberAddress): string {
  return `${host}:${quorumPort}:${electionPort}`;
}
