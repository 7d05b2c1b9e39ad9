/** Reads the locks, elections, jobs, values, queues, limiters, partitions and machines. */
import { inBatches } from '@quorate/client/internal';
import { baseNameOf, joinPath, parentOf } from '@quorate/protocol';
import { isHash, PAUSED, speltName, storedName } from '@quorate/recipes/internal';
import type { SessionsReport } from '@quorate/server/internal';
import type { Coordination, Gap, Job, Line, Queue, Topic, Value } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { textIn } from './fields.js';
import { readJob, withRequests } from './jobs.js';
import { readLine } from './lines.js';
import { readMachine } from './machines.js';
import { parseMember } from './names.js';
import { readPartitions } from './partitions.js';
import { sessionsOf } from './sessions.js';
import { readLimiter, readTaskQueue } from './summaries.js';
import { BRANCHES_MAX, coordinatorRoots, pathsOf, type Survey, VISITS_MAX } from './survey.js';

/** The number of things of each kind that are read. */
const READ_MAX = 200;

/** The size of the largest value that a list fetches. */
const FETCHED_BYTES_MAX = 16_384;

/** The folders of a coordinator. Each kind of thing is named after its folder. */
const FOLDERS = ['locks', 'leaders', 'jobs', 'values', 'machines', 'queues', 'limiters', 'partitions'] as const;
type Folder = (typeof FOLDERS)[number] | 'recipeQueues';

/** The names of the things by their paths. */
type PathsByFolder = Record<Folder, Map<string, string>>;

export interface Sources {
  readonly survey: Survey;
  /** The root of the host's coordinator. */
  readonly root: string | undefined;
  /** The server's list of sessions; undefined if it gives none. */
  readonly listed: SessionsReport | undefined;
}

export async function readCoordination(reader: Reader, sources: Sources): Promise<Coordination> {
  const gaps: Gap[] = [];
  const paths = await findPaths(reader, sources, gaps);
  const readAll = async <T>(folder: Folder, read: (reader: Reader, path: string, name: string) => Promise<T | undefined>): Promise<T[]> => {
    const found = [...paths[folder]];
    if (found.length > READ_MAX) gaps.push({ topic: topicOf(folder), text: `Only the first ${READ_MAX} are read.` });
    const results = await inBatches(found.slice(0, READ_MAX), ([path, name]) => read(reader, path, name), 8);
    return results.filter((result) => result !== undefined);
  };
  const lines = await readAll('locks', readNamedLine);
  const locks = lines.flatMap(({ line, isElection }) => (isElection ? [] : [line])).sort((a, b) => heldSince(a) - heldSince(b));
  const elections = [...(await readAll('leaders', readNamedLine)), ...lines.filter(({ isElection }) => isElection)].map(({ line }) => line);
  const jobs = (await withRequests(reader, await readAll('jobs', readJob))).sort(byPath);
  const taskQueues = (await readAll('queues', readTaskQueue)).sort(byPath);
  const limiters = (await readAll('limiters', readLimiter)).sort(byPath);
  // The survey may have passed one of them before it had its summary.
  for (const { path } of [...taskQueues, ...limiters]) paths.machines.delete(path);
  const machines = (await readAll('machines', readMachine)).sort(byPath);
  const partitions = (await readAll('partitions', readPartitions)).sort(byPath);
  const found = { locks, elections: elections.sort(byPath), jobs, machines, taskQueues, limiters, partitions };
  const queues = (await readAll('recipeQueues', readQueue)).sort(byPath);
  const values = (await readAll('values', readValue)).sort(byPath);
  const { listed, survey } = sources;
  const owners = listed === undefined ? new Map([...survey.owners, ...(await runMarkers(reader, jobs))]) : new Map();
  const sessions = sessionsOf(found, listed?.sessions ?? [], owners);
  return { atMs: reader.client.clock.wallNow(), ...found, values, queues, sessions, gaps: [...gaps, ...gapsOf(sources, reader)] };
}

async function findPaths(reader: Reader, { survey, root, listed }: Sources, gaps: Gap[]): Promise<PathsByFolder> {
  const paths = Object.fromEntries([...FOLDERS, 'recipeQueues'].map((folder) => [folder, new Map()])) as PathsByFolder;
  for (const coordinator of new Set([...(root === undefined ? [] : [root]), ...(await coordinatorRoots(reader, survey))])) {
    for (const folder of FOLDERS) {
      const path = joinPath(coordinator, folder);
      const { names = [], count = 0 } = (await reader.list(path)) ?? {};
      if (names.length === 0 && count > 0)
        gaps.push({ topic: topicOf(folder), text: `${path} has ${count} children, and this server cannot list a part of them.` });
      for (const name of names) paths[folder].set(joinPath(path, name), speltName(name));
    }
  }
  // The ephemerals of the sessions lead to lines that the survey has not reached.
  const members = listed?.sessions.flatMap(({ ephemerals }) => ephemerals).filter((path) => parseMember(baseNameOf(path))) ?? [];
  const isOfGroup = (path: string): boolean => path !== '/' && (paths.partitions.has(path) || isOfGroup(parentOf(path)));
  for (const path of [...pathsOf(survey, 'line'), ...members.map(parentOf)])
    if (!paths.locks.has(path) && !paths.leaders.has(path) && !isOfGroup(path)) paths.locks.set(path, path);
  for (const path of pathsOf(survey, 'machine')) paths.machines.set(path, path);
  for (const path of pathsOf(survey, 'queue')) paths.recipeQueues.set(path, path);
  return paths;
}

/** Reads a line. If its directory is named by a hash, the data has the name. */
async function readNamedLine(reader: Reader, path: string, name: string): ReturnType<typeof readLine> {
  const found = isHash(baseNameOf(path)) ? await reader.text(path) : undefined;
  return readLine(reader, path, textIn(storedName(found?.text)) ?? name);
}

async function readQueue(reader: Reader, items: string): Promise<Queue | undefined> {
  const stat = await reader.stat(items);
  if (stat === undefined || baseNameOf(items) !== 'items') return stat && { path: items, length: stat.numChildren };
  const path = parentOf(items);
  return { path, length: stat.numChildren, claimed: (await reader.stat(joinPath(path, 'claims')))?.numChildren };
}

/** Returns undefined if the value was never set. */
async function readValue(reader: Reader, path: string, name: string): Promise<Value | undefined> {
  const stat = await reader.stat(path);
  if (stat === undefined || stat.dataLength === 0) return undefined;
  const found = stat.dataLength <= FETCHED_BYTES_MAX ? await reader.text(path) : undefined;
  const { dataLength: bytes, version, mtime: changedAtMs } = found?.stat ?? stat;
  return { name, path, text: textIn(found?.text), bytes, version, changedAtMs };
}

/** Returns the paths of the markers of running jobs, with their sessions. */
async function runMarkers(reader: Reader, jobs: readonly Job[]): Promise<(readonly [string, string])[]> {
  const running = jobs.filter(({ lastRun }) => lastRun?.outcome === 'running');
  const markers = await inBatches(running, async ({ path }) =>
    ((await reader.list(path))?.names ?? [])
      .filter((name) => name !== PAUSED)
      .map((name) => [joinPath(path, name), name.replace(/^run-/, '')] as const),
  );
  return markers.flat();
}

function gapsOf({ survey, listed }: Sources, reader: Reader): Gap[] {
  const gaps: Gap[] = [];
  const covered = `${VISITS_MAX} znodes near its root, and ${BRANCHES_MAX} in a directory`;
  if (!survey.isComplete) gaps.push({ text: `The tree is large. The search for recipes covers ${covered}.` });
  if (survey.wasRefused || reader.wasRefused) gaps.push({ text: 'ACLs hide some znodes from this client.' });
  if (listed === undefined)
    gaps.push({ topic: 'sessions', text: 'The server does not list its sessions to this client. Only the owners of znodes are shown.' });
  else if (listed.count > listed.sessions.length)
    gaps.push({ topic: 'sessions', text: `The server has listed ${listed.sessions.length} of ${listed.count} sessions.` });
  return gaps;
}

function topicOf(folder: Folder): Topic {
  return folder === 'leaders' ? 'elections' : folder === 'recipeQueues' ? 'queues' : folder;
}

function heldSince({ holders }: Line): number {
  return holders[0]?.sinceAtMs ?? Number.MAX_SAFE_INTEGER;
}

function byPath(a: { readonly path: string }, b: { readonly path: string }): number {
  return a.path < b.path ? -1 : 1;
}
