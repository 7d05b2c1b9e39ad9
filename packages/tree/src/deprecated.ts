/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Write a `Usage` as a text such as `'count=5,bytes=100'`. */
  formatQuota,
  /**
   * @deprecated Use "setquota" in the shell, or write a text such as `'count=5,bytes=-1'` with
   * `Client.setData` of `quorate`.
   */
  formatQuotaNumbers,
  /** @deprecated Negate `Usage.count` and `Usage.bytes`. */
  freed,
  /** @deprecated Write `'/zookeeper/quota' + path + '/zookeeper_limits'`. */
  limitsPathOf,
  /** @deprecated Use `Map.get` on the numbers, with `-1n` for a missing one. */
  numberOf,
  /**
   * @deprecated Use "listquota" in the shell, or read the text with `Client.getData` of `quorate`.
   */
  parseQuota,
  /** @deprecated Use `'/zookeeper/quota'`. */
  QUOTA_PATH,
  /** @deprecated Use the part of the path between `'/zookeeper/quota'` and `'/zookeeper_stats'`. */
  quotaOfStats,
  /**
   * @deprecated Use `DataTree.find` on `'/zookeeper/quota' + path + '/zookeeper_limits'`, for the
   * path and each ancestor.
   */
  quotaOver,
  /** @deprecated Use `DataTree.apply`, which keeps the stats of quotas up to date. */
  statsAfter,
  /** @deprecated Write `'/zookeeper/quota' + path + '/zookeeper_stats'`. */
  statsPathOf,
  /** @deprecated Write a `Usage` with a count of 1, or use `DataTree.usageBelow` for a subtree. */
  usageOf,
} from '@quorate/protocol/internal';
export {
  /**
   * @deprecated Compare the fields of two `TxnDigest` of `quorate/protocol` that have one version.
   */
  agree,
  /** @deprecated Use `DataTree.contentOf`. */
  contentRemainder,
  /** @deprecated Use `BigInt(high) << 32n | BigInt(low)`, printed in hexadecimal. */
  formatDigest,
  /** @deprecated Test that the path does not begin with `'/zookeeper/'`. */
  isDigested,
  /** @deprecated Use `DataTree.persistedStat`, which needs no slot. */
  statSlot,
  /** @deprecated Read `DataTree.digest`. */
  TreeDigest,
  /** @deprecated Use `DataTree.digestOf`. */
  znodeDigest,
} from './tree-digest.js';
