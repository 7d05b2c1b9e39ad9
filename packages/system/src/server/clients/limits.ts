/** Limits on the resources that the connection of a client may use. */

/** The time a client has from connecting to completing its ConnectRequest, in milliseconds. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;

/** The largest ConnectRequest accepted, in bytes. Real clients send 45. */
export const HANDSHAKE_BYTES_MAX = 1_024;

/** The number of requests read from one client before it yields to those that wait. */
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

/** The number of times within `LINGER_MS` that a closing connection is checked for progress. */
export const LINGER_CHECKS = 5;

/** The bytes of a four-letter word's reply that are written at once: one record of TLS. */
export const WORD_PIECE_BYTES = 16 * 1024;

/** The limit on unread replies and partial requests across all clients of a listener, in bytes. */
export const LINKS_BYTES_MAX = 256 * 1024 * 1024;

/** The size from which a partial request counts toward that limit, in bytes. */
export const PART_BYTES_MIN = 4 * 1024;

/** The default limit on open connections per listener. */
export const CONNECTIONS_MAX = 10_000;

/** The default limit on connections from one remote address. */
export const CONNECTIONS_PER_ADDRESS_MAX = 60;

/** The largest WebSocket message accepted from a client, in bytes. The largest frame fits in it. */
export const WEBSOCKET_MESSAGE_BYTES_MAX = 1024 * 1024 + 4;
