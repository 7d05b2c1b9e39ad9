/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ ITEMS_MAX } from './parts/backlog.js';
export type { /** @deprecated */ HoldOptions } from './parts/hold.js';
export { /** @deprecated */ ASIDE_MS, /** @deprecated */ FAILURES_MAX } from './parts/instance-health.js';
export { /** @deprecated */ VERSIONS_KEPT } from './versioned-config.js';
