/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export type { Coordination, JobDetail } from './answers/coordination.js';
export type { Health } from './answers/health.js';
export type { FollowedTask, FoundTask, TaskQueueDetail } from './answers/queues.js';
export { ApiError } from './api-error.js';
export { isHostName, openDashboard } from './dashboard.js';
export { HealthMonitor } from './health/health-monitor.js';
export { localProbes } from './health/probe.js';
export type { ApiCall } from './http/api-call.js';
export { isCrossSite, isLoopback, namesKnownHost } from './http/foreign-pages.js';
export { type Host, handlerOf, rawOf } from './http/handler.js';
export { changes, reads } from './http/routes.js';
export * from './index.js';
export { Inspector } from './inspector.js';
export { exportSubtree, exportText } from './tree/export-subtree.js';
export { importSubtree } from './tree/import-subtree.js';
export { parseExport } from './tree/parse-export.js';
