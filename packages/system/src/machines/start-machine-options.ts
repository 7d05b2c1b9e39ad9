/** The options of `startMachine`, and their validation. */

import { TLS_NAMES } from '@quorate/connect/internal';
import type { MachineOptions, MemberSettings, MetricsRegistry } from '@quorate/machine';
import { checkLogger } from '@quorate/ports/internal';
import {
  checkByRules,
  checkObject,
  checkOption,
  checkText,
  checkWhole,
  type OptionRule,
  refuseUnknown,
  SID_MAX,
} from '@quorate/protocol/internal';
import type { Sid } from '@quorate/server';
import { checkEnsembleMedium, type EnsembleMedium } from '@quorate/zab/internal';
import type { Logger } from '../logging/logger.js';
import { checkProtection, PORT_RULES } from '../net/members/port-options.js';
import { isWildcard, parseEndpoint } from '../net/peers/peer-address.js';
import type { PeerTls } from '../net/peers/peer-tls.js';
import { isLoopback } from '../net/plain-address.js';

export interface StartMachineOptions extends MachineOptions, MemberSettings {
  /** This replica's own directory. It is created if it is missing, and is locked. */
  readonly dataDir: string;
  /**
   * The `host:port` of each replica by its sid, this one included. At the first start they are the
   * voters. After that, only `changeMembers` changes who votes.
   */
  readonly peers: Readonly<Record<Sid, string>>;
  /** A random secret of at least 32 characters. It authenticates replicas and encrypts traffic. */
  readonly secret?: string | undefined;
  /** Mutual TLS instead of `secret`. Every certificate that `ca` has signed may join. */
  readonly tls?: PeerTls | undefined;
  /** True to allow addresses beyond loopback without `secret` or `tls`. Anyone may then join. */
  readonly insecurePeers?: boolean | undefined;
  /** The address to bind, or `'*'` for all. Default: this replica's host in `peers`. */
  readonly bindHost?: string | undefined;
  /** A registry of prom-client or `@prometheus-io/client` that gets the metrics. */
  readonly registry?: MetricsRegistry | undefined;
  /**
   * The logger. Without one, failures and long waits become process warnings. A wait for a leader
   * is long after ten seconds.
   */
  readonly logger?: Logger | undefined;
}

/** The options that would have no effect on a medium. Some of them promise protection. */
const OF_A_PORT = ['secret', 'tls', 'insecurePeers', 'bindHost'] as const;

/** The options of a replica whose peers are on your own network. */
export interface MediumMachineOptions extends Omit<StartMachineOptions, 'peers' | 'secret' | 'tls' | 'insecurePeers' | 'bindHost'> {
  /**
   * Your network. The replica then opens no port. It listens once it has its directory. Servers and
   * other machines can share the medium. A `send` that fails is logged, at most once a minute for
   * each cause.
   */
  readonly medium: EnsembleMedium;
  /** The sid of each replica, this one included. At the first start they are the voters. */
  readonly peers: readonly Sid[];
  readonly secret?: undefined;
  readonly tls?: undefined;
}

/** The rule of an option that `MachineMember` checks, or its network. */
function checkedLater(): void {}

const RULES: Readonly<Record<keyof StartMachineOptions | keyof MediumMachineOptions, OptionRule>> = {
  ...PORT_RULES,
  sid: (name, value) => checkWhole(name, value, 1, SID_MAX),
  dataDir: checkText,
  logger: checkLogger,
  peers: checkedLater,
  medium: checkedLater,
  autocreate: checkedLater,
  restore: checkedLater,
  registry: checkedLater,
  tickTimeMs: checkedLater,
  initLimit: checkedLater,
  syncLimit: checkedLater,
  snapshotEvery: checkedLater,
  commandBytesMax: checkedLater,
  callsMax: checkedLater,
  callBytesMax: checkedLater,
  stateBytesMax: checkedLater,
  timeoutMs: checkedLater,
  compareEveryMs: checkedLater,
  idLifetimeMs: checkedLater,
  effectsMax: checkedLater,
  goneAfterMs: checkedLater,
  onDivergence: checkedLater,
  onClockAhead: checkedLater,
};

const PEERS_RULE = "an object like { 1: '10.0.0.1:7001', 2: '10.0.0.2:7001', 3: '10.0.0.3:7001' }. A list of sids needs the option medium";

/** @throws TypeError that names the option and its rule. */
export function checkMachineOptions(options: StartMachineOptions | MediumMachineOptions): void {
  checkObject('the options of startMachine', options);
  checkByRules('startMachine', options, RULES);
  for (const required of ['sid', 'dataDir'] as const) RULES[required](required, options[required]);
}

/** Validates the options of a medium, and returns the sids. */
export function checkedSids(options: MediumMachineOptions): readonly Sid[] {
  const { sid, medium, peers } = options;
  checkEnsembleMedium(medium);
  const excluded = OF_A_PORT.find((name) => Reflect.get(options, name) !== undefined);
  if (excluded !== undefined)
    throw new TypeError(`medium and ${excluded} exclude each other: the medium alone reaches the peers, and must protect their traffic`);
  if (!Array.isArray(peers)) throw new TypeError('peers must be a list of sids, like [1, 2, 3], because a medium has no ports');
  for (const peer of peers) checkWhole('each sid in peers', peer, 1, SID_MAX);
  const isList = peers.includes(sid) && new Set(peers).size === peers.length;
  checkOption(isList, 'peers', `a list of different sids with this replica's, ${sid}`, peers);
  return peers.toSorted((one, other) => one - other);
}

/** Validates the options of a port, and returns the addresses by sid. */
export function checkedPeers(options: StartMachineOptions): ReadonlyMap<Sid, string> {
  refuseUnknown('startMachine', { tls: options.tls }, { tls: TLS_NAMES });
  const { sid } = options;
  const peers = addressesOf(options.peers);
  const listen = peers.get(sid);
  if (listen === undefined)
    throw new TypeError(`peers must have the address of this replica, ${sid}; it has ${[...peers.keys()].join(', ')}`);
  checkProtection({ ...options, listen });
  const remote = [...peers.values()].find((address) => !isLoopback(parseEndpoint(address)?.host ?? ''));
  if (remote !== undefined) checkProtection({ ...options, listen: remote, bindHost: undefined });
  return peers;
}

function addressesOf(peers: unknown): ReadonlyMap<Sid, string> {
  const entries = typeof peers === 'object' && peers !== null && !Array.isArray(peers) ? Object.entries(peers) : [];
  if (entries.length === 0) throw new TypeError(`peers must be ${PEERS_RULE}`);
  const addresses = new Map<Sid, string>();
  for (const [key, address] of entries) {
    checkWhole('each key of peers', /^[1-9]\d*$/.test(key) ? Number(key) : key, 1, SID_MAX);
    checkOption(isDialable(address), `peers[${key}]`, "the host:port at which the others reach it, like '10.0.0.7:7001'", address);
    if ([...addresses.values()].includes(address)) throw new TypeError(`peers has ${address} twice: each replica needs its own port`);
    addresses.set(Number(key), address);
  }
  return addresses;
}

export function isDialable(address: unknown): address is string {
  const endpoint = typeof address === 'string' && address.length <= 255 ? parseEndpoint(address) : undefined;
  return endpoint !== undefined && !isWildcard(endpoint.host);
}
