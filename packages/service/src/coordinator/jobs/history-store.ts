/**
 * One instance's part in keeping the history of a job.
 *
 * The history has a znode of its own. Only the instance that has taken a step reads and writes it,
 * afterwards. The others step in if that instance has died, or the record has no `success` yet.
 */
import { type Client, isTransient, unless } from '@quorate/client/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { isRecipeError, type JobRecord, type Success, successOf } from '@quorate/recipes/internal';
import type { Schedule } from '../../cron/schedule.js';
import type { Context } from '../context.js';
import { namedPath, quoted } from '../names.js';
import { decodeHistory, encodeHistory, type JobHistory, merged, type ZnodeCreation } from './job-history.js';
import { storedScheduleOf } from './job-planner.js';
import type { StoredJob } from './job-store.js';

/** The number of times that a write is tried while other instances are faster. */
const WRITES_MAX = 10;

/** The history after a write; undefined if the write was not made. */
type Appended = JobHistory | undefined;

export class HistoryStore {
  readonly #context: Context;
  readonly #name: string;
  readonly #path: string;
  readonly #schedule: Schedule | undefined;
  #success: Success | undefined;
  /** The state of the record for which this instance has last stepped in. */
  #repairedState: string | undefined;
  #hasWarned = false;

  constructor(context: Context, name: string, schedule: Schedule | undefined) {
    this.#context = context;
    this.#name = name;
    this.#path = namedPath(context.root, 'job-history', name);
    this.#schedule = schedule;
  }

  /** Keeps a record that nobody else will keep. Returns the record with the last success. */
  async observe(client: Client, { record, stat, isRunning }: StoredJob, signal: AbortSignal): Promise<JobRecord> {
    const { run, success } = record;
    const isOrphan = success === undefined || (run?.outcome === 'interrupted' && run.endedAtMs === undefined);
    const state = `${stat.mzxid} ${isRunning}`;
    if (isOrphan && state !== this.#repairedState) {
      const history = await this.append(client, stat, [record], signal);
      this.#success = history?.success ?? this.#success;
      this.#repairedState = state;
    }
    return this.withSuccess(record);
  }

  /** Returns a record with the last success, and reports that to the metrics. */
  withSuccess(record: JobRecord): JobRecord {
    this.#success = successOf(record.run) ?? record.success ?? this.#success;
    if (this.#success !== undefined) this.#context.metrics?.succeeded(this.#name, this.#success.endedAtMs);
    return { ...record, success: this.#success ?? null };
  }

  /** Returns the history, with the latest step of a record. */
  async read(client: Client, { record, stat }: StoredJob, signal: AbortSignal): Promise<JobHistory> {
    const found = await unless('NO_NODE', client.getData(this.#path, { signal }));
    return this.#merged(decodeHistory(this.#path, String(found?.data ?? ''), stat), record);
  }

  /** Adds records to the history. If the servers refuse that, the job goes on without. */
  async append(client: Client, job: ZnodeCreation, records: readonly JobRecord[], signal: AbortSignal): Promise<Appended> {
    try {
      for (let attempt = 1; ; attempt++) {
        const history = await this.#tryToAppend(client, job, records, signal);
        if (history !== undefined || attempt === WRITES_MAX) return history;
      }
    } catch (err) {
      const isRefusal = isZooKeeperError(err) ? !isTransient(err, 'SESSION_EXPIRED') : isRecipeError(err, 'INVALID_DATA');
      if (!isRefusal) throw err;
      if (!this.#hasWarned)
        this.#context.logger.warn({ err, job: this.#name }, `the history of the job ${quoted(this.#name)} cannot be kept`);
      this.#hasWarned = true;
      return undefined;
    }
  }

  #merged(history: JobHistory, record: JobRecord): JobHistory {
    return merged(history, record, this.#schedule ?? storedScheduleOf(record, this.#context.scheduleOf));
  }

  /** Tries once to write the history. Returns undefined if another instance was faster. */
  async #tryToAppend(client: Client, job: ZnodeCreation, records: readonly JobRecord[], signal: AbortSignal): Promise<Appended> {
    const path = this.#path;
    const found = await unless('NO_NODE', client.getData(path, { signal }));
    const before = String(found?.data ?? '');
    const history = records.reduce((sum, record) => this.#merged(sum, record), decodeHistory(path, before, job));
    const text = encodeHistory(history);
    if (text === before || history.runs.length + history.skips.length === 0) return history;
    const written =
      found === undefined
        ? unless('NODE_EXISTS', client.create(path, text, { parents: true, acl: this.#context.acl, signal }))
        : unless('NO_NODE', unless('BAD_VERSION', client.setData(path, text, { version: found.stat.version, signal })));
    return (await written) && history;
  }
}
