/** The code of a service, which each release changes: its jobs, and the schema of its value. */
import type { StandardSchema } from '@quorate/client';
import { oneIn, pick, type Random, randomBelow } from '@quorate/ports/internal';
import { drawSpec, MINUTE_MS, ZONES } from '../../harness/cron-oracle.ts';
import type { JobKind } from './chronicle.ts';
import { cron, drawPlain, type Timetable } from './timetables.ts';

export interface Release {
  readonly number: number;
  readonly jobs: ReadonlyMap<JobKind, Timetable>;
  /** The counters of the shared value that it knows. */
  readonly fields: readonly string[];
}

export type Counters = Record<string, number>;

export function firstRelease(random: Random, timeZone: string): Release {
  const jobs = Array.from({ length: 2 + randomBelow(random, 4) }, (_, index) => drawJob(random, `job 0.${index}`, timeZone));
  const tenants = Array.from({ length: oneIn(random, 20) ? 2 ** randomBelow(random, 9) : 0 }, (_, index): [JobKind, Timetable] => [
    { name: `tenant ${index}`, catchUp: false, rerun: false, oddOneIn: 2 ** 31 },
    cron(drawSpec(random, timeZone, 'sparse')),
  ]);
  return { number: 0, jobs: new Map([...jobs, ...tenants]), fields: ['field 0'] };
}

export function nextRelease(random: Random, { jobs, fields }: Release, number: number, timeZone: string): Release {
  const next = new Map(jobs);
  const some = (): JobKind => pick(random, [...next.keys()].slice(0, 8));
  if (!oneIn(random, 4)) {
    const job = some();
    next.set(job, timetableFor(random, job, timeZone));
  }
  if (oneIn(random, 3)) next.set(...drawJob(random, `job ${number}`, timeZone));
  if (oneIn(random, 4) && next.size > 1) next.delete(some());
  return { number, jobs: next, fields: [...fields.slice(oneIn(random, 3) ? 1 : 0), `field ${number}`] };
}

/** Gives retries and time limits to the new jobs of a release, and varies its new schedules. */
export function withOptions(random: Random, release: Release, before: Release | undefined, nowMs: number): Release {
  const jobs = [...release.jobs].slice(0, 8).map(([job, timetable]): [JobKind, Timetable] => {
    const isKept = before?.jobs.get(job) === timetable || oneIn(random, 4);
    return [
      before?.jobs.has(job) ? job : withRetries(random, job),
      isKept ? timetable : drawPlain(random, nowMs, { isSparse: job.catchUp === 'all' }),
    ];
  });
  return { ...release, jobs: new Map(jobs) };
}

function withRetries(random: Random, job: JobKind): JobKind {
  const backoff = { firstMs: pick(random, [1_000, 20_000, MINUTE_MS]), maxMs: pick(random, [MINUTE_MS, 3 * MINUTE_MS]) };
  const timeoutMs = pick(random, [undefined, 10_000, 100_000]);
  return { ...job, attempts: pick(random, [1, 2, 3, 5]), backoff, timeoutMs, oddOneIn: pick(random, [1, 2, 4]) };
}

/** Returns a schema that strips the fields which a release does not know, as Zod's do. */
export function schemaOf({ fields }: Release): StandardSchema<Counters, Counters> {
  const validate = (value: unknown) => ({ value: Object.fromEntries(fields.map((field) => [field, Object(value)[field] ?? 0])) });
  return { '~standard': { version: 1, vendor: 'checks', validate } };
}

function drawJob(random: Random, name: string, timeZone: string): [JobKind, Timetable] {
  const catchUp = pick(random, [false, false, false, true, true, 'all'] as const);
  const job = { name, catchUp, rerun: oneIn(random, 2), oddOneIn: pick(random, [1, 4, 30, 2 ** 31]) };
  return [job, timetableFor(random, job, timeZone)];
}

function timetableFor(random: Random, { catchUp }: JobKind, timeZone: string): Timetable {
  // A year of minutes would take too long to catch up.
  return cron(drawSpec(random, oneIn(random, 5) ? pick(random, ZONES) : timeZone, catchUp === 'all' ? 'sparse' : 'daily'));
}
