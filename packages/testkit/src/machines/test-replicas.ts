/** The replicas of a machine in one process, for a user's tests. A checker watches them. */

import { type Machine, MachineMember, type MachineOptions, type MachineReplicaOptions, type Pending } from '@quorate/machine';
import { MACHINE_OPTIONS } from '@quorate/machine/internal';
import { type Clock, type Random, realClock, realRandom, SeededRandom } from '@quorate/ports/internal';
import { checkNames, checkOption, checkWhole } from '@quorate/protocol/internal';
import { MemoryNetwork, MemoryStorage, type Sid } from '@quorate/zab';
import { Verdict } from '../check/verdict.js';
import { EagerClock } from '../scenario/eager-clock.js';
import { CommandTally } from './command-tally.js';
import { type AnyReplica, MachineChecker } from './machine-checker.js';
import { TallyReport } from './tally-report.js';

const REPLICAS_MAX = 9;
const START_MS_MAX = 30_000;
/** A short tick keeps elections short in real time. */
const TICK_TIME_MS = 50;
/** A short log makes restarted replicas restore snapshots. */
const SHORT_LOG = { snapshotEvery: 20, zab: { limits: { committedLogTxns: 10 } } };
const UNREACHED_FAULTS = { crash: 'no replica has crashed', wipe: 'no store was erased', partition: 'the network was never split' };

export interface TestReplicasOptions<State = unknown> extends MachineOptions, Pick<MachineReplicaOptions, 'logger'> {
  /** The number of replicas, 1 to 9; 3 if absent. */
  readonly replicas?: number | undefined;
  /** A rule for the state and what waits, after each command. False or a throw breaks it. */
  readonly invariant?: ((state: Readonly<State>, pending: Readonly<Pending>) => unknown) | undefined;
}

/** The running replicas of a machine. Their sids begin at 1. */
export interface TestReplicas<State = unknown, C = unknown> extends AsyncDisposable {
  /** The clock of the replicas. Code under test can set its timers on it too. */
  readonly clock: Clock;
  /** The replica that leads; undefined during an election. */
  readonly leader: Sid | undefined;
  /**
   * The commands, versions, timers, monitors, effects and faults that the test has not reached. It
   * knows no branches of a command, so it cannot name a timer that was never set.
   */
  readonly unreached: readonly string[];
  /** Returns a replica that is up. A restart makes a new object. */
  replica(sid: Sid): MachineMember<State, C>;
  /**
   * Stops a replica at once, by default the leader, and returns its sid. Its store stays, and its
   * waiting calls fail with CLOSED.
   */
  crash(sid?: Sid): Sid;
  /** Starts a crashed replica with its store, and returns it. */
  restart(sid: Sid): MachineMember<State, C>;
  /** Starts a crashed replica with another version of the machine, as in a rolling upgrade. */
  restart<NewState, NewC>(sid: Sid, machine: Machine<NewState, NewC>): MachineMember<NewState, NewC>;
  /** Erases the store of a crashed replica. */
  wipe(sid: Sid): void;
  /** Splits the network. A replica reaches only its own group; an unlisted one is isolated. */
  partition(...groups: readonly (readonly Sid[])[]): void;
  heal(): void;
  /**
   * Stops all replicas.
   *
   * @throws Error if any check has failed since the start.
   */
  close(): Promise<void>;
}

export interface VirtualReplicas<State = unknown, C = unknown> extends TestReplicas<State, C> {
  /** Moves time forward. */
  advance(ms: number): Promise<void>;
  /**
   * Moves time forward until the promise settles, and returns its result.
   *
   * @throws the promise's reason; Error if it is still pending after one virtual hour.
   */
  settle<T>(promise: PromiseLike<T>): Promise<T>;
}

/**
 * Starts the replicas of a machine in memory and in real time, and resolves when all are ready.
 *
 * As under `underFaults`, each command is first tried twice on copies of the state, with very
 * different values of `Date` and `Math.random`. Those tries set no timer and emit nothing. The
 * copies come from a snapshot, and each try must do the same as the real run, also in its calls on
 * the context. A command may read the clock for a log line, but not for its result or the state.
 *
 * States are compared by their enumerable fields, in any order. So if your codec omits a cache,
 * make that a `#private` field. `ReadOnly` also applies to the `invariant`, and is the only check
 * of `follow` and stale reads.
 *
 * A call must take effect between its beginning and its end, and a refused one not at all. A
 * monitor may fire only once its replica is gone. Each effect must have an `id` of its own, and two
 * running replicas may handle it together only if the signal of one has aborted.
 *
 * Only `underFaults` and `replay` check what must have happened at the end of a run: every replica
 * has caught up, and a handler has returned for each effect. They run no query of yours. All their
 * runs share the variables of your module, and if that changes a second run, its failure is not
 * shrunk.
 *
 * @throws TypeError if the machine or an option is invalid.
 *
 * @example
 * await using group = await testReplicas(counter);
 * await group.replica(1).submit('add', 5);
 * group.crash(1);
 * console.log(await group.replica(2).read((state) => state.count)); // 5
 */
export async function testReplicas<State, C>(
  machine: Machine<State, C>,
  options: TestReplicasOptions<NoInfer<State>> = {},
): Promise<TestReplicas<State, C>> {
  const group = new ReplicaGroup(machine, options, { clock: realClock, random: realRandom });
  await group.start();
  return group;
}

/**
 * Starts the replicas of a machine in memory and in virtual time. Calls that need no time can
 * simply be awaited. Elections, timeouts, timers and the `now` of commands move only during
 * `advance` and `settle`.
 *
 * @example
 * await using group = await virtualReplicas(boxOffice);
 * await group.replica(1).submit('hold', { host: 'A1', buyer: 'ann', seconds: 600 });
 * await group.advance(601_000); // The timer of the hold fires.
 */
export async function virtualReplicas<State, C>(
  machine: Machine<State, C>,
  options: TestReplicasOptions<NoInfer<State>> = {},
): Promise<VirtualReplicas<State, C>> {
  const clock = new EagerClock();
  const group = new ReplicaGroup(machine, options, { clock, random: new SeededRandom(1) });
  await clock.settle(group.start());
  return Object.assign(group, {
    advance: (ms: number) => clock.advance(ms),
    settle: <T>(promise: PromiseLike<T>) => clock.settle(promise),
  });
}

interface Host {
  readonly sid: Sid;
  machine: Machine;
  storage: MemoryStorage;
  member: MachineMember | undefined;
}

class ReplicaGroup<State, C> implements TestReplicas<State, C> {
  readonly clock: Clock;
  readonly #random: Random;
  readonly #options: MachineReplicaOptions;
  readonly #network: MemoryNetwork;
  readonly #hosts: readonly Host[];
  readonly #verdict = new Verdict();
  readonly #checker: MachineChecker;
  readonly #machine: Machine;
  readonly #tally = new CommandTally();
  /** The kinds of faults that the test has caused. */
  readonly #faults = new Set<string>();
  #closing: Promise<void> | undefined;

  constructor(machine: Machine<State, C>, options: TestReplicasOptions<State>, ports: { readonly clock: Clock; readonly random: Random }) {
    const { replicas = 3, invariant, logger, ...limits } = options;
    const { clock, random } = ports;
    checkWhole('replicas', replicas, 1, REPLICAS_MAX);
    const timeScale = { factor: 1, originMs: clock.wallNow() };
    this.#machine = machine;
    this.#checker = new MachineChecker({ verdict: this.#verdict, tally: this.#tally, machine, invariant, timeScale });
    checkNames('the replicas', options, ['replicas', 'invariant', 'logger', ...MACHINE_OPTIONS]);
    this.#checker.onOptions(limits);
    this.clock = clock;
    this.#random = random;
    this.#options = { ...limits, logger };
    this.#network = new MemoryNetwork({ clock });
    this.#hosts = Array.from({ length: replicas }, (_, at) => ({
      sid: at + 1,
      machine,
      storage: new MemoryStorage({ clock }),
      member: undefined,
    }));
  }

  async start(): Promise<void> {
    try {
      const members = this.#hosts.map(({ sid }) => this.restart(sid));
      await Promise.all(members.map((member) => member.ready({ timeoutMs: START_MS_MAX })));
    } catch (error) {
      for (const { member } of this.#hosts) member?.stop();
      throw error;
    }
  }

  get leader(): Sid | undefined {
    const leaders = this.#hosts.map(({ member }) => member?.status.leader);
    return leaders.find(
      (sid) => sid !== undefined && leaders[sid - 1] === sid && leaders.filter((other) => other === sid).length * 2 > leaders.length,
    );
  }

  get unreached(): readonly string[] {
    const faults = Object.entries(UNREACHED_FAULTS).flatMap(([fault, text]) => (this.#faults.has(fault) ? [] : [text]));
    return [...this.#report.unreached, ...faults];
  }

  replica(sid: Sid): MachineMember<State, C> {
    const { member } = this.#host(sid);
    if (member === undefined) throw new TypeError(`replica ${sid} is down: restart it first`);
    return member as MachineMember<State, C>;
  }

  crash(sid = this.leader): Sid {
    if (sid === undefined) throw new TypeError('no replica leads: name one, or await ready() of a replica first');
    this.replica(sid).stop();
    this.#faults.add('crash');
    this.#host(sid).member = undefined;
    return sid;
  }

  restart<NewState = State, NewC = C>(sid: Sid, machine?: Machine<NewState, NewC>): MachineMember<NewState, NewC> {
    const host = this.#crashedHost(sid);
    const name = String(sid);
    const settings = { ...this.#options, ...SHORT_LOG, sid, voters: this.#hosts.map((each) => each.sid), tickTimeMs: TICK_TIME_MS };
    const ports = { clock: this.clock, random: this.#random, storage: host.storage, transport: this.#network.transport(sid) };
    const member = new MachineMember(this.#checker.wrap(machine ?? host.machine, name), { ...settings, ...ports });
    let hasEnded = false;
    void member.ended.then(() => (hasEnded = true));
    this.#checker.watch(member as AnyReplica, {
      name,
      version: (machine ?? host.machine).version,
      isRunning: () => !hasEnded,
      hasEnded: () => hasEnded,
      // A busy process may hold up any replica in real time.
      maySeemGone: () => this.clock === realClock || this.#faults.size > 0 || !member.status.connected,
    });
    // A test may start a wrong definition on purpose, and finds the refusal in `ended`.
    void member.ended.then((error) => error === undefined || error.code.startsWith('WRONG_') || this.#checker.onStopped(name, error));
    host.machine = machine ?? host.machine;
    host.member = member;
    this.#tally.expect(host.machine);
    return member as MachineMember<NewState, NewC>;
  }

  wipe(sid: Sid): void {
    this.#crashedHost(sid).storage = new MemoryStorage({ clock: this.clock });
    this.#faults.add('wipe');
  }

  partition(...groups: readonly (readonly Sid[])[]): void {
    for (const group of groups) {
      checkOption(Array.isArray(group), 'each group of a partition', 'an array of sids', group);
      for (const sid of group) this.#host(sid);
    }
    this.#network.partition(groups);
    this.#faults.add('partition');
  }

  heal(ignored?: unknown): void {
    if (ignored !== undefined)
      throw new TypeError('heal() takes no argument, and heals everything: then call partition again for what is to stay cut');
    this.#network.heal();
  }

  close(): Promise<void> {
    if (this.#closing !== undefined) return this.#closing.catch(() => {});
    this.#closing = this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #report(): TallyReport {
    return new TallyReport(this.#tally, { machine: this.#machine });
  }

  async #close(): Promise<void> {
    const members = this.#hosts.flatMap(({ member }) => member ?? []);
    await this.#checker.compare(members as AnyReplica[]);
    const version = Math.max(...members.map(({ status }) => status.version));
    for (const { machine, member } of this.#hosts)
      if (member?.status.connected === true && machine.version === version) this.#checker.actions.checkStranded(machine);
    for (const member of members) member.stop();
    await Promise.all(members.map(({ ended }) => ended));
    const { violation } = this.#verdict;
    if (violation !== undefined) throw new Error(`"${violation.property}" was violated: ${violation.message}`);
    this.#report.judgeBugs();
  }

  #host(sid: Sid): Host {
    if (this.#closing !== undefined) throw new TypeError('the replicas are closed');
    checkWhole('sid', sid, 1, this.#hosts.length);
    return this.#hosts[sid - 1] as Host;
  }

  #crashedHost(sid: Sid): Host {
    const host = this.#host(sid);
    if (host.member !== undefined) throw new TypeError(`replica ${sid} is up: crash it first`);
    return host;
  }
}
