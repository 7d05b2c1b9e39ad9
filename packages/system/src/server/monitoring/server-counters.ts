/**
 * A server's counters for `mntr`, `monitor` and Prometheus, named as in ZooKeeper's
 * `ServerMetrics`.
 */
import { OpCode } from '@quorate/protocol';
import type { ServerView } from './server-view.js';

export interface ServerCounter {
  readonly name: string;
  readonly help: string;
  readonly read: (view: ServerView) => number;
}

const ofServer = (name: string, help: string, read: (counts: ServerView['server']['counts']) => number): ServerCounter => ({
  name,
  help,
  read: ({ server }) => read(server.counts),
});

/**
 * The opcodes that each of the counters `op_count_*` sums up. Requests that fail count too, and a
 * multi counts once.
 */
const OPERATIONS: Readonly<Record<string, readonly number[]>> = {
  add_watch: [OpCode.addWatch],
  check: [OpCode.check],
  check_watches: [OpCode.checkWatches],
  close_session: [OpCode.closeSession],
  create: [OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL],
  create_session: [OpCode.createSession],
  delete: [OpCode.delete],
  exists: [OpCode.exists],
  get_acl: [OpCode.getACL],
  get_all_children_number: [OpCode.getAllChildrenNumber],
  get_children: [OpCode.getChildren, OpCode.getChildren2],
  get_data: [OpCode.getData],
  get_ephemerals: [OpCode.getEphemerals],
  multi: [OpCode.multi],
  multi_read: [OpCode.multiRead],
  ping: [OpCode.ping],
  reconfig: [OpCode.reconfig],
  remove_watches: [OpCode.removeWatches],
  set_acl: [OpCode.setACL],
  set_data: [OpCode.setData],
  set_watches: [OpCode.setWatches, OpCode.setWatches2],
  sync: [OpCode.sync],
  who_am_i: [OpCode.whoAmI],
};

const ofOperations = (name: string, types: readonly number[]): ServerCounter =>
  ofServer(`op_count_${name}`, `requests of the clients of this server: ${name}`, (counts) =>
    types.reduce((sum, type) => sum + counts.requests(type), 0),
  );

/**
 * The counters. Each starts at zero with the server and never decreases. A server without a
 * `dataDir` counts only the lost writes of Apache's leaders.
 */
export const SERVER_COUNTERS: readonly ServerCounter[] = [
  ofServer('connection_request_count', 'handshakes that clients have begun', (counts) => counts.connectionRequests),
  ofServer('connection_revalidate_count', 'handshakes of clients that came with a session', (counts) => counts.connectionRevalidations),
  ofServer('connection_drop_count', 'client connections that ended without the server closing them', (counts) => counts.connectionsDropped),
  {
    name: 'connection_rejected',
    help: 'connections rejected by a connection limit or the connection throttle',
    read: ({ server, links }) => server.counts.connectionsRejected + links().rejected,
  },
  {
    name: 'sessionless_connections_expired',
    help: 'connections that got no session in time',
    read: ({ server, links }) => server.counts.handshakesExpired + links().handshakesExpired,
  },
  { name: 'unsuccessful_handshake', help: 'clients that failed the TLS handshake', read: ({ links }) => links().handshakesFailed },
  { name: 'bytes_received_count', help: 'bytes that came from clients', read: ({ links }) => links().bytesReceived },
  ofServer(
    'stale_sessions_expired',
    'sessions that this server expired, as the leader or as the owner of local sessions',
    (counts) => counts.sessionsExpired,
  ),
  ofServer('throttled_ops', 'requests that were answered THROTTLED_OP', (counts) => counts.requestsThrottled),
  ofServer('request_throttle_wait_count', 'requests that had to wait because too much was under way', (counts) => counts.requestsHeldBack),
  ofServer('large_requests_rejected', 'large requests rejected by the request throttle', (counts) => counts.largeRequestsRejected),
  ofServer('auth_failed_count', 'failed authentication attempts', (counts) => counts.authFailures),
  ofServer('ttl_node_created_count', 'znodes with a TTL that were created', (counts) => counts.ttlZnodesCreated),
  ofServer('ttl_node_deleted_count', 'znodes with a TTL that expired or were deleted', (counts) => counts.ttlZnodesDeleted),
  { name: 'store_damage_count', help: 'findings of damage in the store, repaired or not', read: (view) => view.damageCount() },
  { name: 'lost_writes_count', help: 'findings that a leader has lost acknowledged writes', read: (view) => view.lostWritesCount() },
  ofOperations('total', Object.values(OPERATIONS).flat()),
  ...Object.entries(OPERATIONS).map(([name, types]) => ofOperations(name, types)),
];

/** The number of watchers per event, exported to Prometheus as summaries without quantiles. */
export const FIRED_WATCHES = [
  ['node_created_watch_count', 'nodeCreatedWatches'],
  ['node_deleted_watch_count', 'nodeDeletedWatches'],
  ['node_changed_watch_count', 'nodeChangedWatches'],
  ['node_children_watch_count', 'nodeChildrenWatches'],
] as const;
