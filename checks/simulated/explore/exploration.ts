/** Shares the time among the campaigns, and keeps their counts and failures. */
import type { Failure, Listed } from './campaign.ts';
import type { Player } from './player.ts';

export interface ExplorationOptions {
  readonly campaigns: readonly Listed[];
  /** The first seed of each campaign. */
  readonly from: number;
  /** The time after which no seed begins. One that has begun goes on, because it may hang. */
  readonly durationMs: number;
  /** The number of seeds that can run at once, each on a core of its own. */
  readonly cores: number;
  readonly mutantId?: string | undefined;
  readonly now: () => number;
  readonly print: (text: string) => void;
}

/** The number of failures that ends a campaign. More would bury those of the others. */
export const FAILURES_MAX = 20;

/**
 * The time of one core that each campaign needs, on average, to be sure of a turn. Most seeds take
 * far less, which leaves room for the few long ones and for a busy computer.
 */
const TURN_MS = 10_000;

interface Tally extends Listed {
  /** The seeds that are running, and the time at which each has begun. */
  readonly running: Map<number, number>;
  readonly failures: string[];
  ended: number;
  spentMs: number;
}

export class Exploration {
  readonly #options: ExplorationOptions;
  readonly #tallies: readonly Tally[];
  readonly #endsAtMs: number;

  /** Starts the time, so that the set-up before this call takes none from the campaigns. */
  constructor(options: ExplorationOptions) {
    this.#options = options;
    this.#endsAtMs = options.now() + options.durationMs;
    this.#tallies = options.campaigns.map((campaign) => ({ ...campaign, running: new Map(), failures: [], ended: 0, spentMs: 0 }));
  }

  get holds(): boolean {
    return this.#tallies.every(({ failures }) => failures.length === 0) && !this.#hasMissedTurns;
  }

  /** The names of the campaigns that have not begun a seed. */
  get #leftOut(): string[] {
    return this.#tallies.filter((tally) => begunOf(tally) === 0).map(({ name }) => name);
  }

  /** The least duration in which every campaign must get a turn. */
  get #enoughMs(): number {
    return (this.#tallies.length * TURN_MS) / this.#options.cores;
  }

  /**
   * True if the time is over and a campaign has not run, although that time was enough. This asks
   * for the time that was given. The time that seeds have taken would excuse any missed turn.
   */
  get #hasMissedTurns(): boolean {
    const { now, durationMs } = this.#options;
    return this.#leftOut.length > 0 && now() >= this.#endsAtMs && durationMs >= this.#enoughMs;
  }

  /** Keeps one player busy until the time is over. */
  async run(player: Pick<Player, 'play'>): Promise<void> {
    const { from, now } = this.#options;
    for (let tally = this.#next(); tally !== undefined; tally = this.#next()) {
      const seed = from + begunOf(tally);
      const startedAtMs = now();
      tally.running.set(seed, startedAtMs);
      const failure = await player.play(tally.name, seed);
      tally.running.delete(seed);
      tally.ended++;
      tally.spentMs += now() - startedAtMs;
      if (failure !== undefined) this.#fail(tally, seed, failure);
    }
  }

  report(): void {
    const { print } = this.#options;
    const tallies = this.#tallies;
    const width = Math.max(...tallies.map(({ name }) => name.length), 'campaign'.length);
    const row = (name: string, ...cells: (string | number)[]): string =>
      name.padEnd(width) + cells.map((cell) => String(cell).padStart(9)).join('');
    print(`\n${row('campaign', 'seeds', 'failed', 'seconds')}`);
    for (const tally of tallies)
      print(row(tally.name, tally.ended, tally.failures.length, (tally.spentMs / 1_000).toFixed(1)) + remarkOn(tally));
    for (const { name, running } of tallies) for (const seed of running.keys()) print(`\nInterrupted: ${this.#replayOf(name, seed)}`);
    const failures = tallies.flatMap((tally) => tally.failures);
    for (const failure of failures) print(failure);
    const seeds = tallies.reduce((sum, { ended }) => sum + ended, 0);
    const played = tallies.filter(({ ended }) => ended > 0).length;
    print(`\n${seeds} seeds in ${played} of ${tallies.length} campaigns, ${failures.length} failed`);
    if (this.#leftOut.length > 0) print(`Did not run: ${this.#leftOut.join(', ')}\n${this.#whyLeftOut()}`);
  }

  #whyLeftOut(): string {
    if (this.#options.now() < this.#endsAtMs) return 'The run was interrupted.';
    if (this.#hasMissedTurns)
      return 'FAILED: the time was enough for all. Look for a long seed in the table, or repeat the run on an idle computer.';
    return `The time was too short for all. Give --minutes ${Math.ceil(this.#enoughMs / 60_000)} or more.`;
  }

  /** Returns the campaign that has had the least time, unless the exploration is over. */
  #next(): Tally | undefined {
    const nowMs = this.#options.now();
    if (nowMs >= this.#endsAtMs) return undefined;
    const timeOf = ({ spentMs, running }: Tally): number => [...running.values()].reduce((sum, atMs) => sum + nowMs - atMs, spentMs);
    // The seed chooses the first campaign, so that short runs do not all leave out the same ones.
    const first = this.#options.from % this.#tallies.length;
    return [...this.#tallies.slice(first), ...this.#tallies.slice(0, first)]
      .filter((tally) => begunOf(tally) < (tally.seedsMax ?? Infinity) && tally.failures.length < FAILURES_MAX)
      .sort((a, b) => timeOf(a) - timeOf(b))[0];
  }

  #fail({ name, failures }: Tally, seed: number, { message, details }: Failure): void {
    const { mutantId, print } = this.#options;
    const describe = (what: string): string => `\nFAILED ${name}, seed ${seed}: ${what}\n  replay:  ${this.#replayOf(name, seed)}`;
    failures.push(describe(message.replace(/\n.*/s, '')));
    print(describe(message));
    // The other checks would run without the mutant.
    if (details !== undefined && mutantId === undefined) print(`  details: ${details}`);
  }

  #replayOf(name: string, seed: number): string {
    const { mutantId } = this.#options;
    return `npm run check explore -- --only ${name} --seed ${seed}${mutantId === undefined ? '' : ` --mutant ${mutantId}`}`;
  }
}

function begunOf({ ended, running }: Tally): number {
  return ended + running.size;
}

function remarkOn(tally: Tally): string {
  if (begunOf(tally) === 0) return '   got no turn';
  return tally.failures.length >= FAILURES_MAX ? '   stopped by its failures' : '';
}
