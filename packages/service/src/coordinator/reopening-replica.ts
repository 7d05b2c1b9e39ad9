/** The replica of a machine of the coordinator's own. If it fails, another takes its place. */
import { pause, unlessAborted, waitFor, withSignals } from '@quorate/client/internal';
import {
  type ArgumentsOf,
  isMachineError,
  type Machine,
  type MachineOptions,
  type MachineReplica,
  type Observation,
  observe,
  openMachine,
  type ResultOf,
} from '@quorate/machine/internal';
import { allowManyListeners, inRootContext } from '@quorate/ports/internal';
import { RecipeError } from '@quorate/recipes/internal';
import type { Context } from './context.js';
import { replicaOptionsOf } from './machines.js';
import { textOf } from './runs/failure.js';

/** The pause before a replica is opened again. It doubles with each failure. */
const PAUSE_MS = 250;
const PAUSE_MS_MAX = 30_000;

/** These machines keep limits of their own, and a command that frees something must never fail. */
const OPTIONS: MachineOptions = {
  callsMax: Infinity,
  callBytesMax: Infinity,
  stateBytesMax: Infinity,
  timeoutMs: Infinity,
  onClockAhead: 'follow',
};

/** Functions that change nothing, and return plain data. The state may be of an earlier version. */
export type Queries<State> = Readonly<Record<string, (state: State, args: never) => unknown>>;

export interface Submitter<C> {
  submit<Name extends keyof C & string>(name: Name, args: ArgumentsOf<C[Name]>): Promise<ResultOf<C[Name]>>;
}

/** A replica that has caught up. */
export interface OpenReplica<State, C> extends Observation<State> {
  readonly replica: MachineReplica<State, C> & Submitter<C>;
  /** A signal that aborts when the replica has stopped. */
  readonly ended: AbortSignal;
}

export interface MachineSpec<State, C, Q = unknown> {
  readonly machine: Machine<State, C>;
  readonly queries?: Q & Queries<State>;
  /** Returns the heap that a state of any version takes, with its timers. */
  readonly footprintOf?: (state: State) => number;
  readonly path: string;
  /** The words for the machine in a message, such as `the queue "mails"`. */
  readonly subject: string;
}

export class ReopeningReplica<State, C, Q = unknown> {
  readonly #context: Context;
  readonly #spec: MachineSpec<State, C, Q>;
  readonly #onOpened: (opened: OpenReplica<State, C>) => void;
  readonly #closing = new AbortController();
  #opening: Promise<OpenReplica<State, C>>;
  /** The outcome of the newest command. Those before it have theirs by then. */
  #newest: Promise<unknown> = Promise.resolve();
  #lastVersion = 0;
  /** Undefined while a replica is being opened. */
  current: OpenReplica<State, C> | undefined;
  /** The reason why the last replica has failed, until another has caught up. */
  problem: string | undefined;

  constructor(context: Context, spec: MachineSpec<State, C, Q>, onOpened: (opened: OpenReplica<State, C>) => void) {
    this.#context = context;
    this.#spec = spec;
    this.#onOpened = onOpened;
    this.#opening = this.#open(0);
  }

  /** The version of the machine that is in force, as far as this instance knows; 0 before `ready`. */
  get version(): number {
    return this.current?.replica.status.version ?? this.#lastVersion;
  }

  /**
   * Checks that a version is in force. Call it after `ready`.
   *
   * @param what the words for the call that needs it, such as `the option replace`.
   * @throws RecipeError CONFLICT
   */
  requireVersion(version: number, what: string): void {
    if (this.version >= version) return;
    const cause =
      this.#context.compatibleWith === undefined
        ? "an instance with Quorate 0.4, or with the option compatibleWith: '0.4', has it open. Upgrade or stop those instances"
        : "this coordinator has the option compatibleWith: '0.4'. Remove that option from all instances";
    throw new RecipeError('CONFLICT', `${what} cannot be used yet with ${this.#spec.subject}, and nothing was done: ${cause}`);
  }

  /** Resolves when calls can be made. */
  async ready(): Promise<void> {
    await this.#opening;
  }

  /** @throws the reason why the next attempt to open a replica has failed. */
  opened(): Promise<OpenReplica<State, C>> {
    return this.#opening;
  }

  /** @throws RecipeError LOST or DISPOSED if the outcome is unknown, or as `opened`. */
  submit<Name extends keyof C & string>(name: Name, args: ArgumentsOf<C[Name]>): Promise<ResultOf<C[Name]>> {
    const send = ({ replica }: OpenReplica<State, C>) => replica.submit(name, args).catch(this.#explain);
    const outcome = this.current === undefined ? this.#opening.then(send) : send(this.current);
    this.#newest = outcome;
    return outcome;
  }

  /** Runs a query that changes nothing, on a state that has every command completed so far. */
  async read<Result>(query: (state: State) => Result): Promise<Result> {
    const opened = await this.#opening;
    await opened.replica.ready().catch(this.#explain);
    return query(opened.state);
  }

  /** Runs a query on a state that has every command completed so far. */
  query<Name extends keyof Q & string>(name: Name, args: ArgumentsOf<Q[Name]>): Promise<ResultOf<Q[Name]>> {
    return this.read((state) => this.#run(state, name, args));
  }

  /** Resolves with the first answer of a query that is not undefined. It begins like `query`. */
  async until<Name extends keyof Q & string>(
    name: Name,
    args: ArgumentsOf<Q[Name]>,
    signal?: AbortSignal,
  ): Promise<Exclude<ResultOf<Q[Name]>, undefined>> {
    for (;;) {
      const opened = await unlessAborted(this.#opening, { signal });
      const watch = (resolve: (answer: never) => void): (() => void) => {
        const look = (): void => {
          const answer = this.#run(opened.state, name, args);
          if (answer !== undefined) resolve(answer as never);
        };
        look();
        return opened.onChange(look);
      };
      try {
        await opened.replica.ready({ signal });
        return await withSignals([signal, opened.ended], (either) => waitFor(either, watch));
      } catch (error) {
        for (const each of [signal, this.#closing.signal, this.#context.sessions.ended]) each?.throwIfAborted();
        if (!isMachineError(error) && !opened.ended.aborted) throw error;
        await opened.replica.ended;
      }
    }
  }

  /** Resolves when the commands so far have their outcomes. Never rejects. */
  async flushed(): Promise<void> {
    await this.#newest.catch(() => {});
  }

  /** Never rejects. */
  async close(reason: unknown): Promise<void> {
    this.#closing.abort(reason);
    await this.#opening.then(({ replica }) => replica.close()).catch(() => {});
  }

  #run<Name extends keyof Q & string>(state: State, name: Name, args: unknown): ResultOf<Q[Name]> {
    return this.#spec.queries?.[name]?.(state, args as never) as ResultOf<Q[Name]>;
  }

  #open(pauseMs: number): Promise<OpenReplica<State, C>> {
    const { sessions, telemetry, compatibleWith } = this.#context;
    const { machine: newest, path } = this.#spec;
    const machine = compatibleWith === undefined ? newest : ((newest.previous ?? newest) as typeof newest);
    const { signal } = this.#closing;
    const options = {
      ...OPTIONS,
      ...replicaOptionsOf(this.#context, this.#spec.footprintOf),
      formatMax: compatibleWith && (2 as const),
      signal,
    };
    const open = async (): Promise<OpenReplica<State, C>> => {
      if (pauseMs > 0) await pause(sessions.clock, pauseMs, { signal });
      return this.#adopt(await openMachine(sessions.current, path, machine, options));
    };
    const opening = new Promise<OpenReplica<State, C>>((resolve) =>
      inRootContext(() => resolve(telemetry.detached(open).catch(this.#explain))),
    );
    // If the first one fails, its callers hear of that, and the owner closes this object.
    opening.catch((error) => pauseMs > 0 && this.#replace(error, Math.min(2 * pauseMs, PAUSE_MS_MAX)));
    return opening;
  }

  #adopt(replica: MachineReplica<State, C>): OpenReplica<State, C> {
    const ending = new AbortController();
    allowManyListeners(ending.signal);
    const opened = Object.assign(observe(replica), { replica: replica as typeof replica & Submitter<C>, ended: ending.signal });
    void replica.ended.then((failure) => {
      this.#lastVersion = replica.status.version;
      this.current = undefined;
      if (failure !== undefined) this.#replace(failure, PAUSE_MS);
      ending.abort(new RecipeError('LOST', `this instance has lost its copy of ${this.#spec.subject}`, { cause: failure }));
    });
    this.current = opened;
    this.problem = undefined;
    this.#onOpened(opened);
    return opened;
  }

  #replace(err: unknown, pauseMs: number): void {
    const { sessions, logger } = this.#context;
    if (this.#closing.signal.aborted || sessions.ended.aborted) return;
    const problem = `${this.#spec.subject} has failed, and is opened again: ${textOf(err)}`;
    if (problem !== this.problem) logger.warn({ path: this.#spec.path }, problem);
    this.problem = problem;
    this.#opening = this.#open(pauseMs);
  }

  readonly #explain = (cause: unknown): never => {
    const { subject } = this.#spec;
    const closing = [this.#closing.signal, this.#context.sessions.ended].find(({ aborted }) => aborted);
    const isInDoubt = isMachineError(cause) && cause.mayHaveBeenApplied;
    const doubt = `${subject} may or may not have been changed`;
    if (closing !== undefined)
      throw isInDoubt ? new RecipeError('DISPOSED', `${doubt}: ${closing.reason.message}`, { cause }) : closing.reason;
    if (!isInDoubt && isMachineError(cause, 'STATE_TOO_LARGE'))
      throw new RecipeError('FULL', `this instance is too small for ${subject}: ${cause.message}`, { cause });
    if (!isInDoubt || cause.code === 'COMMAND_FAILED') throw cause;
    throw new RecipeError('LOST', `${doubt}, because this instance has lost track of it: ${cause.message}`, { cause });
  };
}
