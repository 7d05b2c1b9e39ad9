/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { connectBy, readJaas } from '@quorate/connect/internal';
export type { Outlook } from '@quorate/server/internal';
export { formatQuotaNumbers, limitsPathOf, parseQuota, QUOTA_PATH, statsPathOf } from '@quorate/tree/internal';
export { adler32 } from './apache/adler32.js';
export { isApacheDirectory, readApacheDirectory } from './apache/directory.js';
export { whyOvertaken } from './apache/import-record.js';
export { LOG_FILE_HEADER } from './apache/log-file.js';
export { apacheSnapshot } from './apache/snapshot-writer.js';
export { checkImported, hasUnimportedData } from './apache/unimported-data.js';
export { digestLogin } from './digest-login.js';
export { ignoringErrors } from './ignoring-errors.js';
export * from './index.js';
export { librariesPath } from './libraries-path.js';
export { checkLoggerOption, loggerOf, silent, warnAloud } from './logging/logger.js';
export { safeLogger } from './logging/safe-logger.js';
export { shellWord } from './logging/shell-word.js';
export { WAITING_REPEAT_MS } from './logging/waiting-text.js';
export { examineMachineStore } from './machines/examine-machine.js';
export { closeServer, listenAt, track } from './net/listen-port.js';
export { type CloseOptions, connectLocal, FOREIGN_PIPE, listenLocal, type OwnSocket } from './net/local/local-socket.js';
export { STRANGERS_MAX } from './net/local/own-pipe.js';
export { nameOf, newPipe, type Pipe, readPipeFile, writePipeFile } from './net/local/pipe-file.js';
export { isAddress, parseAddress } from './net/members/member-address.js';
export { dial, MemberPort, reasonOf } from './net/members/member-port.js';
export { type MemberSockets, memberSockets } from './net/members/member-sockets.js';
export { checkProtection, PORT_RULES } from './net/members/port-options.js';
export { ownNameKnown } from './net/peers/own-name.js';
export { isWildcard } from './net/peers/peer-address.js';
export { checkExposure } from './net/peers/peer-ports.js';
export { bindPeerStreams } from './net/peers/peer-streams.js';
export { subjectNames } from './net/tls/x500-name.js';
export { checkPermissions, type Scope } from './permissions.js';
export { LinkMemory } from './server/clients/link-memory.js';
export { newLinks, newListenerShare } from './server/clients/listen.js';
export { listenUnix } from './server/clients/listen-unix.js';
export { listenWebSocketWith } from './server/clients/listen-websocket.js';
export type { LinkPort } from './server/clients/stream-link.js';
export type { Upgrade, UpgradeRequest } from './server/clients/websocket-upgrade.js';
export { ensembleConfigOf } from './server/config/ensemble-config.js';
export { refuseUnknownWithin } from './server/config/inner-options.js';
export { checkedServerConfig, checkServerConfig, isStandalone } from './server/config/server-config.js';
export { readJavaSettings } from './server/config/zoo-cfg.js';
export { isOverridden } from './server/config/zoo-cfg-notes.js';
export {
  type Exporter,
  type Exposition,
  type MetricFamily,
  MetricRegistry,
  type Summary,
  type SummaryOptions,
} from './server/exporter/metric-registry.js';
export { environmentOf } from './server/monitoring/four-letter-words.js';
export { isReady } from './server/monitoring/server-view.js';
export { FULL_VERSION } from './server/reports/server-version.js';
export { ServerJoin } from './server/server-join.js';
export { ownLibraries, type ServerLibraries } from './server/server-libraries.js';
export { type EarlyParts, ServerLife } from './server/server-life.js';
export { startWatchedServer } from './server/start-server.js';
export { ensureFormatted, formatStoreWith, prepareStore } from './server/store/format-store.js';
export { foundingOf } from './server/store/founding.js';
export { detachedImage, recordedConfigs } from './server/store/recorded-config.js';
export { ServerStore } from './server/store/server-store.js';
export { startThread } from './start-thread.js';
export { type Backup, backupBytesOf, readBackup, restoredName, writeBackup } from './store/backup-file.js';
export { CommitNote } from './store/commit-note.js';
export { move, removeFolder } from './store/directory-entries.js';
export { hasReachableHolder, isLocked, UnreachableHolderError } from './store/directory-lock.js';
export { DiskCalls } from './store/disk-calls.js';
export { tampered } from './store/disk-errors.js';
export { DiskThreads, diskThreads } from './store/disk-threads.js';
export type { ExaminedContents } from './store/examined-state.js';
export { type CallName, callHere } from './store/file-call.js';
export { closeFileToOthers, closeToOthers, DATA_MODE } from './store/file-modes.js';
export { saveFormerVoters } from './store/former-voters.js';
export { hasOnlyOwnFiles, ignoreInGit, isLostWrites, isStoreFile } from './store/git-ignore.js';
export { awaitRelease, DISK_WAIT_MS, hasHungDisk, killProcess } from './store/hung-disk.js';
export { answerQuestions, SILENCE_MS } from './store/lock/holder-state.js';
export { LockFiles } from './store/lock/lock-files.js';
export { isLockName, newName, TAKEN } from './store/lock/lock-names.js';
export { viewOf } from './store/lock/own-view.js';
export { LOCK_TRUST_MS } from './store/lock/shut-out.js';
export type { OwnView } from './store/lock/verdict.js';
export { LockedDirectory, SOCKET_DIRECTORY_BYTES_MAX, sync } from './store/locked-directory.js';
export { makeDirectory } from './store/make-directory.js';
export { OrderedFile } from './store/ordered-file.js';
export { readStore } from './store/read-store.js';
export { refuseMachine, refuseMachineDirectory } from './store/refuse-machine.js';
export { checkBackupPath, saveBackup } from './store/save-backup.js';
export { completed, fillStore, recovered, withStore } from './store/store-calls.js';
export { databaseOf, membersIn, TxnError } from './store/stored-database.js';
export { Volume } from './store/volume.js';
export { anchorOf, fileIdOf, isSameFile, looksLikePath, processExists, removeFile, system } from './system.js';
