/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ permissionLetters, /** @deprecated */ permissionsOf } from '@quorate/protocol/internal';
export {
  /** @deprecated */ formatQuotaNumbers,
  /** @deprecated */ limitsPathOf,
  /** @deprecated */ parseQuota,
  /** @deprecated */ QUOTA_PATH,
  /** @deprecated */ statsPathOf,
} from '@quorate/tree';
export { /** @deprecated */ hasUnimportedData } from './apache/unimported-data.js';
export { /** @deprecated */ CLIENT_PORT } from './server/clients/listen.js';
export type { /** @deprecated */ AuditEntry } from './server/monitoring/audit-log.js';
export { /** @deprecated */ FULL_VERSION } from './server/reports/server-version.js';
export { /** @deprecated */ ensureFormatted } from './server/store/format-store.js';
