/**
 * The figures of the releases on the first seeds. A release never changes, so they hold for as long
 * as the stories stay the same.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { buildSync } from 'esbuild';
import { PROGRAM } from './builds.ts';
import type { Kind } from './play.ts';
import type { Outcome } from './world.ts';

const FILE = new URL('./figures.json', import.meta.url);
const ADVICE = 'npm run check sound-worlds -- --store --seeds 45';

/** The value of each figure, with null for NaN; or the properties that the release has violated. */
type Run = Readonly<Record<string, number | null>> | string;

/** The runs of each world, by version. A kind without figures has none. */
type Worlds = Record<string, Readonly<Record<string, Run>>>;

export class StoredFigures {
  readonly #worlds: Worlds;

  constructor(worlds: Worlds = {}) {
    this.#worlds = worlds;
  }

  /** Returns the stored figures, or none if they are those of other stories. */
  static read(): StoredFigures {
    const { stories, worlds } = JSON.parse(readFileSync(FILE, 'utf8'));
    return new StoredFigures(stories === digestOfStories() ? worlds : {});
  }

  write(): void {
    writeFileSync(FILE, `${JSON.stringify({ stories: digestOfStories(), worlds: this.#worlds }, undefined, 2)}\n`);
  }

  set(kind: Kind, seed: number, outcomes: ReadonlyMap<string, Outcome>): void {
    this.#worlds[`${kind} ${seed}`] = Object.fromEntries([...outcomes].map(([version, outcome]) => [version, runOf(outcome)]));
  }

  /** @throws RangeError if the world or one of the releases is missing. */
  outcomes(kind: Kind, seed: number, versions: readonly string[]): Map<string, Outcome> {
    const runs = this.#worlds[`${kind} ${seed}`];
    if (runs === undefined || (Object.keys(runs).length > 0 && versions.some((version) => !(version in runs))))
      throw new RangeError(`figures.json lacks seed ${seed} for today's stories and releases. Write it anew: ${ADVICE}`);
    return new Map(Object.entries(runs).map(([version, run]) => [version, outcomeOf(run)]));
  }

  /** Returns a line for each release that has not played as it is stored. */
  differences(kind: Kind, seed: number, outcomes: ReadonlyMap<string, Outcome>): string[] {
    return [...outcomes].flatMap(([version, outcome]) => {
      const [played, stored] = [runOf(outcome), this.#worlds[`${kind} ${seed}`]?.[version]];
      if (stored === undefined || isDeepStrictEqual(played, stored)) return [];
      return `${version} gives ${JSON.stringify(played)}, but figures.json has ${JSON.stringify(stored)}. Find out why, and then: ${ADVICE}`;
    });
  }
}

function runOf({ violations, figures }: Outcome): Run {
  if (Object.keys(violations).length > 0) return Object.keys(violations).join(', ');
  return Object.fromEntries(Object.entries(figures).map(([name, { value }]) => [name, Number.isNaN(value) ? null : value]));
}

function outcomeOf(run: Run): Outcome {
  const empty = { plan: {}, events: [], violations: {}, figures: {} };
  if (typeof run === 'string') return { ...empty, violations: { [run]: 'as stored' } };
  const figures = Object.entries(run).map(([name, value]) => [name, { value: value ?? Number.NaN, noise: 0 }]);
  return { ...empty, figures: Object.fromEntries(figures) };
}

/** Returns a digest of the stories and their harness, without comments and layout. */
function digestOfStories(): string {
  const { outputFiles } = buildSync({
    entryPoints: [fileURLToPath(PROGRAM)],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    minifyWhitespace: true,
    write: false,
  });
  return createHash('sha256')
    .update(outputFiles[0]?.contents ?? '')
    .digest('hex');
}
