/**
 * Picks an address for a host name that may resolve to several servers, as with a Kubernetes
 * headless service or round-robin DNS.
 *
 * The name is resolved again for every connection. Every address is used once, in random order,
 * before any is repeated. This spreads clients over the servers and skips a dead or silent one.
 */
import type { LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { type Random, randomBelow } from '@quorate/ports';
import { HostResolver } from './host-resolver.js';

export class HostAddresses {
  readonly #random: Random;
  readonly #resolver: HostResolver;
  readonly #names = new Map<string, { count: number; readonly used: Set<string> }>();

  constructor(random: Random, resolver = new HostResolver({ forgetsRemovedNames: true })) {
    this.#random = random;
    this.#resolver = resolver;
  }

  /**
   * The `lookup` option for `net.connect` and `tls.connect`. It yields the next address. With
   * `autoSelectFamily`, the others follow it.
   */
  readonly lookup: LookupFunction = (host, options, done) => {
    this.#resolver.lookup(host, { ...options, all: true }, (error, found) => {
      if (error) return done(error, '');
      const all = found as LookupAddress[];
      const next = this.next(host, all, (each) => each.address);
      if (options.all === true) done(null, [...new Set([next, ...all])]);
      else done(null, next.address, next.family);
    });
  };

  /** Returns the number of addresses in the last lookup of a name, or 1 before the first. */
  count(name: string): number {
    return this.#names.get(name)?.count ?? 1;
  }

  /** Picks the next of a name's current addresses. `all` must not be empty. */
  next<T>(name: string, all: readonly T[], keyOf: (one: T) => string): T {
    const used = this.#names.get(name)?.used ?? new Set<string>();
    this.#names.set(name, { count: all.length, used });
    if (all.every((one) => used.has(keyOf(one)))) used.clear();
    const fresh = all.filter((one) => !used.has(keyOf(one)));
    const chosen = fresh[randomBelow(this.#random, fresh.length)] as T;
    used.add(keyOf(chosen));
    return chosen;
  }
}
