export { replay, ViolationError } from '../faults/replay.js';
export type { FaultOptions, FaultRun } from '../faults/run-schedule.js';
export type { Fault, FaultSchedule } from '../faults/schedule.js';
export type { Actor, Stage } from '../scenario/scenario.js';
export type { TransportContext, TransportFactory } from '../scenario/simulated-servers.js';
export { acls, paths, requests } from './client-requests.js';
export { type FaultSchedulesOptions, faultSchedules } from './fault-schedules.js';
export { messages, notifications } from './peer-messages.js';
export { underFaults } from './under-faults.js';
