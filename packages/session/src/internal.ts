/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export * from './index.js';
export { type MachineTime, type ProbeEnd, RollCall, type SilenceRecord } from './roll-call.js';
export { SessionIds } from './session-ids.js';
export { passwordMatches, SESSION_PASSWORD_BYTES, sessionPassword } from './session-password.js';
