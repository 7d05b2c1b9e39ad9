import {
  describeFailedElections,
  describeUnlisted,
  diskObstacleOf,
  linkObstacleOf,
  type NoLeaderReasons,
  type Replica,
} from '@quorate/zab/internal';
import type { MemberHost } from './member-options.js';

/** Returns the reason why a member does not serve, or undefined if it does. */
export function obstacleOf(replica: Replica, host: MemberHost | undefined): string | undefined {
  const { status, noLeaderReasons, config } = replica;
  const sickness = diskObstacleOf(replica) ?? linkObstacleOf(replica);
  if (sickness !== undefined || status.serving) return sickness;
  const series = describeFailedElections(noLeaderReasons, (sid) => `replica ${sid}`);
  if (status.leader !== undefined) return series ?? `leader ${status.leader} has not brought this replica up to date yet`;
  if (noLeaderReasons === undefined) return 'no leader is elected yet';
  if (noLeaderReasons.unlisted !== undefined) return describeUnlisted(replica.sid, config);
  const reasons = [
    ...noLeaderReasons.unreached.map((sid) => [`replica ${sid} is out of reach`, host?.whyUnreached?.(sid)].filter(Boolean).join(' ')),
    ...noLeaderReasons.foreign.map((sid) => `replica ${sid} has a store from another founding`),
    ...noLeaderReasons.voteless.map((sid) => `replica ${sid} has no vote, because its store is new or damaged`),
    ...(noLeaderReasons.slow ?? []).map((sid) => `replica ${sid} has a disk that is slow or hangs`),
  ];
  if (series !== undefined) reasons.push(series);
  const rule = mayBeFounding(replica, noLeaderReasons) ? 'the first start needs all' : 'a leader needs a majority';
  return `${rule} of the voters ${config.voters.join(', ')}: ${reasons.join('; ')}`;
}

/** Returns true if nothing shows that the machine has run: no epoch here, and no vote. */
function mayBeFounding({ config, status }: Replica, { unreached, foreign, voteless, slow = [] }: NoLeaderReasons): boolean {
  const absent = [...unreached, ...foreign, ...voteless, ...slow];
  return config.version === 0 && !status.votes && status.epoch === 0 && config.voters.every((sid) => absent.includes(sid));
}
