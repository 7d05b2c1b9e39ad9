import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, vi } from 'vitest';
import { test as base } from '../../harness/fixtures.ts';
import { Remote } from '../../harness/remote.ts';
import { IS_LINUX } from '../../harness/system.ts';
import { runOrder } from '../storage/run-order.ts';
import { bundleWorker } from './bundle-worker.ts';
import type { Listed } from './campaign.ts';
import { CAMPAIGNS } from './campaigns.ts';
import { Exploration, FAILURES_MAX } from './exploration.ts';
import { Player } from './player.ts';
import { propertyFiles } from './properties.ts';

const root = join(import.meta.dirname, '../../..');

const test = base
  .extend('program', { scope: 'file' }, ({ sharedFolder }) =>
    bundleWorker(new URL('./faulty-worker.ts', import.meta.url), { folder: sharedFolder }),
  )
  .extend('errorFile', ({ sharedFolder }) => join(sharedFolder, 'stderr'))
  .extend('player', ({ program, errorFile }, { onCleanup }) => {
    const stderr = openSync(errorFile, 'w');
    const player = new Player(program, stderr);
    onCleanup(() => player.stop().finally(() => closeSync(stderr)));
    return player;
  });

describe('no campaign is forgotten', () => {
  const LEFT_OUT = {
    crash: 'runs in real time',
    engines: 'repeats seeds of sim on another Node',
    explore: 'is this check',
    model: 'has no seeds',
    moves: 'needs Apache ZooKeeper',
    mutants: 'tests the checks',
    network: 'runs in real time',
    rules: 'tests the tests',
    'same-behavior': 'repeats campaigns on another commit',
  };
  /** The options that choose the amount of work, or among cases that the seeds go through. */
  const AMOUNTS = /^(seeds?|runs|schedules|enough|leaks|every|kind|jobs) |^stored$/;
  const variants = CAMPAIGNS.map(({ check }) => check.split(' --'));

  test('among the checks that are simulated or take a seed', () => {
    const hasSeed = (file: string): boolean => existsSync(file) && /seed/.test(readFileSync(file, 'utf8'));
    const seeded = ['simulated', 'real', 'peers'].flatMap((group) =>
      readdirSync(join(root, 'checks', group)).filter(
        (name) => group === 'simulated' || hasSeed(join(root, 'checks', group, name, 'main.ts')),
      ),
    );
    expect(seeded.filter((name) => !variants.some(([check]) => check === name)).sort()).toEqual(Object.keys(LEFT_OUT));
  });

  test.for(['stage_simulator', 'stage_storage'])('in %s of CI', (list) => {
    const [body = ''] = new RegExp(`^${list}[^]*?^}`, 'm').exec(readFileSync(join(root, '.ci/run'), 'utf8')) ?? [];
    const lines = [...body.matchAll(/(?<=\bcheck ).*/g)].map(([line]) => line.split(' --').filter((part) => !AMOUNTS.test(part)));
    const missing = lines.filter((parts) => !variants.some((variant) => parts.every((part) => variant.includes(part))));
    expect(lines).not.toEqual([]);
    expect(missing.filter(([check = '']) => !(check in LEFT_OUT))).toEqual([]);
  });

  test('among the tests with properties', () => {
    const files = ['packages/zab/test/wire/frame.test.ts', 'checks/simulated/coordinator-faults/queue-walks.test.ts'];
    expect(propertyFiles().flat()).toEqual(expect.arrayContaining(files.map((file) => join(file))));
    expect(CAMPAIGNS.map(({ name }) => name)).toContain('properties');
  });

  test('behind another of the same name', () => {
    expect(new Set(CAMPAIGNS.map(({ name }) => name)).size).toBe(CAMPAIGNS.length);
  });

  test('because its cases end before the new seeds begin', async () => {
    expect((await runOrder({ part: 'matrix', seed: 1_000_000 })).counts).not.toEqual({});
  });
});

describe('an exploration of a minute', () => {
  type Fake = Listed & { readonly seedMs: number; readonly fails?: (seed: number) => boolean };

  /** Explores with one player, unless the run is interrupted before that begins. */
  async function explore(
    campaigns: Fake[],
    { setUpMs = 0, cores = 1, isInterrupted = false } = {},
  ): Promise<{ output: string; holds: boolean }> {
    const lines: string[] = [];
    let nowMs = setUpMs;
    const exploration = new Exploration({
      campaigns,
      from: 100,
      durationMs: 60_000,
      cores,
      now: () => nowMs,
      print: (text) => lines.push(text),
    });
    const play: Player['play'] = async (name, seed) => {
      const { seedMs, fails } = campaigns.find((each) => each.name === name) as Fake;
      nowMs += seedMs;
      return fails?.(seed) ? { message: 'wrong' } : undefined;
    };
    if (!isInterrupted) await exploration.run({ play });
    exploration.report();
    return { output: lines.join('\n').replace(/ +/g, ' '), holds: exploration.holds };
  }

  const outputOf = async (...campaigns: Fake[]): Promise<string> => (await explore(campaigns)).output;
  /** Returns a campaign for each letter. */
  const alike = (letters: string, seedMs: number): Fake[] => [...letters].map((name) => ({ name, seedMs }));

  test('gives each campaign the same time, unless it has no more cases', async () => {
    const output = await outputOf(
      { name: 'slow', seedMs: 5_000 },
      { name: 'fast', seedMs: 100 },
      { name: 'few', seedMs: 5_000, seedsMax: 2 },
    );
    expect(output).toContain('slow 5 0 25.0\nfast 250 0 25.0\nfew 2 0 10.0\n\n257 seeds in 3 of 3 campaigns, 0 failed');
  });

  test('names a campaign without a turn', async () => {
    expect(await outputOf({ name: 'a', seedMs: 60_000 }, { name: 'b', seedMs: 1 })).toMatch(/b 0 0 0.0 got no turn.* in 1 of 2 campaigns/s);
  });

  test('does not count its set-up', async () => {
    expect(await explore(alike('ab', 1_000), { setUpMs: 90_000 })).toEqual({
      output: expect.stringMatching(/60 seeds in 2 of 2 campaigns, 0 failed$/),
      holds: true,
    });
  });

  test.for([
    { letters: 'abcdef', cores: 1, end: 'a, b, c, d\nFAILED: the time was enough', holds: false },
    { letters: 'abcdefg', cores: 1, end: 'a, b, e, f, g\nThe time was too short for all. Give --minutes 2 ', holds: true },
    { letters: 'abcdefg', cores: 2, end: 'a, b, e, f, g\nFAILED: the time was enough', holds: false },
  ])('with long seeds of $letters on $cores cores lists those left out, and holds: $holds', async ({ letters, cores, end, holds }) => {
    expect(await explore(alike(letters, 30_000), { cores })).toEqual({ output: expect.stringContaining(`Did not run: ${end}`), holds });
  });

  test('does not fail for the campaigns that an interruption leaves out', async () => {
    expect(await explore(alike('ab', 1_000), { isInterrupted: true })).toEqual({
      output: expect.stringContaining('Did not run: a, b\nThe run was interrupted.'),
      holds: true,
    });
  });

  test('begins with the campaign that its seed chooses', async () => {
    expect(await outputOf(...['a', 'b', 'c'].map((name) => ({ name, seedMs: 60_000 })))).toContain('b 1 0 60.0');
  });

  test('goes on after a failure, and prints it at once and at the end', async () => {
    const output = await outputOf({ name: 'a', seedMs: 1_000, fails: (seed) => seed === 107 });
    expect(output).toMatch(/--only a --seed 107\n.*a 60 1 60.0.*--only a --seed 107\n/s);
  });

  test('stops a campaign that fails again and again', async () => {
    expect(await outputOf({ name: 'a', seedMs: 1, fails: () => true })).toContain(`a ${FAILURES_MAX} ${FAILURES_MAX} 0.0 stopped`);
  });
});

test.for([
  ['violates', 'Safety: two leaders', /^$/],
  ['throws', 'RangeError: too far', /^$/],
  ['sticks', 'nothing can settle', /^$/],
  ['exits', 'crashed or hung', /^$/],
  ['rejects', 'crashed or hung', /nobody handles this/],
  ['waits', 'crashed or hung', /^waits, seed 1 hangs/],
  ['loops', 'crashed or hung', /^loops, seed 1 hangs/],
] as const)('a seed that %s fails, and the next one passes', async ([name, message, printed], { player, errorFile }) => {
  expect((await player.play(name, 1))?.message).toContain(message);
  expect(await player.play(name, 2)).toBeUndefined();
  expect(readFileSync(errorFile, 'utf8')).toMatch(printed);
});

test.runIf(IS_LINUX)('Ctrl-C during the start of its process fails no seed', async ({ player }) => {
  await player.stop();
  using call = vi.spyOn(Remote.prototype, 'call');
  const played = player.play('exits', 2);
  process.kill((call.mock.contexts[0] as { pid: number }).pid, 'SIGINT');
  expect(await played).toBeUndefined();
});

test('a seed that gets little processor time passes', async ({ player }) => {
  expect(await player.play('starves', 1)).toBeUndefined();
});

test.runIf(IS_LINUX)('a planted fault is found, reported after Ctrl-C, and replayed by the printed command', async () => {
  const options = '--only lives/job-options --mutant interval-from-last-time --from 1 --jobs 1 --minutes 2'.split(' ');
  const child = spawn(process.execPath, ['scripts/check.mjs', 'explore', ...options], {
    cwd: root,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill());
  let output = '';
  child.stdout.on('data', (chunk) => {
    if (!output.includes('FAILED') && String(chunk).includes('FAILED')) process.kill(-(child.pid as number), 'SIGINT');
    output += chunk;
  });
  // The workers share the pipe, so it closes only when none is left.
  expect(await once(child, 'close')).toEqual([1, null]);
  const [, failure, replay = ''] = /^campaign +seeds[^]*?(FAILED .*)\n +replay: +(.*)/m.exec(output) ?? [];
  expect(output).not.toContain('crashed');

  const { status, stdout } = spawnSync(replay, { cwd: root, shell: true, encoding: 'utf8' });
  expect(stdout).toContain(failure);
  expect(stdout).toContain('1 seeds in 1 of 1 campaigns, 1 failed');
  expect(status).toBe(1);
});
