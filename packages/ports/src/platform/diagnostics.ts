import { platform } from './platform.js';

/** A channel of `node:diagnostics_channel`. */
export interface DiagnosticsChannel {
  readonly hasSubscribers: boolean;
  publish(message: object): void;
}

/**
 * A tracing channel of `node:diagnostics_channel`. Tools for traces subscribe to the beginning and
 * end of each call.
 */
export interface TracingChannel {
  readonly hasSubscribers: boolean;
  /**
   * @param call returns a promise.
   * @returns another promise with the same outcome. Its rejection must be handled too.
   */
  tracePromise<P>(call: () => P, context: object): P;
}

interface DiagnosticsModule {
  channel(name: string): DiagnosticsChannel;
  tracingChannel(name: string): TracingChannel;
}

const module = platform.process?.getBuiltinModule?.('node:diagnostics_channel') as DiagnosticsModule | undefined;

/** Returns the channel of that name. Browsers have none, so nobody subscribes there. */
export function diagnosticsChannel(name: string): DiagnosticsChannel {
  return module?.channel(name) ?? { hasSubscribers: false, publish() {} };
}

/** Returns the tracing channel of that name. */
export function tracingChannel(name: string): TracingChannel {
  return module?.tracingChannel?.(name) ?? { hasSubscribers: false, tracePromise: (call) => call() };
}
