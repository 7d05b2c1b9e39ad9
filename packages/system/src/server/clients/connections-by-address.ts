/**
 * Limits the connections per address (ZooKeeper: `maxClientCnxns`), so that a computer that
 * connects in a loop harms only itself.
 *
 * The default is ZooKeeper's 60, with no limit for loopback addresses. Many local processes share
 * such an address, and one listener may serve a whole ensemble, while ZooKeeper counts per server.
 */
import { CONNECTIONS_PER_ADDRESS_MAX } from './limits.js';

export class ConnectionsByAddress {
  readonly #max: number | undefined;
  readonly #counts = new Map<string, number>();

  /** @param max the limit for every address, including loopback. */
  constructor(max?: number) {
    this.#max = max;
  }

  /** Counts a new connection. Returns false if its address is already at the limit. */
  enter(address: string): boolean {
    const count = this.#counts.get(address) ?? 0;
    if (count >= (this.#max ?? (isOwn(address) ? Infinity : CONNECTIONS_PER_ADDRESS_MAX))) return false;
    this.#counts.set(address, count + 1);
    return true;
  }

  /** Releases a connection that `enter` accepted. */
  leave(address: string): void {
    const count = this.#counts.get(address) ?? 0;
    if (count > 1) this.#counts.set(address, count - 1);
    else this.#counts.delete(address);
  }
}

function isOwn(address: string): boolean {
  return address === '::1' || address.startsWith('127.');
}
