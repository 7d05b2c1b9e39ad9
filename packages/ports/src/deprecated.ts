/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated */ type DiagnosticsChannel,
  /** @deprecated */ diagnosticsChannel,
  /** @deprecated */ type TracingChannel,
  /** @deprecated */ tracingChannel,
} from './platform/diagnostics.js';
export { /** @deprecated */ allowManyListeners } from './platform/many-listeners.js';
export { /** @deprecated */ macrotask } from './platform/real-clock.js';
export { /** @deprecated */ oneIn } from './random.js';
