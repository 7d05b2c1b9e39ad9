export type {
  AddWatchOptions,
  CallOptions,
  CreateCallOptions,
  CreateOptions,
  Data,
  RemoveWatchesOptions,
  VersionOptions,
  WatcherTypeOptions,
  WatchOptions,
} from './calls/arguments.js';
export type { ConfigChange, StoredConfig } from './calls/config-calls.js';
export { MultiError, type MultiResults, type Operation, type OperationResult } from './calls/multi.js';
export type { MultiReadResults, ReadOperation, ReadOperationResult } from './calls/multi-read.js';
export type { Created } from './calls/protected-create.js';
export type { DataEncoding, SessionJson, ZnodeData } from './calls/readable.js';
export type { RetryPolicy } from './calls/retries.js';
export { Transaction } from './calls/transaction.js';
export { Client } from './client.js';
export type { ClientLogger } from './client-log.js';
export { type ClientOptions, CONNECT_TIMEOUT_MS, SESSION_TIMEOUT_MS } from './client-options.js';
export { type ConnectString, parseConnectString, type ServerAddress } from './connection/connect-string.js';
export type { Connection, ConnectionHandler, Connector } from './connection/connection.js';
export { ServerMessageReader } from './connection/server-message-reader.js';
export {
  RESPONSE_BYTES_MAX,
  type WebSocketConstructor,
  type WebSocketLike,
  type WebsocketConnectorOptions,
  websocketConnector,
} from './connection/websocket-connector.js';
export { forEachSession } from './for-each-session.js';
export type { AuthCall } from './machine/auth-list.js';
export { Call } from './machine/call.js';
export { ClientMachine } from './machine/client-machine.js';
export { CALLS_MAX, type ClientMachineOptions } from './machine/client-machine-options.js';
export type { SessionIdentity } from './machine/client-session.js';
export { type ClientState, type FinalState, isConnected, isFinal } from './machine/client-state.js';
export { SessionHolder } from './session-holder.js';
export type { SchemaIssue, SchemaResult, StandardSchema } from './views/standard-schema.js';
export {
  CACHE_NODES_MAX,
  type CacheChange,
  type CachedNode,
  CacheError,
  SubtreeCache,
  type SubtreeCacheOptions,
} from './views/subtree-cache.js';
export { type Codec, InvalidValueError, jsonCodec, TypedValue, type Versioned } from './views/typed-value.js';
export { EVENTS_KEPT_MAX, EventStream } from './watches/event-stream.js';
export type { PersistentWatch } from './watches/persistent-watch.js';
export type { NodeEventType, WatchEvent, WatchEventType, Watcher } from './watches/watch-registry.js';
