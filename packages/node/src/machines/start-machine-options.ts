/** The options of `startMachine`, and their validation. */
import type { MachineOptions, MemberSettings, MetricsRegistry } from '@quorate/machine';
import { checkBoolean, checkOption, checkWhole, SID_MAX } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/server';
import { type Logger, silent } from '../logging/logger.js';
import { checkProtection, checkSecret, checkTls } from '../net/members/port-options.js';
import { isLoopback, isWildcard, parseEndpoint } from '../net/peers/peer-address.js';
import type { PeerTls } from '../net/peers/peer-tls.js';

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
  /** True to flush small writes in the event loop, as in `FileDisk`. Default: false. */
  readonly blockingFlush?: boolean | undefined;
  /** A registry of prom-client that gets the metrics. */
  readonly registry?: MetricsRegistry | undefined;
  /** The logger. Without one, failures and long waits become process warnings. */
  readonly log?: Logger | undefined;
}

/** The options that `joinEnsemble` has too. */
const SHARED = ['dataDir', 'secret', 'tls', 'insecurePeers', 'bindHost', 'log'] as const;

/** The options that this file or `MachineMember` checks. */
const OTHERS: Readonly<Record<Exclude<keyof StartMachineOptions, (typeof SHARED)[number]>, true>> = {
  ...{ sid: true, peers: true, blockingFlush: true, autocreate: true, restore: true, registry: true },
  ...{ tickTimeMs: true, initLimit: true, syncLimit: true, snapshotEvery: true },
  ...{ commandBytesMax: true, callsMax: true, callBytesMax: true, stateBytesMax: true, timeoutMs: true, compareEveryMs: true },
  ...{ idLifetimeMs: true, effectsMax: true, goneAfterMs: true, onDivergence: true, onClockAhead: true, formatMax: true },
};

const PEERS_RULE = "an object like { 1: '10.0.0.1:7001', 2: '10.0.0.2:7001', 3: '10.0.0.3:7001' }";

/**
 * Validates the options, and returns the addresses by sid.
 *
 * @throws TypeError that names the option and its rule.
 */
export function checkedPeers(options: StartMachineOptions): ReadonlyMap<Sid, string> {
  checkOption(typeof options === 'object' && options !== null, 'the options of startMachine', 'an object', options);
  for (const name of Object.keys(options))
    if (!Object.hasOwn(OTHERS, name) && !SHARED.some((shared) => shared === name))
      throw new TypeError(`${name} is not an option of startMachine`);
  const { sid, blockingFlush = false } = options;
  checkWhole('sid', sid, 1, SID_MAX);
  for (const name of ['dataDir', 'bindHost'] as const)
    if (name === 'dataDir' || options[name] !== undefined)
      checkOption(typeof options[name] === 'string' && options[name] !== '', name, 'a string that is not empty', options[name]);
  if (options.secret !== undefined) checkSecret('secret', options.secret);
  if (options.tls !== undefined) checkTls('tls', options.tls);
  checkBoolean('insecurePeers', options.insecurePeers ?? false);
  checkBoolean('blockingFlush', blockingFlush);
  const { log = silent } = options;
  if (!(['info', 'warn', 'error'] as const).every((level) => typeof log[level] === 'function'))
    throw new TypeError('log must have the methods info, warn and error, like a logger of pino');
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
