/** The parts of the dashboard that commands use. They load this module on demand. */
export { exportSubtree, exportText, handlerOf, importSubtree, isHostName, openDashboard, parseExport } from '@quorate/dashboard/internal';
