/**
 * Binds sids to instances. The configuration lists an instance's id in place of a host name:
 * `server.4=5f0a61c2d3e49b07.invalid:1:2`. So one txn both adds a member and assigns its sid, and a
 * change of address needs no quorum. The domain `invalid` never resolves (RFC 6761).
 */
import { type MemberAddress, membersOf } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/server';
import type { Identity } from './identity.js';
import { type MembershipPlan, oddAtMost } from './membership-plan.js';

const DOMAIN = '.invalid';

export function idOf({ addresses }: Config, sid: Sid): string {
  return addresses?.get(sid)?.host.slice(0, -DOMAIN.length) ?? '';
}

export function sidOf(config: Config, id: string): Sid | undefined {
  return membersOf(config).find((sid) => idOf(config, sid) === id);
}

/** Returns true if an instance has a sid, and this committed configuration has not revoked it. */
export function holdsSid({ id, admission }: Pick<Identity, 'id' | 'admission'>, config: Config): boolean {
  return admission !== undefined && (config.version < admission.version || idOf(config, admission.sid) === id);
}

/**
 * Returns the configuration of a new ensemble. It lists only the voters, an odd number up to
 * `votersMax`. The remaining instances join later, as observers.
 */
export function foundingConfig(ids: readonly string[], votersMax: number): Config {
  const founders = ids.slice(0, oddAtMost(Math.min(ids.length, votersMax)));
  const addresses = new Map(founders.map((id, index) => [index + 1, addressOf(id)]));
  return { version: 0, voters: [...addresses.keys()], addresses };
}

/** Applies a plan. The applicants get the sids of `admit` in order. */
export function plannedConfig(config: Config, { admit, promote, demote, remove }: MembershipPlan, applicants: readonly string[]): Config {
  const addresses = new Map(config.addresses);
  for (const sid of remove) addresses.delete(sid);
  for (const [index, sid] of admit.entries()) addresses.set(sid, addressOf(applicants[index] as string));
  const voters = [...config.voters, ...promote].filter((sid) => !demote.includes(sid));
  return { ...config, voters, observers: [...addresses.keys()].filter((sid) => !voters.includes(sid)), addresses };
}

function addressOf(id: string): MemberAddress {
  return { host: id + DOMAIN, quorumPort: 1, electionPort: 2 };
}
