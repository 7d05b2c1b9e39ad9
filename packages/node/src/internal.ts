/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { readJaas } from '@quorate/connect/internal';
export type { Outlook, ServerReport } from '@quorate/server/internal';
export { formatQuotaNumbers, limitsPathOf, parseQuota, QUOTA_PATH, statsPathOf } from '@quorate/tree/internal';
export { hasUnimportedData } from './apache/unimported-data.js';
export { listenUnix } from './clients/listen-unix.js';
export { readJavaSettings } from './config/zoo-cfg.js';
export { isOverridden } from './config/zoo-cfg-notes.js';
export * from './index.js';
export { joinWatched } from './join/join-ensemble.js';
export { onSignals as retireOnSignals } from './join/signals.js';
export { FULL_VERSION } from './monitoring/server-version.js';
export { startFileServer } from './places/file-server.js';
export { directoryOf } from './places/file-url.js';
export { localConnector } from './places/local-connector.js';
export { type PlainUserHost, screeningPlainUsers } from './places/plain-users.js';
export { SocketDirectory } from './places/socket-directory.js';
export { ensureFormatted } from './server-parts.js';
export { listenAt } from './sockets/listen-port.js';
