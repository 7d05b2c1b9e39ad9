/** Finds what each session owns, from the server's list and from the znodes that were read. */
import { parentOf } from '@quorate/protocol';
import type { SessionsReport } from '@quorate/server/internal';
import type { Coordination, Session } from '../answers/coordination.js';
import type { Participant } from '../answers/queues.js';

/** The number of ephemerals that are named for a session. */
const OWNED_MAX = 20;

interface SessionDraft {
  instance?: string | undefined;
  /** The meanings of its ephemerals, by path. */
  readonly roles: Map<string, string | undefined>;
}

/** @param owners the sessions of further ephemerals, by path. */
export function sessionsOf(
  found: Pick<Coordination, 'locks' | 'elections' | 'jobs' | 'machines' | 'taskQueues' | 'limiters' | 'partitions'>,
  listed: SessionsReport['sessions'],
  owners: ReadonlyMap<string, string>,
): Session[] {
  const { locks, elections, jobs, machines, taskQueues, limiters, partitions } = found;
  const drafts = new Map<string, SessionDraft>(listed.map(({ id }) => [id, { roles: new Map() }]));
  const note = (session: string, path: string, role?: string, instance?: string): void => {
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
    note(session, path, job === undefined ? replicaRoles.get(parentOf(path)) : `runs the job ${job.name}`, job?.lastRun?.instance);
  }
  const reports = new Map(listed.map((report) => [report.id, report]));
  const sessions = [...drafts].map(([id, { instance, roles }]): Session => {
    const { address, timeoutMs, ephemeralCount = 0 } = reports.get(id) ?? {};
    const owns = [...roles].slice(0, OWNED_MAX).map(([path, role]) => ({ path, role }));
    return { id, instance: instance || undefined, address, timeoutMs, owns, ownedCount: Math.max(ephemeralCount, roles.size) };
  });
  return sessions.sort((a, b) => Number(b.ownedCount > 0) - Number(a.ownedCount > 0) || (a.id < b.id ? -1 : 1));
}
