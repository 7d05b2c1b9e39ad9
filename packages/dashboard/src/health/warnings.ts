/** Says what is wrong with the servers, and what somebody at this place can do about it. */
import { SESSION_TIMEOUT_MS } from '@quorate/client/internal';
import type { ServerReport } from '@quorate/server/internal';
import type { ServerHealth, Warning } from '../answers/health.js';
import type { Reading } from './probe.js';

/** A disk is short of space if its free part is below both of these. */
const FREE_SHARE_MIN = 0.1;
const FREE_BYTES_MIN = 5 * 2 ** 30;

export interface Findings {
  readonly readings: readonly Reading[];
  /** The best report of a server that has a leader. */
  readonly serving: ServerReport | undefined;
  readonly servers: readonly ServerHealth[];
  /** The number of voters that may fail. */
  readonly spare: number | null;
  /** True if the servers are the instances of a service, which arrange their votes themselves. */
  readonly isService: boolean;
}

export function warningsOf(findings: Findings): Warning[] {
  const { serving, servers } = findings;
  return [
    ...(serving === undefined ? [whyNoLeader(findings)] : toleranceWarnings(serving, findings)),
    ...addressWarnings(findings),
    ...leaderlessWarnings(findings),
    ...servers.flatMap((server) => [
      ...slowDiskWarnings(server),
      ...diskWarnings(server),
      ...(serving === undefined ? [] : stateWarnings(server, findings)),
    ]),
    ...timeWarnings(findings),
  ];
}

function whyNoLeader({ readings, servers, isService }: Findings): Warning {
  const outlook = readings[0]?.outlook;
  const known = outlook?.problem && sentence(outlook.problem);
  if (outlook !== undefined && !(isService && outlook.isRunning))
    return { text: 'The server of this computer does not serve.', advice: known ?? 'It may be starting again.' };
  const voters = servers.filter(({ votes }) => votes);
  const missing = voters.filter(({ state }) => state === 'down' || state === 'left');
  if (!isService || 2 * missing.length < voters.length || missing.length === 0)
    return { text: 'No leader can be reached.', advice: known ?? START_MAJORITY };
  const needed = Math.floor(voters.length / 2) + 1;
  const names = missing
    .map(({ name }) => name)
    .sort()
    .join(', ');
  return { text: `No quorum: it takes ${needed} of the ${voters.length} voters, and there is no reply from ${names}.`, advice: RESTART };
}

const START_MAJORITY =
  'More than half of the voters must run and reach each other. A new ensemble needs all. Their logs say what they wait for.';
const RESTART =
  'If they run, repair the network. Otherwise start them with their directories: new instances do not help. ' +
  'If the directories are lost for good, run quorate recover, which may lose writes.';

function toleranceWarnings({ voters: { length }, groups }: ServerReport, { readings, spare, isService }: Findings): Warning[] {
  if (length === 1 && !isService && readings[0]?.outlook !== undefined)
    return [{ text: 'All data is on this computer.', advice: 'Keep backups. To survive its loss, use { join } or separate servers.' }];
  if (length === 1) return [{ text: 'Only one server votes.', advice: 'To survive the loss of a computer, run three.' }];
  if (spare === 0) return [{ text: 'The next failure may stop the ensemble.', advice: 'Stop no server until this changes.' }];
  if (length % 2 === 1 || groups !== undefined || isService) return [];
  return [{ text: `${length} voters survive no more failures than ${length - 1}.`, advice: 'Add a voter, or make one an observer.' }];
}

/** Returns the warnings about addresses that were given, and at which nobody answers. */
function addressWarnings({ readings, serving, servers }: Findings): Warning[] {
  const isDown = (sid: number): boolean => servers.some((server) => server.sid === sid && server.state === 'down');
  // With a leader, each member that is down has a warning of its own.
  const isMember = ({ sid, candidates }: Reading): boolean => sid !== undefined || candidates?.every(isDown) === true;
  return readings
    .filter(({ state, isLocal }) => (state === 'silent' || state === 'unreachable') && isLocal !== true)
    .filter((reading) => serving === undefined || (!isMember(reading) && reading.address !== undefined))
    .map(({ address = 'The server', problem }) => ({
      text: `${address} does not answer${problem ? `: ${problem}` : ''}.`,
      advice: 'Check that it runs, and that this address reaches its client port.',
    }));
}

/** Returns the warnings about servers that run without a leader, and that only an address names. */
function leaderlessWarnings({ readings }: Findings): Warning[] {
  return readings
    .filter(({ state, sid, address }) => state === 'looking' && sid === undefined && address !== undefined)
    .map(({ address }) => ({ text: `${address} runs, but follows no leader.`, advice: AWAIT_JOIN }));
}

/** Warns if a session with the default timeout does not outlast the silent loss of a server. */
function timeWarnings({ readings, serving, isService }: Findings): Warning[] {
  const all = readings.flatMap(({ report }) => report?.sessionTimeouts ?? []);
  const grantedMs = Math.min(...all.map(({ minMs, maxMs }) => Math.min(Math.max(SESSION_TIMEOUT_MS, minMs), maxMs)));
  const safeMs = Math.max(...all.map((timeouts) => timeouts.safeMs));
  // Fewer than three voters outlast no loss, whatever their times are.
  if (serving === undefined || serving.voters.length < 3 || grantedMs >= safeMs) return [];
  const unit = isService ? 'Ms' : '';
  const bounds = `minSessionTimeout${unit}${all.some(({ maxMs }) => maxMs < safeMs) ? ` and maxSessionTimeout${unit}` : ''}`;
  return [
    {
      text: `If a server falls silent, sessions shorter than ${safeMs} ms may lose their locks. A default session has ${grantedMs} ms.`,
      advice: `Lower syncLimit or tickTime${unit}, or raise ${bounds} to ${safeMs}.`,
    },
  ];
}

function slowDiskWarnings({ name, slowDisk }: ServerHealth): Warning[] {
  if (slowDisk === undefined) return [];
  const advice = 'Check its volume, and what else uses it. The server recovers by itself once the disk is quick.';
  return [{ text: `${name} has a disk that is slow or hangs: ${slowDisk}.`, advice }];
}

function diskWarnings({ name, disk, state }: ServerHealth): Warning[] {
  if (disk === undefined || state === 'left' || disk.free >= Math.min(FREE_BYTES_MIN, FREE_SHARE_MIN * disk.total)) return [];
  const text = `${name} has only ${Math.floor(disk.free / 2 ** 20)} MiB of disk left.`;
  return [{ text, advice: 'Free some space or enlarge the volume. A full disk stops a server.' }];
}

function stateWarnings({ name, state, votes, slowDisk }: ServerHealth, { readings, isService }: Findings): Warning[] {
  const warning = (text: string, advice: string): Warning[] => [{ text: `${name} ${text}.`, advice }];
  switch (state) {
    case 'leading':
    case 'following':
      return [];
    case 'stopping':
      return votes ? warning('is stopping, so its vote counts as gone', NEXT_INSTANCE) : [];
    case 'left':
      return votes ? warning('has left, and nobody has taken its vote', NEXT_INSTANCE) : [];
    case 'down':
      if (!isService) return warning('is down', 'Start it. If it does not start, run quorate doctor on its data directory.');
      if (votes) return warning('has failed', `Its log says why. ${NEXT_INSTANCE}`);
      return warning('has failed', 'Its log says why. It has no vote, and is dropped from the members unless it returns.');
    case 'looking':
      return warning('runs, but does not follow the leader', AWAIT_JOIN);
    case 'lagging':
      if (slowDisk !== undefined) return [];
      return warning('lags behind', 'After a start it catches up by itself. Otherwise check its disk, load and network.');
    case 'unknown':
      return warning('is not seen from here, and is not counted', readings.some(({ address }) => address) ? ADD_ADDRESS : ASK_LEADER);
  }
}

const NEXT_INSTANCE = 'Once it is back, or another instance is ready, the vote counts again.';
const AWAIT_JOIN =
  'After a start it joins by itself. Otherwise it may be cut off from the other servers: check its network. Its log says more.';
const ADD_ADDRESS = 'Add its client address to the connect string.';
const ASK_LEADER = "The leader's dashboard sees all servers.";

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
