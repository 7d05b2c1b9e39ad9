/** The package as a user installs it. A bundle would hide what its files cost to load. */
import { execFileSync } from 'node:child_process';
import { lstatSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { commitOf } from '../../../../checks/harness/release-table.ts';
import { built, temporaryFolder, WORKING_TREE } from '../builds.js';
import type { Contestant } from '../contestants.js';

const ROOT = built('../..');

/** The part of each program that answers for its usage. */
const USAGE = `
process.on('disconnect', () => process.exit());
process.on('message', (question) => {
  if (question !== 'usage') return;
  const { userCPUTime, systemCPUTime, voluntaryContextSwitches: wakeUps } = process.resourceUsage();
  process.send({ atMs: performance.now(), processorMs: (userCPUTime + systemCPUTime) / 1000, wakeUps, bytes: process.memoryUsage.rss() });
});
process.send('ready');`;

/**
 * A service that takes one lock. Asked to hold, it answers once it has a lock that it keeps. Given
 * a number of cycles, its callers take that many locks and permits, and run that many tasks.
 */
const SERVICE = `
import { openCoordinator } from 'quorate/service';
const logger = { info() {}, warn() {}, error: (_, message) => console.error(message) };
const coordinator = await openCoordinator(JSON.parse(process.argv[2]), { logger });
const { locks } = coordinator;
await locks.request('first', () => {});
async function work({ cycles, callers }) {
  const limiter = coordinator.limiter('permits', { atOnce: callers });
  const queue = await coordinator.queue('tasks');
  queue.work(() => {}, { concurrency: callers });
  await Promise.all(Array.from({ length: callers }, async (_, caller) => {
    while (cycles-- > 0) {
      await locks.request('lock-' + caller, () => {});
      await limiter.run(() => {});
      await queue.run({ caller });
    }
  }));
}
process.on('message', (question) => {
  if (question === 'hold') locks.request('kept', () => new Promise(() => process.send('held')));
  if (question.cycles) work(question).then(() => process.send('done'));
});`;

/** The beginning of a test: three servers in its process, and one write. */
const TEST = `
import { Ensemble } from 'quorate';
const ensemble = await Ensemble.start({ servers: 3 });
await (await ensemble.connect()).create('/first');`;

export interface Usage {
  readonly atMs: number;
  readonly processorMs: number;
  readonly wakeUps: number;
  readonly bytes: number;
}

export interface Installation {
  /** The folder. It has a module that exports `quorate/service` to programs elsewhere. */
  readonly folder: string;
  /** The path of the service's program. */
  readonly program: string;
  /** The path of the test's program. */
  readonly test: string;
  /** The sizes of the files of the package `quorate`, without its dependencies. */
  readonly sizes: readonly number[];
  /** The same with its dependencies. */
  readonly allSizes: readonly number[];
}

/** Returns the path of a program that only answers. */
export function emptyScript(): string {
  const program = join(temporaryFolder(), 'empty.mjs');
  writeFileSync(program, USAGE);
  return program;
}

/** Builds and installs the package of a commit, or of the working tree. */
export function install({ build, name }: Contestant): Installation {
  const folder = temporaryFolder();
  const run = (program: string, ...args: string[]): void => void execFileSync(program, args, { cwd: folder, stdio: 'pipe' });
  const tarball = join(folder, 'quorate.tgz');
  if (build === WORKING_TREE) run(process.execPath, join(ROOT, 'scripts/tarball.mjs'), tarball);
  writeFileSync(join(folder, 'package.json'), '{}');
  const source = build === WORKING_TREE ? tarball : `git+file://${ROOT}#${commitOf(name)}`;
  run('npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', source);
  const program = join(folder, 'service.mjs');
  writeFileSync(program, SERVICE + USAGE);
  const test = join(folder, 'test.mjs');
  writeFileSync(test, TEST + USAGE);
  writeFileSync(join(folder, 'library.mjs'), "export * from 'quorate/service';");
  return { folder, program, test, sizes: sizesIn(join(folder, 'node_modules/quorate')), allSizes: sizesIn(join(folder, 'node_modules')) };
}

function sizesIn(folder: string): number[] {
  const entries = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => lstatSync(join(folder, name)));
  return entries.filter((entry) => entry.isFile()).map(({ size }) => size);
}
