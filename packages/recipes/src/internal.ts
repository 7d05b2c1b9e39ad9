/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { backOffMs, firstOf, onAbort, unlessAborted, withSignals } from '@quorate/client/internal';
export * from './index.js';
export { untilLeaseIsGood } from './parts/hold.js';
export { onOneConnection } from './parts/one-connection.js';
export { decodeValue, jsonOf, outputOf } from './parts/schema.js';
export { Watchpost } from './parts/watchpost.js';
