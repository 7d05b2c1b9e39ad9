/** The sentences in which an instance tells its operator what it lacks. */
import type { Config, Server, Sid } from '@quorate/server';
import type { Directory } from './directory.js';
import type { Settled } from './greeting.js';
import { idOf } from './roster.js';

/** Explains why a server does not serve, with the address and the trouble of each voter. */
export function whyNoLeader({ sid: own, status }: Server, config: Config, directory: Directory, isFounded: boolean): string {
  if (status.leader !== undefined && status.leader !== own) return `copying the data from ${nameOf(status.leader, config, directory)}`;
  if (status.leader === own) return 'this instance leads, and waits for a quorum to synchronize';
  const troubles = config.voters.flatMap((sid) => {
    const id = idOf(config, sid);
    const name = sid === own ? `this instance, voter ${sid},` : nameOf(sid, config, directory);
    if (sid !== own && !directory.isPresent(id)) return `${name} does not reply (${directory.absenceOf(id)})`;
    const votes = sid === own ? status.votes : directory.greetingOf(id)?.process?.server?.votes;
    return votes === false ? `${name} has a new, lost or damaged store` : [];
  });
  if (!isFounded) return ['the first election needs all founders', ...troubles].join('; ');
  if (troubles.length < config.voters.length / 2) return ['no leader is elected yet', ...troubles].join('; ');
  const advice = 'Start the missing instances with their directories. If those are lost for good, run quorate recover';
  return `no quorum of the ${config.voters.length} voters: ${troubles.join('; ')}. ${advice}`;
}

export function nameOf(sid: Sid, config: Config, directory: Directory): string {
  const address = directory.greetingOf(idOf(config, sid))?.address;
  return address === undefined ? `voter ${sid}` : `voter ${sid} at ${address}`;
}

/** Says what the loss of one instance would cost. Returns undefined if it would cost nothing. */
export function costOfLoss(config: Config, { staying }: Settled): string | undefined {
  const { length } = config.voters;
  const running = config.voters.filter((sid) => staying.includes(idOf(config, sid))).length;
  if (running - 1 > length / 2) return undefined;
  const advice = 'Three instances survive the loss of one';
  if (length > 1) return `only ${running} of ${length} voters run: if one more stops, nothing serves until a voter returns. ${advice}`;
  if (staying.length === 1) return `the only instance has the only copy: if it loses its directory, all data is lost. ${advice}`;
  return `one instance votes: if it fails, nothing serves until it returns, or until quorate recover, which may lose writes. ${advice}`;
}
