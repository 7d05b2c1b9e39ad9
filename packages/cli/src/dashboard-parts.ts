/** The parts of the dashboard that commands use. They load this module on demand. */
export { exportSubtree, handlerOf, importSubtree, openDashboard, parseExport } from '@quorate/dashboard/internal';
