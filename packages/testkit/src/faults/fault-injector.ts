/** Applies a schedule to a simulated world. */
import { assert, unreachable } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import type { PartRunner } from '../scenario/part-runner.js';
import type { FaultSource, ScenarioSimulator } from '../scenario/scenario-simulator.js';
import { bothWays, type Hosts, pairs } from '../weather/scene.js';
import type { EarlierContent } from '../world/server-disk.js';
import type { Fault, FaultSchedule, ProgramFault, ServerFault, ServerTarget } from './schedule.js';

/** A fault of the ensemble that is ready to begin. */
interface Outage {
  readonly text: string;
  begin(): void;
  end(): void;
}

export class FaultInjector implements FaultSource {
  /** The schedule, in which the index of a program is replaced by its name once that is known. */
  readonly schedule: Fault[];
  readonly #world: ScenarioSimulator;
  /** The functions that end the outages in progress. */
  readonly #outages = new Set<() => void>();
  /** The function that ends the outage of each crashed server. */
  readonly #crashed = new Map<Sid, () => void>();
  /** The copies of all disks, in the order of the sids, by the fault that will put them back. */
  readonly #copies = new Map<ServerFault, readonly EarlierContent[]>();
  #hasEnded = false;

  constructor(schedule: FaultSchedule, world: ScenarioSimulator) {
    this.schedule = [...schedule];
    this.#world = world;
  }

  start(): void {
    for (const fault of this.schedule) this.#planCopy(fault);
    for (const [index, fault] of this.schedule.entries()) {
      this.#world.clock.setTimer(fault.atMs, () => {
        if (this.#hasEnded) return;
        if (!('program' in fault)) return this.injectIntoEnsemble(fault);
        const runner = this.#findProgram(fault);
        if (runner === undefined) return;
        this.schedule[index] = { ...fault, program: runner.name };
        injectIntoProgram(runner, fault);
      });
    }
  }

  end(): void {
    this.#hasEnded = true;
    this.#heal();
  }

  #planCopy(fault: Fault): void {
    const { clock, ensemble } = this.#world;
    const copy = (own: ServerFault): void =>
      void this.#copies.set(
        own,
        ensemble.sids.map((sid) => ensemble.disk(sid).remember()),
      );
    // No server has written anything yet.
    if (fault.type === 'replaceStore') copy(fault);
    if (fault.type === 'restoreStore') clock.setTimer(Math.max(0, fault.atMs - fault.backMs), () => copy(fault));
  }

  #heal(): void {
    for (const end of this.#outages) end();
  }

  #findProgram({ program }: ProgramFault): PartRunner | undefined {
    const runners = this.#world.stage.vulnerable.filter(({ hasEnded }) => !hasEnded);
    return typeof program === 'number' ? runners[program % runners.length] : runners.find(({ name }) => name === program);
  }

  #findServer(target: ServerTarget): Sid | undefined {
    return target === 'leader' ? this.#world.ensemble.leader : target;
  }

  /** Begins a fault now. The playground calls this for each click. */
  injectIntoEnsemble(fault: ServerFault): void {
    if (fault.type === 'heal') return this.#heal();
    if (fault.type === 'partition') return this.#partition(fault);
    if (fault.type === 'restoreStore' || fault.type === 'replaceStore') return this.#putBack(fault);
    if (fault.type === 'cut') return this.#cutOneWay(fault);
    const sid = this.#findServer(fault.server);
    if (sid === undefined) return;
    switch (fault.type) {
      case 'crash':
        return this.#crash(sid, fault.forMs);
      case 'restart':
        this.#crash(sid, undefined);
        return this.#crashed.get(sid)?.();
      case 'pause':
        return this.#pause(sid, fault.forMs);
      case 'slowDisk':
        return this.#slowDisk(sid, fault);
      case 'fullDisk':
        return this.#fillDisk(sid, fault.forMs);
      case 'loseDisk':
        return this.#loseDisk(sid, fault.forMs);
      default:
        return unreachable(fault);
    }
  }

  #crash(sid: Sid, forMs: number | undefined): void {
    if (this.#crashed.has(sid)) return;
    const { ensemble } = this.#world;
    const restart = this.#beginOutage(forMs, {
      text: `S${sid} is down`,
      begin: () => ensemble.crash(sid),
      end: () => {
        this.#crashed.delete(sid);
        ensemble.start(sid);
      },
    });
    this.#crashed.set(sid, restart);
  }

  #loseDisk(sid: Sid, forMs: number | undefined): void {
    const { ensemble, trace } = this.#world;
    this.#crash(sid, forMs);
    if (!ensemble.isQuorum((other) => other !== sid && ensemble.disk(other).counts)) return;
    trace.noteText(`** the disk of S${sid} is lost`);
    ensemble.disk(sid).wipe();
  }

  #putBack(fault: ServerFault & { type: 'restoreStore' | 'replaceStore' }): void {
    const { clock, ensemble, stage, trace } = this.#world;
    const copies = this.#copies.get(fault);
    assert(copies !== undefined, 'only a schedule makes the store go back');
    for (const sid of ensemble.sids) this.#crash(sid, fault.forMs);
    trace.noteText(`** the store ${fault.type === 'replaceStore' ? 'is replaced by an empty one' : `goes back by ${fault.backMs} ms`}`);
    ensemble.putBack(copies);
    stage.wentBackAtMs = clock.now();
  }

  #pause(sid: Sid, forMs: number | undefined): void {
    const process = this.#world.ensemble.process(sid);
    if (process === undefined || process.isPaused) return;
    this.#beginOutage(forMs, {
      text: `S${sid} is paused`,
      begin: () => process.pause(),
      end: () => {
        process.resume();
        // The server may learn only now that a write failed during the pause.
        this.#restartAfterFullDisk(sid);
      },
    });
  }

  #slowDisk(sid: Sid, { factor, forMs }: ServerFault & { type: 'slowDisk' }): void {
    const disk = this.#world.ensemble.disk(sid);
    if (disk.slowness !== 1) return;
    this.#beginOutage(forMs, {
      text: `the disk of S${sid} is ${factor} times slower`,
      begin: () => {
        disk.slowness = factor;
      },
      end: () => {
        disk.slowness = 1;
      },
    });
  }

  #fillDisk(sid: Sid, forMs: number | undefined): void {
    const { ensemble } = this.#world;
    const disk = ensemble.disk(sid);
    if (disk.isFull) return;
    this.#beginOutage(forMs, {
      text: `the disk of S${sid} is full`,
      begin: () => {
        disk.isFull = true;
      },
      end: () => {
        disk.isFull = false;
        this.#restartAfterFullDisk(sid);
      },
    });
  }

  /** Starts a server that its disk has stopped, unless a fault still keeps it down. */
  #restartAfterFullDisk(sid: Sid): void {
    const { clock, ensemble } = this.#world;
    clock.setTimer(0, () => {
      if (!this.#crashed.has(sid) && !ensemble.disk(sid).isFull) ensemble.start(sid);
    });
  }

  #partition({ servers, forMs }: ServerFault & { type: 'partition' }): void {
    const { sids } = this.#world.ensemble;
    const inside = sids.filter((sid) => servers.some((target) => this.#findServer(target) === sid));
    const outside = sids.filter((sid) => !inside.includes(sid));
    const text = `the network is split into S${inside.join(' S')} and S${outside.join(' S')}`;
    this.#cutLinks(bothWays(inside, outside), forMs, text);
  }

  #cutOneWay(fault: ServerFault & { type: 'cut' }): void {
    const from = this.#findServer(fault.from);
    const to = this.#findServer(fault.to);
    if (from === undefined || to === undefined || from === to) return;
    this.#cutLinks(pairs([from], [to]), fault.forMs, `messages from S${from} do not reach S${to}`);
  }

  /** Cuts links directly, because `network.cut` adds resets that the schedule does not name. */
  #cutLinks(directions: Hosts, forMs: number | undefined, text: string): void {
    const links = directions.map(([from, to]) => this.#world.network.link(from, to));
    if (links.length === 0) return;
    this.#beginOutage(forMs, {
      text,
      begin: () => {
        for (const link of links) link.cut();
      },
      end: () => {
        for (const link of links) link.mend();
      },
    });
  }

  /** Begins an outage, and returns a function that ends it early. */
  #beginOutage(forMs: number | undefined, outage: Outage): () => void {
    const { clock, trace } = this.#world;
    trace.noteText(`** ${outage.text}`);
    outage.begin();
    const end = (): void => {
      if (!this.#outages.delete(end)) return;
      trace.noteText(`** ended: ${outage.text}`);
      outage.end();
    };
    this.#outages.add(end);
    if (forMs !== undefined) clock.setTimer(forMs, end);
    return end;
  }
}

function injectIntoProgram(runner: PartRunner, fault: ProgramFault): void {
  switch (fault.type) {
    case 'crashProgram':
      return runner.crash();
    case 'pauseProgram':
      return runner.pause(fault.forMs);
    case 'isolateProgram':
      if (!runner.isIsolated) runner.isolate(fault.forMs);
      return;
    case 'disconnect':
      return runner.cutConnections();
    case 'loseRequest':
      return runner.interruptNextRequest('lose request');
    case 'loseReply':
      return runner.interruptNextRequest('lose reply');
    case 'expireSession':
      return runner.expireSessions();
    default:
      return unreachable(fault);
  }
}
