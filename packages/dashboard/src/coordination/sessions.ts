/**
 * Finds what each session owns, from the server's list and from the znodes that were read.
 *
 * Without that list, only the sessions that own such a znode are shown. A caller who does not get
 * the list also does not learn from an event which session has expired.
 */
import { baseNameOf, parentOf } from '@quorate/protocol';
import type { SessionsReport } from '@quorate/server/internal';
import type { Coordination, Session } from '../answers/coordination.js';
import type { Participant } from '../answers/queues.js';
import type { Entry } from './catalog.js';
import { isMemberOf } from './lines.js';
import { parseMember } from './names.js';

/** The number of ephemerals that are named for a session. */
const OWNED_MAX = 20;

interface SessionDraft {
  instance?: string | undefined;
  /** The meanings of its ephemerals, by path. */
  readonly roles: Map<string, string | undefined>;
}

/** The things that were read, from which the meanings of ephemerals follow. */
export interface Belongings extends Omit<Coordination, 'atMs' | 'values' | 'queues' | 'sessions' | 'gaps'> {
  /** All locks and elections by their paths, also those that were not read. */
  readonly lines: ReadonlyMap<string, Entry>;
  /** The sessions of further ephemerals, by path. */
  readonly owners: ReadonlyMap<string, string>;
}

/** @param report the server's list, which may be newer than the belongings. */
export function sessionsOf(belongings: Belongings, report: SessionsReport | undefined): Session[] {
  const { locks, elections, jobs, machines, taskQueues, limiters, partitions, lines, owners } = belongings;
  const listed = report?.sessions ?? [];
  const reports = new Map(listed.map((each) => [each.id, each]));
  const isGone = (session: string, path: string): boolean => {
    const known = reports.get(session);
    if (known === undefined) return report?.count === listed.length;
    return known.ephemerals.length === known.ephemeralCount && !known.ephemerals.includes(path);
  };
  const drafts = new Map<string, SessionDraft>(listed.map(({ id }) => [id, { roles: new Map() }]));
  const note = (session: string, path: string, role?: string, instance?: string): void => {
    if (isGone(session, path)) return;
    const draft: SessionDraft = drafts.get(session) ?? { roles: new Map() };
    drafts.set(session, draft);
    draft.instance ||= instance;
    if (!draft.roles.has(path)) draft.roles.set(path, role);
  };
  const noteAll = (contenders: readonly Participant[], role: string): void => {
    for (const { session, path, instance } of contenders) note(session, path, role, instance);
  };
  for (const { name, holders } of locks) noteAll(holders, `holds the lock ${name}`);
  for (const { name, holders } of elections) noteAll(holders, `leads ${name}`);
  for (const { name, waiters } of locks) noteAll(waiters, `waits for the lock ${name}`);
  for (const { name, waiters } of elections) noteAll(waiters, `stands for ${name}`);
  for (const { name, replicas } of machines) for (const { session, path } of replicas) note(session, path, `is a replica of ${name}`);
  for (const { name, owners } of partitions) noteAll(owners, `owns partitions of ${name}`);
  const groups = [
    ...taskQueues.map((queue) => ({ ...queue, what: `the queue ${queue.name}`, verb: 'works on', members: queue.workers })),
    ...limiters.map((limiter) => ({ ...limiter, what: `the limiter ${limiter.name}`, verb: 'uses', members: limiter.users })),
  ];
  for (const { path, reporter, what, verb, members } of groups) {
    // Without a reporter, the members are those of an earlier time.
    if (reporter === undefined) continue;
    noteAll(members, `${verb} ${what}`);
    noteAll([{ ...reporter, path: `${path}/reporter` }], `reports on ${what}`);
  }
  const replicaRoles = new Map(groups.map(({ path, what }) => [`${path}/replicas`, `has ${what} open`]));
  const jobsByPath = new Map(jobs.map((job) => [job.path, job]));
  const others = [...listed.flatMap(({ id, ephemerals }) => ephemerals.map((path) => [path, id] as const)), ...owners];
  for (const [path, session] of others) {
    const job = jobsByPath.get(parentOf(path));
    const line = lines.get(parentOf(path));
    const member = line && parseMember(baseNameOf(path));
    if (job !== undefined) note(session, path, `runs the job ${job.name}`, job.lastRun?.instance);
    else if (line !== undefined && member !== undefined && isMemberOf(line, member))
      note(session, path, roleIn(line, member.sequence), member.instance);
    else note(session, path, replicaRoles.get(parentOf(path)));
  }
  const sessions = [...drafts].map(([id, { instance, roles }]): Session => {
    const { address, timeoutMs, ephemeralCount = 0 } = reports.get(id) ?? {};
    const owns = [...roles].slice(0, OWNED_MAX).map(([path, role]) => ({ path, role }));
    return { id, instance: instance || undefined, address, timeoutMs, owns, ownedCount: Math.max(ephemeralCount, roles.size) };
  });
  return sessions.sort((a, b) => Number(b.ownedCount > 0) - Number(a.ownedCount > 0) || (a.id < b.id ? -1 : 1));
}

/** Returns the role of a member of a line that was not read. */
function roleIn({ kind, name, standing }: Entry, sequence: number): string {
  const isHolder = sequence < (standing?.holdersBelow ?? 1);
  if (kind === 'leaders') return `${isHolder ? 'leads' : 'takes part in'} ${name}`;
  return `${isHolder ? 'holds' : 'holds or waits for'} the lock ${name}`;
}
