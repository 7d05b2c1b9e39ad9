/**
 * Plays one seed on a build and on the releases before it, and says what is wrong or worse.
 *
 * Failed calls, repeats, waits and memory may exceed the figures of a release by a quarter, and by
 * a margin for the phase of timers.
 */
import { pathToFileURL } from 'node:url';
import type { Build, Kind } from './play.ts';
import type { Outcome } from './world.ts';

/** The factor by which a figure may exceed that of a release, besides its noise. */
const TOLERANCE = 1.25;

export interface Judgement {
  readonly outcome: Outcome;
  readonly earlier: ReadonlyMap<string, Outcome>;
  readonly faults: readonly string[];
}

/** Imports bundles of `play.ts`. */
export async function loadBuilds(paths: Readonly<Record<string, string>>): Promise<Map<string, Build>> {
  const builds = new Map<string, Build>();
  for (const [version, path] of Object.entries(paths)) builds.set(version, (await import(pathToFileURL(path).href)).build);
  return builds;
}

/** @param stored the outcomes of all releases, by version. With these, no release plays alone. */
export async function judge(
  subject: Build,
  releases: ReadonlyMap<string, Build>,
  kind: Kind,
  seed: number,
  stored?: ReadonlyMap<string, Outcome>,
): Promise<Judgement> {
  const outcome = await subject.play(kind, seed, releases);
  const earlier = new Map(stored);
  const faults = Object.entries(outcome.violations).map(([property, message]) => `${property}: ${message}`);
  if (stored === undefined && Object.keys(outcome.figures).length > 0)
    for (const [version, release] of releases) earlier.set(version, await release.play(kind, seed, new Map()));
  for (const [version, old] of earlier) faults.push(...regressions(outcome, version, old));
  return { outcome, earlier, faults };
}

/** Compares two runs. A failed run is no baseline, because failing takes little time and memory. */
export function regressions(outcome: Outcome, version: string, old: Outcome): string[] {
  if (Object.keys(old.violations).length > 0) return [];
  return Object.entries(outcome.figures).flatMap(([name, { value, noise }]) => {
    const before = old.figures[name]?.value ?? 0;
    const isWorse = value > TOLERANCE * before + noise;
    return isWorse ? [`NoWorse than ${version}: ${name}: ${value} instead of ${before}`] : [];
  });
}
