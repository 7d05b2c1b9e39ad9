/**
 * This instance as a member of a machine, during one session and with one replica. What the state
 * gives to a member stays with it for as long as its ephemeral znode exists.
 */
import { type Client, isFinal, onAbort, onEnd, unless } from '@quorate/client/internal';
import type { ArgumentsOf, MachineStatus, ResultOf } from '@quorate/machine';
import { logTo, pace } from '@quorate/ports/internal';
import { persevere, RecipeError, untilLeaseIsGood } from '@quorate/recipes/internal';
import type { Freshness } from '../freshness.js';
import type { OpenReplica, Submitter } from '../reopening-replica.js';
import { startInTurn } from '../turns.js';
import type { LeaveArguments, MemberCommands, MemberTable } from './member-table.js';

type EntryOf<State> = State extends MemberTable<infer Entry> ? Entry : never;

export interface MemberZnode {
  readonly name: string;
  readonly path: string;
  readonly client: Client;
  /** A token greater than all that the coordinator had given out before the znode was created. */
  readonly fencingToken: number;
}

export class Member<State extends MemberTable, C extends MemberCommands> {
  readonly znode: MemberZnode;
  readonly #opened: OpenReplica<State, C>;
  readonly #freshness: Freshness;
  readonly #ending = new AbortController();
  #untilLease: Promise<void> | undefined;

  constructor(znode: MemberZnode, opened: OpenReplica<State, C>, freshness: Freshness) {
    this.znode = znode;
    this.#opened = opened;
    this.#freshness = freshness;
    const { client } = znode;
    const ignoreClient = onEnd(client, () => this.end(client.leaseSignal.reason));
    const ignoreReplica = onAbort(opened.ended, (reason) => this.end(reason));
    for (const stop of [ignoreClient, ignoreReplica]) onAbort(this.ended, stop);
  }

  /** A signal that aborts before anything that this member has is given to another. */
  get ended(): AbortSignal {
    return this.#ending.signal;
  }

  /** Calls a listener with the replica's status: now, and at each event until this member ends. */
  followStatus(listener: (status: Required<MachineStatus>) => void): void {
    const { replica } = this.#opened;
    onAbort(this.ended, replica.onStatus(listener));
    listener(replica.status);
  }

  /** The state as its replica has it now. */
  get state(): State {
    return this.#opened.state;
  }

  /** Submits a command. Resolves with undefined if that fails, which ends this member. */
  send<Name extends keyof C & string>(name: Name, args: ArgumentsOf<C[Name]>): Promise<ResultOf<C[Name]> | undefined> {
    return this.#opened.replica.submit(name, args).catch((error) => void this.end(error));
  }

  /** Shows a listener the entry of this member, which has joined: now, and after each change. */
  follow(listener: (entry: EntryOf<State>, state: State) => void): void {
    const look = (): void => {
      const { state } = this.#opened;
      const entry = state.members.get(this.znode.name) as EntryOf<State> | undefined;
      if (entry !== undefined) listener(entry, state);
      else this.end(new RecipeError('LOST', `the znode ${this.znode.path} was deleted, so others get what this instance had`));
    };
    if (this.ended.aborted) return;
    onAbort(this.ended, this.#opened.onChange(look));
    look();
  }

  /** Starts granted work: after the values have caught up, in its turn, and with a good lease. */
  startSoon(start: () => void): void {
    this.#freshness.whenFresh(() => startInTurn(this.znode.client.clock, () => this.withLease(start)));
  }

  /** Calls a task once the lease of the session is good, unless this member ends first. */
  withLease(task: () => void): void {
    const { client } = this.znode;
    if (this.ended.aborted) return;
    if (this.#untilLease === undefined && !client.leaseSignal.aborted) return task();
    this.#untilLease ??= untilLeaseIsGood(client, { signal: this.ended })
      .catch((error) => this.end(error))
      .finally(() => (this.#untilLease = undefined));
    void this.#untilLease.then(() => pace(client.clock, () => this.withLease(task)));
  }

  /** Gives back what this member has, and ends it when the log has that. Never rejects. */
  async leave(reason: RecipeError): Promise<ResultOf<C['leave']> | undefined> {
    const args: LeaveArguments = { member: this.znode.name, isOrderly: true };
    if (this.ended.aborted) return undefined;
    const left = await submitLeave<C>(this.#opened.replica, args).catch((error) => void this.end(error));
    this.end(reason);
    return left;
  }

  /** Gives up the znode. Whoever sees that lets the member leave, unless it has left. */
  end(reason: unknown): void {
    const { client, path } = this.znode;
    if (this.ended.aborted) return;
    this.#ending.abort(reason);
    if (isFinal(client.state)) return;
    persevere(client, () => unless('NO_NODE', client.delete(path))).catch((err) => {
      if (client.state === 'CONNECTED' && err?.code !== 'SESSION_EXPIRED')
        logTo(client.logger, 'warn', { err, path }, `${path} could not be removed, so what it holds is blocked until the session ends`);
    });
  }
}

export function submitLeave<C extends MemberCommands>(machine: Submitter<C>, args: LeaveArguments): Promise<ResultOf<C['leave']>>;
export function submitLeave(machine: Submitter<MemberCommands>, args: LeaveArguments): Promise<unknown> {
  return machine.submit('leave', args);
}
