/** Formats the results of a run of mutants. */
import type { Mutant, MutantLevel, Section } from '../../harness/mutant.ts';
import type { SeedsOutcome } from './seeds-run.ts';

export interface MutantOutcome extends SeedsOutcome {
  readonly mutant: Mutant;
}

const MESSAGE_CHARS = 160;

export function isCaught({ property }: SeedsOutcome): boolean {
  return property !== undefined;
}

/** Formats the progress line for one mutant. */
export function progressLine(done: number, total: number, { mutant, property, message, seeds, seconds }: MutantOutcome): string {
  const what =
    property === undefined
      ? `SURVIVES ${seeds} seeds`
      : `${property} at seed ${seeds}: ${message?.split('\n')[0]?.slice(0, MESSAGE_CHARS)}`;
  return `${String(done).padStart(String(total).length)}/${total} ${mutant.id.padEnd(28)} ${what} (${seconds.toFixed(1)} s)`;
}

/** Lists all mutants in Markdown: their origin, their effect, and what is known to catch them. */
export function listing(sections: readonly Section[]): string[] {
  return sections.flatMap(({ name, mutants }) => [
    '',
    `### ${name}`,
    '',
    '| mutant | origin | what the code does then | found by |',
    '|---|---|---|---|',
    ...mutants.map((mutant) => `| ${mutant.id} | ${mutant.origin} | ${mutant.title} | ${finderOf(mutant)} |`),
  ]);
}

function finderOf({ survives, rule, test }: Mutant): string {
  const tests = rule === undefined ? test?.name : `the tests of rule ${rule}`;
  if (survives === undefined) return tests === undefined ? 'the simulator' : `the simulator, and ${tests}`;
  return `${tests ?? 'nothing'}; not the simulator: ${survives}`;
}

/** Formats the outcomes as one Markdown table per section, in the order of the catalogue. */
export function table(sections: readonly Section[], outcomes: readonly MutantOutcome[]): string[] {
  const lines: string[] = [];
  for (const { name, mutants } of sections) {
    const rows = mutants.flatMap((mutant) => outcomes.filter((outcome) => outcome.mutant === mutant)).map(row);
    if (rows.length > 0)
      lines.push(
        '',
        `### ${name}`,
        '',
        '| mutant | origin | what the code does then | caught by | seeds |',
        '|---|---|---|---|---|',
        ...rows,
      );
  }
  return lines;
}

function row({ mutant, property, seeds, message }: MutantOutcome): string {
  const what = `| ${mutant.id} | ${mutant.origin} | ${mutant.title} |`;
  if (property === undefined) {
    // `npm run check rules` verifies that this test fails.
    const test = mutant.rule === undefined ? mutant.test?.name : `of rule ${mutant.rule}`;
    return `${what} **survives**${test === undefined ? '' : `; the test ${mutant.rule === undefined ? `“${test}”` : test} fails`} | ${seeds} |`;
  }
  // If an assertion of the shipped code failed, show its message.
  const assertion = property === 'Invariant' ? message?.match(/InvariantError: (.*)/)?.[1] : undefined;
  const caught = assertion === undefined ? property : `${property}: “${assertion}”`;
  return `${what} ${caught} | ${seeds} |`;
}

/** Lists the surviving mutants, with the reason if it is known. */
export function survivors(outcomes: readonly MutantOutcome[]): string[] {
  const rows = outcomes
    .filter((outcome) => !isCaught(outcome))
    .map(({ mutant }) => `| ${mutant.id} | ${mutant.rule ?? ''} | ${mutant.survives ?? '?'} |`);
  return rows.length === 0 ? [] : ['', '### What survives', '', '| mutant | rule | why |', '|---|---|---|', ...rows.sort()];
}

export function totals(outcomes: readonly MutantOutcome[]): string {
  const caught = outcomes.filter(isCaught);
  const seeds = caught.map((outcome) => outcome.seeds).sort((a, b) => a - b);
  const at = (share: number): number => seeds[Math.min(seeds.length - 1, Math.ceil(seeds.length * share) - 1)] ?? 0;
  return `caught ${caught.length} of ${outcomes.length}; seeds needed: median ${at(0.5)}, p95 ${at(0.95)}, most ${at(1)}`;
}

/** Lists the unexpected outcomes of a run, including failures without a mutant. */
export function complaints(
  outcomes: readonly MutantOutcome[],
  controls: readonly (SeedsOutcome & { readonly level: MutantLevel })[],
): string[] {
  const lines: string[] = [];
  for (const { mutant, property, seeds } of outcomes) {
    if (property === undefined && mutant.survives === undefined)
      lines.push(`${mutant.id} is not caught in ${seeds} seeds: ${mutant.title}`);
    if (property !== undefined && mutant.survives !== undefined) lines.push(`${mutant.id} is caught, but is listed as surviving`);
    if (property !== undefined && mutant.expects !== undefined && property !== mutant.expects)
      lines.push(`${mutant.id} is caught by ${property} instead of ${mutant.expects}`);
  }
  for (const { level, property, seeds, message } of controls)
    if (property !== undefined)
      lines.push(`without a mutant, seed ${seeds} at level ${level} fails: ${property}: ${message?.split('\n')[0]}`);
  return lines;
}
