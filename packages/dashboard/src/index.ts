export { type DashboardOptions, type DashboardSource, dashboard } from './dashboard.js';
export type { DashboardHandler } from './http/handler.js';
