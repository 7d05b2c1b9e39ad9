// The parts of Zab that are needed to start a server.
export {
  type Completion,
  type Config,
  checkConfig,
  type FoundingOptions,
  type Group,
  type Hindrance,
  hasQuorum,
  hasSameQuorums,
  type Limits,
  type Mark,
  MemoryNetwork,
  MemoryStorage,
  type ServerState,
  type Sid,
  type Snapshot,
  type Status,
  type Storage,
  type StoredImage,
  type Transport,
  VotersAbandonedError,
} from '@quorate/zab';
export { maskDigests } from './access/acl.js';
export { zookeeperPayloads } from './apache/apache-payloads.js';
export { apacheState } from './apache/apache-state.js';
export type { ClientLink, ClientPort } from './connections/client-port.js';
export type { ConnectionThrottle, ConnectionThrottling } from './connections/connection-throttle.js';
export type { RequestThrottle } from './connections/load.js';
export { serverMessageBytes } from './connections/message-bytes.js';
export type { QuotaExcess } from './leader/quota.js';
export type { SessionEnd, WriteOutcome } from './monitoring/audit.js';
export { type LatencyReading, quantileMs } from './monitoring/latency-counts.js';
export type { FiredWatches, ServerCounts } from './monitoring/server-counts.js';
export type { ConnectionInfo, LastAnswer, TrafficCounts } from './monitoring/traffic.js';
export type { ChosenOptions } from './options/chosen-options.js';
export { checkChosenOption, checkOption, checkWholeOption, chosenOptions } from './options/option-rules.js';
export { type ClientWrite, isWrite } from './requests/forwarded-request.js';
export { Server, type ServerOptions } from './server.js';
export { configReader } from './state/config-reader.js';
export { Database } from './state/database.js';
export type { WatchEntry, WatchSummary } from './state/watch-events.js';
