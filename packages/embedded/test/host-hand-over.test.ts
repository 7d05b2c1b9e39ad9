/** The order in which a host lets go, so that no two processes ever run the server. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Server } from '@quorate/server';
import { silent } from '@quorate/system/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hasHost } from '../src/directory/host-lock.js';
import { HostCandidate } from '../src/host/host-candidate.js';
import { FILE_PURPOSE } from '../src/host/host-monitor.js';
import type { HostedServer } from '../src/host/hosted-server.js';
import { SessionReaper } from '../src/host/session-reaper.js';
import { leaveOnExit } from '../src/threads/exit-listener.js';
import { newStage } from '../src/threads/exit-stage.js';

const PATIENCE = { timeout: 20_000 };

/** Hosts a server that notes, at the end of each close, whether the lock is still held. */
async function host() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-hand-over-'));
  const [heldAtClose, failures] = [[] as boolean[], [] as string[]];
  let [fail, isServing] = [(_: Error): void => {}, false];
  const server: Partial<HostedServer> = {
    ended: new Promise((resolve) => (fail = resolve)),
    async close() {
      await new Promise(setImmediate);
      heldAtClose.push(await hasHost(directory));
    },
  };
  const candidate = new HostCandidate({
    directory,
    purpose: FILE_PURPOSE,
    log: silent,
    start: async () => server as HostedServer,
    onStatus: (status) => (isServing ||= status.isServing),
    onFailure({ message }) {
      failures.push(message);
      candidate.close();
    },
  });
  const ended = candidate.run();
  onTestFinished(() => {
    candidate.close();
    return ended.then(() => rmSync(directory, { recursive: true }));
  });
  await expect.poll(() => isServing, PATIENCE).toBe(true);
  return { directory, candidate, ended, fail, failures, heldAtClose };
}

test.each(['closes', 'fails'])('a host that %s keeps its lock until its server has closed', async (how) => {
  const { directory, candidate, ended, fail, heldAtClose } = await host();
  if (how === 'closes') candidate.close();
  else fail(new Error('EIO'));
  await ended;
  expect([new Set(heldAtClose), await hasHost(directory)]).toEqual([new Set([true]), false]);
});

test('candidates keep their invariants while one host after the other closes or fails', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-hand-over-'));
  const running = new Map<HostCandidate, { fail(error: Error): void; isRetired: boolean }>();
  // The checks are soft, because a candidate would take their errors for failures of its server.
  const checkAlone = async (): Promise<void> => {
    expect.soft(await hasHost(directory), 'invariant 1').toBe(true);
    expect.soft(running.size, 'invariant 1').toBe(1);
  };
  async function start(candidate: HostCandidate): Promise<HostedServer> {
    const state = { fail(_: Error): void {}, isRetired: false };
    const server: Partial<HostedServer> = {
      ended: new Promise((resolve) => (state.fail = resolve)),
      retire: async () => void (state.isRetired = true),
      async close() {
        if (running.has(candidate)) await checkAlone();
        running.delete(candidate);
      },
    };
    running.set(candidate, state);
    await checkAlone();
    return server as HostedServer;
  }
  const ends = new Map<HostCandidate, Promise<void>>();
  onTestFinished(async () => {
    for (const candidate of ends.keys()) candidate.close();
    await Promise.all(ends.values());
    rmSync(directory, { recursive: true });
  });
  const fates = ['fails', 'closes', 'fails', 'closes'];
  while (ends.size < fates.length) {
    const common = { directory, purpose: FILE_PURPOSE, log: silent, onStatus() {} };
    const candidate: HostCandidate = new HostCandidate({ ...common, start: () => start(candidate), onFailure: () => candidate.close() });
    await candidate.retire();
    ends.set(candidate, candidate.run());
  }
  for (const fate of fates) {
    await expect.poll(() => running.size, { ...PATIENCE, message: 'invariant 2' }).toBe(1);
    for (const [candidate, state] of new Map(running)) {
      await expect.poll(() => state.isRetired, { ...PATIENCE, message: 'invariant 3' }).toBe(true);
      if (fate === 'closes') candidate.close();
      else state.fail(new Error('EIO'));
      await ends.get(candidate);
    }
  }
  expect(await hasHost(directory), 'invariant 2').toBe(false);
});

test.each(['lock-1', 'reports'])('a host closes its server if the socket %s is deleted', async (name) => {
  const { directory, failures, heldAtClose } = await host();
  rmSync(join(directory, 'local', name));
  await expect.poll(() => failures.join(), PATIENCE).toContain('deleted');
  expect(heldAtClose).toHaveLength(1);
});

test('a host answers no session while its record would tell the next host that this session is silent', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-hand-over-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const record = join(directory, 'local/silent.json.new');
  mkdirSync(record, { recursive: true });
  const server = { status: { epoch: 1 }, sessions: [[1n, 5_000]] } as unknown as Server;
  using reaper = new SessionReaper(server, directory, silent);
  expect(reaper.admit(1n)).toBe(false);
  rmSync(record, { recursive: true });
  expect(reaper.admit(1n)).toBe(true);
});

test.each([
  [false, ['exiting', 'abort', 'exit with 1 sessions']],
  [true, ['exiting', 'exit with 0 sessions']],
])('an exit frees holds only after their abort, and not before a later listener (%s)', (hasLater, expected) => {
  const steps: string[] = [];
  const session = { id: 1n, password: new Uint8Array(16) } as never;
  onTestFinished(
    leaveOnExit({
      timeoutMs: 1,
      stage: newStage(),
      log: silent,
      sessions: () => [session],
      abortUser: () => steps.push('abort'),
      thread: { tell: (message) => steps.push(message.type === 'exit' ? `exit with ${message.sessions.length} sessions` : message.type) },
    }),
  );
  const [onExit, later] = [process.listeners('exit').at(-1), vi.fn()];
  if (hasLater) process.on('exit', later);
  onExit?.(0);
  process.off('exit', later);
  expect(steps).toEqual(expected);
});
