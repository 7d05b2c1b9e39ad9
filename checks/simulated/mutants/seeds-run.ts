/** Runs a bundle in a child process, because a mutant may loop for ever or exhaust memory. */
import { fork } from 'node:child_process';
import type { MutantLevel } from '../../harness/mutant.ts';
import type { SeedWord } from './seeds-child.ts';

/**
 * A seed that runs this long hangs. A normal seed takes under a second, or tens of seconds on a
 * busy machine.
 */
const SEED_MS_MAX = 300_000;

export interface SeedsOutcome {
  /** How many seeds were run, the one that failed included. */
  readonly seeds: number;
  /** The property that failed, or undefined if all held. */
  readonly property: string | undefined;
  readonly message: string | undefined;
  readonly seconds: number;
}

export function runSeeds(file: string, options: { readonly level: MutantLevel; readonly to: number }): Promise<SeedsOutcome> {
  const startedAt = performance.now();
  return new Promise((resolve) => {
    let last: SeedWord = { seed: 0, property: undefined, message: undefined };
    let ended = false;
    const child = fork(file, [options.level, '1', String(options.to)], {
      execArgv: ['--max-old-space-size=1024'],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    const end = (word: SeedWord): void => {
      if (ended) return;
      ended = true;
      clearTimeout(timer);
      child.kill('SIGKILL');
      resolve({ seeds: word.seed, property: word.property, message: word.message, seconds: (performance.now() - startedAt) / 1000 });
    };
    const hang = (): void => end({ seed: last.seed + 1, property: 'Hang', message: `a seed has not ended after ${SEED_MS_MAX} ms` });
    let timer = setTimeout(hang, SEED_MS_MAX);
    child.on('message', (word: SeedWord) => {
      last = word;
      clearTimeout(timer);
      if (word.property !== undefined || word.seed === options.to) return end(word);
      timer = setTimeout(hang, SEED_MS_MAX);
    });
    child.on('exit', (code, signal) => end({ seed: last.seed + 1, property: 'ProcessDied', message: `with ${code ?? signal}` }));
    child.on('error', (error) => end({ seed: last.seed + 1, property: 'ProcessDied', message: error.message }));
  });
}
