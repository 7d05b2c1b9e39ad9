/** Released names that are not part of the documented API. They keep working. */

export type { /** @deprecated Use `NoLeaderReasons`. */ NoLeaderReasons as Hindrance } from './election/attendance.js';
export { /** @deprecated */ compareVotes, /** @deprecated */ sameLeadership, /** @deprecated */ sameVote } from './election/vote.js';
export { /** @deprecated */ nameOf } from './founding/ensemble-id.js';
export { /** @deprecated */ planSync, /** @deprecated */ type SyncPlan } from './leader/sync-plan.js';
export { /** @deprecated */ follows, /** @deprecated */ lastZxidOf } from './log.js';
export {
  /** @deprecated */ checkConfig,
  /** @deprecated */ hasSameQuorums,
  /** @deprecated */ isObserver,
  /** @deprecated */ mayLead,
  /** @deprecated */ quorumValue,
  /** @deprecated */ readConfig,
} from './membership/config.js';
export { /** @deprecated */ configsOf } from './membership/config-history.js';
export { /** @deprecated */ extendChain } from './mending/content-chain.js';
export type { /** @deprecated Use `FounderStanding`. */ FounderStanding as Standing } from './messages.js';
export { /** @deprecated */ clonePlain } from './plain.js';
export { /** @deprecated */ FRAME_BODY_BYTES_MAX } from './wire/frame.js';
export { /** @deprecated */ MemoryPeerStreams } from './wire/zookeeper/memory-peer-streams.js';
