/** The sentences in which an instance tells its operator what it lacks. */
import type { Config, Server, Sid } from '@quorate/server';
import { describeFailedElections } from '@quorate/zab/internal';
import type { Directory } from './directory.js';
import type { Greeting, Settled } from './greeting.js';
import { idOf } from './roster.js';

/** The free space below which a disk counts as full. */
const FULL_BELOW_BYTES = 2 ** 20;

/** The number of silent addresses that are named. */
const SILENT_MAX = 4;

export const SICK_DISK = 'its disk is slow or hangs';

/** Has no times, because each new text is logged. The server's own warning has them. */
export function whySick(dataDir: string): string {
  return `the disk of ${dataDir} is slow or hangs: check its volume, or replace this instance`;
}

/** Explains why a server does not serve, with the address and the trouble of each voter. */
export function whyNoLeader(server: Server, config: Config, directory: Directory, isFounded: boolean): string {
  const { sid: own, slowDisks } = server;
  const slow = slowDisks.filter((sid) => sid === own || config.voters.includes(sid));
  // A slow voter is not lost, so it is no reason to advise a recovery.
  const disks = slow.map((sid) => `the disk of ${sid === own ? 'this instance' : nameOf(sid, config, directory)} is slow or hangs`);
  const series = describeFailedElections(server.noLeaderReasons, (sid) => nameOf(sid, config, directory)) ?? [];
  return disks.concat(describeElection(server, config, directory, isFounded), series).join('; ');
}

function describeElection({ sid: own, status, noLeaderReasons }: Server, config: Config, directory: Directory, isFounded: boolean): string {
  if (status.leader !== undefined && status.leader !== own) return `copying the data from ${nameOf(status.leader, config, directory)}`;
  if (status.leader === own) return 'this instance leads, and waits for a quorum to synchronize';
  const troubles = config.voters.flatMap((sid) => {
    const id = idOf(config, sid);
    const name = sid === own ? `this instance, voter ${sid},` : nameOf(sid, config, directory);
    if (sid !== own && !directory.isPresent(id)) return `${name} ${whyAbsent(id, directory)}`;
    const votes = sid === own ? status.votes : directory.greetingOf(id)?.process.server?.votes;
    // A server has no vote, and seeks no leader, until it has read its store.
    const doubt = sid === own && noLeaderReasons !== undefined ? '' : ', or is still reading it';
    return votes === false ? `${name} has a new, lost or damaged store${doubt}` : [];
  });
  if (!isFounded) return ['the first election needs all founders', ...troubles].join('; ');
  if (troubles.length < config.voters.length / 2) return ['no leader is elected yet', ...troubles].join('; ');
  const { rival } = directory;
  const advice =
    'Start the missing instances with their directories. If those are lost for good, run quorate recover, which may lose writes';
  const choice = rival === undefined ? '' : `. But ${chooseEnsemble(rival)}`;
  return `no quorum of the ${config.voters.length} voters: ${troubles.join('; ')}. ${advice}${choice}`;
}

/**
 * Explains why a survivor must not recover: the service would have two ensembles. Only the operator
 * knows which of them is the right one.
 */
export function chooseEnsemble({ address, process }: Greeting): string {
  const does = process.server?.epoch === undefined ? 'has no leader either' : 'serves';
  return (
    `${address} belongs to another ensemble of this service, which ${does}. That follows a restore or a start on empty volumes, ` +
    'and each may have writes that the other lacks. First choose one. Stop all instances of the other, move their directories away, ' +
    'and keep them. Give those instances empty directories, let their option members lead to the chosen ensemble, and wait some seconds'
  );
}

/** Explains an absence, with what the last greeting has revealed. */
function whyAbsent(id: string, directory: Directory): string {
  const { phase = 'RUNNING', process } = directory.greetingOf(id) ?? {};
  const { free = Infinity, total = 0 } = process?.disk ?? {};
  const notes = [phase !== 'RUNNING' && 'it was shut down', total > 0 && free < FULL_BELOW_BYTES && 'its disk was full'];
  return `does not reply (${[absenceOf(id, directory), ...notes].filter(Boolean).join(', ')})`;
}

/** Says why an instance is not present. One that was never met may be at any silent address. */
export function absenceOf(id: string, directory: Directory): string {
  const silent = directory.greetingOf(id) === undefined ? directory.survey.missing.slice(0, SILENT_MAX) : [];
  return silent.length === 0 ? directory.absenceOf(id) : `it may be at ${silent.join(' or ')}`;
}

/** Explains why an instance has no sid yet. It advises a recovery only if nobody serves. */
export function whyUnadmitted(ensemble: string | undefined, present: readonly Partial<Pick<Greeting, 'ensemble' | 'process'>>[]): string {
  const members = present.filter((other) => other.ensemble === ensemble);
  if (members.some(({ process }) => process?.server?.epoch !== undefined))
    return `ensemble ${ensemble} serves, and its leader has not admitted this instance yet`;
  const advice =
    'Start its missing instances with their directories. If its majority is lost for good, run quorate recover, which may lose writes';
  return `no leader of ensemble ${ensemble} has admitted this instance yet. ${advice}`;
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
