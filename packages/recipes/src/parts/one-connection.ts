/**
 * Work whose writes rely on its reads.
 *
 * A version or a sequential name identifies data only during the connection on which it was read.
 * Before the next one, the servers may have been put back to an earlier copy of their data, and may
 * have given the same version or name to something else.
 */
import { type CallOptions, type Client, withSignals } from '@quorate/client/internal';
import { persevere } from './persevere.js';

/**
 * Runs work whose calls are all sent on one connection. If that ends, the work runs again from its
 * beginning, so it must be safe to repeat.
 *
 * @param work passes the options that it is given to each call.
 * @throws as `persevere`.
 */
export function onOneConnection<T>(client: Client, work: (bound: CallOptions) => Promise<T>, options?: CallOptions): Promise<T> {
  const attempt = async (): Promise<T> => {
    if (client.connectionSignal.aborted) await client.asOwn(() => client.connected({ signal: options?.signal }));
    return withSignals([options?.signal, client.connectionSignal], (signal) => work({ ...options, signal }));
  };
  return persevere(client, attempt, options);
}
