import type { Config, Sid } from '@quorate/zab';

/**
 * Says how many voters are among `members` and how many a quorum needs, for the message of a
 * violation: "only 1 of 3 voting servers (server 2); a quorum needs 2".
 */
export function describeQuorum({ voters, groups }: Config, members: Iterable<Sid>): string {
  const all = new Set(members);
  const counted = voters.filter((sid) => all.has(sid));
  const found =
    counted.length === 0
      ? `none of ${voters.length} voting servers`
      : `only ${counted.length} of ${voters.length} voting servers (${counted.length === 1 ? 'server' : 'servers'} ${counted.join(', ')})`;
  if (groups === undefined) return `${found}; a quorum needs ${majorityOf(voters.length)}`;
  const weighed = groups
    .map(({ weights }) => ({ has: weightOf(counted, weights), total: weightOf(voters, weights) }))
    .filter(({ total }) => total > 0);
  const shares = weighed.map(({ has, total }) => `${has} of ${total}`).join(' and ');
  const needed = weighed.map(({ total }) => majorityOf(total)).join(' and ');
  const inGroups = weighed.length > 1 ? `, in at least ${majorityOf(weighed.length)} of the ${weighed.length} groups` : '';
  return `${found}, with a weight of ${shares}; a quorum needs a weight of ${needed}${inGroups}`;
}

function majorityOf(total: number): number {
  return Math.floor(total / 2) + 1;
}

function weightOf(sids: readonly Sid[], weights: ReadonlyMap<Sid, number>): number {
  return sids.reduce((sum, sid) => sum + (weights.get(sid) ?? 0), 0);
}
