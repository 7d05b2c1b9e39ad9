/** A service with `file:` and a job every second, under pm2, `node:cluster` and `node --watch`. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { until } from '../../harness/until.ts';
import { install } from '../../packages/project.ts';
import { OFFLINE } from '../../packages/watchers.ts';
import { Fleet, PATIENT_SESSIONS, type Setting } from './fleet.ts';
import { countRuns, nextRun } from './job-runs.ts';
import { type Journal, nowMs } from './journal.ts';

const WORKERS = 4;
const PM2_VERSION = '7.0.4';

const PRIMARY = `
const cluster = require('node:cluster');
cluster.setupPrimary({ exec: process.argv[2] });
cluster.on('exit', () => cluster.fork());
for (let count = 0; count < ${WORKERS}; count++) cluster.fork();
`;

export async function tryPm2(setting: Setting): Promise<void> {
  using fleet = new Fleet(setting);
  const { journal } = fleet;
  const folder = await install(join(fleet.folder, 'tools'), { pm2: PM2_VERSION });
  const env = { ...fleet.environment(fleet.file), ...PATIENT_SESSIONS, ...OFFLINE, PM2_HOME: join(fleet.folder, 'pm2') };
  const command = join(folder, 'node_modules/.bin/pm2');
  const pm2 = (...args: string[]) => promisify(execFile)(command, args, { env });
  // The daemon is nobody's child, so it would outlive a check that is interrupted.
  const killDaemon = (): void => void spawn(command, ['kill'], { env, stdio: 'ignore', detached: true });
  process.on('exit', killDaemon);
  try {
    await pm2('start', fleet.program, '--name', 'shop', '--instances', String(WORKERS), '--wait-ready', '--listen-timeout', '60000');
    await opened(journal, WORKERS);
    await nextRun(journal);
    await pm2('reload', 'shop');
    await opened(journal, 2 * WORKERS);
    await judge(fleet, 'pm2, with a reload', await killEach(journal));
  } catch (error) {
    // pm2 keeps a process alive whose start has rejected, and only its log has the reason.
    console.error((await pm2('logs', 'shop', '--err', '--nostream')).stdout);
    throw error;
  } finally {
    process.off('exit', killDaemon);
    await pm2('kill');
  }
}

export async function tryCluster(setting: Setting): Promise<void> {
  using fleet = new Fleet(setting);
  writeFileSync(join(fleet.folder, 'primary.cjs'), PRIMARY);
  await withNode(fleet, ['primary.cjs', fleet.program], PATIENT_SESSIONS, async () => {
    await opened(fleet.journal, WORKERS);
    await judge(fleet, 'node:cluster', await killEach(fleet.journal));
  });
}

export async function tryWatch(setting: Setting): Promise<void> {
  using fleet = new Fleet(setting);
  const { journal } = fleet;
  const program = join(fleet.folder, 'service.mjs');
  copyFileSync(fleet.program, program);
  // Each process is ended by a signal, and only its death can free the leadership in time.
  const env = { SESSION_TIMEOUT_MS: '3600000' };
  await withNode(fleet, ['--watch', program], env, async () => {
    for (let starts = 1; starts <= WORKERS; starts++) {
      if (starts > 1) appendFileSync(program, '\n');
      await opened(journal, starts);
      await until('the new process leads', () => journal.lastPid('leads') === journal.lastPid('opened'));
      await nextRun(journal);
    }
    await judge(fleet, 'node --watch', WORKERS - 1);
  });
}

/** Runs Node in a process group of its own, for the duration of a task. */
async function withNode(fleet: Fleet, args: readonly string[], more: NodeJS.ProcessEnv, task: () => Promise<void>): Promise<void> {
  const env = { ...fleet.environment(fleet.file), ...more };
  const child = spawn(process.execPath, args, { cwd: fleet.folder, env, stdio: 'ignore', detached: true });
  const exited = once(child, 'exit');
  const kill = (): void => void process.kill(-Number(child.pid), 'SIGKILL');
  process.on('exit', kill);
  await task().finally(() => {
    process.off('exit', kill);
    kill();
    return exited;
  });
}

function opened(journal: Journal, count: number): Promise<void> {
  return until(`${count} processes have opened`, () => journal.all('opened').length >= count);
}

/**
 * Kills the workers one after the other, the host first if it is among them. Then kills a worker in
 * the middle of the job. Returns the number of kills.
 */
async function killEach(journal: Journal): Promise<number> {
  const living = new Set(
    journal
      .all('opened')
      .slice(-WORKERS)
      .map(({ pid }) => pid),
  );
  const left = new Set(living);
  let kills = 0;
  await nextRun(journal);
  for (; kills <= WORKERS; kills++) {
    const count = journal.all('opened').length;
    const pid = Number([...left].find((each) => each === journal.lastPid('hosts')) ?? [...left][0] ?? journal.lastPid('ran'));
    process.kill(pid, 'SIGKILL');
    left.delete(pid);
    living.delete(pid);
    await opened(journal, count + 1);
    living.add(Number(journal.lastPid('opened')));
    await nextRun(journal);
  }
  await until('a living worker leads', () => living.has(Number(journal.lastPid('leads'))));
  return kills;
}

/** Compares the times that are missing in the journal with the job's own count. */
async function judge(fleet: Fleet, title: string, kills: number): Promise<void> {
  const { journal } = fleet;
  const sinceMs = nowMs();
  await until('the job reads its count', () => journal.all('counted', sinceMs).length > 0);
  const counts = journal.all('counted');
  const [first, last] = [counts[0], counts.at(-1)];
  assert(first !== undefined && last !== undefined);
  const { ran, missing } = countRuns(journal, first.scheduledAtMs, last.scheduledAtMs);
  const skipped = last.skipped - first.skipped;
  // A process may die between its claim and its first note. That run is interrupted, not skipped.
  assert(skipped <= missing && missing <= skipped + kills, `${missing} times are missing, but ${skipped} are counted as skipped`);
  assert.deepEqual(fleet.complaints(), []);
  console.log(
    `${title} (${kills} kills): ${ran} times ran once, none twice, ${missing} not at all, and ${skipped} are counted as skipped.`,
  );
}
