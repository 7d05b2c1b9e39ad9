/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { DEFAULT_ROOT, type Failure, type Fields, fieldsOf, type InstanceId, isHash, speltName, storedName } from './formats/fields.js';
export {
  type Doubt,
  decodeRecord,
  encodeRecord,
  isRun,
  isSameAttempt,
  isSkip,
  JOB_FORMAT,
  type JobOutcome,
  type JobRecord,
  LATE_MS_MAX,
  PAUSED,
  type RunRecord,
  type SkipReason,
  type SkipRecord,
  type Success,
  successIn,
  successOf,
} from './formats/job-record.js';
export { offsetMinutesOf, shownZone, storedZone } from './formats/job-zone.js';
export {
  countHolders,
  entryPrefix,
  firstEntry,
  type LockEntry,
  type LockMode,
  lineOf,
  obstacleOf,
  parseEntry,
  SEQUENCE_MAX,
} from './formats/lock-entries.js';
export { decodeMemberRecord, decodeOwnerRecord, MEMBERS, PARTITIONS } from './formats/partition-records.js';
export {
  DATA_LENGTH_MAX,
  isNewestFirst,
  KEY_LENGTH_MAX,
  LISTED_TASKS_MAX,
  ORDER_STAGES,
  ORDER_TASKS_MAX,
  STRICT_ORDER_FORMAT,
  SUMMARY_FORMAT,
  TASK_STATES,
  type TaskCounts,
  type TaskState,
} from './formats/queue-summary.js';
export { hashText } from './groups/consistent-hash.js';
export { Participation } from './groups/participation.js';
export { PartitionList } from './groups/partition-list.js';
export { PartitionOwners } from './groups/partition-owners.js';
export { publishedData, REBALANCE_DELAY_MS } from './groups/partitioner.js';
export * from './index.js';
export { untilLeaseIsGood } from './locks/hold.js';
export { admitted, checkBacklog, fullError } from './parts/admission.js';
export { deriveSignal } from './parts/derived-signal.js';
export { onOneConnection } from './parts/one-connection.js';
export { type Inquiry, withInquiry } from './parts/timeout-inquiry.js';
export { warnOfUnreadResponse } from './parts/unread-response.js';
export { untilFound, untilGone } from './parts/znode-waits.js';
export { decodeValue, jsonOf, outputOf } from './values/schema.js';
