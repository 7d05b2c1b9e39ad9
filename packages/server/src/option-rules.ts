/**
 * The server options that users set, and their validation. An error names the option, its rule and
 * the rejected value.
 */
import type { Random } from '@quorate/ports';
import type { ConnectionThrottle } from './connection-throttle.js';
import type { RequestThrottle } from './load.js';
import type { QuotaExcess } from './quota.js';
import type { ServerOptions } from './server.js';

/** The options that a user can set, however the server is started. */
export interface ChosenOptions {
  /** The unit of all times, in milliseconds, 1 to 60,000; 2,000 when absent. */
  readonly tickTimeMs?: number | undefined;
  /** Ticks that discovery and synchronization of a server may take, 1 to 10,000; 10 when absent. */
  readonly initLimit?: number | undefined;
  /** Ticks of silence after which a server counts as gone, 1 to 10,000; 5 when absent. */
  readonly syncLimit?: number | undefined;
  /** A server saves a snapshot after this many txns; 100,000 when absent. */
  readonly snapshotEvery?: number | undefined;
  /** The shortest session timeout that a client gets, in milliseconds; 2 ticks when absent. */
  readonly minSessionTimeoutMs?: number | undefined;
  /** The longest session timeout that a client gets, in milliseconds; 20 ticks when absent. */
  readonly maxSessionTimeoutMs?: number | undefined;
  /**
   * True if new sessions exist only on the client's server, without a txn, until they need an
   * ephemeral znode (`localSessionsEnabled`); false when absent. A single server ignores it.
   */
  readonly localSessions?: boolean | undefined;
  /**
   * True if a local session becomes global when it creates an ephemeral znode
   * (`localSessionsUpgradingEnabled`). If false or absent, the create fails with
   * EPHEMERAL_ON_LOCAL_SESSION.
   */
  readonly localSessionsUpgrading?: boolean | undefined;
  /**
   * True if a server without a leader serves reads to clients with `canBeReadOnly`; false when
   * absent (`readonlymode.enabled`).
   */
  readonly readOnlyMode?: boolean | undefined;
  /** The time between scans for expired containers and TTL znodes; 60,000 ms when absent. */
  readonly containerCheckIntervalMs?: number | undefined;
  /** The limit on deletions of containers and TTL znodes per minute; 10,000 when absent. */
  readonly containersPerMinuteMax?: number | undefined;
  /**
   * How long a container may wait for its first child before the leader removes it, in
   * milliseconds; 0 (no limit) when absent.
   */
  readonly containerNeverUsedMaxMs?: number | undefined;
  /** Limits on a server's outstanding requests; only 64 MiB when absent. Each must be above 0. */
  readonly requestThrottle?: RequestThrottle | undefined;
  /** The rate limit for new connections; none when absent. Each number must be above 0. */
  readonly connectionThrottle?: Omit<ConnectionThrottle, 'random'> | undefined;
  /** The superuser's digest id: `super:` and a base64 hash. There is no superuser when absent. */
  readonly superDigest?: string | undefined;
  /**
   * True if the leader attaches the tree's digest to each txn, and a server stops if its own digest
   * differs (`zookeeper.digest.enabled`); true when absent.
   */
  readonly digest?: boolean | undefined;
  /** True if hard limits of quotas are enforced (`zookeeper.enforceQuota`); false when absent. */
  readonly enforceQuota?: boolean | undefined;
  /** Called on the leader before it proposes or refuses a request over a soft or hard quota. */
  readonly onQuotaExcess?: ((excess: QuotaExcess) => void) | undefined;
}

/** Options that are whole numbers, each with the least and the greatest. */
const NUMBERS: ReadonlyMap<string, readonly [min: number, max: number]> = new Map([
  ['tickTimeMs', [1, 60_000]],
  ['initLimit', [1, 10_000]],
  ['syncLimit', [1, 10_000]],
  ['snapshotEvery', [1, Number.MAX_SAFE_INTEGER]],
  ['minSessionTimeoutMs', [1, 0x7fff_ffff]],
  ['maxSessionTimeoutMs', [1, 0x7fff_ffff]],
  ['containerCheckIntervalMs', [1, 0x7fff_ffff]],
  ['containersPerMinuteMax', [1, 0x7fff_ffff]],
  ['containerNeverUsedMaxMs', [0, Number.MAX_SAFE_INTEGER]],
]);

/** Options that are true or false. */
const BOOLEANS: ReadonlySet<string> = new Set(['localSessions', 'localSessionsUpgrading', 'readOnlyMode', 'digest', 'enforceQuota']);

/** Options that are records of numbers above 0, each with the names of these: those that must be there, and those that may. */
const RECORDS: ReadonlyMap<string, { readonly needed: readonly string[]; readonly others: readonly string[] }> = new Map([
  ['requestThrottle', { needed: [], others: ['bytesMax', 'requestsMax', 'waitMsMax', 'largeRequestBytes', 'largeRequestsBytesMax'] }],
  ['connectionThrottle', { needed: ['tokensMax', 'tokensPerSecond'], others: ['newSessionTokens', 'localSessionTokens', 'renewTokens'] }],
]);

/**
 * Checks an option that a user has chosen.
 *
 * @returns whether it is one of `ChosenOptions`.
 * @throws TypeError that names the option and its rule, where it breaks that.
 */
export function checkChosenOption(name: string, value: unknown): boolean {
  const range = NUMBERS.get(name);
  if (range !== undefined) checkWholeOption(name, value, range);
  else if (BOOLEANS.has(name)) checkOption(typeof value === 'boolean', name, 'true or false', value);
  else if (RECORDS.has(name)) checkRecordOption(name, value);
  else if (name === 'onQuotaExcess') checkOption(typeof value === 'function', name, 'a function', value);
  else if (name === 'superDigest') checkSuperDigest(value);
  else return false;
  return true;
}

/** Those of the options that are given, as a `Server` takes them. */
export function chosenOptions(options: ChosenOptions, random: Random): Partial<ServerOptions> {
  const names = [...NUMBERS.keys(), ...BOOLEANS, 'requestThrottle', 'onQuotaExcess', 'superDigest'] as (keyof ChosenOptions)[];
  const given = names.filter((name) => options[name] !== undefined).map((name) => [name, options[name]] as const);
  const { connectionThrottle } = options;
  return {
    ...Object.fromEntries(given),
    ...(connectionThrottle !== undefined && { connectionThrottle: { random, ...connectionThrottle } }),
  };
}

/** @throws TypeError unless the condition holds. */
export function checkOption(condition: boolean, name: string, rule: string, value: unknown): void {
  if (!condition) throw new TypeError(`${name} must be ${rule}, not ${typeof value === 'string' ? JSON.stringify(value) : String(value)}`);
}

/** @throws TypeError unless the value is a whole number of that range. */
export function checkWholeOption(name: string, value: unknown, [min, max]: readonly [min: number, max: number]): void {
  checkOption(
    Number.isInteger(value) && (value as number) >= min && (value as number) <= max,
    name,
    `a whole number from ${min} to ${max}`,
    value,
  );
}

/** The digest is a secret, so the message does not repeat it. */
function checkSuperDigest(value: unknown): void {
  if (typeof value !== 'string' || !value.startsWith('super:')) throw new TypeError('superDigest must be a string that starts with super:');
}

/** Checks an option that is a record of numbers. */
function checkRecordOption(name: string, value: unknown): void {
  const { needed, others } = RECORDS.get(name) as NonNullable<ReturnType<typeof RECORDS.get>>;
  const isRecord = typeof value === 'object' && value !== null;
  const rule = needed.length === 0 ? 'an object' : `an object with ${needed.join(' and ')}`;
  checkOption(isRecord && needed.every((field) => (value as Record<string, unknown>)[field] !== undefined), name, rule, value);
  for (const [field, number] of Object.entries(value as object)) {
    const fields = [...needed, ...others];
    if (!fields.includes(field)) throw new TypeError(`${field} is not an option of ${name}: it has ${fields.join(', ')}`);
    if (number !== undefined) checkOption(typeof number === 'number' && number > 0, `${name}.${field}`, 'a number above 0', number);
  }
}
