export type { Application, Reconfiguration, ServerState, Status } from './application.js';
export type { Hindrance } from './attendance.js';
export type { Rejection } from './channels.js';
export {
  type Config,
  checkConfig,
  type Group,
  hasQuorum,
  hasSameQuorums,
  isObserver,
  mayLead,
  quorumValue,
  readConfig,
  type Sid,
} from './config.js';
export { type ConfigReader, configsOf } from './config-history.js';
export { extendChain } from './content-chain.js';
export { nameOf } from './ensemble-id.js';
export { type FoundingOptions, type Standing, VotersAbandonedError } from './founding-plan.js';
export type { ChannelId, Effect, Input, TimerName } from './io.js';
export { DEFAULT_LIMITS, type Limits } from './limits.js';
export { follows, Log, lastZxidOf, type Run } from './log.js';
export { MemoryNetwork } from './memory-network.js';
export { MemoryStorage } from './memory-storage.js';
export type { ConfigNews, Message, Notification, Vote } from './messages.js';
export { Peer, type PeerOptions } from './peer.js';
export type { PeerState } from './peer-state.js';
export { clonePlain, Fingerprint } from './plain.js';
export { Replica, type ReplicaOptions } from './replica.js';
export type { Completion, Gap, Mark, Salvage, Snapshot, Storage, StoredImage } from './storage.js';
export { planSync, type SyncPlan } from './sync-plan.js';
export type { Timing } from './timing.js';
export type { Channel, ChannelHandler, Transport, TransportHandler } from './transport.js';
export { compareVotes, sameLeadership, sameVote } from './vote.js';
export type { ByteChannel, ByteChannelHandler, ByteTransport } from './wire/byte-transport.js';
export { FRAME_BODY_BYTES_MAX } from './wire/frame.js';
export { type FramedOptions, framed } from './wire/framed-transport.js';
export { MemoryByteNetwork, type Way } from './wire/memory-byte-network.js';
export { MemoryPeerStreams } from './wire/memory-peer-streams.js';
export type { AcceptedStream, PeerStreams } from './wire/peer-streams.js';
export type { ChannelPurpose, WireRule, WireViolation } from './wire/violation.js';
export type { ZookeeperPayloads } from './wire/zookeeper-payloads.js';
export { type ZookeeperWireOptions, zookeeperWire } from './wire/zookeeper-transport.js';
