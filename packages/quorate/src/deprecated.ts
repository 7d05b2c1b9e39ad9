/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use `AsyncIterable` as the type, and `on` of `node:events` for your own events. */
  EventStream,
} from '@quorate/client';
export {
  /** @deprecated Use `10_000`. `ServiceView.pick` itself avoids an instance that is set aside. */
  ASIDE_MS,
  /** @deprecated Use `3`. `ServiceView.noteError` itself counts the failures. */
  FAILURES_MAX,
  /** @deprecated Use `10_000`, or omit `QueueOptions.itemsMax`. */
  ITEMS_MAX,
  /** @deprecated Use `100`, or omit `VersionedConfigOptions.versionsKept`. */
  VERSIONS_KEPT,
} from '@quorate/recipes';
