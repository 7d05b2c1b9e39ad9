/** The options of `startMachine`, and their validation. */

import type { MachineOptions, MemberSettings, MetricsRegistry } from '@quorate/machine';
import { checkLogger } from '@quorate/ports/internal';
import { checkByRules, checkObject, checkOption, checkText, checkWhole, type OptionRule, SID_MAX } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/server';
import type { Logger } from '../logging/logger.js';
import { checkProtection, PORT_RULES } from '../net/members/port-options.js';
import { isWildcard, parseEndpoint } from '../net/peers/peer-address.js';
import type { PeerTls } from '../net/peers/peer-tls.js';
import { isLoopback } from '../net/plain-address.js';

export interface StartMachineOptions extends MachineOptions, MemberSettings {
  /** This replica's own directory. It is created if it is missing. */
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
  /** The logger. Without one, failures and long waits become process warnings. */
  readonly logger?: Logger | undefined;
}

/** The rule of an option that `MachineMember` checks, or `addressesOf`. */
function checkedLater(): void {}

const RULES: Readonly<Record<keyof StartMachineOptions, OptionRule>> = {
  ...PORT_RULES,
  sid: (name, value) => checkWhole(name, value, 1, SID_MAX),
  dataDir: checkText,
  logger: checkLogger,
  peers: checkedLater,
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

const PEERS_RULE = "an object like { 1: '10.0.0.1:7001', 2: '10.0.0.2:7001', 3: '10.0.0.3:7001' }";

/**
 * Validates the options, and returns the addresses by sid.
 *
 * @throws TypeError that names the option and its rule.
 */
export function checkedPeers(options: StartMachineOptions): ReadonlyMap<Sid, string> {
  checkObject('the options of startMachine', options);
  checkByRules('startMachine', options, RULES);
  for (const required of ['sid', 'dataDir'] as const) RULES[required](required, options[required]);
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
