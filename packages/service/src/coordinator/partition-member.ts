/** This instance in a group of partitions: a `Partitioner`'s part, on one session after another. */
import { type Client, endsWithin, isFinal, onEnd, unlessAborted, untilAborted, withSignals } from '@quorate/client/internal';
import { callbackArgument, checkMs, checkWhole } from '@quorate/protocol/internal';
import {
  deriveSignal,
  type OwnedPartition,
  Participation,
  PartitionList,
  PartitionOwners,
  persevere,
  publishedData,
  REBALANCE_DELAY_MS,
  RecipeError,
} from '@quorate/recipes/internal';
import { type AbortOptions, signalOf } from './arguments.js';
import type { Context, PartitionFigures } from './context.js';
import { namedPath, quoted } from './names.js';
import type { Task } from './tasks.js';

/** The greatest number that stands for a list. Its names just fit into the member's znode. */
const COUNT_MAX = 100_000;

/** The pause before this instance joins again after an error. */
const REJOIN_MS = 1_000;

/** The number of partitions that `health` names for each trouble. */
const NAMED_MAX = 10;

/** The argument of the task of a partition. */
export interface PartitionRun {
  readonly partition: string;
  /**
   * A signal that aborts when the partition is to be handed over. The task then has
   * `closeTimeoutMs` to save its progress and return. It aborts with `signal` at the latest.
   */
  readonly stopping: AbortSignal;
  /** A signal that aborts before another instance can own the partition. */
  readonly signal: AbortSignal;
  /** A number greater than that of every earlier run for this partition. */
  readonly fencingToken: number;
}

export interface PartitionsOptions<Data> {
  /** The JSON that `ownerOf` returns for this instance. The default is its host and pid. */
  readonly data?: Data | undefined;
  /**
   * The time for which the partitions of an instance that has left wait for a successor, and for
   * which a new instance waits for one to leave. The default is 3,000.
   *
   * If the old instance stops first, the new one takes the least free id of `#0`, `#1` and so on.
   * Scaling down or a slow deployment can leave gaps in those ids, and then more partitions move.
   */
  readonly rebalanceDelayMs?: number | undefined;
}

export interface Partitions<Data> {
  /**
   * Returns the partition of a key. It is the same in every process and release.
   *
   * The order of the list does not matter. The time of a call grows with the number of partitions.
   * When the last earlier instance with another list has gone, this one restarts its tasks, and
   * logs that. If it has not called this method by then, it does so at the first call. It starts no
   * task until the `signal` of each former run has aborted.
   *
   * @throws RecipeError CONFLICT while an instance that has begun earlier has a list that gives
   * this key another partition, and then until the tasks of this instance have been restarted.
   */
  partitionOf(key: string): string;
  /**
   * Returns the `data` of the instance that owns a partition; undefined if none does at the moment.
   * The answer may be out of date, so the owner must check.
   *
   * It asks the servers only after the owner or the connection has changed.
   */
  ownerOf(partition: string, options?: AbortOptions): Promise<Data | undefined>;
  /**
   * Hands over all partitions of this instance, and resolves when their tasks have ended. If one of
   * them calls it, it resolves at once.
   */
  stop(): Promise<void>;
}

interface MemberOptions {
  readonly name: string;
  readonly partitions: number | readonly string[];
  readonly task: (run: PartitionRun) => unknown;
  readonly options: PartitionsOptions<unknown>;
  /** The signal of a coordinator that closes. */
  readonly closing: AbortSignal;
}

export class PartitionMember implements Partitions<unknown> {
  readonly name: string;
  /** Resolves when this instance has left the group. */
  readonly ended: Promise<void>;
  readonly #context: Context;
  readonly #list: PartitionList;
  readonly #task: (run: PartitionRun) => unknown;
  readonly #stopping = new AbortController();
  readonly #tasks = new Set<Task | undefined>();
  #participation: Participation | undefined;
  #owners: PartitionOwners | undefined;
  #usesKeys = false;

  /** @throws TypeError if an argument is wrong. */
  constructor(context: Context, { name, partitions, task, options, closing }: MemberOptions) {
    const { rebalanceDelayMs = REBALANCE_DELAY_MS } = options;
    checkMs('rebalanceDelayMs', rebalanceDelayMs);
    const data = publishedData(options.data === undefined ? context.instance : options.data);
    this.name = name;
    this.#context = context;
    this.#task = task;
    this.#list = new PartitionList(namedPath(context.root, 'partitions', name), namesOf(partitions));
    const { sessions, logger, acl, closeTimeoutMs, telemetry } = context;
    const takePart = async (signal: AbortSignal): Promise<void> => {
      const client = await sessions.connected(signal);
      this.#participation = new Participation({
        client,
        list: this.#list,
        acl,
        id: undefined,
        data,
        rebalanceDelayMs,
        usesKeys: this.#usesKeys,
        stopOnError: false,
        work: (owned) => this.#work(client, owned),
        // `close` has a time limit of its own, and then aborts all tasks.
        drainMs: () => (closing.aborted ? Infinity : closeTimeoutMs),
        log: (level, fields, message) => logger[level](fields, message),
      });
      await this.#participation.run(signal).catch((error) => {
        if (!isFinal(client.state)) throw error;
      });
    };
    const onError = (err: unknown): void =>
      logger.error({ err, partitions: name }, `this instance has dropped out of the partitions ${quoted(name)}, and will join again`);
    const ends = [this.#stopping.signal, closing, sessions.ended];
    this.ended = telemetry.detached(() =>
      withSignals(ends, (signal) => sessions.repeat({ signal, pauseMs: REJOIN_MS, onError }, () => takePart(signal))),
    );
  }

  get claims(): Participation['claims'] {
    return this.#participation?.claims ?? [];
  }

  /** The trouble that `health` shows. */
  get warning(): string | undefined {
    const { claims } = this;
    const task = `the task of the partitions ${quoted(this.name)}`;
    const failing = listed(claims.filter(({ isFailing }) => isFailing));
    const overdue = listed(claims.filter(({ isOverdue }) => isOverdue));
    const warnings = [
      this.#participation?.joinWarning,
      failing && `${task} has failed for ${failing}: see its errors in the log`,
      overdue && `${task} still runs after its signal has aborted, and holds up ${overdue}: pass the signal to what it awaits`,
    ].filter(Boolean);
    return warnings.length === 0 ? undefined : warnings.join('. ');
  }

  partitionOf(key: string): string {
    this.#usesKeys = true;
    return (this.#participation ?? this.#list).partitionOf(key);
  }

  async ownerOf(partition: string, options?: AbortOptions): Promise<unknown> {
    const { sessions } = this.#context;
    const callers = signalOf('ownerOf', options);
    const read = (client: Client, signal: AbortSignal): Promise<unknown> => {
      if (this.#owners?.client !== client) this.#owners = new PartitionOwners(client, this.#list);
      return this.#owners.dataOf(partition, { signal });
    };
    return sessions.paced(sessions.admitted(() => sessions.run(read, callers)));
  }

  stop(): Promise<void> {
    const ended = this.withdraw();
    return this.#tasks.has(this.#context.scopes.current) ? Promise.resolve() : ended;
  }

  withdraw(): Promise<void> {
    this.#stopping.abort(new RecipeError('DISPOSED', `this instance has left the partitions ${quoted(this.name)}`));
    return this.ended;
  }

  /** Runs the task as one of the coordinator's, which `close` and an exit wait for and abort. */
  async #work(client: Client, owned: OwnedPartition): Promise<void> {
    const { tasks, tokens, scopes } = this.#context;
    await persevere(client, () => tokens.catchUp(client), { signal: owned.stopping });
    if (owned.stopping.aborted) return;
    if (!tokens.knows(owned.fencingToken)) throw new RecipeError('LOST', 'it has waited for so long that its fencing token is forgotten');
    const fencingToken = tokens.of(client, owned.fencingToken);
    const task = tasks.begin({ leaseSignal: owned.signal });
    const { signal } = task;
    const { signal: stopping, unfollow } = deriveSignal(signal, owned.stopping);
    const run: PartitionRun = callbackArgument({ partition: owned.partition, stopping, signal, fencingToken });
    this.#tasks.add(task);
    try {
      const done = scopes.run(task, () => this.#task(run));
      await this.#untilEnded(client, owned.partition, done);
      await untilAborted(stopping);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.#tasks.delete(task);
      task.end();
      unfollow();
    }
  }

  /**
   * Waits for a task. Once its session has ended, it holds nothing, and the wait would only keep
   * this instance from joining again. So the wait is limited from then on.
   */
  async #untilEnded(client: Client, partition: string, done: Promise<unknown>): Promise<void> {
    const { sessions, logger, closeTimeoutMs } = this.#context;
    const session = new AbortController();
    const ignoreEnd = onEnd(client, () => session.abort());
    try {
      await unlessAborted(done, { signal: session.signal });
    } catch (error) {
      if (!session.signal.aborted) throw error;
      if (sessions.ended.aborted || (await endsWithin(sessions.clock, closeTimeoutMs, done))) return;
      const fact = `the task for ${quoted(partition)} of the partitions ${quoted(this.name)} has outlasted its session, and is left behind`;
      logger.warn({ partitions: this.name, partition }, `${fact}: pass the signal to what it awaits`);
    } finally {
      ignoreEnd();
    }
  }
}

/** Returns the figures of the members that one coordinator has under one name. */
export function figuresOf(members: readonly PartitionMember[]): PartitionFigures {
  const claims = members.flatMap((member) => member.claims);
  return {
    assigned: claims.length,
    owned: claims.filter(({ owned }) => owned?.signal.aborted === false).length,
    failing: claims.filter(({ isFailing }) => isFailing).length,
  };
}

/** Returns the names of some partitions for a warning; an empty text if there are none. */
function listed(claims: Participation['claims']): string {
  const named = claims.slice(0, NAMED_MAX).map(({ partition }) => quoted(partition));
  return named.join(', ') + (claims.length > NAMED_MAX ? ` and ${claims.length - NAMED_MAX} more` : '');
}

function namesOf(partitions: number | readonly string[]): readonly string[] {
  if (Array.isArray(partitions)) return partitions;
  checkWhole('partitions, unless it is a list of names,', partitions, 1, COUNT_MAX);
  return Array.from({ length: partitions as number }, (_, index) => String(index));
}
