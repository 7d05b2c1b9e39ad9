import type { Transport, TransportHandler } from '../transport.js';

const METHODS = ['start', 'notify', 'open', 'stop'] as const;

/**
 * Starts a transport, which may be the user's own.
 *
 * @throws an error that tells the author of the transport what to change.
 */
export function startTransport(transport: Transport, handler: TransportHandler): void {
  const given: Record<string, unknown> = Object(transport);
  if (typeof given['then'] === 'function') throw new TypeError('the transport is a promise: await it first, and pass its result');
  const missing = METHODS.find((method) => typeof given[method] !== 'function');
  if (missing !== undefined) throw new TypeError(`the transport has no method ${missing}: it needs ${METHODS.join(', ')}`);
  try {
    transport.start(handler);
  } catch (cause) {
    const rule = "a transport's start() must not throw: do what can fail, such as binding a port, before you pass the transport";
    throw new Error(`${rule}. It threw ${String(cause)}`, { cause });
  }
}
