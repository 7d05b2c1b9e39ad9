/** The configurations that `add`, `remove` and `reconfigure` ask for. */
import { checkNames, checkObject, checkOption, type EnsembleConfig, formatConfig } from '@quorate/protocol/internal';
import { type Config, checkConfig, type Sid } from '@quorate/server/internal';
import { EnsembleError } from './ensemble-error.js';

/** All members of an ensemble, and its quorum rule. */
export type EnsembleMembers = Pick<EnsembleConfig, 'voters' | 'observers' | 'groups'>;

export function withMember(config: Config, sid: Sid, isObserver: boolean): EnsembleMembers {
  const rest = withoutMember(config, sid);
  return isObserver ? { ...rest, observers: [...(rest.observers ?? []), sid] } : { ...rest, voters: [...rest.voters, sid] };
}

export function withoutMember({ voters, observers = [], groups }: Config, sid: Sid): EnsembleMembers {
  const stays = (other: Sid): boolean => other !== sid;
  const rest = groups?.map(({ weights }) => ({ weights: new Map([...weights].filter(([other]) => stays(other))) }));
  return {
    voters: voters.filter(stays),
    observers: observers.filter(stays),
    ...(rest && { groups: rest.filter(({ weights }) => weights.size > 0) }),
  };
}

/**
 * Returns a copy of the caller's members. It ignores a `version`, so `config` can be spread.
 *
 * @throws TypeError if they have a wrong shape.
 */
export function ownMembers(members: EnsembleMembers): EnsembleMembers {
  checkObject('members', members);
  checkNames('members', members, ['voters', 'observers', 'groups', 'version']);
  const { voters, observers = [], groups } = members;
  for (const [name, sids] of Object.entries({ voters, observers })) checkOption(Array.isArray(sids), name, 'an array of sids', sids);
  const hasWeights = groups === undefined || (Array.isArray(groups) && groups.every((group) => group?.weights?.size > 0));
  checkOption(hasWeights, 'groups', 'an array like [{ weights: new Map([[sid, weight]]) }]', groups);
  return {
    voters: [...voters],
    observers: [...observers],
    ...(groups && { groups: groups.map(({ weights }) => ({ weights: new Map(weights) })) }),
  };
}

/**
 * Returns the configuration to propose, or undefined if `current` has these members already.
 *
 * @throws EnsembleError BAD_CONFIG.
 */
export function nextConfig(current: Config, members: EnsembleMembers): Config | undefined {
  const next = { ...members, version: current.version };
  try {
    checkConfig(next);
  } catch (cause) {
    throw new EnsembleError('BAD_CONFIG', (cause as Error).message, { cause });
  }
  return formatConfig(next) === formatConfig(current) ? undefined : next;
}
