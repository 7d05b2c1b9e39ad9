/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Test the bits of `Permission` of `quorate`. */
  permissionLetters,
  /** @deprecated Combine the bits of `Permission` of `quorate`. */
  permissionsOf,
} from '@quorate/protocol/internal';
export {
  /**
   * @deprecated Use "setquota" in the shell, or write a text such as `'count=5,bytes=-1'` with
   * `Client.setData` of `quorate`.
   */
  formatQuotaNumbers,
  /** @deprecated Write `'/zookeeper/quota' + path + '/zookeeper_limits'`. */
  limitsPathOf,
  /**
   * @deprecated Use "listquota" in the shell, or read the text with `Client.getData` of `quorate`.
   */
  parseQuota,
  /** @deprecated Use `'/zookeeper/quota'`. */
  QUOTA_PATH,
  /** @deprecated Write `'/zookeeper/quota' + path + '/zookeeper_stats'`. */
  statsPathOf,
} from '@quorate/tree';
export {
  /** @deprecated Use `examineDataDirectory`, and compare `Examination.kind` with `'apache'`. */
  hasUnimportedData,
} from './apache/unimported-data.js';
export {
  /** @deprecated Use `2181`. */
  CLIENT_PORT,
} from './server/clients/listen.js';
export type {
  /** @deprecated Set `ServerConfig.audit`, and take the entries from your `Logger`. */
  AuditEntry,
} from './server/monitoring/audit-log.js';
export {
  /** @deprecated Read the version from the reply to `'srvr'`, or run "quorate --version". */
  FULL_VERSION,
} from './server/reports/server-version.js';
export {
  /** @deprecated Use `formatStore` once. It throws if the store is not empty. */
  ensureFormatted,
} from './server/store/format-store.js';
