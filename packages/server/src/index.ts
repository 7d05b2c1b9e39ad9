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
export { maskDigests } from './acl.js';
export { zookeeperPayloads } from './apache-payloads.js';
export { apacheState } from './apache-state.js';
export type { SessionEnd, WriteOutcome } from './audit.js';
export type { ChosenOptions } from './chosen-options.js';
export type { ClientLink, ClientPort } from './client-port.js';
export { configReader } from './config-reader.js';
export type { ConnectionThrottle, ConnectionThrottling } from './connection-throttle.js';
export { Database } from './database.js';
export { type ClientWrite, isWrite } from './forwarded-request.js';
export { type LatencyReading, quantileMs } from './latency-counts.js';
export type { RequestThrottle } from './load.js';
export { serverMessageBytes } from './message-bytes.js';
export { checkChosenOption, checkOption, checkWholeOption, chosenOptions } from './option-rules.js';
export type { QuotaExcess } from './quota.js';
export { Server, type ServerOptions } from './server.js';
export type { FiredWatches, ServerCounts } from './server-counts.js';
export type { ConnectionInfo, LastAnswer, TrafficCounts } from './traffic.js';
export type { WatchEntry, WatchSummary } from './watch-events.js';
