/** CI runs what it says, and reports what fails. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { IS_LINUX } from '../harness/system.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const namesIn = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name]) => name as string);

const script = read('.ci/run');
const stages = namesIn(script, /^stage_(\w+)\(\)/gm);

test('--full runs every check', () => {
  const checks = namesIn(execFileSync(process.execPath, ['scripts/check.mjs'], { cwd: root, encoding: 'utf8' }), /^ {2}(\S+)/gm);
  const run = namesIn(script, /^ {2}(?:full )?(?:with_namespaces )?check (\S+)/gm);
  // Two are tools for a person, and `mutants --all` runs `rules`. The seeds of CI are fixed.
  expect(checks.filter((name) => !run.includes(name))).toEqual(['changed', 'explore', 'rules', 'playground']);
});

test('the workflow and checks/README.md have every stage', () => {
  expect(parse(read('.github/workflows/ci.yml')).jobs.stage.strategy.matrix.stage).toEqual(stages);
  expect(namesIn(/^## CI$.*?^## /ms.exec(read('checks/README.md'))?.[0] ?? '', /^\| `(\w+)` \|/gm)).toEqual(stages);
});

test('the workflow explores new seeds each night', () => {
  const { on, jobs } = parse(read('.github/workflows/ci.yml'));
  expect(on.schedule).toEqual([{ cron: expect.stringMatching(/^\d+ \d+ \* \* \*$/) }]);
  expect(jobs.explore.steps).toContainEqual({ run: 'npm run check explore -- --minutes 60' });
});

describe.runIf(IS_LINUX)('the runner', () => {
  const program = `
    set -euo pipefail
    source .ci/runner.sh
    stage_a() { step echo first; full step false; step echo last; }
    stage_b() { $B; }
    all_stages() { idle_lane stages a; lane stages b; await_all; }
    main "$@"`;

  test.each([
    ['passes if all lanes do', [], 'step true', 0, /a +passed/],
    ['lists the processor time', [], 'step true', 0, /Processor time:.* 0 s {2}echo last.*s {2}in all/s],
    ['fails if a step of a lane fails', [], 'step false', 1, /b +FAILED/],
    ['fails if a lane dies', [], 'exit', 1, /b has not ended/],
    ['runs only the named stages', ['a'], 'step false', 0, /a +passed/],
    ['goes on after a failure', ['--full', 'a'], 'step true', 1, /^last$.*FAILED: false/ms],
    ['refuses an unknown stage', ['c'], 'step true', 2, /some of these: a b/],
  ])('%s', (_, words, B, status, output) => {
    const ran = spawnSync('bash', ['-c', program, 'run', ...words], { cwd: root, encoding: 'utf8', env: { ...process.env, B } });
    expect([ran.status, ran.stdout + ran.stderr]).toEqual([status, expect.stringMatching(output)]);
  });
});
