/**
 * Gives each member's client address an index in a TCP connector
 * (docs/decisions/clients.md#following).
 *
 * A TLS client always speaks TLS, and checks the member's host name. It uses a listed secure port.
 * Otherwise it uses the connect string's port, if all servers there have the same and it is not
 * listed as a plain one. With `dns-srv://`, it relies on DNS alone.
 */
import type { ServerAddress } from '@quorate/client/internal';
import type { EnsembleConfig } from '@quorate/protocol';

/** The index of the first learned address. The indexes below it belong to the connect string. */
const FIRST_INDEX = 2 ** 20;

/** The number of learned addresses that are kept. A further one replaces the oldest. */
const LEARNED_MAX = 4096;

const WILDCARD = /^[0.:]+$/;
const LOOPBACK = /^(?:localhost|127\.[\d.]+|[0:]+:0*1)$/i;

export class MemberAddresses {
  readonly #seeds: readonly ServerAddress[];
  readonly #learned: ServerAddress[] = [];
  readonly #isTls: boolean;
  #next = 0;
  /**
   * The port that a TLS client uses on every member, if a configuration does not list its
   * `secureClientPort`. Undefined if the listed ports are used.
   */
  #securePort: number | undefined;

  /** @param seeds the servers of the connect string. */
  constructor(seeds: readonly ServerAddress[], isTls: boolean) {
    this.#seeds = seeds;
    this.#isTls = isTls;
    if (isTls && new Set(seeds.map(({ port }) => port)).size === 1) this.#securePort = seeds[0]?.port;
  }

  /** Returns a learned address; undefined if the index belongs to the connect string. */
  at(index: number): ServerAddress | undefined {
    return this.#learned[index - FIRST_INDEX];
  }

  /** Returns the index of a member; undefined if it has no address that this client can use. */
  indexOf(sid: number, config: EnsembleConfig): number | undefined {
    const address = this.#addressOf(sid, config);
    if (address === undefined) return undefined;
    const isSame = ({ host, port }: ServerAddress): boolean => port === address.port && host.toLowerCase() === address.host.toLowerCase();
    if (this.#seeds.some(isSame)) return this.#seeds.findIndex(isSame);
    if (!this.#learned.some(isSame)) this.#learned[this.#next++ % LEARNED_MAX] = address;
    return FIRST_INDEX + this.#learned.findIndex(isSame);
  }

  #addressOf(sid: number, { addresses }: EnsembleConfig): ServerAddress | undefined {
    // If the port of the connect string is listed, the listed ports accept TLS.
    for (const { client } of addresses?.values() ?? []) if (client?.port === this.#securePort) this.#securePort = undefined;
    const member = addresses?.get(sid);
    const secure = this.#isTls ? member?.secureClient : undefined;
    const port = secure?.port ?? this.#securePort ?? member?.client?.port;
    const host = [(secure ?? member?.client)?.host, member?.host].find((name) => name !== undefined && !WILDCARD.test(name));
    if (host === undefined || port === undefined) return undefined;
    // The loopback address of a remote server would lead to the client's own computer.
    return LOOPBACK.test(host) && !this.#seeds.some((seed) => LOOPBACK.test(seed.host)) ? undefined : { host, port };
  }
}
