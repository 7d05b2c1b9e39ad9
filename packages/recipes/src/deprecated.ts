/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ ASIDE_MS, /** @deprecated */ FAILURES_MAX } from './groups/instance-health.js';
export type { /** @deprecated */ HoldOptions } from './locks/hold.js';
export { /** @deprecated */ ITEMS_MAX } from './queues/backlog.js';
export { /** @deprecated */ VERSIONS_KEPT } from './values/versioned-config.js';
