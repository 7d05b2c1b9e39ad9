/** Limits on the connections between servers. */

/** The time after a close in which a peer must read the rest, and a client must read some of it. */
export const LINGER_MS = 5_000;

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
