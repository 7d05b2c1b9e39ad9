/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ Call } from './calls/call.js';
export { /** @deprecated */ CONNECT_TIMEOUT_MS, /** @deprecated */ SESSION_TIMEOUT_MS } from './client-options.js';
export {
  /** @deprecated */ type FinalState,
  /** @deprecated */ isConnected,
  /** @deprecated */ isFinal,
} from './connection/client-state.js';
export {
  /** @deprecated */ type ConnectString,
  /** @deprecated */ parseConnectString,
  /** @deprecated */ type ServerAddress,
} from './connection/connect-string.js';
export { /** @deprecated */ ServerMessageReader } from './connection/server-message-reader.js';
export { /** @deprecated */ RESPONSE_BYTES_MAX } from './connection/websocket-connector.js';
export { /** @deprecated */ CACHE_NODES_MAX } from './high-level/subtree-cache.js';
export type { /** @deprecated */ AuthCall } from './machine/auth-list.js';
export { /** @deprecated */ ClientMachine } from './machine/client-machine.js';
export { /** @deprecated */ CALLS_MAX, /** @deprecated */ type ClientMachineOptions } from './machine/client-machine-options.js';
export { /** @deprecated */ EVENTS_KEPT_MAX, /** @deprecated */ EventStream } from './watches/event-stream.js';
