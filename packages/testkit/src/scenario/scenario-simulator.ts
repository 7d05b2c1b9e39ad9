/** The simulated world of one run of a scenario. The caller decides which faults happen in it. */

import { SimWorld } from '../sim-world.js';
import { RunRecorder } from '../trace/run-recorder.js';
import type { Knobs } from '../world/knobs.js';
import type { SimEnsemble, SimServer } from '../world/sim-ensemble.js';
import { ZnodeServer } from '../world/znode-server.js';
import { nextTurn } from './next-turn.js';
import type { Scenario } from './scenario.js';
import { ScenarioRun } from './scenario-run.js';
import { type SimulatedServersOptions, simulatedConnector, simulateServers } from './simulated-servers.js';

export interface ScenarioSimulatorOptions extends SimulatedServersOptions {
  readonly knobs: Knobs;
  readonly eventsKept: number;
  /** True to give the trace a recorder. */
  readonly record: boolean;
  readonly turn?: (() => Promise<void>) | undefined;
  /** Builds other servers than those of znodes. */
  readonly simulateServers?: (world: SimWorld) => SimEnsemble<SimServer>;
  /** True if any task may settle a promise, and not only a program's. Default: with `transport`. */
  readonly usesPromises?: boolean;
}

/** The faults of a run. */
export interface FaultSource {
  start(): void;
  /** Ends the faults that are in progress, and starts no more. */
  end(): void;
}

/** The time that a scenario may take to finish after the last fault, in milliseconds. */
export const ENDING_MS = 60_000;

/** The number of tasks in one virtual second above which a run counts as an endless loop. */
const TASKS_PER_SECOND_MAX = 500_000;

export class ScenarioSimulator extends SimWorld {
  readonly ensemble: SimEnsemble<SimServer>;
  readonly stage: ScenarioRun;
  readonly #options: ScenarioSimulatorOptions;
  /** True if a program has run since promises last had their turn. */
  #hasRunProgram = false;
  #tasks = 0;
  #tasksCountedFromMs = 0;

  constructor(options: ScenarioSimulatorOptions) {
    const { knobs } = options;
    super(knobs.seed, knobs, options.eventsKept);
    const { clock, streams, verdict, trace } = this;
    const ensemble = options.simulateServers?.(this) ?? simulateServers(this, options);
    this.#options = options;
    this.ensemble = ensemble;
    if (options.record) trace.recorder = new RunRecorder(this);
    this.stage = new ScenarioRun({
      clock,
      streams,
      verdict,
      sessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      connector: (id) => {
        const connector = simulatedConnector(this, id);
        return trace.recorder?.tap(id, connector) ?? connector;
      },
      beginFault: (fault) => trace.recorder?.beginFault(fault),
      expire: ({ sessionId }) => {
        const leader = ensemble.leader === undefined ? undefined : ensemble.server(ensemble.leader);
        return leader instanceof ZnodeServer && leader.server.expireSession(sessionId);
      },
      onTaskRun: () => {
        this.#hasRunProgram = true;
      },
      note: (text) => trace.noteText(text),
    });
  }

  /** Runs a scenario until it returns or fails. The outcome is in `verdict`. */
  async run(scenario: Pick<Scenario, 'play'>, faults: FaultSource): Promise<void> {
    const { stage, ensemble } = this;
    const { runMs } = this.knobs;
    let hasReturned = false;
    const play = async (): Promise<void> => {
      for (const sid of ensemble.sids) ensemble.start(sid);
      await scenario.play(stage);
      hasReturned = true;
    };
    play().catch((error) => stage.failWith(error));
    faults.start();
    await this.runUntil(() => hasReturned, runMs);
    if (this.verdict.isClean) {
      faults.end();
      stage.finish();
      await this.runUntil(() => hasReturned, runMs + ENDING_MS);
    }
    if (this.verdict.isClean && !hasReturned)
      stage.fail('Progress', `still running ${ENDING_MS} ms after the last fault: ${stage.unfinished.join(', ') || 'play'}`);
    stage.endProcesses();
  }

  /** Runs tasks until `isDone` returns true, a rule is violated, or the deadline is reached. */
  async runUntil(isDone: () => boolean, deadlineMs: number): Promise<void> {
    const { turn = nextTurn, transport, usesPromises = transport !== undefined } = this.#options;
    this.#hasRunProgram = true;
    do {
      if (!this.#hasRunProgram && !usesPromises) continue;
      this.#hasRunProgram = false;
      await turn();
      this.stage.checkRules();
    } while (this.verdict.isClean && !isDone() && this.#runNextTask(deadlineMs));
  }

  /** Runs one task. Returns false if none is due by the deadline, or if the task throws. */
  #runNextTask(deadlineMs: number): boolean {
    if (this.clock.now() >= this.#tasksCountedFromMs + 1000) {
      this.#tasksCountedFromMs = this.clock.now();
      this.#tasks = 0;
    }
    if (++this.#tasks > TASKS_PER_SECOND_MAX)
      this.stage.fail('Progress', `more than ${TASKS_PER_SECOND_MAX} tasks in one virtual second: something loops without waiting`);
    try {
      return this.clock.step(deadlineMs);
    } catch (error) {
      this.stage.failWith(error);
      return false;
    }
  }
}
