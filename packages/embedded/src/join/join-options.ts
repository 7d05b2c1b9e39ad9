/** The options of `joinEnsemble`, their defaults and their validation. */

import type { ClientOptions } from '@quorate/client';
import { TLS_NAMES } from '@quorate/connect/internal';
import { checkLogger } from '@quorate/ports/internal';
import {
  checkBoolean,
  checkByRules,
  checkFunction,
  checkObject,
  checkOption,
  checkSignal,
  checkText,
  checkWhole,
  type OptionNames,
  type OptionRule,
  SID_MAX,
} from '@quorate/protocol/internal';
import type { Logger, PeerTls, ServerLibraries } from '@quorate/system/internal';
import {
  checkLoggerOption,
  checkProtection,
  checkServerConfig,
  isAddress,
  isWildcard,
  PORT_RULES,
  parseAddress,
  type ServerConfig,
} from '@quorate/system/internal';

/** The options of a server that `joinEnsemble` controls. */
const MANAGED = [
  'sid',
  'servers',
  'groups',
  'dataDir',
  'memory',
  'storage',
  'createDataDir',
  'autocreate',
  'abandonVoters',
  'logger',
  'transport',
  'peerHost',
  'peerTls',
  'insecurePeers',
  'reconfigEnabled',
  'standaloneEnabled',
  'join',
] as const;

/** The options of a client of the local server. */
export type MemberClientOptions = Omit<ClientOptions, 'connector' | 'firstServer'>;

export interface JoinOptions {
  /** The name of the service. Instances with different names never form an ensemble. */
  readonly name: string;
  /** This instance's own directory. It is created if it is missing. Never copy it. */
  readonly dataDir: string;
  /** The address at which the other instances reach this one, as `host:port`. */
  readonly listen: string;
  /**
   * The instances as a list of `host:port`, or a DNS name that resolves to all of them. With a
   * name, all instances use the same port. Once the ensemble exists, one running member suffices.
   * An instance learns the other addresses from that member.
   */
  readonly members: string | readonly string[];
  /**
   * A random secret of at least 32 characters. It authenticates instances and encrypts traffic. A
   * secret that is easy to guess can be cracked offline. Blanks and line ends around it do not
   * count. It is a pre-shared key of TLS, which needs Node or Bun 1.5.
   */
  readonly secret?: string | undefined;
  /**
   * Mutual TLS instead of `secret`. Every certificate that `ca` has signed may join. `tlsFiles`
   * reloads renewed files.
   */
  readonly tls?: PeerTls | undefined;
  /**
   * True to let anyone who reaches the port join. Otherwise an address other than loopback needs
   * `secret` or `tls`.
   */
  readonly insecurePeers?: boolean | undefined;
  /**
   * The address to bind, or `'*'` for all. Defaults to the host of `listen`. Set it if `/etc/hosts`
   * gives that host 127.0.1.1, as Debian does.
   */
  readonly bindHost?: string | undefined;
  /**
   * The fewest instances that may found the ensemble. It must be more than half of the instances of
   * the first deployment. Defaults to the length of the list, or to 3 with a DNS name. Use 1 for
   * development.
   */
  readonly founders?: number | undefined;
  /**
   * False to forbid the founding of an ensemble. With a list of `members`, it is true by default.
   * With a DNS name it must be given: true for the first deployment, and false afterwards.
   */
  readonly autocreate?: boolean | undefined;
  /** The most voters, an odd number; 5 by default. */
  readonly votersMax?: number | undefined;
  /** The number of voters below which the ensemble does not shrink, an odd number; 1 by default. */
  readonly votersMin?: number | undefined;
  /**
   * The absence after which a member counts as gone forever, in milliseconds; 60,000 by default. A
   * spare takes an absent voter's vote without waiting for that. The time starts again with each
   * new leader.
   */
  readonly replaceAfterMs?: number | undefined;
  /**
   * The longest wait for the other instances in `retire` and `close`, in milliseconds; 10,000 by
   * default.
   */
  readonly leaveTimeoutMs?: number | undefined;
  /**
   * False to only log promotions, demotions and removals; true by default. The leader still admits
   * observers. To apply a decision, call `member.server.reconfigure({ ...member.server.config,
   * voters, observers })` on the leader, which returns 0 if the change was proposed. Give all
   * instances the same settings, because those of the current leader apply.
   */
  readonly autopilot?: boolean | undefined;
  /**
   * False to add no listeners for SIGTERM and SIGINT. By default either signal retires the member.
   * If the signal would have ended the process, the member first closes. A second Ctrl-C ends the
   * process at once. A signal before `joinEnsemble` has resolved makes that call reject.
   */
  readonly handleSigterm?: boolean | undefined;
  /** Resolves `members` instead of DNS. Each result is a host or `host:port`. */
  readonly resolve?: ((name: string) => Promise<readonly string[]>) | undefined;
  /**
   * Options of this instance's server. By default it has no client port, a tick of 500 ms, and
   * session timeouts of up to 120 ticks. `tickTimeMs` should be at least ten round trips between
   * instances. While the disk is degraded, the clients of its ports are not carried to another
   * voter, so they must list other servers. Local sessions cannot move.
   */
  readonly server?: Omit<ServerConfig, (typeof MANAGED)[number]> | undefined;
  /** Options of the returned client, and defaults for `member.connect`. */
  readonly client?: MemberClientOptions | undefined;
  /**
   * The logger. Without one, a process warning is emitted for an error, for a store that is kept
   * because of lost writes, and for a wait of over 10 s.
   */
  readonly logger?: Logger | undefined;
  /** A signal that aborts the wait for the ensemble. It has no effect afterwards. */
  readonly signal?: AbortSignal | undefined;
  /** @internal True if the server's clients are coordinators, which read the spans of tokens. */
  readonly servesCoordinators?: boolean | undefined;
  /** @internal The memory of the process, of which the server takes a share. */
  readonly memoryBytes?: number | undefined;
  /** @internal The libraries of a server whose thread may be unable to load them. */
  readonly libraries?: ServerLibraries | undefined;
}

const DEFAULTS = {
  founders: 3,
  autocreate: true,
  votersMax: 5,
  votersMin: 1,
  replaceAfterMs: 60_000,
  leaveTimeoutMs: 10_000,
  autopilot: true,
  handleSigterm: true,
  tickTimeMs: 500,
  syncLimit: 5,
};

export type JoinSettings = JoinOptions & Readonly<typeof DEFAULTS>;

const RULES: Readonly<Record<keyof JoinOptions, OptionRule>> = {
  ...PORT_RULES,
  name: checkText,
  dataDir: checkText,
  listen: checkListen,
  members: checkMembers,
  founders: (name, value) => checkWhole(name, value, 1, SID_MAX),
  autocreate: checkBoolean,
  votersMax: checkVoters,
  votersMin: checkVoters,
  replaceAfterMs: checkDuration,
  leaveTimeoutMs: checkDuration,
  autopilot: checkBoolean,
  handleSigterm: checkBoolean,
  servesCoordinators: checkBoolean,
  libraries: checkObject,
  memoryBytes: (name, bytes) => checkOption(Number(bytes) > 0, name, 'a size', bytes),
  resolve: checkFunction,
  server: checkServer,
  client: checkObject,
  logger: checkLogger,
  signal: (_, value) => checkSignal(value),
};

/**
 * Validates the options and adds the defaults.
 *
 * @throws TypeError that names the option and its rule.
 */
export function settingsOf(options: JoinOptions): JoinSettings {
  checkObject('the options of joinEnsemble', options);
  for (const required of ['name', 'dataDir', 'listen', 'members'] as const) RULES[required](required, options[required]);
  checkByRules('joinEnsemble', options, RULES);
  checkLoggerOption(options.client);
  checkProtection(options);
  const { members, server } = options;
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const founders = typeof members === 'string' ? DEFAULTS.founders : new Set(members).size;
  const { tickTimeMs = DEFAULTS.tickTimeMs, syncLimit = DEFAULTS.syncLimit } = server ?? {};
  const settings = { ...DEFAULTS, founders, tickTimeMs, syncLimit, ...given } as JoinSettings;
  if (typeof members === 'string' && options.autocreate === undefined)
    throw new TypeError(
      'members is a DNS name, so autocreate must be given: new instances that find only each other cannot tell whether an ensemble exists. Set it to true for the first deployment, or if the data may be lost with the instances. Once the ensemble exists, set it to false, so that they never found a second, empty one',
    );
  // After the loss of its disk, a single founder would found a second ensemble at once.
  if (founders === 1 && options.founders === undefined && settings.autocreate)
    throw new TypeError('members lists one instance: set founders: 1 to found an ensemble alone, or autocreate: false to only join');
  checkOption(settings.votersMin <= settings.votersMax, 'votersMin', `at most votersMax (${settings.votersMax})`, settings.votersMin);
  return settings;
}

/** The options with which an operator's program reaches a running instance. */
export interface InstanceAccess extends Pick<JoinOptions, 'name' | 'secret' | 'tls' | 'insecurePeers' | 'signal'> {
  /** The `listen` address of any instance. */
  readonly address: string;
}

export const ACCESS_NAMES: OptionNames<InstanceAccess> = {
  name: true,
  address: true,
  secret: true,
  tls: TLS_NAMES,
  insecurePeers: true,
  signal: true,
};

/** @throws TypeError that names the option and its rule. */
export function checkAccess(access: InstanceAccess): void {
  checkObject('the options', access);
  const { name, address, secret, tls, insecurePeers, signal } = access;
  checkText('name', name);
  checkListen('address', address);
  checkByRules('the access to an instance', { secret, tls, insecurePeers, signal }, RULES);
}

function checkListen(name: string, value: unknown): void {
  const isReachable = isAddress(value) && !isWildcard(parseAddress(value).host);
  checkOption(isReachable, name, "the host:port at which other instances reach this one, like '10.0.0.7:2888'", value);
}

function checkMembers(name: string, value: unknown): void {
  const isValid = Array.isArray(value) ? value.length > 0 && value.every(isAddress) : typeof value === 'string' && isAddress(`${value}:1`);
  checkOption(isValid, name, 'an array of host:port, or a DNS name without a port', value);
}

function checkDuration(name: string, value: unknown): void {
  checkWhole(name, value, 1, 0x7fff_ffff);
}

function checkVoters(name: string, value: unknown): void {
  checkOption(typeof value === 'number' && value % 2 === 1 && value < SID_MAX, name, `an odd number from 1 to ${SID_MAX - 1}`, value);
}

function checkServer(name: string, value: unknown): void {
  checkObject(name, value);
  const config = value as ServerConfig;
  const managed = MANAGED.find((option) => config[option] !== undefined);
  if (managed !== undefined) throw new TypeError(`${name}.${managed} cannot be set, because joinEnsemble controls it`);
  checkServerConfig({ ...config, memory: true });
}
