/** The counters of a listener, which also cover connections that never reach a server. */
export interface ListenerCounts {
  bytesReceived: number;
  /** Connections closed immediately because of a connection limit. */
  rejected: number;
  /** Connections that did not complete the handshake in time. */
  handshakesExpired: number;
  /** Connections that failed the TLS handshake. */
  handshakesFailed: number;
}

export function noCounts(): ListenerCounts {
  return { bytesReceived: 0, rejected: 0, handshakesExpired: 0, handshakesFailed: 0 };
}

/** Adds up the counters of several listeners. */
export function sumOf(all: readonly Readonly<ListenerCounts>[]): ListenerCounts {
  const sum = noCounts();
  for (const counts of all) for (const name of Object.keys(sum) as (keyof ListenerCounts)[]) sum[name] += counts[name];
  return sum;
}
