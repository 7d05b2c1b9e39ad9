/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export * from './formats/fields.js';
export * from './formats/job-record.js';
export * from './formats/lock-entries.js';
export * from './formats/queue-summary.js';
export * from './index.js';
export { untilLeaseIsGood } from './locks/hold.js';
export { onOneConnection } from './parts/one-connection.js';
export { type Inquiry, withInquiry } from './parts/timeout-inquiry.js';
export { untilFound, untilGone } from './parts/znode-waits.js';
export { decodeValue, jsonOf, outputOf } from './values/schema.js';
