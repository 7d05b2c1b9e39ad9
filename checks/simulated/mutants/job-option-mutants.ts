/** Section J: the retries, time limits, schedules and orders of jobs. */
import type { Mutant } from '../../harness/mutant.ts';

const FOLDER = 'packages/service/src/coordinator';

export const JOB_OPTION_MUTANTS: readonly Mutant[] = [
  {
    id: 'retry-without-pause',
    title: 'a run that has failed is tried again at once',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'if (againMs <= nowMs) return repeat(record, run);',
        replace: 'if (againMs < Infinity) return repeat(record, run);',
      },
    ],
    expects: 'Backoff',
  },
  {
    id: 'retry-overslept',
    title: 'a retry waits until the job wakes for its next time',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'untilMs: Math.min(decision.untilMs, againMs) }',
        replace: 'untilMs: decision.untilMs }',
      },
    ],
    expects: 'Retries',
  },
  {
    id: 'failures-forgotten',
    title: 'the failures of a run are not counted from one attempt to the next',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'failures: failuresOf(last) || undefined',
        replace: 'failures: Math.min(failuresOf(last), 0)',
      },
    ],
  },
  {
    id: 'failure-is-interruption',
    title: 'failures use up the attempts of rerun',
    origin: 'this code',
    level: 'lives with options',
    edits: [{ file: `${FOLDER}/jobs/job-plan.ts`, find: 'attempt - failures - postponements', replace: 'attempt - postponements' }],
    expects: 'Attempts',
    test: { file: 'packages/service/test/job-retries.test.ts', name: 'a task that does "kill throw kill throw kill throw"' },
    survives: 'few runs both fail twice and are interrupted',
  },
  {
    id: 'retry-holds-next-time',
    title: 'the next time waits for a retry, whatever catchUp says',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: "(decision.type === 'claim' && this.#rules.catchUp !== 'all')",
        replace: "(decision.type === 'claim' && againMs <= nowMs)",
      },
    ],
    expects: 'Due',
  },
  {
    id: 'job-timeout-ignored',
    title: 'a job has no time limit',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      { file: `${FOLDER}/jobs/job-run.ts`, find: 'timeoutMs: retries.timeoutMs,', replace: 'timeoutMs: retries.timeoutMs && 2 ** 30,' },
    ],
    expects: 'Timeout',
  },
  {
    id: 'pause-unchecked',
    title: 'a claim does not check for a pause that its instance has not seen',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-store.ts`,
        find: 'const pause = joinPath(this.path, PAUSED);',
        replace: "const pause = joinPath(this.path, 'other');",
      },
    ],
    expects: 'Paused',
  },
  {
    id: 'resume-unwatched',
    title: 'a paused job does not notice resume()',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-store.ts`,
        find: 'client.getChildren(this.path, { signal, watch })',
        replace: 'client.getChildren(this.path, { signal })',
      },
    ],
  },
  {
    id: 'pause-skips-last',
    title: 'a pause skips the time that catchUp would run',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-plan.ts`,
        find: "  if (catchUp && dueMs === firstMs) return { type: 'wait', untilMs: schedule(dueMs) ?? Infinity };\n  const lastMs = catchUp ? lastDue(schedule, firstMs, dueMs - 1) : dueMs;",
        replace: '  const lastMs = dueMs;',
      },
    ],
  },
  {
    id: 'request-unwatched',
    title: 'a request waits until the job wakes for its next time',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job.ts`,
        find: 'this.store.hasRequest(client, signal, this.#wake)',
        replace: 'this.store.hasRequest(client, signal)',
      },
    ],
    expects: 'Requested',
  },
  {
    id: 'request-waits-for-retry',
    title: 'a request does not bring a retry forward',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: '    if (isRequested) return repeat(record, run, true);\n',
        replace: '    if (isRequested && againMs <= nowMs) return repeat(record, run, true);\n',
      },
    ],
    expects: 'Requested',
  },
  {
    id: 'request-repeated',
    title: 'a request whose answer was lost is sent again, although it has been served',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-handle.ts`,
        find: '!isSameAttempt(before.run, record.run)) return;',
        replace: '!isSameAttempt(record.run, record.run)) return;',
      },
    ],
    expects: 'Unrequested',
    test: { file: 'packages/service/test/job-orders.test.ts', name: 'a request whose connection is lost until it has run' },
  },
  {
    id: 'past-date-dropped',
    title: 'a Date that is past at the first start does not run',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'this.#startFrom(Math.min(this.#sinceMs, nowMs))',
        replace: 'Math.min(this.#sinceMs, nowMs)',
      },
    ],
    expects: 'Counted',
  },
  {
    id: 'interval-from-last-time',
    title: 'an interval counts from the time up to which its job is done',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: 'packages/service/src/cron/plain-schedules.ts',
        find: '(Math.floor(afterMs / everyMs) + 1) * everyMs',
        replace: 'afterMs + everyMs',
      },
    ],
    expects: 'Scheduled',
  },
  {
    id: 'request-starves-in-pause',
    title: 'a request waits for the skipping of paused times, which may never end',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'isPaused ? undefined : this.#bySchedule',
        replace: 'isPaused && !isRequested ? undefined : this.#bySchedule',
      },
    ],
    test: { file: 'packages/service/test/job-orders.test.ts', name: 'a request is served during a pause' },
    survives: 'its writes take no time',
  },
  {
    id: 'date-lost-after-rollback',
    title: 'an instance that takes its job back late leaves out its Date',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      {
        file: `${FOLDER}/jobs/job-planner.ts`,
        find: 'this.#startFrom(time.nowMs - LOOK_BACK_MS)',
        replace: 'time.nowMs - LOOK_BACK_MS',
      },
    ],
    test: { file: 'packages/service/test/job-intervals.test.ts', name: 'although its instance stalls at that time' },
    survives: 'the judge demands no time around a stall',
  },
  {
    id: 'date-not-named',
    title: 'the record keeps the schedule before a Date that has been caught up',
    origin: 'this code',
    level: 'lives with options',
    edits: [
      { file: `${FOLDER}/jobs/job-planner.ts`, find: 'throughMs > this.#startFrom(this.#sinceMs)', replace: 'throughMs > this.#sinceMs' },
    ],
    test: { file: 'packages/service/test/job-intervals.test.ts', name: 'no warning denies that' },
    survives: 'the judge does not read that warning',
  },
];
