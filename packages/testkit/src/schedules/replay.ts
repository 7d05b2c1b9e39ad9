import { platformWarning } from '@quorate/ports/internal';
import { literal, nameFault } from '../faults/schedule.js';
import { printedError } from '../monitors/printed-error.js';
import { story } from '../picture/story.js';
import type { FaultRun } from './run-schedule.js';

/**
 * A rule was violated. The message contains the code that reproduces the violation, and ends with
 * the last events.
 */
export class ViolationError extends Error {
  override readonly name = 'ViolationError';
  readonly #run: FaultRun;

  /** @param origin a sentence that says how the schedule was found. */
  constructor(run: FaultRun, origin = '') {
    const { violation, virtualMs, record } = run;
    const headline = `"${violation?.property}" was violated at ${Math.round(virtualMs)} ms: ${violation?.message}`;
    const end = `The end of ${story(run, { last: 10, brief: true })}`;
    const pictureHint = "A picture of the whole run is in error.run.html: writeFileSync('run.html', error.run.html)";
    super([headline, `${origin} To reproduce it:`.trim(), record.test, end, pictureHint].join('\n\n'));
    this.#run = run;
  }

  /** The failed run. This is a getter so that test runners do not print all of its events. */
  get run(): FaultRun {
    return this.#run;
  }

  /** Returns what a test runner should print: the error without its `run`. */
  toJSON(): object {
    return printedError(this);
  }
}

/** Throws if a fault names an unknown program, so that a rename cannot disarm a test. */
export function checkProgramNames({ schedule, programs }: FaultRun): void {
  for (const fault of schedule) {
    if ('program' in fault && typeof fault.program === 'string' && !programs.includes(fault.program))
      throw new TypeError(`the program of a fault must be one of ${literal(programs)}, not ${literal(fault.program)}`);
  }
}

/** Warns if these runs had faults, but passed without meeting any of them. */
export function warnIfUnharmed(runs: readonly Pick<FaultRun, 'schedule' | 'unreached'>[]): void {
  const areMissed = runs.flatMap(({ schedule, unreached }) =>
    schedule.filter(({ type }) => type !== 'heal').map(({ type }) => unreached.includes(nameFault(type))),
  );
  if (areMissed.length === 0 || areMissed.includes(false)) return;
  const advice = 'Let the programs run until finishSignal aborts, and see that the target of a fault exists at its time';
  platformWarning(`no fault of the ${areMissed.length} that were scheduled had an effect, so the test passed without faults. ${advice}`);
}
