/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated */ formatQuota,
  /** @deprecated */ formatQuotaNumbers,
  /** @deprecated */ freed,
  /** @deprecated */ limitsPathOf,
  /** @deprecated */ numberOf,
  /** @deprecated */ parseQuota,
  /** @deprecated */ QUOTA_PATH,
  /** @deprecated */ quotaOfStats,
  /** @deprecated */ quotaOver,
  /** @deprecated */ statsAfter,
  /** @deprecated */ statsPathOf,
  /** @deprecated */ usageOf,
} from '@quorate/protocol/internal';
export {
  /** @deprecated */ agree,
  /** @deprecated */ contentRemainder,
  /** @deprecated */ formatDigest,
  /** @deprecated */ isDigested,
  /** @deprecated */ statSlot,
  /** @deprecated */ TreeDigest,
  /** @deprecated */ znodeDigest,
} from './tree-digest.js';
