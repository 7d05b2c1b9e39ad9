import type { Violation } from '@quorate/testkit';
import { chosen } from '../../harness/command-line.ts';

export type Verdict = Pick<Violation, 'property' | 'message'> | string | undefined;

/** One variant of a seeded check. */
export interface Campaign {
  /** The name of its check, and of the variant after a slash. */
  readonly name: string;
  /** The check with the options of this variant, as .ci/run has them. */
  readonly check: string;
  /** The number of seeds after which its cases repeat, if they do. */
  readonly seedsMax?: number | undefined;
  /** Returns or throws what is wrong with one seed. It demands no coverage. */
  play(seed: number): Verdict | Promise<Verdict>;
  /** Returns the further options with which its check shows more of that run. */
  details?(seed: number): string;
}

export type Listed = Pick<Campaign, 'name' | 'seedsMax'>;

export interface Failure {
  readonly message: string;
  /** The command that prints the events of the run, or shrinks it. */
  readonly details?: string | undefined;
}

/** Parses `--only`, which names campaigns or their checks. */
export function select<T extends Listed>(all: readonly T[], only: readonly string[] | undefined): T[] {
  const namesOf = ({ name }: Listed): string[] => [name.replace(/\/.*/, ''), name];
  const names = chosen('only', only, [...new Set(all.flatMap(namesOf))]);
  return all.filter((campaign) => namesOf(campaign).some((name) => names.includes(name)));
}
