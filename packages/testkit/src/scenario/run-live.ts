/**
 * Runs of a scenario by the real clock, against servers that exist already, such as those of Apache
 * ZooKeeper. The processes and connections of the clients have faults; the servers have none.
 */

import { Client, type Connector } from '@quorate/client';
import { endsWithin } from '@quorate/client/internal';
import { realClock } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { Verdict, type Violation } from '../check/verdict.js';
import { PROGRAM_FAULT_TYPES } from '../faults/schedule.js';
import { RandomStreams, STREAMS } from '../world/random-streams.js';
import { RandomProgramFaults } from './random-program-faults.js';
import type { Scenario } from './scenario.js';
import { ScenarioRun } from './scenario-run.js';

export interface LiveRunOptions {
  /** The seed of all random decisions. It does not decide when something happens. */
  readonly seed: number;
  readonly connector: Connector;
  /** The time during which there are faults, in milliseconds. */
  readonly runMs: number;
  readonly sessionTimeoutMs: number;
}

export interface LiveRun {
  readonly violation: Violation | undefined;
  readonly faults: number;
  /** The kinds of faults that have had no effect in this run. */
  readonly unreached: readonly string[];
  readonly sometimes: readonly (readonly [condition: string, count: number])[];
  /** The notes of the run, with their times. */
  readonly record: readonly string[];
}

/** The time that a scenario may take to finish after the last fault, in milliseconds. */
const ENDING_MS = 30_000;

/** Runs a scenario once. A violation is returned, and not thrown. */
export async function runLive(scenario: Scenario, options: LiveRunOptions): Promise<LiveRun> {
  refuseUnknown('runLive', options, { seed: true, connector: true, runMs: true, sessionTimeoutMs: true });
  const { seed, connector, runMs, sessionTimeoutMs } = options;
  const clock = realClock;
  const streams = new RandomStreams(seed);
  const verdict = new Verdict();
  const record: string[] = [];
  const startedAt = clock.now();
  const run: ScenarioRun = new ScenarioRun({
    clock,
    streams,
    verdict,
    sessionTimeoutMs,
    connector: () => connector,
    expire: (client) => endSession(client, connector),
    onTaskRun: () => run.checkRules(),
    note: (text) => record.push(`${(clock.now() - startedAt).toFixed(1).padStart(9)}  ${text}`),
  });
  const faults = new RandomProgramFaults({ clock, random: streams.stream(STREAMS.programFaults), run });
  faults.start();
  const over = clock.setTimer(runMs, () => {
    faults.end();
    run.finish();
  });
  const ended = new Promise<unknown>((resolve) => {
    run.onFailure = () => resolve(undefined);
    scenario.play(run).then(resolve, (error) => run.failWith(error));
  });
  if (!(await endsWithin(clock, runMs + ENDING_MS, ended)))
    run.fail('Progress', `not at an end ${ENDING_MS} ms after the last fault: ${run.unfinished.join(', ')}`);
  over.cancel();
  faults.end();
  run.checkRules();
  run.endProcesses();
  const unreached = run.unreachedFaults(PROGRAM_FAULT_TYPES);
  return { violation: verdict.violation, faults: faults.count, unreached, sometimes: run.sometimes.entries(), record };
}

/** Ends the session of a client through another client, which has the session's id and password. */
function endSession({ session, sessionTimeoutMs }: Client, connector: Connector): boolean {
  if (session.id === 0n) return false;
  Client.connect({ connector, session, sessionTimeoutMs }).then(
    (other) => other.close(),
    () => {},
  );
  return true;
}
