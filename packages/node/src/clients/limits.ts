/** Limits on the resources that a connection may use. */

/** The time a client has from connecting to completing its ConnectRequest, in milliseconds. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;

/** The largest ConnectRequest accepted, in bytes. Real clients send 45. */
export const HANDSHAKE_BYTES_MAX = 1_024;

/** The number of requests read from one client between two checks for the end of its turn. */
export const REQUESTS_PER_CHECK = 128;

/** The reply bytes buffered for one client before it yields to the others. */
export const ANSWER_BYTES_PER_TURN = 64 * 1024;

/** The time a closing server waits for its clients to disconnect, in milliseconds. */
export const GOODBYE_MS = 1_000;

/**
 * The time a closing leader waits for its hand-over, in ticks. After that the others hold an
 * election.
 */
export const HAND_OVER_TICKS_MAX = 10;

/** The buffered reply bytes above which the server stops reading from a client. */
export const OUTBOX_PAUSE_BYTES = 1024 * 1024;

/**
 * The limit on buffered replies and events per client, in bytes. A slower client is disconnected
 * and can resume its session elsewhere.
 */
export const OUTBOX_BYTES_MAX = 64 * 1024 * 1024;

/**
 * The time a client may leave buffered bytes unread before it is disconnected, in milliseconds and
 * as a share of its session timeout. The shorter applies.
 */
export const UNREAD_MS_MAX = 10_000;
export const UNREAD_SHARE_MAX = 1 / 3;

/** The limit on unread replies and partial requests across all clients of a listener, in bytes. */
export const LINKS_BYTES_MAX = 256 * 1024 * 1024;

/** The size from which a partial request counts toward that limit, in bytes. */
export const PART_BYTES_MIN = 4 * 1024;

/** The time the other end has to read the remaining bytes after a close, in milliseconds. */
export const LINGER_MS = 5_000;

/** The default limit on open connections per listener. */
export const CONNECTIONS_MAX = 10_000;

/** The default limit on connections from one remote address. */
export const CONNECTIONS_PER_ADDRESS_MAX = 60;

/** The largest WebSocket message accepted from a client, in bytes. The largest frame fits in it. */
export const WEBSOCKET_MESSAGE_BYTES_MAX = 1024 * 1024 + 4;

/**
 * The limit on bytes buffered for a peer. Above it the connection is closed, and the peer
 * reconnects.
 */
export const PEER_OUTBOX_BYTES_MAX = 64 * 1024 * 1024;

/**
 * The buffer size below which `Channel.awaitRoom` allows bulk data, in bytes. It excludes the
 * operating system's buffer.
 */
export const PEER_ROOM_BYTES = 192 * 1024;

/** The idle time before TCP sends keep-alive probes to a peer, in milliseconds. */
export const KEEP_ALIVE_MS = 10_000;

/** The timeout for connecting to a peer and for its TLS handshake, in milliseconds. */
export const PEER_CONNECT_TIMEOUT_MS = 5_000;

/**
 * The share of the connect timeout that each address of a name gets. With Node's default of 250 ms,
 * no address is ever reached over a slow link.
 */
export const ADDRESS_ATTEMPT_SHARE = 1 / 4;

/**
 * The attempts of a learner to reach a leader that is not listening yet, and the backoff between
 * them in milliseconds.
 */
export const LEARNER_TRIES = 5;
export const PEER_RETRY_MS_MIN = 50;
export const PEER_RETRY_MS_MAX = 1_000;

/** The time for which a peer's connection may wait for this server to read its store. */
export const EARLY_PEER_MS_MAX = 500;

/** The limit on open connections to a peer port, per server of the ensemble. */
export const CONNECTIONS_PER_PEER_MAX = 8;

/** The number of joining or removed servers for which a peer port has connections to spare. */
export const NON_MEMBERS_MAX = 16;
