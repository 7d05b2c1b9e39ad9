/**
 * A server's counters for `mntr`, `monitor` and Prometheus, named as in ZooKeeper's
 * `ServerMetrics`.
 */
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

/** The counters. Each starts at zero with the server and never decreases. */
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
];

/** The number of watchers per event, exported to Prometheus as summaries without quantiles. */
export const FIRED_WATCHES = [
  ['node_created_watch_count', 'nodeCreatedWatches'],
  ['node_deleted_watch_count', 'nodeDeletedWatches'],
  ['node_changed_watch_count', 'nodeChangedWatches'],
  ['node_children_watch_count', 'nodeChildrenWatches'],
] as const;
