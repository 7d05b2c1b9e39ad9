/** Section J: the life of a service. */
import type { Mutant } from '../../harness/mutant.ts';

const RELEASED = 'Quorate 0.3.0';
const NO_SEARCH = 'simulated clients do not look for the leader';

export const SERVICE_MUTANTS: readonly Mutant[] = [
  {
    id: 'outage-counted-whole',
    title: 'every time of an outage is counted, in one turn of the event loop',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-plan.ts',
        find: 'ms <= lastMs && count < COUNTED_MAX && days < COUNTED_DAYS_MAX;',
        replace: 'ms <= lastMs;',
      },
    ],
    expects: 'NoStall',
  },
  {
    id: 'list-is-interval',
    title: 'a list or a range of times counts as an interval when the clocks change',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/cron/local-times.ts',
        find: '!fields.slice(0, 3).some((field) => INTERVAL.test(field));',
        replace: 'fields.slice(0, 3).every((field) => /^\\d+$/.test(field));',
      },
    ],
    expects: 'Due',
  },
  {
    id: 'future-awaited',
    title: 'a job waits for the far future to which a wrong clock has sent it',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-planner.ts',
        find: '    if (isFarAhead) return this.#doubtTime(observed, time);\n',
        replace: '',
      },
    ],
    expects: 'Due',
  },
  {
    id: 'schedule-backwards',
    title: 'a changed schedule applies to times before its release',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-planner.ts',
        find: 'return this.#reschedule(record, sinceMs);',
        replace: 'return this.#reschedule(record, record.throughMs);',
      },
    ],
    expects: 'Scheduled',
  },
  {
    id: 'close-is-attempt',
    title: 'an orderly shutdown uses up an attempt of rerun',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-plan.ts',
        find: 'interrupted - excused < ATTEMPTS_MAX',
        replace: 'interrupted < ATTEMPTS_MAX',
      },
    ],
    expects: 'Attempts',
  },
  {
    id: 'job-stop-waits',
    title: 'stop() of a job waits for the task that has called it',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job.ts',
        find: 'return this.isCalledByRun ? Promise.resolve() : ended;',
        replace: 'return ended;',
      },
    ],
    expects: 'StopEnds',
  },
  {
    id: 'leader-stop-waits',
    title: 'stop() of a leadership waits for the task that has called it',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/leader-candidate.ts',
        find: 'return this.#context.scopes.isWithin(this.#task) ? Promise.resolve() : stopped;',
        replace: 'return stopped;',
      },
    ],
    expects: 'StopEnds',
  },
  {
    id: 'busy-run-interrupted',
    title: 'a task that has computed beyond its lease and returned counts as interrupted',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/runs/attempt.ts',
        find: 'task.wasAborted && (thrown !== undefined || this.#isAware)',
        replace: '!task.check()',
      },
    ],
    expects: 'Finished',
  },
  {
    id: 'killed-run-unlogged',
    title: 'nobody logs a run whose instance has died',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-planner.ts',
        find: "record, notice: { type: 'orphaned', run: run as RunRecord } };",
        replace: 'record };',
      },
    ],
    expects: 'Reported',
  },
  {
    id: 'update-strips-fields',
    title: 'an update erases the fields that its schema does not know',
    origin: RELEASED,
    level: 'lives',
    edits: [
      {
        file: 'packages/recipes/src/values/shared-value.ts',
        find: 'await keepUnknown(this.path, data, await change(old), this.#schema)',
        replace: 'await change(old)',
      },
    ],
    expects: 'FieldsKept',
  },
  {
    id: 'claim-of-anybody',
    title: 'after a lost answer, any marker counts as the own claim',
    origin: 'this code',
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-store.ts',
        find: 'return client.exists(marker, bound);',
        replace: 'const found = await client.exists(this.path, bound);\n      return found?.numChildren ? found : undefined;',
      },
    ],
    expects: 'Once',
    test: { file: 'packages/service/test/jobs.test.ts', name: 'does not take the claim of another instance for its own' },
  },
  {
    id: 'doubt-unanswered',
    title: 'an instance leaves a doubt about its schedule standing',
    origin: 'this code',
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-planner.ts',
        find: "doubt === 'schedule' && this.#isOwn(record)",
        replace: 'false',
      },
    ],
    expects: 'Scheduled',
    test: { file: 'packages/service/test/job-releases.test.ts', name: 'the schedule of the instance that has started last holds' },
  },
  {
    id: 'slow-clock-corrects',
    title: 'an instance whose clock is behind takes a job back',
    origin: 'this code',
    level: 'lives',
    edits: [
      {
        file: 'packages/service/src/coordinator/jobs/job-planner.ts',
        find: 'leftMs === 0 && record.throughMs > stat.mtime + FAR_MS',
        replace: 'leftMs === 0',
      },
    ],
    expects: 'Once',
    test: { file: 'packages/service/test/job-clocks.test.ts', name: 'if an instance is a day behind' },
    survives: 'the judge lets a time repeat around a clock that is over three hours wrong',
  },
  {
    id: 'claims-share-name',
    title: 'the claims of one lock share a name',
    origin: 'this code',
    level: 'recipe service',
    edits: [{ file: 'packages/service/src/coordinator/locks/batch.ts', find: 'this.#claimCount++', replace: 'this.#claimCount' }],
    test: { file: 'packages/service/test/locks.test.ts', name: 'the repeated release of a lock spares the next claim of it' },
  },
  {
    id: 'entry-left-behind',
    title: 'an entry stays if the answer to its multi is lost',
    origin: 'this code',
    level: 'recipe service',
    edits: [
      {
        file: 'packages/service/src/coordinator/locks/batch.ts',
        find: 'if (!(error instanceof MultiError)) directory.leave(entry);',
        replace: 'void [error, MultiError];',
      },
    ],
    test: { file: 'packages/service/test/locks.test.ts', name: 'if the answer to its first multi is lost' },
  },
  {
    id: 'writer-joins-readers',
    title: 'an exclusive request holds beside the shared ones before it',
    origin: 'this code',
    level: 'recipe service',
    edits: [{ file: 'packages/recipes/src/formats/lock-entries.ts', find: 'Math.max(1, exclusive)', replace: 'exclusive + 1' }],
    test: { file: 'packages/service/test/locks.test.ts', name: 'grants in the order of the requests' },
  },
  {
    id: 'contended-directory-stays',
    title: 'a loop that has competed leaves its directory behind',
    origin: 'this code',
    level: 'recipe service',
    edits: [
      {
        file: 'packages/service/src/coordinator/locks/batch.ts',
        find: '      directory.remove(entry.client);',
        replace: '      void [directory, entry];',
      },
    ],
    test: { file: 'packages/service/test/locks.test.ts', name: 'a loop that has competed removes the directory' },
    survives: 'the servers sweep an empty directory away',
  },
  {
    id: 'frozen-leader-kept',
    title: 'a client waits for a frozen leader until its lease is over',
    origin: 'this code',
    level: 'recipe service',
    edits: [{ file: 'packages/client/src/routing/leader-seeker.ts', find: 'else this.#options.leave();', replace: '' }],
    test: { file: 'packages/quorate/test/leader-seeker.test.ts', name: 'leaves a frozen leader within its lease' },
    survives: NO_SEARCH,
  },
  {
    id: 'frozen-leader-redialled',
    title: 'a client that leaves a frozen leader dials it again first',
    origin: 'this code',
    level: 'recipe service',
    edits: [{ file: 'packages/client/src/machine/session-moves.ts', find: 'rotation.postpone(server);', replace: '' }],
    test: { file: 'packages/quorate/test/leader-seeker.test.ts', name: 'leaves a frozen leader within its lease' },
    survives: NO_SEARCH,
  },
  {
    id: 'leader-sought-again',
    title: 'a client returns to a leader that has failed it',
    origin: 'this code',
    level: 'recipe service',
    edits: [{ file: 'packages/client/src/routing/leader-seeker.ts', find: '      this.#epoch = epoch;', replace: '' }],
    test: { file: 'packages/quorate/test/leader-seeker.test.ts', name: 'moves to the leader of each epoch' },
    survives: NO_SEARCH,
  },
  {
    id: 'deposed-leader-preferred',
    title: 'a client moves to the leader of an earlier epoch',
    origin: 'this code',
    level: 'recipe service',
    edits: [
      { file: 'packages/node/src/embedded/places/find-leader.ts', find: 'as Zxid) >= epoch', replace: 'as Zxid) >= Math.min(0, epoch)' },
    ],
    test: { file: 'packages/service/test/places/servers.test.ts', name: 'no search takes a follower' },
    survives: NO_SEARCH,
  },
  {
    id: 'moved-directory-grants',
    title: 'a write that gets no flush does not check its directory',
    origin: 'this code',
    level: 'recipe service',
    edits: [
      {
        file: 'packages/node/src/store/file-disk.ts',
        find: 'const loss = this.#lostPlace();',
        replace: 'const loss = target === undefined ? this.#lostPlace() : null;',
      },
    ],
    test: { file: 'packages/service/test/places/flushes.test.ts', name: 'grants no lock once its directory has moved' },
    survives: 'simulated stores have no directory',
  },
];
