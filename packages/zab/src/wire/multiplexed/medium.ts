/** The interface of a user's network, and the way to call it. */
import { describeValue } from '@quorate/protocol/internal';
import { isPromise } from '../../driver/arguments.js';
import type { ByteChannel } from '../byte-transport.js';

/** @inline */
type NetworkBytes = Parameters<ByteChannel['send']>[0];

/**
 * A network that carries packets to addresses, such as message ports or the subjects of a broker.
 * It may lose or repeat packets, but should keep the order of those from one sender to one address.
 */
export interface Medium {
  /**
   * Sends a packet, which the medium may keep or transfer. If it throws or rejects, the packet's
   * channel closes at once. So do that if you know that nobody listens.
   *
   * With the option `medium`, a channel's next packet waits for a promise that this returns. So a
   * pool of connections keeps the order. `multiplexed` does not wait.
   *
   * The last packets of a server or client may follow its `close`. Errors of those are ignored.
   */
  send(address: string, packet: NetworkBytes): unknown;
  /**
   * Passes the packets for an address to `onPacket`, and returns the function that ends this. The
   * medium may reuse a packet's array after the call. If it rejects, it is called again.
   *
   * With the option `medium`, a call that hangs is reported, and awaited. Each server and client
   * listens while it runs, so one process may listen at several addresses.
   */
  listen(address: string, onPacket: (packet: NetworkBytes) => void): (() => unknown) | PromiseLike<() => unknown>;
}

/** An error in a call of the medium, as opposed to a channel that broke for an unknown reason. */
export class MediumError extends Error {}

/** Calls a function of the user's. Reports its outcome at once, or when its promise settles. */
export function attempt(call: () => unknown, onResult: (result: unknown) => void, onFailure: (cause: unknown) => void): void {
  let result: unknown;
  try {
    result = call();
  } catch (cause) {
    return onFailure(cause);
  }
  if (isPromise(result)) result.then(onResult, onFailure);
  else onResult(result);
}

/** Describes anything that a medium throws. Node's `AggregateError` has a code, but no message. */
export function describeThrown(thrown: unknown): string {
  const { name, message, code, cause }: Record<string, unknown> = Object(thrown);
  const parts = [name, message || code, Object(cause).message].filter((part) => typeof part === 'string' && part !== '');
  return parts.join(': ') || (typeof thrown === 'string' ? thrown : describeValue(thrown));
}
