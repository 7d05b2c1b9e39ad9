/**
 * One instance of a service, from its start to its end. This folder is a core: it knows only its
 * `Host`, and checks/simulated/join-faults runs it unchanged in virtual time.
 *
 * This file paces the steps, answers calls, and serves the service and its operator.
 */
import { setTick, type Timer } from '@quorate/ports/internal';
import { formatZxid, membersOf, type Zxid } from '@quorate/protocol/internal';
import type { Config, Server } from '@quorate/server';
import type { ByteChannel, SocketHandler } from '@quorate/zab/internal';
import { CALL_TIMEOUT_MS, InstanceCall } from './call.js';
import { Detour } from './detour.js';
import type { Directory } from './directory.js';
import { costOfLoss, nameOf } from './explanations.js';
import { type Greeting, type Phase, parseGreeting, type Settled } from './greeting.js';
import { type Host, type Settings, STEPS_PER_TICK } from './host.js';
import type { Identity } from './identity.js';
import { Membership } from './membership.js';
import { Confirmation } from './readiness.js';
import { planRecovery } from './recovery-plan.js';
import { Waits } from './waits.js';

/**
 * The number of steps between two rounds of probes, per instance of the service. So an
 * instance sends probes at about the same rate, however large the service is.
 */
const STEPS_PER_PROBE = { waiting: 3, idle: 20 };

/** The steps in a tick while the instance rests. They fall together with the server's timers. */
const RESTING_STEPS_PER_TICK = 2;

/**
 * The rounds of probes that a resting instance leaves out in a row, if it knows only members. Each
 * probe is a new connection. The leader sees in Zab if a member fails, and a new process calls.
 */
const SKIPPED_ROUNDS_MAX = 9;

/**
 * The time without a leader after which a stopping instance waits no longer. Only a leader can take
 * its vote, and Docker kills a container 10 s after SIGTERM.
 */
const LEADERLESS_MS_MAX = 3_000;

export interface InstanceHandler {
  /** Called at each step, with the reason why the instance is not ready, if there is one. */
  onStep(reason: string | undefined): void;
  /** Receives a call that does not begin with a greeting. It must close the call. */
  onRequest(text: string, call: InstanceCall): void;
  /** Called once, when the server has stopped: without an error after `close`. */
  onEnd(error: Error | undefined): void;
}

/** The answer to the order to recover. It has exactly one of `refusal`, `redirect` and `heir`. */
export interface RecoveryAnswer {
  readonly refusal?: string;
  /** The address of a survivor that has a more complete history. */
  readonly redirect?: string;
  /** The survivor whose store the new ensemble continues. Released commands read this name. */
  readonly heir?: { readonly address: string; readonly lastZxid: string; readonly lostVoters: readonly string[] };
}

export class Instance {
  readonly #host: Host;
  readonly #settings: Settings;
  readonly #handler: InstanceHandler;
  readonly #membership: Membership;
  readonly #waits: Waits;
  readonly #detour: Detour;
  /** The question behind `isReady`; undefined while the answer is yes. */
  #confirmation: Confirmation | undefined;
  #wasReady = false;
  /** The latest reason why a confirmation is incomplete. */
  #doubt: string | undefined;
  /** The time of the first step since which nobody has served this instance's clients. */
  #leaderlessSinceMs: number | undefined;
  #stepsSinceRefresh = 0;
  #skippedRounds = 0;
  /** True if the last step found nothing to do or to wait for. */
  #isResting = false;
  #timer: Timer | undefined;
  #isEnding = false;

  constructor(identity: Identity, { host, settings, handler }: { host: Host; settings: Settings; handler: InstanceHandler }) {
    this.#host = host;
    this.#settings = settings;
    this.#handler = handler;
    this.#waits = new Waits(host.clock);
    this.#membership = new Membership({
      identity,
      host,
      settings,
      wasReady: () => this.#wasReady,
      onStatus: () => this.#wake(),
      onFailure: (error) => this.#end(error),
    });
    this.#confirmation = new Confirmation(this.directory);
    this.#detour = new Detour({ host, settings, directory: this.directory });
  }

  get id(): string {
    return this.#membership.identity.id;
  }

  get phase(): Phase {
    return this.#membership.phase;
  }

  get directory(): Directory {
    return this.#membership.directory;
  }

  /** The newest committed configuration, from the local server or from another instance. */
  get config(): Config {
    return this.#membership.config;
  }

  /** The latest verdict of the leader; undefined if the server does not serve. */
  get settled(): Settled | undefined {
    return this.#membership.member?.settled;
  }

  get server(): Server | undefined {
    return this.#isEnding ? undefined : this.#membership.member?.server;
  }

  /** The instance that serves the clients of this one, because of a slow disk. */
  get standIn(): Greeting | undefined {
    return this.#isEnding ? undefined : this.#detour.standIn;
  }

  /** True if a write hangs, or the server is sick. */
  get hasSickDisk(): boolean {
    return this.#membership.hasSickDisk;
  }

  /** True from a confirmation until the leader is lost, the disk is sick, or the instance stops. */
  get isReady(): boolean {
    if (this.hasSickDisk) return false;
    return this.#confirmation === undefined && this.#isStaying && this.server !== undefined && this.server.status.state !== 'LOOKING';
  }

  start(): void {
    this.directory.refresh();
    this.#timer = this.#host.clock.setTimer(0, () => this.#step());
  }

  /** Accepts an authenticated connection. */
  accept(socket: ByteChannel): SocketHandler {
    const onMessage = (text: string, call: InstanceCall): void => {
      const greeting = parseGreeting(text);
      if (greeting === undefined) return this.#handler.onRequest(text, call);
      // The reply comes first, because this greeting may make the instance forget its history.
      call.say(this.#membership.greeting());
      this.#wake();
      const isKnown = greeting.name === this.#settings.name && this.directory.note(greeting);
      if (!isKnown || greeting.opensChannel !== true || this.#membership.member?.channels.accept(call, greeting) !== true) call.close();
    };
    return new InstanceCall({ clock: this.#host.clock, open: () => socket, onMessage, onFailure() {} });
  }

  /**
   * Waits until the instance serves, has a vote if one is due, and has heard from every voter.
   *
   * @param done receives false if the instance stops first.
   * @returns a function that cancels the wait.
   */
  awaitReady(done: (isReady: boolean) => void): () => void {
    const confirmation = new Confirmation(this.directory);
    this.#wake();
    return this.#waits.until(
      () => !this.#isStaying || (this.#confirms(confirmation) && this.isReady),
      () => done(this.#isStaying),
    );
  }

  /** Gives up leadership and vote. Calls `done` once the leader agrees, or waiting is futile. */
  retire(done: () => void): void {
    if (this.phase === 'RUNNING') this.#announce('LEAVING');
    const untilMs = this.#host.clock.now() + this.#settings.leaveTimeoutMs;
    this.#waits.until(() => this.server === undefined || this.#isReleased || this.#isStranded, done, untilMs);
  }

  /** Retires and ends. `endSessions` runs while the server still serves. */
  close(endSessions: (done: () => void) => void): void {
    const { leaveTimeoutMs } = this.#settings;
    const untilMs = this.#host.clock.now() + leaveTimeoutMs;
    const stop = (isInTime: boolean): void => {
      const why = isInTime ? 'without a leader' : `after ${leaveTimeoutMs} ms`;
      if (!this.#mayStop) this.#host.log.warn({ sid: this.server?.sid }, `stopping ${why}, although others may need this instance`);
      this.#end(undefined);
    };
    if (this.phase === 'RUNNING') this.#announce('LEAVING');
    endSessions(() => this.#announce('CLOSING'));
    this.#waits.until(() => this.#isStranded || (this.phase === 'CLOSING' && this.#mayStop), stop, untilMs);
  }

  /** Continues without a lost majority. The survivors first get time to notice, reply and elect. */
  recover(done: (answer: RecoveryAnswer) => void): void {
    const { tickTimeMs, syncLimit, listen } = this.#settings;
    const membership = this.#membership;
    const dueMs = this.#host.clock.now() + Math.max(CALL_TIMEOUT_MS, 2 * syncLimit * tickTimeMs);
    const isDue = (): boolean => this.#host.clock.now() >= dueMs && !membership.isBusy;
    const { id } = membership.greeting();
    this.directory.refresh();
    this.#wake();
    this.#waits.until(isDue, () => {
      if (!this.#isStaying) return done({ refusal: `${listen} is stopping` });
      const self = membership.greeting();
      if (self.id !== id)
        return done({ refusal: `${listen} has just left its ensemble, as after another recovery: see whether it serves` });
      const plan = planRecovery(self, this.directory.sameEnsemble, this.config, this.directory.rival);
      if (plan.type !== 'inherit') return done(plan.type === 'refuse' ? { refusal: plan.reason } : { redirect: plan.address });
      const lostVoters = plan.lostVoters.map((sid) => nameOf(sid, this.config, this.directory));
      const heir = { address: listen, lastZxid: formatZxid(plan.lastZxid as Zxid), lostVoters };
      membership.enrollment.recover(heir.lastZxid, () => done({ heir }));
    });
  }

  #step(): void {
    this.#stepsSinceRefresh += this.#isResting ? STEPS_PER_TICK / RESTING_STEPS_PER_TICK : 1;
    this.#isResting = false;
    try {
      const reason = this.#membership.step();
      if (this.#isEnding) return;
      this.#doubt = undefined;
      this.#detour.step(this.server, this.config);
      const isServed = this.server?.status.serving === true || this.#detour.isServed;
      this.#leaderlessSinceMs = isServed ? undefined : (this.#leaderlessSinceMs ?? this.#host.clock.now());
      this.#keepReady();
      this.#waits.check();
      this.#isResting = reason === undefined && this.#mayRest;
      this.#scheduleStep();
      this.#probe();
      this.#handler.onStep(reason ?? this.#doubt);
    } catch (error) {
      this.#end(error as Error);
    }
  }

  #scheduleStep(): void {
    this.#timer?.cancel();
    if (this.#isEnding) return;
    const { clock } = this.#host;
    const { tickTimeMs } = this.#settings;
    const step = (): void => this.#step();
    this.#timer = this.#isResting
      ? setTick(clock, tickTimeMs / RESTING_STEPS_PER_TICK, step)
      : clock.setTimer(tickTimeMs / STEPS_PER_TICK, step);
  }

  /** Returns to the normal pace, because something has happened. */
  #wake(): void {
    if (!this.#isResting) return;
    this.#isResting = false;
    this.#scheduleStep();
  }

  /** True if the instance is ready and nobody waits. A leader must also have all its members. */
  get #mayRest(): boolean {
    const { member, isCurrent, isBusy, config } = this.#membership;
    if (!this.isReady || !this.#waits.isEmpty || !isCurrent || isBusy) return false;
    return this.server?.status.state !== 'LEADING' || member?.verdict?.staying.length === membersOf(config).length;
  }

  get #isStaying(): boolean {
    return this.phase === 'RUNNING' && !this.#isEnding;
  }

  #keepReady(): void {
    if (!this.#isStaying) return;
    if (!this.isReady) this.#confirmation ??= new Confirmation(this.directory);
    if (this.#confirmation === undefined || !this.#confirms(this.#confirmation)) return;
    this.#confirmation = undefined;
    const settled = this.#membership.member?.settled;
    const cost = this.#wasReady || settled === undefined ? undefined : costOfLoss(this.config, settled);
    if (cost !== undefined) this.#host.log.warn({ sid: this.server?.sid }, cost);
    this.#wasReady = true;
  }

  #confirms(confirmation: Confirmation): boolean {
    const { member, isCurrent, config } = this.#membership;
    if (member?.server === undefined || !isCurrent || this.hasSickDisk) {
      confirmation.restart();
      return false;
    }
    const { server, leader, settled } = member;
    const doubt = confirmation.step({ id: this.id, server, config, leader, settled, autopilot: this.#settings.autopilot });
    this.#doubt ??= doubt;
    return doubt === undefined;
  }

  /** Probes the leader while its decision is awaited, and all instances if that is due. */
  #probe(): void {
    const { directory } = this;
    const isIdle = this.#waits.isEmpty && this.#confirmation === undefined;
    if (!isIdle) {
      directory.explore();
      const leader =
        this.server === undefined ? directory.sameEnsemble.find(({ process, settled }) => process.server?.leads ?? settled) : undefined;
      const awaited = this.#isStaying ? leader : this.#membership.member?.leader;
      if (awaited !== undefined) directory.probeInstance(awaited.id);
    }
    if (this.#stepsSinceRefresh <= (directory.present.length + 1) * STEPS_PER_PROBE[isIdle ? 'idle' : 'waiting']) return;
    this.#stepsSinceRefresh = 0;
    const skips = this.#isResting && this.#skippedRounds < SKIPPED_ROUNDS_MAX && directory.hasOnlyMembers;
    this.#skippedRounds = skips ? this.#skippedRounds + 1 : 0;
    if (skips) directory.resolve();
    else directory.refresh();
  }

  #announce(phase: Phase): void {
    this.#membership.phase = phase;
    this.#wake();
    if (!this.#isEnding) this.directory.announce();
  }

  /** True if the leader can do without this instance, and plans no further change. */
  get #isReleased(): boolean {
    // A sick server gets no verdict, but its stand-in shows that the others do without it.
    if (this.hasSickDisk && this.#detour.isServed) return true;
    return this.#membership.member?.settled?.leaving.includes(this.id) === true;
  }

  get #isStranded(): boolean {
    return this.#leaderlessSinceMs !== undefined && this.#host.clock.now() - this.#leaderlessSinceMs >= LEADERLESS_MS_MAX;
  }

  get #mayStop(): boolean {
    const { server, directory } = this;
    const phases = directory.sameEnsemble.map(({ phase }) => phase);
    if (server === undefined || (!directory.expectsOthers && phases.every((phase) => phase === 'CLOSING'))) return true;
    // If all instances stop, the voters stay until the others have finished their work.
    return this.#isReleased && !(this.config.voters.includes(server.sid) && phases.includes('LEAVING'));
  }

  #end(error: Error | undefined): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    this.#timer?.cancel();
    const finish = (): void => {
      if (this.#membership.isBusy) return void this.#host.clock.setTimer(1, finish);
      this.#membership.close(() => {
        this.#handler.onEnd(error);
        this.#waits.end();
      });
    };
    this.#host.clock.defer(finish);
  }
}
