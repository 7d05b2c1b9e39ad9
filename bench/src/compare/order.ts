/** The input and the output of the load generator. */

export type Protocol = 'zookeeper' | 'etcd';

/** The workloads. A value has 100 bytes unless the title says otherwise. */
export const works = {
  read: 'getData',
  write: 'setData',
  write10k: 'setData of 10 kB',
  write100k: 'setData of 100 kB',
  create: 'create',
  mixed: '70 % getData, 30 % setData',
  syncRead: 'sync and getData',
  list: 'getChildren2 of 1,000 children among 300 directories',
} as const;
export type Work = keyof typeof works;

/** The number of sessions, and of outstanding requests per session. */
export interface Load {
  readonly sessions: number;
  readonly outstanding: number;
  /** The servers that the sessions connect to. */
  readonly on: 'all' | 'leader' | 'follower';
}

export const SESSIONS_MAX = 64;
export const OUTSTANDING_MAX = 300;

export interface LoadOrder extends Load {
  readonly protocol: Protocol;
  /** The servers' client ports. Sessions are spread over them. */
  readonly ports: readonly number[];
  /** The servers' processes. */
  readonly pids: readonly number[];
  readonly work: Work;
  /** The time before counting starts. */
  readonly warmupMs: number;
  readonly timeMs: number;
}

export interface LoadResult {
  readonly perSecond: number;
  readonly p99Ms: number;
  /** The CPU time of all servers per operation, in microseconds. */
  readonly cpuUs: number;
  /** The share of a core that the load generator has used. Near 1, it limits the rate. */
  readonly generatorShare: number;
}

/** The folder with `ZNODES` znodes, and with a subfolder per session for creates. */
export const FOLDER = '/compare';
export const ZNODES = 1_000;
export const DATA_BYTES = 100;

export function znode(index: number): string {
  return `${FOLDER}/n-${String(index % ZNODES).padStart(3, '0')}`;
}

export function createFolder(session: number): string {
  return `${FOLDER}/s-${session}`;
}

/** The number of directories that are listed. Each has `ZNODES` children. */
export const DIRECTORIES = 300;

export function directory(index: number): string {
  return `${FOLDER}/d-${index % DIRECTORIES}`;
}
