/** The state of a server, as the four-letter words, the admin port and the metrics show it. */
import { readdirSync } from 'node:fs';
import type { Server, Sid } from '@quorate/server';
import { ignoringErrors } from '../../ignoring-errors.js';
import type { ListenerCounts } from '../../net/listener-counts.js';
import { openFilesMax } from '../clients/open-files.js';
import { isStandalone, type ServerConfig } from '../config/server-config.js';
import { type Mode, rounded, serverMode, serverValues } from '../reports/server-report.js';
import type { LastSnapshot } from '../store/server-store.js';
import { SERVER_COUNTERS } from './server-counters.js';

export interface ServerView {
  readonly server: Server;
  readonly config: ServerConfig;
  /** The start time, from `performance.now`. */
  readonly startedMs: number;
  /** The ports that are bound; undefined if there is none. */
  readonly ports: { readonly client: number | undefined; readonly secureClient: number | undefined };
  /** Returns true if `RunningServer.ready` would resolve now. */
  isReady(): boolean;
  /** Returns the sizes of the snapshots and of the log on the disk, in bytes. */
  sizes(): { readonly snapshots: number; readonly log: number };
  /** Returns undefined if there is no snapshot yet. */
  lastSnapshot(): LastSnapshot | undefined;
  /** Returns how often this server has found damage in its store. */
  damageCount(): number;
  /** The number of histories that a leader has lost, and that this server has had to save. */
  lostWritesCount(): number;
  /** Returns the `performance.now` at which this server began to lead; undefined if it does not. */
  leadingSinceMs(): number | undefined;
  /** Returns the sums of the counters of all client ports. */
  links(): Readonly<ListenerCounts>;
}

/** The values for `mntr`, `monitor` and Prometheus, keyed by ZooKeeper's names. */
export type MonitorValues = ReadonlyMap<string, string | number>;

/** Returns whether a server answers clients. In read-only mode it answers only reads. */
export function isRunning({ server }: ServerView): boolean {
  return server.status.serving || server.isReadOnly;
}

/**
 * Returns true if a server is serving and, if it is a voter, can vote. A voter that lost
 * its store serves briefly before it regains its vote. Replacing the next disk in that window would
 * leave two of three servers without a vote.
 */
export function isReady({ status, config }: Pick<Server, 'status' | 'config'>, sid: Sid): boolean {
  return status.serving && (status.votes || !config.voters.includes(sid));
}

/** Returns the mode of a server; undefined if it does not answer clients. */
export function modeOf(view: ServerView): Mode | undefined {
  return serverMode(view.server, !isEnsemble(view));
}

export function isEnsemble({ config }: ServerView): boolean {
  return !isStandalone(config);
}

/** Returns the values of `mntr`. Omits ZooKeeper's metrics that have no exact equivalent here. */
export function monitorValues(view: ServerView): MonitorValues {
  const { server, startedMs } = view;
  return new Map<string, string | number>([
    ...serverValues(server, modeOf(view)),
    ['uptime', Math.round(performance.now() - startedMs)],
    ['connection_drop_probability', rounded(server.connectionThrottling?.share ?? 0)],
    ...SERVER_COUNTERS.map(({ name, read }) => [name, read(view)] as const),
    ...fileDescriptors(),
    ...(isEnsemble(view) ? ensembleValues(view) : []),
  ]);
}

function ensembleValues({ server, leadingSinceMs }: ServerView): (readonly [string, string | number])[] {
  const { state, serving } = server.status;
  const learners = server.synchronizedLearners;
  const { counts } = server;
  return [
    ['peer_state', state === 'LOOKING' ? 'looking' : `${state.toLowerCase()} - ${serving ? 'broadcast' : 'synchronization'}`],
    ['quorum_size', server.config.voters.length],
    ...(learners === undefined
      ? []
      : ([
          ['learners', learners.followers + learners.observers],
          ['synced_followers', learners.followers],
          ['synced_observers', learners.observers],
          ['leader_uptime', Math.round(performance.now() - (leadingSinceMs() ?? performance.now()))],
          ['last_proposal_size', counts.proposalBytesLast],
          ['min_proposal_size', counts.proposalBytesMin],
          ['max_proposal_size', counts.proposalBytesMax],
        ] as const)),
  ];
}

/**
 * Returns the number of open files and its limit. Only Linux reports them; ZooKeeper also omits
 * them if they are unknown.
 */
function fileDescriptors(): (readonly [string, number])[] {
  const open = ignoringErrors(() => readdirSync('/proc/self/fd').length);
  if (open === undefined) return [];
  const max = openFilesMax();
  return [['open_file_descriptor_count', open], ...(Number.isFinite(max) ? [['max_file_descriptor_count', max] as const] : [])];
}
