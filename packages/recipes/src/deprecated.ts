/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use `10_000`. `ServiceView.pick` itself avoids an instance that is set aside. */
  ASIDE_MS,
  /** @deprecated Use `3`. `ServiceView.noteError` itself counts the failures. */
  FAILURES_MAX,
} from './groups/instance-health.js';
export type {
  /** @deprecated Use `Lock.acquire` to get a `Hold`. */
  HoldOptions,
} from './locks/hold.js';
export {
  /** @deprecated Use `10_000`, or omit `QueueOptions.itemsMax`. */
  ITEMS_MAX,
} from './queues/backlog.js';
export {
  /** @deprecated Use `100`, or omit `VersionedConfigOptions.versionsKept`. */
  VERSIONS_KEPT,
} from './values/versioned-config.js';
