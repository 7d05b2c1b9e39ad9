/** Begins and ends the faults of a schedule at their times, and finds their targets. */
import { assert } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import { injectFault, type LastingFault } from '../faults/inject-fault.js';
import type { Fault, FaultSchedule, ProgramFault, ServerFault, ServerTarget } from '../faults/schedule.js';
import type { ProgramRunner } from '../scenario/program-runner.js';
import type { FaultSource, ScenarioSimulator } from '../scenario/scenario-simulator.js';
import type { DiskBackup } from '../world/server-disk.js';
import { bothWays, oneWay, type Route } from '../world/sim-network.js';
import { describeStall, HANGS } from '../world/stall.js';

export class SchedulePlayer implements FaultSource {
  /** The schedule, in which the index of a program is replaced by its name once that is known. */
  readonly schedule: Fault[];
  readonly #world: ScenarioSimulator;
  /** The functions that end the outages in progress. */
  readonly #outages = new Set<() => void>();
  /** The function that ends the outage of each crashed server. */
  readonly #crashed = new Map<Sid, () => void>();
  /** The backups of all disks, by the fault that will restore them. */
  readonly #backups = new Map<ServerFault, readonly DiskBackup[]>();
  /** True if the fault that was begun last has had its effect. */
  #hasStruck = false;
  #hasEnded = false;

  constructor(schedule: FaultSchedule, world: ScenarioSimulator) {
    this.schedule = [...schedule];
    this.#world = world;
  }

  start(): void {
    const { clock } = this.#world;
    for (const fault of this.schedule) {
      // No server has written anything yet, so this backup is an empty store.
      if (fault.type === 'replaceStore') this.#backUp(fault);
      if (fault.type === 'restoreStore') clock.setTimer(Math.max(0, fault.atMs - fault.backMs), () => this.#backUp(fault));
    }
    for (const [index, fault] of this.schedule.entries()) {
      clock.setTimer(fault.atMs, () => {
        if (this.#hasEnded) return;
        if (!('program' in fault)) return this.#play(fault);
        const runner = this.#findProgram(fault);
        if (runner === undefined) return;
        const named = { ...fault, program: runner.name };
        this.schedule[index] = named;
        if (fault.type !== 'isolateProgram' || !runner.isIsolated) runner.inject(named);
      });
    }
  }

  end(): void {
    this.#hasEnded = true;
    this.#heal();
  }

  #play(fault: ServerFault): void {
    this.#hasStruck = false;
    this.begin(fault);
    if (this.#hasStruck) this.#world.stage.struck.add(fault);
  }

  /** Begins a fault of the ensemble now. The playground calls this for each click. */
  begin(fault: ServerFault): void {
    if (fault.type === 'heal') return this.#heal();
    if (fault.type === 'partition') return this.#partition(fault);
    if (fault.type === 'restoreStore' || fault.type === 'replaceStore') return this.#restoreAll(fault);
    if (fault.type === 'cut') return this.#cutOneWay(fault);
    const server = this.#findServer(fault.server);
    if (server !== undefined) this.#beginAt(server, fault);
  }

  #beginAt(server: Sid, fault: Extract<ServerFault, { server: ServerTarget }>): void {
    const { ensemble } = this.#world;
    const disk = ensemble.disk(server);
    const restart = (): void => this.#restartAfterFullDisk(server);
    switch (fault.type) {
      case 'crash':
        return this.#crash(server, fault.forMs);
      case 'restart':
        this.#hasStruck = true;
        this.#crash(server, undefined);
        return this.#crashed.get(server)?.();
      case 'pause':
        if (!ensemble.isUp(server) || ensemble.isPaused(server)) return;
        // A write that has failed on a full disk may stop the server after the pause: restart it.
        return void this.#beginOutage(`S${server} is paused`, { type: 'pause', server }, fault.forMs, restart);
      case 'slowDisk':
        if (disk.flushes.slowness !== 1) return;
        return void this.#beginOutage(`the disk of S${server} is ${fault.factor} times slower`, { ...fault, server }, fault.forMs);
      case 'stallDisk': {
        const { type, operation = 'flush', delayMs = HANGS, forMs } = fault;
        if (disk.stalls[operation].isOn) return;
        return void this.#beginOutage(describeStall(server, operation, delayMs), { type, server, operation, delayMs }, forMs, restart);
      }
      case 'fullDisk':
        if (disk.isFull) return;
        return void this.#beginOutage(`the disk of S${server} is full`, { type: 'fullDisk', server }, fault.forMs, restart);
      case 'loseDisk':
        return this.#loseDisk(server, fault.forMs);
    }
  }

  #heal(): void {
    for (const end of this.#outages) end();
  }

  #findProgram({ program }: ProgramFault): ProgramRunner | undefined {
    const runners = this.#world.stage.vulnerable.filter(({ hasEnded }) => !hasEnded);
    return typeof program === 'number' ? runners[program % runners.length] : runners.find(({ name }) => name === program);
  }

  #findServer(target: ServerTarget): Sid | undefined {
    return target === 'leader' ? this.#world.ensemble.leader : target;
  }

  #crash(server: Sid, forMs: number | undefined): void {
    if (this.#crashed.has(server)) return;
    const restart = this.#beginOutage(`S${server} is down`, { type: 'crash', server }, forMs, () => this.#crashed.delete(server));
    this.#crashed.set(server, restart);
  }

  #loseDisk(server: Sid, forMs: number | undefined): void {
    const { ensemble, trace } = this.#world;
    this.#crash(server, forMs);
    this.#hasStruck = ensemble.canRestore(server);
    if (!this.#hasStruck) return;
    trace.noteText(`** the disk of S${server} is lost`);
    injectFault(this.#world, { type: 'wipeDisk', server });
  }

  #backUp(fault: ServerFault): void {
    const { ensemble } = this.#world;
    const backups = ensemble.sids.map((sid) => ensemble.disk(sid).remember());
    this.#backups.set(fault, backups);
  }

  #restoreAll(fault: ServerFault & { type: 'restoreStore' | 'replaceStore' }): void {
    const { clock, ensemble, stage, trace } = this.#world;
    const backups = this.#backups.get(fault);
    assert(backups !== undefined, 'only a schedule makes the store go back');
    for (const sid of ensemble.sids) this.#crash(sid, fault.forMs);
    trace.noteText(`** the store ${fault.type === 'replaceStore' ? 'is replaced by an empty one' : `goes back by ${fault.backMs} ms`}`);
    injectFault(this.#world, { type: 'restoreAllDisks', backups });
    this.#hasStruck = true;
    stage.wentBackAtMs = clock.now();
  }

  /** Starts a server that its disk has stopped, unless a fault still keeps it down. */
  #restartAfterFullDisk(server: Sid): void {
    const { clock, ensemble } = this.#world;
    clock.setTimer(0, () => {
      if (!this.#crashed.has(server) && !ensemble.disk(server).isFull) injectFault(this.#world, { type: 'start', server });
    });
  }

  #partition({ servers, forMs }: ServerFault & { type: 'partition' }): void {
    const { sids } = this.#world.ensemble;
    const inside = sids.filter((sid) => servers.some((target) => this.#findServer(target) === sid));
    const outside = sids.filter((sid) => !inside.includes(sid));
    this.#cut(`the network is split into S${inside.join(' S')} and S${outside.join(' S')}`, bothWays(inside, outside), forMs);
  }

  #cutOneWay(fault: ServerFault & { type: 'cut' }): void {
    const from = this.#findServer(fault.from);
    const to = this.#findServer(fault.to);
    if (from === undefined || to === undefined || from === to) return;
    this.#cut(`messages from S${from} do not reach S${to}`, oneWay([from], [to]), fault.forMs);
  }

  /** Cuts links. It resets no connection, because a schedule has no way to ask for that. */
  #cut(text: string, routes: readonly Route[], forMs: number | undefined): void {
    if (routes.length > 0) this.#beginOutage(text, { type: 'cutLinks', routes }, forMs);
  }

  /** Begins an outage, and returns a function that ends it early. */
  #beginOutage(text: string, fault: LastingFault, forMs: number | undefined, onEnded?: () => void): () => void {
    const { clock, trace } = this.#world;
    trace.noteText(`** ${text}`);
    const endFault = injectFault(this.#world, fault);
    const end = (): void => {
      if (!this.#outages.delete(end)) return;
      trace.noteText(`** ended: ${text}`);
      endFault();
      onEnded?.();
    };
    this.#outages.add(end);
    this.#hasStruck = true;
    if (forMs !== undefined) clock.setTimer(forMs, end);
    return end;
  }
}
