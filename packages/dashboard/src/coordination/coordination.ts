/** Reads the first things of every kind, for scripts and for the roles of the sessions. */
import { inBatches } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { PAUSED } from '@quorate/recipes/internal';
import type { Coordination, Gap, Job } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { byPath, type Catalog, type Entry, type Kind, topicOf } from './catalog.js';
import { commonGaps, type Places, sessionGaps } from './places.js';
import { byUrgency, READ_MAX, READERS } from './rows.js';
import { type Belongings, sessionsOf } from './sessions.js';

export interface Overview {
  readonly coordination: Coordination;
  readonly belongings: Belongings;
  readonly wasRefused: boolean;
}

export async function readOverview(reader: Reader, places: Places, catalogs: Readonly<Record<Kind, Catalog>>): Promise<Overview> {
  const gaps: Gap[] = [];
  const lines = new Map<string, Entry>();
  const readFirst = async <T extends { readonly path: string }>(
    kind: Kind,
    read: (reader: Reader, entry: Entry) => Promise<T | undefined>,
  ): Promise<T[]> => {
    const contents = await catalogs[kind].read(reader, places, READ_MAX);
    if (kind === 'locks' || kind === 'leaders') for (const entry of contents.entries) lines.set(entry.path, entry);
    const used = contents.entries.filter(({ standing }) => !standing?.isEmpty);
    gaps.push(...contents.gaps);
    if (used.length > READ_MAX) gaps.push({ topic: topicOf(kind), text: `Only the first ${READ_MAX} are read. The route list has all.` });
    const rows = await inBatches(used.slice(0, READ_MAX), (entry) => read(reader, entry), 8);
    return rows.filter((row) => row !== undefined).sort(byPath);
  };
  const found = {
    locks: (await readFirst('locks', READERS.locks)).sort(byUrgency),
    elections: await readFirst('leaders', READERS.leaders),
    jobs: await readFirst('jobs', READERS.jobs),
    machines: await readFirst('machines', READERS.machines),
    taskQueues: await readFirst('queues', READERS.queues),
    limiters: await readFirst('limiters', READERS.limiters),
    partitions: await readFirst('partitions', READERS.partitions),
    values: await readFirst('values', READERS.values),
    queues: await readFirst('recipeQueues', READERS.recipeQueues),
  };
  const { listed, survey } = places;
  const owners = new Map(listed === undefined ? [...survey.owners, ...(await runMarkers(reader, found.jobs))] : []);
  const belongings = { ...found, lines, owners };
  const { wasRefused } = reader;
  gaps.push(...commonGaps(places, wasRefused), ...sessionGaps(places));
  const coordination = { atMs: reader.client.clock.wallNow(), ...found, sessions: sessionsOf(belongings, listed), gaps };
  return { coordination, belongings, wasRefused };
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
