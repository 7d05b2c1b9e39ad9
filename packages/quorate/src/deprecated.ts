/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ EventStream } from '@quorate/client';
export {
  /** @deprecated */ ASIDE_MS,
  /** @deprecated */ FAILURES_MAX,
  /** @deprecated */ ITEMS_MAX,
  /** @deprecated */ VERSIONS_KEPT,
} from '@quorate/recipes';
