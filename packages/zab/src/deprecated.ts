/** Released names that are not part of the documented API. They keep working. */

export type {
  /** @deprecated Use `NoLeaderReasons`. */
  NoLeaderReasons as Hindrance,
} from './election/attendance.js';
export {
  /** @deprecated Compare `Vote.peerEpoch`, then `Vote.zxid`, then `Vote.leader`. */
  compareVotes,
  /** @deprecated Compare `Vote.leader` and `Vote.peerEpoch`. */
  sameLeadership,
  /** @deprecated Compare `Vote.leader`, `Vote.zxid` and `Vote.peerEpoch`. */
  sameVote,
} from './election/vote.js';
export {
  /** @deprecated Remove the final "#" and twelve hex digits from `Mark.ensembleId`. */
  nameOf,
} from './founding/ensemble-id.js';
export {
  /** @deprecated Use `Replica` or `Peer`, which choose how to synchronize each learner. */
  planSync,
  /** @deprecated Read the leader's choice from its `Message`: DIFF, TRUNC or SNAP. */
  type SyncPlan,
} from './leader/sync-plan.js';
export {
  /** @deprecated Use `Log.continues`. */
  follows,
  /** @deprecated Add the length of `Run.payloads`, less one, to `Run.zxid`. */
  lastZxidOf,
} from './log.js';
export {
  /** @deprecated Pass the config to `Replica` of `quorate/zab`, which checks it. */
  checkConfig,
  /** @deprecated Compare `Config.voters` and `Config.groups` of the two. */
  hasSameQuorums,
  /** @deprecated Find the sid in `Config.observers`. */
  isObserver,
  /**
   * @deprecated Test that the sid is in `Config.voters`, is not in `Config.neverLead`, and has a
   * weight if there are `Config.groups`.
   */
  mayLead,
  /**
   * @deprecated Find the highest value for which `hasQuorum` holds of the voters that have reached
   * it.
   */
  quorumValue,
  /**
   * @deprecated Use `Client.config` of `quorate/client`, which returns the parsed configuration.
   */
  readConfig,
} from './membership/config.js';
export {
  /** @deprecated Read `Replica.config` and `Replica.pendingConfig`. */
  configsOf,
} from './membership/config-history.js';
export {
  /**
   * @deprecated Use `LogStorage` of `quorate/log` on your own disk. It computes the checksums of a
   * `Gap`.
   */
  extendChain,
} from './mending/content-chain.js';
export type {
  /** @deprecated Use `FounderStanding`. */
  FounderStanding as Standing,
} from './messages.js';
export {
  /**
   * @deprecated Use `structuredClone`, which also copies byte arrays, or `Peer.clone` for a peer.
   */
  clonePlain,
} from './plain.js';
export {
  /** @deprecated Use `2 ** 24`, or `Transport.payloadBytesMax` for the largest payload. */
  FRAME_BODY_BYTES_MAX,
} from './wire/frame.js';
export {
  /** @deprecated Use `MemoryNetwork`, or `framed` over a `MemoryByteNetwork`. */
  MemoryPeerStreams,
} from './wire/zookeeper/memory-peer-streams.js';
