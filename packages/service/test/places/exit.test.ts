// Sessions last far longer than any test here, so a lock that is free was given up.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JoinOptions, joinEnsemble } from '@quorate/embedded';
import type { Client } from 'quorate';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundle } from '../../../../checks/harness/bundle.ts';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { IS_POSIX } from '../../../../checks/harness/system.ts';
import { until } from '../../../../checks/harness/until.ts';
import { catchWarnings } from '../../../../checks/harness/warnings.ts';
import { openCoordinator } from '../../src/open-coordinator.js';
import type { Plan } from '../support/exiting-service.js';

const OPTIONS = { sessionTimeoutMs: 600_000, exitTimeoutMs: 120_000 };
const ABORTED = 'aborted: the process exits';

const folder = mkdtempSync(join(tmpdir(), 'quorate-exit-'));
const newDirectory = (): string => mkdtempSync(join(folder, 'data-'));
const cleanUps: (() => unknown)[] = [];
let program: string;
let warnings: ReturnType<typeof catchWarnings>;
beforeAll(async () => {
  // Some services here exit with their locks.
  warnings = catchWarnings('earlier session(s)');
  program = await bundle(new URL('../support/exiting-service.ts', import.meta.url), { folder });
});
afterAll(async () => {
  await Promise.all(cleanUps.map((cleanUp) => cleanUp()));
  warnings.stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

function start(plan: Plan) {
  const argument = JSON.stringify({ ...plan, options: { ...OPTIONS, ...plan.options } });
  const child = spawn(process.execPath, [program, argument], { stdio: ['ignore', 'pipe', 'ignore'] });
  cleanUps.push(() => child.kill('SIGKILL'));
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  const ended = once(child, 'close').then(([code]) => ({ code, lines: output.split('\n').slice(0, -1) }));
  return { child, ended, holds: () => until('the service holds its locks', () => output.includes('holds')) };
}

async function open(where: string) {
  const coordinator = await openCoordinator(where, OPTIONS);
  cleanUps.push(() => coordinator.close());
  return { isFree: () => coordinator.locks.request('lock-0', { ifAvailable: true }, (lock) => lock !== null) };
}

async function memberOptions(count: number, more: Partial<JoinOptions> = {}): Promise<JoinOptions[]> {
  const members = (await freePorts(count)).map((port) => `127.0.0.1:${port}`);
  const server = { maxSessionTimeoutMs: OPTIONS.sessionTimeoutMs };
  return members.map((listen) => ({ name: 'shop', dataDir: newDirectory(), listen, members, server, ...more }));
}

async function joined(options: JoinOptions) {
  const result = await joinEnsemble({ ...options, handleSigterm: false, leaveTimeoutMs: 1 });
  cleanUps.push(() => result.member.close());
  return result;
}

async function heldLocks(client: Client): Promise<readonly string[]> {
  await client.sync('/');
  const { children } = await client.getChildren('/quorate/locks');
  const holders = await Promise.all(children.map((name) => client.getChildren(`/quorate/locks/${name}`).catch(() => undefined)));
  return children.filter((_, index) => (holders[index]?.children.length ?? 0) > 0);
}

test('the coordinators of a process share one listener, which goes with the last of them', async () => {
  const counts = (): number[] => ['exit', 'newListener'].map((event) => process.listenerCount(event));
  const [before, where] = [counts(), `file:${newDirectory()}`];
  const [first, second] = [await openCoordinator(where), await openCoordinator(where)];
  expect(counts()).toEqual(before.map((count) => count + 1));
  await second.close();
  expect(counts()).toEqual(before.map((count) => count + 1));
  await first.close();
  expect(counts()).toEqual(before);
  await expect(openCoordinator(where, { exitTimeoutMs: Number.POSITIVE_INFINITY })).rejects.toThrow(/exitTimeoutMs/);
});

test.concurrent.each<[Plan['ending'], string, number, Partial<Plan>?]>([
  ['process.exit()', 'host', 7],
  ['an uncaught exception', 'guest', 1],
  ['an unhandled rejection', 'host', 1],
  ['an exit during close()', 'guest', 7],
  ['process.exit()', 'host in a worker', 7, { isInWorker: true }],
])('%s in a %s of file: frees its lock, and keeps the status %i', async (ending, role, code, more) => {
  const where = `file:${newDirectory()}`;
  const host = role === 'guest' ? await open(where) : undefined;
  expect(await start({ wheres: [where], ending, showsLife: host !== undefined, ...more }).ended).toEqual({ code, lines: [ABORTED] });
  if (host === undefined) expect(await (await open(where)).isFree()).toBe(true);
  else await until('the host has freed the lock', host.isFree);
});

test.runIf(IS_POSIX).concurrent('the next host ends the session of a guest that has exited without a host', async () => {
  const where = `file:${newDirectory()}`;
  const host = start({ wheres: [where], ending: 'an exit at SIGTERM', options: { root: '/other' } });
  await host.holds();
  const guest = start({ wheres: [where], ending: 'an exit at SIGTERM', showsLife: true });
  await guest.holds();
  host.child.kill('SIGKILL');
  guest.child.kill('SIGTERM');
  await guest.ended;
  expect(await (await open(where)).isFree()).toBe(true);
});

test.concurrent.each<[string, Partial<Plan>, string[], boolean]>([
  ['a later listener runs first', { ending: 'an exit with a listener of its own' }, ['listener: held', ABORTED], true],
  ['a listener that follows keeps the lock', { ending: 'an exit with a listener of the last moment' }, ['listener: held'], false],
  ['exitTimeoutMs: 0 keeps the lock', { options: { exitTimeoutMs: 0 } }, [], false],
])('%s', async (_, plan, lines, isFree) => {
  const where = `file:${newDirectory()}`;
  expect(await start({ wheres: [where], ending: 'process.exit()', ...plan }).ended).toEqual({ code: 7, lines });
  expect(await (await open(where)).isFree()).toBe(isFree);
});

test.runIf(IS_POSIX)('two of three voters exit in one process, and the third goes on without their locks', async () => {
  const [staying, ...leaving] = await memberOptions(3);
  const service = start({ wheres: leaving.map((join) => ({ join })), ending: 'an exit at SIGTERM' });
  const { client, member } = await joined(staying as JoinOptions);
  await service.holds();
  expect(await heldLocks(client)).toHaveLength(2);
  service.child.kill('SIGTERM');
  expect(await service.ended).toEqual({ code: 7, lines: ['holds', ABORTED, ABORTED] });
  expect(member.members.filter(({ votes }) => votes).map(({ address }) => address)).toEqual([staying?.listen]);
  await member.ready();
  expect(await heldLocks(client)).toEqual([]);
});

/** Starts two of three voters, which wait for heirs when they stop. */
async function startNeeded(plan: Omit<Plan, 'wheres'>) {
  const [staying, ...leaving] = await memberOptions(3, { votersMin: 3, leaveTimeoutMs: 600_000 });
  const service = start({ wheres: leaving.map((join) => ({ join })), ...plan });
  await joined(staying as JoinOptions);
  await service.holds();
  return service;
}

test.runIf(IS_POSIX)('an exit gives up after exitTimeoutMs, and says so', async () => {
  const { child, ended } = await startNeeded({ ending: 'an exit at SIGTERM', options: { exitTimeoutMs: 300 } });
  child.kill('SIGTERM');
  const gaveUp = expect.stringMatching(/exits after 300 ms/);
  expect(await ended).toEqual({ code: 7, lines: ['holds', ABORTED, ABORTED, gaveUp, gaveUp] });
});

test.runIf(IS_POSIX)('a second Ctrl-C does not wait for the hand-over', async () => {
  const { child, ended } = await startNeeded({ ending: 'the default action of a signal', options: { closeTimeoutMs: 600_000 } });
  const presses = setInterval(() => child.kill('SIGINT'), 100);
  child.on('exit', () => clearInterval(presses));
  expect(await ended).toEqual({ code: 130, lines: ['holds'] });
});

test('an exit during the opening waits for nobody', async () => {
  const [join] = await memberOptions(3);
  expect(await start({ wheres: [{ join: join as JoinOptions }], ending: 'an exit during the opening' }).ended).toEqual({
    code: 7,
    lines: [],
  });
});
