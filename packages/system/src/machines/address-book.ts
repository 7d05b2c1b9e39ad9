/**
 * The addresses of the replicas. They come from `peers`, from the log, and from the replicas
 * themselves. A voter's own word does not count: a second process that was started with its sid
 * could otherwise follow the leader, and two stores would share one vote.
 */
import { hostPort } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/server';

export class AddressBook {
  readonly #given: ReadonlyMap<Sid, string>;
  /** The last recorded address of each replica. A removed leader leads until it has handed over. */
  readonly #recorded = new Map<Sid, string>();
  readonly #announced = new Map<Sid, string>();
  /** The address of each replica that is tried first, because another one has failed. */
  readonly #preferred = new Map<Sid, string>();
  #voters: ReadonlySet<Sid>;

  constructor(given: ReadonlyMap<Sid, string>) {
    this.#given = given;
    this.#voters = new Set(given.keys());
  }

  addressOf(sid: Sid): string | undefined {
    const addresses = this.#addressesOf(sid);
    return addresses.find((address) => address === this.#preferred.get(sid)) ?? addresses[0];
  }

  setConfigs(configs: readonly Config[]): void {
    this.#voters = new Set(configs.flatMap(({ voters }) => voters));
    for (const { addresses = [] } of configs)
      for (const [sid, { host, quorumPort }] of addresses) {
        const address = hostPort(host, quorumPort);
        this.#recorded.set(sid, address);
        if (this.#announced.get(sid) === address) this.#preferred.set(sid, address);
      }
    for (const sid of this.#voters) this.#announced.delete(sid);
  }

  /** Notes the address that a peer announces. Returns false if this replica will not dial it. */
  onAnnounced(sid: Sid, address: string): boolean {
    if (!this.#voters.has(sid)) this.#announced.set(sid, address);
    const isKnown = this.#addressesOf(sid).includes(address);
    if (isKnown) this.#preferred.set(sid, address);
    return isKnown;
  }

  onUnreached(sid: Sid, address: string): void {
    const addresses = this.#addressesOf(sid);
    this.#preferred.set(sid, addresses[(addresses.indexOf(address) + 1) % addresses.length] ?? address);
  }

  #addressesOf(sid: Sid): readonly string[] {
    const all = [this.#announced.get(sid), this.#given.get(sid), this.#recorded.get(sid)];
    return [...new Set(all.filter((address) => address !== undefined))];
  }
}
