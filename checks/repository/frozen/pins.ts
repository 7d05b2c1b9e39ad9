/** The scripts that pin each released version of a queue and a limiter, and their conversions. */
import type { Machine } from '@quorate/machine';
import { LIMITER_2_SCRIPTS, LIMITER_SCRIPTS, walkLimiter } from './limiter-scripts.ts';
import { QUEUE_2_SCRIPTS, QUEUE_SCRIPTS, walkQueue } from './queue-scripts.ts';
import { Recorder, type Recording, range } from './recorder.ts';

const WALKS = 16;

export type Kind = 'queue' | 'limiter';

export interface Pin {
  readonly name: string;
  readonly kind: Kind;
  /** The release whose code has recorded the digest. */
  readonly release: '0.4.0' | '0.5.0';
  /** Runs the script with the versions of a machine, and returns the digest. */
  play(newest: Machine, onLine?: Recording['onLine']): string;
}

type Script<State> = (recorder: Recorder<State>) => void;
type Scripts<State> = Readonly<Record<string, Script<State>>>;

export const PINS: readonly Pin[] = [
  ...pinsOf('queue', { ...walksOf(walkQueue), ...QUEUE_SCRIPTS }, QUEUE_2_SCRIPTS),
  ...pinsOf('limiter', { ...walksOf(walkLimiter), ...LIMITER_SCRIPTS }, LIMITER_2_SCRIPTS),
];

function walksOf<State>(walk: Script<State>): Scripts<State> {
  return Object.fromEntries(range(WALKS).map((number) => [`walk ${number}`, walk]));
}

function pinsOf<State>(kind: Kind, common: Scripts<State>, newer: Scripts<State>): Pin[] {
  const courses = [
    { release: '0.4.0', versions: [1], scripts: common },
    { release: '0.5.0', versions: [1, 2], scripts: common },
    { release: '0.5.0', versions: [2], scripts: { ...common, ...newer } },
  ] as const;
  return courses.flatMap(({ release, versions, scripts }, course) =>
    Object.entries(scripts).map(([name, script], at) => ({
      name: `${kind} ${versions.join(' to ')}: ${name}`,
      kind,
      release,
      play(newest, onLine) {
        const [first, next] = versions.map((version) => versionOf(newest, version));
        const recorder = new Recorder<State>({ first: first as Machine, next, onLine }, 1_000 * course + at);
        script(recorder);
        return recorder.digest();
      },
    })),
  );
}

function versionOf(machine: Machine, version: number): Machine {
  return machine.version === version ? machine : versionOf(machine.previous as Machine, version);
}
