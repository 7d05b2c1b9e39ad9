/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { type MachineTime, type ProbeEnd, RollCall, type SilenceRecord, sessionPassword } from '@quorate/session/internal';
export {
  addressNameOf,
  type ByteChannel,
  type ByteTransport,
  ClientStream,
  type ClientStreamHandler,
  channelsOn,
  checkByteTransport,
  checkConfig,
  checkEnsembleMedium,
  describeDiskTrouble,
  type EnsembleMedium,
  hasSameQuorums,
  isChangeComplete,
  MEDIUM_TIMEOUT_MS,
  onceAMinute,
  peersOver,
  refuseChannel,
  StallableStorage,
  warnOfMediumError,
} from '@quorate/zab/internal';
export { maskDigests } from './access/acl.js';
export { adminRank } from './access/admin-rank.js';
export { parseAuthToLocal } from './access/auth-to-local.js';
export { authenticate } from './access/authentication.js';
export { digestId } from './access/digest-auth.js';
export { AUTH_SCHEMES } from './access/sasl-options.js';
export { zookeeperPayloads } from './apache/apache-payloads.js';
export { apacheState } from './apache/apache-state.js';
export { epochAfterLoss, RESTORE_EPOCHS_MIN } from './fencing/first-epoch.js';
export { spansIn, type TokenPolicy } from './fencing/token-keeper.js';
export { decodeSpans, NO_SPANS, TOKENS_PATH, type TokenSpans, tokenOf } from './fencing/token-spans.js';
export * from './index.js';
export { CONTAINER_CHECK_INTERVAL_MS } from './leader/container-sweep.js';
export { withoutAliases } from './messages/auth-ids.js';
export { type ClientWrite, isWrite } from './messages/forwarded-request.js';
export { serverMessageBytes } from './messages/message-bytes.js';
export { Journal, type JournalEvent, SAMPLE_MS, type Sample } from './monitoring/journal.js';
export { quantileMs } from './monitoring/latency-counts.js';
export { HISTORY_BYTES_MAX, type HistoryOptions } from './options/history-options.js';
export { CHOSEN_OPTION_RULES, checkChosenOption, chosenOptions } from './options/option-rules.js';
export type { Outlook } from './outlook.js';
export {
  type DiskSpace,
  type Presence,
  reportOfConfig,
  type ServerReport,
  type SessionsReport,
  type Surroundings,
} from './reporter.js';
export { BACKUP_PATH, BACKUP_SILENCE_MS_MAX, BACKUPS_MAX } from './requests/backup-reads.js';
export { HISTORY_PATH, LEADER_PATH, LIFETIME_PATH, type Lifetime, SESSIONS_PATH, STATUS_PATH } from './requests/virtual-znodes.js';
export { configReader } from './state/config-reader.js';
export { Database } from './state/database.js';
export { REST_MS } from './ticker.js';
