/** The routes of the JSON API (docs/operating/dashboard.md). */
import { type Coordination, type List, TOPICS } from '../answers/coordination.js';
import type { Health } from '../answers/health.js';
import { badRequest } from '../api-error.js';
import { orderJob } from '../coordination/orders.js';
import { type ApiCall, noResult, optionalText, orderRoute, pageIn, pathIn, type Route } from './api-call.js';
import { queueChanges, queueReads } from './queue-routes.js';
import { treeChanges, treeReads } from './tree-routes.js';

/**
 * The routes for GET.
 *
 * - `access` answers `mayChange`, and the `refusal` if that is false.
 * - `health` has the status 200 even if no leader is seen.
 * - `history` has a sample of each server for every ten seconds of the last hour.
 * - `coordination` has up to 200 things of each kind.
 * - `list` takes a `topic`, and optionally `find` and a `page` from 1. It has up to 50 rows.
 * - `line` takes the `path` of a lock or an election, and optionally a `page` of 50 contenders.
 * - `job` takes a `path` as `coordination` gives it, and answers the job with its `history`.
 *
 * An error of `coordination`, or of the first page of `list` without `find`, has `lastKnown`.
 */
export const reads = new Map<string, Route>([
  ['access', (call) => call.access()],
  ['health', health],
  ['history', ({ monitor }) => monitor.history()],
  ['coordination', coordination],
  ['list', list],
  ['line', (call) => call.inspector().lists.line(pathIn(call), pageIn(call))],
  ['job', (call) => call.inspector().job(pathIn(call))],
  ...queueReads,
  ...treeReads,
]);

/**
 * The routes for POST. Those for a job take its `path`, and answer `{}` once the order is stored.
 * Repeating an order changes nothing, except that `run-job` asks for another run once the requested
 * one has begun. `end-session` takes an `id`, and answers once the session has ended. `hand-over`
 * takes `{}`, and answers once the hand-over has begun.
 */
export const changes = new Map<string, Route>([
  ...treeChanges,
  ...queueChanges,
  ['run-job', orderRoute(orderJob, 'run')],
  ['withdraw-run', orderRoute(orderJob, 'withdraw')],
  ['pause-job', orderRoute(orderJob, 'pause')],
  ['resume-job', orderRoute(orderJob, 'resume')],
  ['end-session', (call) => call.inspector().endSession(sessionIn(call)).then(noResult)],
  ['hand-over', (call) => call.inspector().handOver().then(noResult)],
]);

async function health({ monitor, inspector, mayInspect }: ApiCall): Promise<Health> {
  const found = await monitor.health();
  if (found.mayFail === null || !mayInspect()) return found;
  return { ...found, warnings: [...found.warnings, ...(await inspector().warnings())] };
}

async function coordination(call: ApiCall): Promise<Coordination> {
  const found = await call.inspector().lists.coordination();
  const own = ownSessions(call);
  return { ...found, sessions: found.sessions.filter(({ id }) => !own.includes(id)) };
}

function list(call: ApiCall): Promise<List> {
  const { lists } = call.inspector();
  const topic = TOPICS.find((known) => known === call.fields.topic);
  if (topic === undefined) throw badRequest(`topic must be one of ${TOPICS.join(', ')}`);
  return lists.page(topic, { find: optionalText(call, 'find')?.trim() ?? '', page: pageIn(call) }, () => ownSessions(call));
}

function ownSessions({ inspector, monitor }: ApiCall): string[] {
  return [...inspector().sessions, ...monitor.sessions];
}

function sessionIn({ fields: { id } }: ApiCall): bigint {
  if (typeof id !== 'string' || !/^0x(?!0+$)[\da-f]{1,16}$/i.test(id))
    throw badRequest('id must be that of a session, like "0x100000c8f2a0001"');
  return BigInt.asIntN(64, BigInt(id));
}
