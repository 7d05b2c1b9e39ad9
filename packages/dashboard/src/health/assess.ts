/** Decides the health of an ensemble from what its servers say. It reads no clock. */
import type { ServerReport } from '@quorate/server/internal';
import type { Health, ServerHealth, ServerState, Warning } from '../answers.js';
import { mayFail } from './may-fail.js';
import type { Reading } from './probe.js';

/** The number of unacknowledged txns above which a server lags. Those under way are far fewer. */
const BEHIND_MAX = 50_000;

/** A disk is short of space if its free part is below both of these. */
const FREE_SHARE_MIN = 0.1;
const FREE_BYTES_MIN = 5 * 2 ** 30;

/** @param former the last result of `bestReport`. It names the members while none answers. */
export function assess(readings: readonly Reading[], former: ServerReport | undefined): Omit<Health, 'atMs' | 'events'> {
  const serving = bestReport(readings.filter(({ state }) => state === 'serving'));
  const report = serving ?? bestReport(readings) ?? former;
  const sids = [...(report?.voters ?? []), ...(report?.observers ?? [])].sort((a, b) => a - b);
  const unnamed = readings.filter(({ sid }) => sid === undefined);
  const unread = sids.filter((sid) => readingOf(readings, sid) === undefined);
  // Servers that have never answered cannot be told apart, but they can be counted.
  const areUnreadDown = unnamed.length >= unread.length && unnamed.every(({ state }) => state === 'unreachable');
  const servers = sids.map((sid): ServerHealth => {
    const reading = readingOf(readings, sid);
    return {
      sid,
      address: reading?.address ?? report?.addresses?.[sid],
      votes: report?.voters.includes(sid) === true,
      state: stateOf(sid, reading, serving) ?? (areUnreadDown ? 'down' : 'unknown'),
      behind: serving?.learners?.find((learner) => learner.sid === sid)?.behind,
      syncMs: reading?.syncMs,
      connections: reading?.report?.connections,
      disk: reading?.report?.disks?.[sid] ?? report?.disks?.[sid],
    };
  });
  const up = servers.filter(({ state }) => state === 'leading' || state === 'following').map(({ sid }) => sid);
  // A server that serves proves a quorum, even if too few of its members are seen.
  const spare = serving === undefined ? null : Math.max(0, mayFail(serving, up));
  const warnings = [...ensembleWarnings(serving, spare, readings), ...servers.flatMap((server) => serverWarnings(server, serving))];
  return { mayFail: spare, leader: serving?.leader ?? null, znodes: serving?.znodes ?? null, servers, warnings };
}

/** Returns the report from the newest epoch, and the leader's if there are several. */
export function bestReport(readings: readonly Reading[]): ServerReport | undefined {
  const rank = ({ epoch, sid, leader }: ServerReport): number => 2 * epoch + (sid === leader ? 1 : 0);
  return readings.flatMap(({ report }) => report ?? []).sort((a, b) => rank(b) - rank(a))[0];
}

function readingOf(readings: readonly Reading[], sid: number): Reading | undefined {
  const own = readings.filter((reading) => reading.sid === sid);
  return own.find(({ state }) => state === 'serving') ?? own[0];
}

/** Returns undefined if nobody says anything about the server. */
function stateOf(sid: number, reading: Reading | undefined, serving: ServerReport | undefined): ServerState | undefined {
  const learner = serving?.learners?.find((each) => each.sid === sid);
  const isListed = serving !== undefined && serving.synchronized.length > 0 && serving.voters.includes(sid);
  if (reading?.state === 'silent') return serving === undefined ? 'down' : 'lagging';
  if (sid === serving?.leader) return 'leading';
  if (learner !== undefined && (!learner.isSynchronized || learner.behind > BEHIND_MAX)) return 'lagging';
  if (isListed ? serving.synchronized.includes(sid) : learner !== undefined) return 'following';
  // A voter that the leader does not list has no vote yet, or has just lost its leader.
  if (reading?.state === 'serving' || learner !== undefined) return isListed ? 'lagging' : 'following';
  if (reading?.state === 'looking') return 'looking';
  return reading !== undefined || isListed || serving?.learners !== undefined ? 'down' : undefined;
}

function ensembleWarnings(serving: ServerReport | undefined, spare: number | null, readings: readonly Reading[]): Warning[] {
  const unreached = readings
    .filter(({ sid, address, state }) => state !== 'serving' && (serving === undefined || (sid === undefined && address !== undefined)))
    .flatMap(({ address = 'The server', state, problem }) =>
      state === 'looking' ? [] : [{ text: `${address} does not answer${problem ? `: ${problem}` : ''}.`, advice: CHECK_ADDRESS }],
    );
  if (serving === undefined) return [{ text: 'No leader can be reached.', advice: START_MAJORITY }, ...unreached];
  const count = serving.voters.length;
  if (count === 1) return [{ text: 'Only one server votes.', advice: 'To survive the loss of a machine, run three.' }, ...unreached];
  if (spare === 0) return [{ text: 'The next failure may stop the ensemble.', advice: 'Stop no server until this changes.' }, ...unreached];
  if (count % 2 === 1 || serving.groups !== undefined) return unreached;
  return [
    { text: `${count} voters survive no more failures than ${count - 1}.`, advice: 'Add a voter, or make one an observer.' },
    ...unreached,
  ];
}

const CHECK_ADDRESS = 'Check that it runs, and that this address reaches its client port.';
const START_MAJORITY = 'More than half of the voters must run and reach each other. Their logs say what they wait for.';

function serverWarnings({ sid, state, disk }: ServerHealth, serving: ServerReport | undefined): Warning[] {
  const warnings: Warning[] = [];
  const warn = (text: string, advice: string): void => void warnings.push({ text: `Server ${sid} ${text}.`, advice });
  if (disk !== undefined && disk.free < FREE_BYTES_MIN && disk.free < FREE_SHARE_MIN * disk.total)
    warn(
      `has only ${Math.floor(disk.free / 2 ** 20)} MiB of disk left`,
      'Free some space or enlarge the volume. A full disk stops a server.',
    );
  if (serving === undefined) return warnings;
  if (state === 'down') warn('is down', 'Start it. If it does not start, run quorate doctor on its data directory.');
  if (state === 'looking') warn('runs, but does not follow the leader', 'Check its network and its quorum port. Its log says more.');
  if (state === 'lagging') warn('lags behind', 'After a start it catches up by itself. Otherwise check its disk, load and network.');
  if (state === 'unknown') warn('is not seen from here, and is not counted', 'Add its client address to the connect string.');
  return warnings;
}
