import { knownOf, refuseUnknown } from '@quorate/protocol/internal';
import type { Replica, Sid } from '@quorate/zab';
import { WAIT_OPTION_NAMES } from '../call-options.js';
import { checkMachine, type Machine } from '../core/definition.js';
import { MachineError } from '../core/machine-error.js';
import { type PendingCall, rejectCall, resolveCall } from '../core/replica/call.js';
import { MachineReplica } from '../machine-replica.js';
import { type MachineStatus, REPLICA_OPTION_NAMES, type WaitOptions } from '../replica-options.js';
import { checkedChange, type MemberChange } from './member-changes.js';
import { checkMemberOptions, type MachineMemberOptions, MEMBER_OPTION_NAMES } from './member-options.js';
import { ZabLog } from './zab-log.js';

export interface MemberStatus extends MachineStatus {
  readonly sid: Sid;
  /** The leader, while this replica is connected. */
  readonly leader: Sid | undefined;
  /** The voters, as far as this replica knows. */
  readonly voters: readonly Sid[];
  /** True for a voter, unless its store is new or damaged and no leader has restored it yet. */
  readonly votes: boolean;
  /** The reason why this replica is not connected, or its hung write; else undefined. */
  readonly waitingFor: string | undefined;
}

/**
 * A replica that is itself a member of a Zab ensemble, on any `Transport`, `Storage` and `Clock`.
 * It starts when it is constructed. With a virtual clock and a seeded `random` it is deterministic.
 * It reports the error that stops it only in `ended`.
 *
 * @example
 * const voters = [1, 2, 3];
 * const member = new MachineMember(counter, { sid: 1, voters, clock, transport, storage });
 * await member.submit('add', 5);
 */
export class MachineMember<State = unknown, C = unknown> extends MachineReplica<State, C> {
  readonly #log: ZabLog;

  /**
   * @throws TypeError if the machine or an option is invalid.
   * @throws MachineError BAD_VALUE if the initial state would not survive a snapshot.
   */
  constructor(machine: Machine<State, C>, options: MachineMemberOptions) {
    checkMachine(machine);
    checkMemberOptions(options);
    refuseUnknown('MachineMember', options, MEMBER_OPTION_NAMES);
    const log = new ZabLog(machine, options);
    super(machine, log, knownOf(options, REPLICA_OPTION_NAMES));
    this.#log = log;
    log.watch(() => this.lookAtStatus());
  }

  override get status(): Required<MemberStatus> {
    const { zab, obstacle } = this.#log;
    const { connected, ...common } = super.status;
    return {
      sid: zab.sid,
      connected,
      leader: connected ? zab.status.leader : undefined,
      voters: [...zab.config.voters],
      votes: zab.status.votes,
      ...common,
      waitingFor: this.isStopped ? undefined : obstacle,
    };
  }

  /** @internal What this replica knows of slow disks. */
  get disks(): Pick<Replica, 'sid' | 'status' | 'diskTrouble' | 'slowDisks'> {
    return this.#log.zab;
  }

  /**
   * Waits until this replica has read its store. It needs no other replica for that.
   *
   * @throws MachineError if the store cannot be used.
   */
  async started(): Promise<void> {
    await this.#until(() => this.#log.isRecovered, { timeoutMs: Number.POSITIVE_INFINITY });
    await this.drained();
  }

  /**
   * Waits until this replica has applied every command completed so far and, if it is a voter,
   * `status.votes` is true. It is then safe to stop the next replica.
   *
   * @throws MachineError
   */
  override async ready(options: WaitOptions = {}): Promise<void> {
    refuseUnknown('ready', options, WAIT_OPTION_NAMES);
    const { zab } = this.#log;
    const remaining = this.remainderOf(options);
    await this.synced(options);
    await this.#until(() => zab.status.votes || !zab.config.voters.includes(zab.sid), remaining());
  }

  /**
   * Adds and removes voters in one step, and resolves with the new voters. A removed replica may
   * then be stopped. Any replica accepts the call. Repeating it changes nothing. It waits until
   * every added replica follows the leader, and a majority of the new voters is up. Until then, an
   * added replica takes calls, but has no vote.
   *
   * @throws MachineError TIMEOUT, which says what the leader waits for.
   */
  async changeMembers(change: MemberChange, options: WaitOptions = {}): Promise<readonly Sid[]> {
    refuseUnknown('changeMembers', options, WAIT_OPTION_NAMES);
    const checked = checkedChange(change);
    const remaining = this.remainderOf(options);
    await this.synced(options);
    return await this.waitFor<readonly Sid[]>(remaining(), (call) => this.#log.changes.add(checked, call), { changes: true });
  }

  /**
   * Starts to hand the leadership to `to`, or to any voter. `close` also hands over.
   *
   * @returns false if this replica does not lead, or no voter can take over.
   */
  handOver(to?: Sid): boolean {
    return this.#log.zab.handOver(to);
  }

  /** Stops at once, like a crash: a leader does not hand over. Waiting calls fail with CLOSED. */
  stop(): void {
    this.#log.zab.stop();
    this.halt();
  }

  async #until(condition: () => boolean, options: WaitOptions): Promise<void> {
    if (condition()) return;
    const cleanups: (() => void)[] = [];
    const begin = (call: PendingCall): void => {
      cleanups.push(this.#log.watch(() => condition() && resolveCall(call, undefined)));
      if (call.deadlineMs === Number.POSITIVE_INFINITY) return;
      const { clock } = this.#log;
      const reason = (): string => this.#log.obstacle ?? 'the leader has not restored its vote';
      const timer = clock.setTimer(call.deadlineMs - clock.now(), () =>
        rejectCall(call, new MachineError('TIMEOUT', `replica ${this.#log.replica} has waited for timeoutMs: ${reason()}`)),
      );
      cleanups.push(() => timer.cancel());
    };
    try {
      await this.waitFor(options, begin);
    } finally {
      for (const cleanup of cleanups) cleanup();
    }
  }
}
