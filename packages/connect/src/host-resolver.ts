/**
 * Resolves the names of servers, also while DNS is slow or down.
 *
 * A lookup cannot be cancelled, and Node runs only two at a time in the whole process. If every
 * dial began its own, those of one dead name would soon queue in front of all others.
 */

import dns, { type LookupAddress, type LookupOptions, type SrvRecord } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { type Clock, nextTick, realClock } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { findService } from './service-records.js';

/** The time that a lookup gets before the last answer is used instead, in milliseconds. */
const FRESH_WAIT_MS = 250;

/** The number of answers that a resolver keeps. A further one replaces the oldest. */
const ANSWERS_MAX = 4096;

/** The queries in flight. Like Node's queue of lookups, they belong to the process. */
const inFlight = new Map<string, Promise<unknown>>();

export interface HostResolverOptions {
  /**
   * True to forget the addresses of a name if DNS says that it does not exist (RFC 8767, section
   * 4). Set it unless the caller checks who answers at an address. False by default.
   */
  readonly forgetsRemovedNames?: boolean | undefined;
  /** Called if a lookup has failed, and the last answer stays in use. */
  readonly onStale?: ((name: string, error: Error) => void) | undefined;
  readonly clock?: Clock | undefined;
}

type Query<T> = (done: (error: Error | null, found: readonly T[]) => void) => void;

/**
 * Looks a name up for every connection, but never twice at a time. If the lookup fails or takes
 * longer than 250 ms, the name's last known addresses are used. They are kept only in memory. Node
 * runs two lookups at a time, so two slow names delay the first lookup of a third. A larger
 * `UV_THREADPOOL_SIZE` allows more.
 *
 * @example
 * const resolver = new HostResolver();
 * const socket = net.connect({ host: 'zk1', port: 2181, lookup: resolver.lookup });
 */
export class HostResolver {
  readonly #options: HostResolverOptions;
  /** The last answer to each query, the oldest first. */
  readonly #answers = new Map<string, readonly unknown[]>();
  /** The result that callers get for as long as a query is in flight. */
  readonly #results = new Map<string, Promise<readonly unknown[]>>();

  constructor(options: HostResolverOptions = {}) {
    refuseUnknown('HostResolver', options, { forgetsRemovedNames: true, onStale: true, clock: true });
    this.#options = options;
  }

  /** The `lookup` option for `net.connect`, `tls.connect` and `http.request`. */
  readonly lookup: LookupFunction = (host, options, done) => {
    this.addresses(host, options.family).then(
      (found) => {
        const { address, family } = found[0] as LookupAddress;
        // An exception in the socket's listeners must not become a rejected promise.
        nextTick(() => (options.all === true ? done(null, [...found]) : done(null, address, family)));
      },
      (error: Error) => nextTick(done, error, ''),
    );
  };

  /**
   * Returns at least one address of a host.
   *
   * @param family 4 or 6; by default, the versions of IP that this computer has.
   * @throws the error of the lookup, if no earlier answer is known.
   */
  addresses(host: string, family: LookupOptions['family'] = 0): Promise<readonly LookupAddress[]> {
    if (isIP(host) !== 0) return Promise.resolve([{ address: host, family: isIP(host) }]);
    // These are the hints of `net.connect`. They would hide a version of IP that only loopback has.
    const hints = family === 0 && !isLocalhost(host) && process.platform !== 'win32' ? dns.ADDRCONFIG : 0;
    return this.#resolve(host, `IP${family}`, (done) => dns.lookup(host, { family, hints, all: true }, done));
  }

  /**
   * Returns at least one SRV record of a service.
   *
   * @throws the error of the lookup, if no earlier answer is known.
   */
  services(name: string): Promise<readonly SrvRecord[]> {
    return this.#resolve(name, 'SRV', (done) => findService(name, done));
  }

  #resolve<T>(name: string, type: string, query: Query<T>): Promise<readonly T[]> {
    const key = `${type} ${name}`;
    const result = this.#results.get(key) ?? this.#refresh(name, key, query);
    this.#results.set(key, result);
    return result as Promise<readonly T[]>;
  }

  #refresh<T>(name: string, key: string, query: Query<T>): Promise<readonly unknown[]> {
    const { clock = realClock, forgetsRemovedNames = false, onStale } = this.#options;
    const known = this.#answers.get(key);
    return new Promise((resolve, reject) => {
      const timer = known && clock.setTimer(FRESH_WAIT_MS, () => resolve(known));
      const end = (answer: readonly unknown[] | undefined): void => {
        timer?.cancel();
        this.#results.delete(key);
        this.#remember(key, answer);
        if (answer !== undefined) resolve(answer);
      };
      shared(name, key, query).then(end, (error: NodeJS.ErrnoException) => {
        const isRemoved = error.code === 'ENOTFOUND' || error.code === 'ENODATA';
        const kept = isRemoved && forgetsRemovedNames ? undefined : known;
        end(kept);
        if (kept === undefined) reject(error);
        else onStale?.(name, error);
      });
    });
  }

  #remember(key: string, answer: readonly unknown[] | undefined): void {
    this.#answers.delete(key);
    if (answer !== undefined) this.#answers.set(key, answer);
    if (this.#answers.size > ANSWERS_MAX) this.#answers.delete(this.#answers.keys().next().value as string);
  }
}

/** Returns true for the names of loopback: those of RFC 6761, and of the usual `/etc/hosts`. */
export function isLocalhost(host: string): boolean {
  return /(?:^|\.)localhost\.?$|^(?:ip6-localhost|ip6-loopback|localhost[46])$/i.test(host);
}

/** Runs a query, or joins the same one if it is in flight. */
function shared<T>(name: string, key: string, query: Query<T>): Promise<readonly T[]> {
  const running = inFlight.get(key) as Promise<readonly T[]> | undefined;
  if (running !== undefined) return running;
  const begun = new Promise<readonly T[]>((resolve, reject) =>
    query((error, found) => {
      if (!error && found.length > 0) resolve(found);
      else reject(error ?? Object.assign(new Error(`${name} has no records`), { code: 'ENODATA' }));
    }),
  ).finally(() => inFlight.delete(key));
  inFlight.set(key, begun);
  return begun;
}
