/**
 * Counts and logs the connections that a limit refuses. The client sees only that they close.
 *
 * The warning has the client in `address`. Those that `connectionThrottle` rejects are only
 * counted.
 */
import { loggerOf } from '../../logging/logger.js';
import { withoutRepeats } from '../../logging/without-repeats.js';
import type { ListenerCounts } from '../../net/listener-counts.js';
import { CONNECTIONS_MAX, CONNECTIONS_PER_ADDRESS_MAX } from './limits.js';
import type { ListenOptions } from './listen.js';

type Limit = 'address' | 'total' | 'files';

/** Returns the function that records a refused connection. */
export function refusals(options: ListenOptions, counts: ListenerCounts): (address: string, limit: Limit) => void {
  const { connectionsMax = CONNECTIONS_MAX, connectionsPerAddressMax = CONNECTIONS_PER_ADDRESS_MAX } = options;
  const log = withoutRepeats(loggerOf(options), { keyOf: (_, message) => message });
  return (address, limit) => {
    counts.rejected++;
    const reasons = {
      address: `too many connections from ${address}: maxClientCnxns (connectionsPerAddressMax) is ${connectionsPerAddressMax}`,
      total: `too many connections: maxCnxns (connectionsMax) is ${connectionsMax}`,
      files: 'too many connections for the limit on open files: raise it, with ulimit -n or LimitNOFILE',
    };
    log.warn({ address }, reasons[limit]);
  };
}
