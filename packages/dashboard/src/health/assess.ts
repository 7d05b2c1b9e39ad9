/** Decides the health of an ensemble from what its servers say. It reads no clock. */
import { describeDiskTrouble, type Presence, type ServerReport } from '@quorate/server/internal';
import type { Health, ServerHealth, ServerState } from '../answers/health.js';
import { mayFail } from './may-fail.js';
import { withSids } from './name-readings.js';
import type { Reading } from './probe.js';
import { warningsOf } from './warnings.js';

/** The number of unacknowledged txns above which a server lags. Those under way are far fewer. */
const BEHIND_MAX = 50_000;

/** @param former the last result of `bestReport`. It names the members while none answers. */
export function assess(given: readonly Reading[], former: ServerReport | undefined): Omit<Health, 'atMs' | 'events'> {
  const readings = withSids(given, bestReport(given) ?? former);
  const serving = bestReport(readings.filter(({ state }) => state === 'serving'));
  const current = serving ?? bestReport(readings);
  const report = current ?? former;
  const sids = [...(report?.voters ?? []), ...(report?.observers ?? [])].sort((a, b) => a - b);
  const unnamed = readings.filter(({ sid }) => sid === undefined);
  const unread = sids.filter((sid) => readingOf(readings, sid) === undefined);
  // Servers that have never answered cannot be told apart, but they can be counted.
  const areUnreadDown = unnamed.length >= unread.length && unnamed.every(({ state }) => state === 'unreachable');
  const hosts = sids.map((sid) => report?.instances?.[sid]?.host);
  const addresses = sids.map((sid) => readingOf(readings, sid)?.address ?? report?.addresses?.[sid]);
  const servers = sids.map((sid, index): ServerHealth => {
    const reading = readingOf(readings, sid);
    const presence = current?.instances?.[sid];
    const votes = report?.voters.includes(sid) === true;
    const trouble = reading?.report?.diskTrouble;
    const isSlow = current?.slowDisks?.includes(sid) === true;
    const seen = withPresence(withDisk(stateOf(sid, reading, serving), isSlow), presence, serving) ?? (areUnreadDown ? 'down' : 'unknown');
    const state = seen === 'down' && reading === undefined ? stateOfUnread(unnamed, unread.length) : seen;
    return {
      sid,
      name: uniqueAt(hosts, index) ?? uniqueAt(addresses, index) ?? `Server ${sid}`,
      address: addresses[index],
      isLocal: reading?.isLocal === true,
      votes,
      state,
      problem: problemOf(sid, state, readings, presence),
      behind: serving?.learners?.find((learner) => learner.sid === sid)?.behind,
      syncMs: reading?.syncMs,
      connections: reading?.report?.connections,
      disk: reading?.report?.disks?.[sid] ?? report?.disks?.[sid],
      slowDisk: trouble === undefined ? (isSlow ? 'its writes take too long' : undefined) : describeDiskTrouble(trouble),
    };
  });
  const up = servers.filter(({ state }) => state === 'leading' || state === 'following').map(({ sid }) => sid);
  // A server that serves proves a quorum, even if too few of its members are seen.
  const spare = serving === undefined ? null : Math.max(0, mayFail(serving, up));
  const service = report?.service ?? readings[0]?.outlook?.service;
  const warnings = warningsOf({ readings, serving, servers, spare, isService: service !== undefined });
  return { service, mayFail: spare, leader: serving?.leader ?? null, znodes: serving?.znodes ?? null, servers, warnings };
}

/** Returns the report from the newest epoch, and the leader's if there are several. */
export function bestReport(readings: readonly Reading[]): ServerReport | undefined {
  const rank = ({ epoch, sid, leader }: ServerReport): number => 2 * epoch + (sid === leader ? 1 : 0);
  return readings.flatMap(({ report }) => report ?? []).sort((a, b) => rank(b) - rank(a))[0];
}

/** Returns the state of a missing server that may be behind any of the unnamed addresses. */
function stateOfUnread(unnamed: readonly Reading[], unreadCount: number): ServerState {
  const running = unnamed.filter(({ state, address }) => state === 'looking' && address !== undefined).length;
  if (running === 0) return 'down';
  return running >= unreadCount ? 'looking' : 'unknown';
}

function problemOf(sid: number, state: ServerState, readings: readonly Reading[], presence: Presence | undefined): string | undefined {
  const reading = readingOf(readings, sid);
  if (state === 'lagging' && reading?.state === 'silent') return 'it has stopped answering';
  if (state !== 'down' && state !== 'looking') return undefined;
  const possible = readings.flatMap(({ candidates, problem, address }) => (candidates?.includes(sid) ? [problem ?? address] : []));
  return presence?.problem ?? reading?.problem ?? (possible.join(', or ') || undefined);
}

function readingOf(readings: readonly Reading[], sid: number): Reading | undefined {
  const own = readings.filter((reading) => reading.sid === sid);
  return own.find(({ state }) => state === 'serving') ?? own[0];
}

/** Returns a name of a list, unless the list has it twice. */
function uniqueAt(names: readonly (string | undefined)[], index: number): string | undefined {
  const name = names[index];
  return names.indexOf(name) === names.lastIndexOf(name) ? name : undefined;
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

/** Refines the state of a server with a slow disk. It runs, although it may refuse clients. */
function withDisk(state: ServerState | undefined, isSlow: boolean): ServerState | undefined {
  return isSlow && state !== 'leading' ? 'lagging' : state;
}

/** Refines the state that Zab knows by the greetings that the instances of a service exchange. */
function withPresence(
  state: ServerState | undefined,
  presence: Presence | undefined,
  serving: ServerReport | undefined,
): ServerState | undefined {
  if (presence === undefined) return state;
  if (presence.state === 'stopping' || presence.state === 'left') return presence.state;
  if (state !== undefined && state !== 'down') return state;
  if (presence.state === 'absent') return 'down';
  // A follower does not learn from Zab which observers follow.
  return state === undefined && serving !== undefined && presence.state === 'serving' ? 'following' : 'looking';
}
