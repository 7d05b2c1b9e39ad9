export type { Application, Reconfiguration, ServerState, Status } from './driver/application.js';
export type { Rejection } from './driver/channels.js';
export { MemoryNetwork } from './driver/memory-network.js';
export { MemoryStorage } from './driver/memory-storage.js';
export { Replica, type ReplicaOptions } from './driver/replica.js';
export type { Completion, Gap, Mark, Salvage, Snapshot, Storage, StoredImage } from './driver/storage.js';
export type { Channel, ChannelHandler, Transport, TransportHandler } from './driver/transport.js';
export type { Hindrance } from './election/attendance.js';
export { compareVotes, sameLeadership, sameVote } from './election/vote.js';
export { nameOf } from './founding/ensemble-id.js';
export { type FoundingOptions, type Standing, VotersAbandonedError } from './founding/founding-plan.js';
export type { ChannelId, Effect, Input, TimerName } from './io.js';
export { planSync, type SyncPlan } from './leader/sync-plan.js';
export { DEFAULT_LIMITS, type Limits } from './limits.js';
export { follows, Log, lastZxidOf, type Run } from './log.js';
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
} from './membership/config.js';
export { type ConfigReader, configsOf } from './membership/config-history.js';
export { extendChain } from './mending/content-chain.js';
export type { ConfigNews, Message, Notification, Vote } from './messages.js';
export { Peer, type PeerOptions } from './peer.js';
export type { PeerState } from './peer-state.js';
export { clonePlain, Fingerprint } from './plain.js';
export type { Timing } from './timing.js';
export type { ByteChannel, ByteChannelHandler, ByteTransport } from './wire/byte-transport.js';
export { FRAME_BODY_BYTES_MAX } from './wire/frame.js';
export { type FramedOptions, framed } from './wire/framed-transport.js';
export { MemoryByteNetwork, type Way } from './wire/memory-byte-network.js';
export type { ChannelPurpose, WireRule, WireViolation } from './wire/violation.js';
export { MemoryPeerStreams } from './wire/zookeeper/memory-peer-streams.js';
export type { AcceptedStream, PeerStreams } from './wire/zookeeper/peer-streams.js';
export type { ZookeeperPayloads } from './wire/zookeeper/zookeeper-payloads.js';
export { type ZookeeperWireOptions, zookeeperWire } from './wire/zookeeper/zookeeper-transport.js';
