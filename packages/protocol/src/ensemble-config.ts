/**
 * The configuration of an ensemble and its text, as `/zookeeper/config` holds it (`QuorumMaj`,
 * `QuorumHierarchical`). A server without addresses has only its role: `server.1=participant`.
 */
import { formatServerLine, type MemberAddress, parseServerLine } from './server-line.js';

/** The znode that holds the configuration. */
export const CONFIG_PATH = '/zookeeper/config';

/** The highest sid. A sid is the top byte of a session id, and 255 is reserved for TTL znodes. */
export const SID_MAX = 254;

/** The longest text of a configuration, in characters. 254 servers with long names fit. */
export const CONFIG_LENGTH_MAX = 65_536;

/** The members of an ensemble and its quorum rule. */
export interface EnsembleConfig {
  /** The zxid of the txn that recorded this configuration; 0 if it comes from a file. */
  readonly version: number;
  readonly voters: readonly number[];
  /** Servers that follow without a vote. Default: none. */
  readonly observers?: readonly number[];
  /**
   * Weighted groups of voters, like ZooKeeper's `group.N` and `weight.N`. Each voter belongs to
   * exactly one group. A quorum needs more than half of the weight in more than half of the groups;
   * groups of weight 0 are ignored. Default: a simple majority.
   */
  readonly groups?: readonly Group[];
  /** The addresses of the members. Absent if the transport needs none, as within one process. */
  readonly addresses?: ReadonlyMap<number, MemberAddress>;
}

/** A group of voters. Weights are non-negative integers. */
export interface Group {
  readonly weights: ReadonlyMap<number, number>;
}

/** Returns the voters and observers, in ascending order. */
export function membersOf({ voters, observers = [] }: EnsembleConfig): number[] {
  return [...voters, ...observers].sort((a, b) => a - b);
}

/** Formats a configuration as ZooKeeper does. Groups are numbered from 1. */
export function formatConfig(config: EnsembleConfig): string {
  const { version, voters, groups = [], addresses } = config;
  const valueOf = (sid: number): string => {
    const address = addresses?.get(sid);
    const observer = !voters.includes(sid);
    if (address !== undefined) return formatServerLine({ ...address, observer });
    return observer ? 'observer' : 'participant';
  };
  const weights = groups.flatMap((group) => [...group.weights]).sort(([a], [b]) => a - b);
  return [
    ...membersOf(config).map((sid) => `server.${sid}=${valueOf(sid)}`),
    ...groups.map((group, index) => `group.${index + 1}=${[...group.weights.keys()].sort((a, b) => a - b).join(':')}`),
    ...weights.map(([sid, weight]) => `weight.${sid}=${weight}`),
    `version=${version.toString(16)}`,
  ].join('\n');
}

/** The entries of a text by kind and number. A later entry replaces an earlier one. */
interface Entries {
  version: number;
  readonly server: Map<number, { readonly observer: boolean; readonly address?: MemberAddress }>;
  readonly group: Map<number, readonly number[]>;
  readonly weight: Map<number, number>;
}

/**
 * Parses the text of a configuration. It checks the syntax only, and not whether a quorum exists.
 *
 * @throws RangeError that names the line and what would be right.
 */
export function parseConfig(text: string): EnsembleConfig {
  if (text.length > CONFIG_LENGTH_MAX)
    throw new RangeError(`a configuration has ${text.length} characters; ${CONFIG_LENGTH_MAX} are allowed`);
  const entries: Entries = { version: 0, server: new Map(), group: new Map(), weight: new Map() };
  for (const line of text.split(/[\r\n]/).map((untrimmed) => untrimmed.trim())) {
    const fault = /^(?:$|[#!])/.test(line) ? undefined : addEntry(entries, line);
    if (fault !== undefined) throw new RangeError(`${JSON.stringify(line)}: ${fault}`);
  }
  const { version, server, group, weight } = entries;
  if (weight.size > 0 && group.size === 0) throw new RangeError('weights need groups: put every voter into a group.N');
  const servers = inOrder(server);
  const addresses = new Map(servers.flatMap(([sid, { address }]) => (address === undefined ? [] : [[sid, address] as const])));
  const groups = inOrder(group).map(([, sids]) => ({ weights: new Map(sids.map((sid) => [sid, weight.get(sid) ?? 1])) }));
  return {
    version,
    voters: servers.filter(([, { observer }]) => !observer).map(([sid]) => sid),
    observers: servers.filter(([, { observer }]) => observer).map(([sid]) => sid),
    ...(groups.length > 0 && { groups }),
    ...(addresses.size > 0 && { addresses }),
  };
}

/** Adds one line to the entries. Returns what is wrong with it, if anything. */
function addEntry(entries: Entries, line: string): string | undefined {
  const match = /^(?:version|(server|group|weight)\.(\d{1,9}))\s*=(.*)$/s.exec(line);
  if (match === null) return 'a line begins with server.N=, group.N=, weight.N= or version=';
  const [, kind, digits, untrimmed = ''] = match;
  const value = untrimmed.trim();
  if (kind === 'server') return addServer(entries, Number(digits), value);
  if (kind === 'group') {
    if (!/^\d{1,9}(?::\d{1,9})*$/.test(value)) return 'a group lists servers like 1:2:3';
    entries.group.set(Number(digits), value.split(':').map(Number));
  } else if (kind === 'weight') {
    if (!/^\d{1,12}$/.test(value)) return 'a weight is a whole number from 0, with at most 12 digits';
    entries.weight.set(Number(digits), Number(value));
  } else {
    entries.version = Number(`0x${value}`);
    if (!Number.isSafeInteger(entries.version)) return 'a version is a zxid in hexadecimal';
  }
  return undefined;
}

function addServer({ server }: Entries, sid: number, value: string): string | undefined {
  if (value === 'participant' || value === 'observer') {
    server.set(sid, { observer: value === 'observer' });
    return undefined;
  }
  const line = parseServerLine(value);
  if (typeof line === 'string') return line;
  const { observer, ...address } = line;
  server.set(sid, { observer, address });
  return undefined;
}

function inOrder<T>(entries: ReadonlyMap<number, T>): [number, T][] {
  return [...entries].sort(([a], [b]) => a - b);
}
