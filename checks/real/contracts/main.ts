/**
 * Tests the contract suites: broken implementations must fail with the right rule, and correct ones
 * must never fail.
 *
 *     npm run check contracts
 *     npm run check contracts -- --runs 10000 --real-runs 300 [--seed 7] [--only REGEXP]
 *
 * `--properties` also runs `checkTransport` on real networks: `--runs` times on sound transports,
 * and on the guide's transport over HTTP with each of six bugs. That takes minutes.
 *
 * `--planted` instead counts how many of the plausible bugs of each kind of part the suites find.
 */
import { parseArgs } from 'node:util';
import { checkTransport } from '@quorate/testkit/fast-check';
import { BROKEN_STORES, CORRECT_STORES } from '../../../packages/testkit/test/support/sample-stores.ts';
import { BROKEN_TRANSPORTS, CORRECT_TRANSPORTS } from '../../../packages/testkit/test/support/sample-transports.ts';
import { command, whole } from '../../harness/command-line.ts';
import { firstFailure, type Suite } from '../../harness/run-suite.ts';
import { HTTP_BUGS, tryPlantedBug, trySoundGuide, type Verdict } from './http-guide.ts';
import { countPlanted } from './planted.ts';
import { REAL_NETWORKS, REAL_SUITES } from './real-worlds.ts';

/** A flush can take seconds on a busy machine, and no test runner limits the time here. */
const TIMEOUT_MS = 60_000;

await command(async () => {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '10' },
      'real-runs': { type: 'string', default: '1' },
      seed: { type: 'string', default: '1' },
      properties: { type: 'boolean', default: false },
      planted: { type: 'boolean', default: false },
      only: { type: 'string', default: '' },
    },
  });
  const seed = whole('seed', values.seed, 0);
  if (values.planted) return countPlanted(new RegExp(values.only), seed);
  const correct: [suites: Record<string, Suite>, runs: number][] = [
    [{ ...CORRECT_TRANSPORTS, ...CORRECT_STORES }, whole('runs', values.runs, 1)],
    [REAL_SUITES, whole('real-runs', values['real-runs'], 1)],
  ];
  const select = <T>(all: Record<string, T>): [string, T][] => Object.entries(all).filter(([name]) => new RegExp(values.only).test(name));
  const verdicts: boolean[] = [];
  const report = (isRight: boolean, text: string): void => {
    verdicts.push(isRight);
    console.log(`${isRight ? 'ok   ' : 'WRONG'} ${text}`);
  };

  for (const [name, [suite, expected]] of select({ ...BROKEN_TRANSPORTS, ...BROKEN_STORES })) {
    const [message = 'not caught'] = (await firstFailure(suite, { seed }))?.message.split('\n') ?? [];
    report(expected.test(message), `${name}: ${message}`);
  }
  for (const [suites, runs] of correct) {
    for (const [name, suite] of select(suites)) {
      const failure = await firstFailure(suite, { seed, runs, timeoutMs: TIMEOUT_MS });
      report(failure === undefined, `${name}: ${failure?.message ?? `${runs} runs pass`}`);
    }
  }
  for (const [name, tryIt] of select(values.properties ? properties(seed, whole('runs', values.runs, 1)) : {})) {
    const [isRight, text] = await tryIt();
    report(isRight, `${name}: ${text}`);
  }
  if (verdicts.length === 0) throw new RangeError(`--only "${values.only}" matches no implementation; omit it to see their names`);
  return !verdicts.includes(false);
});

function properties(seed: number, runs: number): Record<string, () => Promise<Verdict>> {
  const all: Record<string, () => Promise<Verdict>> = { 'steps on the guide’s transport': () => trySoundGuide(seed, runs) };
  for (const [name, world] of Object.entries(REAL_NETWORKS))
    all[name] = () =>
      checkTransport({ world, seed, runs, timeoutMs: TIMEOUT_MS }).then(
        () => [true, `${runs} runs pass`],
        (error) => [false, String(error)],
      );
  for (const [name, bug] of Object.entries(HTTP_BUGS)) all[name] = () => tryPlantedBug(bug, seed);
  return all;
}
