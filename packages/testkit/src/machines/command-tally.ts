/** Counts what has run in each version, so that runs which pass cannot hide what is untested. */
import type { Machine } from '@quorate/machine';
import { getOrAdd } from '../get-or-add.js';
import { hasBugName } from '../platform/engine-errors.js';

/** How often a command was applied. */
export interface CommandCounts {
  readonly succeeded: number;
  readonly threw: number;
}

/** The commands that have run while one version was in force. */
export interface VersionCounts {
  readonly commands: Readonly<Record<string, CommandCounts>>;
  /** The numbers of commands that came from calls, from timers and from monitors. */
  readonly calls: number;
  readonly timers: number;
  readonly monitors: number;
}

type Source = 'call' | 'timer' | 'monitor';

export interface Thrown {
  readonly thrown: unknown;
  /** True if the engine or the context has raised it for a mistake in the code. */
  readonly isBug: boolean;
}

/** The runs of one function. */
export class Outcomes {
  succeeded = 0;
  threw = 0;
  last: unknown;
  /** True while each throw was a TypeError or a ReferenceError. */
  lookLikeBugs = true;
  bugs = 0;
  /** The first of the bugs, and the call that has met it. */
  firstBug: { readonly thrown: unknown; readonly call: string } | undefined;

  /** @param failure undefined if the function has returned. */
  add(call: string, failure: Thrown | undefined): void {
    if (failure === undefined) return void this.succeeded++;
    this.threw++;
    this.last = failure.thrown;
    this.lookLikeBugs &&= hasBugName(failure.thrown);
    if (failure.isBug && this.bugs++ === 0) this.firstBug = { thrown: failure.thrown, call };
  }
}

/** One command of one version. */
export interface Row {
  readonly version: number;
  readonly name: string;
  readonly outcomes: Outcomes;
  readonly sources: Record<Source, number>;
}

/** The things that a test of an upgrade is meant to cause. */
type UpgradeEvent = 'a call before' | 'a call during' | 'a timer across';

export class CommandTally {
  /** The commands for which a timer or a monitor was set. */
  readonly deferred = { timer: new Set<string>(), monitor: new Set<string>() };
  /** The newest version that has emitted each effect. */
  readonly emitted = new Map<string, number>();
  /** The effects that a handler has finished, and those that a migration has taken away. */
  readonly handled = new Set<string>();
  readonly converted = new Set<string>();
  readonly upgrade = new Set<UpgradeEvent>();
  /** The oldest version that has set a timer. */
  firstTimerVersion = Number.POSITIVE_INFINITY;
  readonly #rows = new Map<string, Row>();
  readonly #choices = new Map<string, Outcomes>();

  get rows(): readonly Row[] {
    return [...this.#rows.values()];
  }

  get counts(): Record<string, CommandCounts> {
    return countsOf(this.rows);
  }

  get versions(): Record<number, VersionCounts> {
    const versions: Record<number, VersionCounts> = {};
    for (const version of new Set(this.rows.map((row) => row.version))) {
      const rows = this.rows.filter((row) => row.version === version);
      const from = (source: Source): number => rows.reduce((sum, { sources }) => sum + sources[source], 0);
      versions[version] = { commands: countsOf(rows), calls: from('call'), timers: from('timer'), monitors: from('monitor') };
    }
    return versions;
  }

  /** Notes a definition whose commands are meant to be tested. */
  expect({ version, commands }: Machine): void {
    for (const name of Object.keys(commands as object)) this.rowOf(version, name);
  }

  rowOf(version: number, name: string): Row {
    const empty = (): Row => ({ version, name, outcomes: new Outcomes(), sources: { call: 0, timer: 0, monitor: 0 } });
    return getOrAdd(this.#rows, `${version} ${name}`, empty);
  }

  /** Returns the runs of the function that returns a command's arbitrary. */
  choicesOf(name: string): Outcomes {
    return getOrAdd(this.#choices, name, () => new Outcomes());
  }
}

function countsOf(rows: readonly Row[]): Record<string, CommandCounts> {
  const counts = new Map<string, CommandCounts>();
  for (const { name, outcomes } of rows) {
    const { succeeded = 0, threw = 0 } = counts.get(name) ?? {};
    counts.set(name, { succeeded: succeeded + outcomes.succeeded, threw: threw + outcomes.threw });
  }
  return Object.fromEntries(counts);
}
