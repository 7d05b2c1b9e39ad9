/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use the methods of `Client`, which return a promise for each request. */
  Call,
} from './calls/call.js';
export {
  /** @deprecated Use `4000`, or omit `ClientOptions.connectTimeoutMs`. */
  CONNECT_TIMEOUT_MS,
  /** @deprecated Use `10_000`, or read the granted timeout from `Client.sessionTimeoutMs`. */
  SESSION_TIMEOUT_MS,
} from './client-options.js';
export {
  /** @deprecated Use `ClientState`. Its final states are EXPIRED, AUTH_FAILED and CLOSED. */
  type FinalState,
  /** @deprecated Compare `Client.state` with CONNECTED and CONNECTED_READ_ONLY. */
  isConnected,
  /** @deprecated Compare `Client.state` with EXPIRED, AUTH_FAILED and CLOSED. */
  isFinal,
} from './connection/client-state.js';
export {
  /** @deprecated Pass the string to `tcpConnector` of `quorate/connect`, which parses it. */
  type ConnectString,
  /** @deprecated Pass the string to `tcpConnector` of `quorate/connect`, which parses it. */
  parseConnectString,
  /** @deprecated Pass `'host:port'` to `tcpConnector` of `quorate/connect`. */
  type ServerAddress,
} from './connection/connect-string.js';
export {
  /**
   * @deprecated Use `framedConnector` of `quorate` for a client on your own streams, or
   * `decodeServerMessage` of `quorate/protocol` for one reply.
   */
  ServerMessageReader,
} from './connection/server-message-reader.js';
export {
  /** @deprecated Use `134_217_728`, or omit `WebsocketConnectorOptions.responseBytesMax`. */
  RESPONSE_BYTES_MAX,
} from './connection/websocket-connector.js';
export {
  /** @deprecated Use `100_000`, or omit `SubtreeCacheOptions.nodesMax`. */
  CACHE_NODES_MAX,
} from './high-level/subtree-cache.js';
export type {
  /** @deprecated Use `Client.addAuth`. */
  AuthCall,
} from './machine/auth-list.js';
export {
  /** @deprecated Use `Client`, which also takes your own clock and `Connector`. */
  ClientMachine,
} from './machine/client-machine.js';
export {
  /** @deprecated Use `1_000_000`, or omit `ClientOptions.callsMax`. */
  CALLS_MAX,
  /** @deprecated Use `ClientOptions`. */
  type ClientMachineOptions,
} from './machine/client-machine-options.js';
export {
  /** @deprecated Use `1024`. A `PersistentWatch` reports an overflow as EVENTS_MISSED. */
  EVENTS_KEPT_MAX,
  /** @deprecated Use `AsyncIterable` as the type, and `on` of `node:events` for your own events. */
  EventStream,
} from './watches/event-stream.js';
