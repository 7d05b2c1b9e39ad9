/**
 * Partitions that are divided among the members of a group. Each partition has one owner at a time,
 * and few partitions move when members come and go.
 */
import { CALL_OPTION_NAMES, type CallOptions, type Client, EventStream, throwIfAborted } from '@quorate/client/internal';
import { logTo, platformWarning } from '@quorate/ports/internal';
import {
  checkBoolean,
  checkFunction,
  checkMs,
  checkOption,
  checkOptions,
  describeValue,
  encodeUtf8,
  refuseUnknown,
  validatePath,
} from '@quorate/protocol/internal';
import type { ZnodeOptions } from '../parts/parents.js';
import { RecipeError } from '../parts/recipe-error.js';
import { jsonOf } from '../values/schema.js';
import { Participation } from './participation.js';
import type { OwnedPartition, PartitionChange } from './partition-claim.js';
import { PartitionList } from './partition-list.js';
import { PartitionOwners } from './partition-owners.js';

/** The default of `rebalanceDelayMs` for a member that chooses its id. */
export const REBALANCE_DELAY_MS = 3_000;

/** The size of `data` as JSON. The servers hold a copy for each partition. */
const DATA_BYTES_MAX = 4_096;

/** Options of a partitioner. */
export interface PartitionerOptions<Data = string> extends ZnodeOptions {
  /**
   * The name of this member. No other member may have the same. If absent, the member takes the
   * name of one that it replaces, and with it that member's partitions.
   */
  readonly id?: string | undefined;
  /** The names of the partitions that this member knows. It owns no others. */
  readonly partitions: readonly string[];
  /** The JSON that `ownerOf` returns for this member, such as its address; its id if absent. */
  readonly data?: Data | undefined;
  /** The time from `stopping` to `signal` at a hand-over, in milliseconds; 0 if absent. */
  readonly drainMs?: number | undefined;
  /**
   * The time for which the partitions of a member that has left wait for a successor, and for which
   * a new member without an `id` waits for one to leave. The default is 0 with an `id`, else 3,000.
   */
  readonly rebalanceDelayMs?: number | undefined;
  /** True if an error of `work` ends `run`. Otherwise it is logged, and `work` is called again. */
  readonly stopOnError?: boolean | undefined;
  /**
   * Processes one partition. It is called when this member has become the owner.
   *
   * It must end soon after its signal has aborted, because the next owner waits for that. It may
   * end earlier; the partition then stays with this member. After the signal has aborted, an error
   * is a normal exit.
   */
  work(owned: OwnedPartition): void | Promise<void>;
}

/**
 * One member of a group that divides partitions among its members. Every member computes the shares
 * by consistent hashing of the members' names, so all get the same result. The owner of a partition
 * holds its lock, so no partition has two owners, even while members see different groups.
 *
 * @example
 * const work = async ({ partition, signal }) => consume(partition, signal);
 * const partitioner = new Partitioner(client, '/orders', { partitions, work });
 * await partitioner.run({ signal });
 */
export class Partitioner<Data = string> {
  readonly path: string;
  readonly #owners: PartitionOwners;
  readonly #participation: Participation;
  readonly #changes = new EventStream<PartitionChange>();
  #hasRun = false;

  /**
   * @param path the directory of the group. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: PartitionerOptions<Data>) {
    const { id, partitions, data, work, acl, drainMs = 0, stopOnError = false } = options;
    const { rebalanceDelayMs = id === undefined ? REBALANCE_DELAY_MS : 0 } = options;
    validatePath(path);
    checkOptions('Partitioner', options, ['id', 'partitions', 'data', 'drainMs', 'rebalanceDelayMs', 'stopOnError', 'work', 'acl']);
    const list = new PartitionList(path, partitions);
    checkFunction('work', work, 'a function of an owned partition');
    checkMs('drainMs', drainMs);
    checkMs('rebalanceDelayMs', rebalanceDelayMs);
    this.path = path;
    this.#owners = new PartitionOwners(client, list);
    this.#participation = new Participation({
      client,
      list,
      acl,
      id,
      data: publishedData(data),
      rebalanceDelayMs,
      stopOnError: checkBoolean('stopOnError', stopOnError),
      work: (owned) => options.work(owned),
      drainMs: () => drainMs,
      onChange: (change) => this.#changes.push(change),
      log: (level, fields, message) => log(client, level, fields, message),
    });
  }

  /** The partitions that this member owns. */
  get owned(): readonly OwnedPartition[] {
    return this.#participation.claims.flatMap(({ owned }) => owned ?? []);
  }

  /**
   * The changes from the beginning of the loop to the end of `run`. A loop that is more than 1,024
   * changes behind loses the oldest.
   */
  get changes(): AsyncIterable<PartitionChange> {
    return this.#changes;
  }

  /**
   * Returns the partition of a key. It is the same in every process and release, for the same
   * partitions in any order.
   *
   * @throws RecipeError CONFLICT during `run`, while a member that has begun earlier has a list
   * that gives this key another partition, and then until this member's work has been restarted.
   */
  partitionOf(key: string): string {
    return this.#participation.partitionOf(key);
  }

  /**
   * Returns the `data` of the owner of a partition; undefined if it has none at the moment. The
   * answer may be out of date, so the owner must check. It needs no `run`.
   *
   * @throws TypeError if the partition is not listed.
   * @throws ZooKeeperError SESSION_EXPIRED if the session has ended.
   * @throws the signal's reason.
   */
  async ownerOf(partition: string, options: CallOptions = {}): Promise<Data | undefined> {
    refuseUnknown('Partitioner.ownerOf', options, CALL_OPTION_NAMES);
    throwIfAborted(options.signal);
    return (await this.#owners.dataOf(partition, options)) as Data | undefined;
  }

  /**
   * Takes part until the signal aborts. Resolves when all work has ended and all partitions are
   * given back. A member takes part only once.
   *
   * An error is thrown only after all work has ended.
   *
   * @throws the error of `work`, with `stopOnError`.
   * @throws ZooKeeperError SESSION_EXPIRED if the session has ended.
   * @throws RecipeError LOST if somebody has removed this member, or if another member has joined
   * under its id.
   * @throws RecipeError CONFLICT if this was called before.
   */
  async run(options: CallOptions = {}): Promise<void> {
    refuseUnknown('Partitioner.run', options, CALL_OPTION_NAMES);
    if (this.#hasRun) throw new RecipeError('CONFLICT', `this member has taken part in ${this.path} already: make another Partitioner`);
    throwIfAborted(options.signal);
    this.#hasRun = true;
    try {
      await this.#participation.run(options.signal);
    } finally {
      this.#changes.end();
    }
  }
}

/**
 * Returns a private copy of the option `data`.
 *
 * @throws TypeError if it has no form in JSON, or is too large.
 */
export function publishedData(data: unknown): unknown {
  if (data === undefined) return undefined;
  const text = jsonOf('data', data);
  const bytes = encodeUtf8(text).length;
  checkOption(bytes <= DATA_BYTES_MAX, 'the size of data as JSON', `at most ${DATA_BYTES_MAX} bytes`, bytes);
  return JSON.parse(text);
}

/** Logs a line. A client without a logger must not keep failing work a secret. */
function log({ logger }: Client, level: 'info' | 'warn' | 'error', fields: object, message: string): void {
  if (logger !== undefined) logTo(logger, level, fields, message);
  else if (level === 'info') return;
  else if (!('err' in fields)) platformWarning(message);
  else platformWarning(`${message}: ${fields.err instanceof Error ? (fields.err.stack ?? fields.err.message) : describeValue(fields.err)}`);
}
