/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use `Channel` of `node:diagnostics_channel`. */
  type DiagnosticsChannel,
  /** @deprecated Use `channel` of `node:diagnostics_channel`. */
  diagnosticsChannel,
  /** @deprecated Use `TracingChannel` of `node:diagnostics_channel`. */
  type TracingChannel,
  /** @deprecated Use `tracingChannel` of `node:diagnostics_channel`. */
  tracingChannel,
} from './platform/diagnostics.js';
export {
  /** @deprecated Use `EventEmitter.setMaxListeners(0, signal)` of `node:events`. */
  allowManyListeners,
} from './platform/many-listeners.js';
export {
  /** @deprecated Use `setImmediate`, or `setTimeout` in a browser. */
  macrotask,
} from './platform/real-clock.js';
export {
  /** @deprecated Use `randomBelow(random, times) === 0`. */
  oneIn,
} from './random.js';
