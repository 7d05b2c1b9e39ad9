/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { spreadingMs } from './clock.js';
export { type DurableWrite, diskCodeOf, errorOfDisk, isDiskError, type LogFile, type PlacedBytes } from './disk.js';
export * from './index.js';
export { asError, isError } from './is-error.js';
export { checkLogger } from './logger.js';
export { bindContext, inOwnContext, inRootContext } from './platform/async-context.js';
export { Backlog, callPromise, FULL_BACKLOG, rejectCaller } from './platform/backlog.js';
export { bufferPools } from './platform/buffer-pools.js';
export { diagnosticsChannel, tracingChannel } from './platform/diagnostics.js';
export { type PlatformFile, type PlatformFiles, platformFiles } from './platform/files.js';
export { logTo } from './platform/log-to.js';
export { nextTick } from './platform/next-tick.js';
export { mayBeOpenElsewhere, onceClosed } from './platform/open-elsewhere.js';
export { Pacer } from './platform/pacer.js';
export { isBunOrDeno } from './platform/platform.js';
export { platformValues } from './platform/platform-values.js';
export { platformWarning } from './platform/platform-warning.js';
export { hasSemiSpaceFlag, type MemoryLimits, type MemoryUsage, memoryLimits } from './platform/process-memory.js';
export { atEndOfTurn, macrotask } from './platform/real-clock.js';
export { pace, paced, type Runtime, runtimeOf, withRuntime } from './platform/runtime.js';
export { type WarningLogger, warnOnce } from './platform/warn-once.js';
export { printable } from './printable.js';
export { oneIn, pick, shuffled } from './random.js';
export { takeSaslStep } from './sasl.js';
export { setTick, TickClock } from './tick-clock.js';
