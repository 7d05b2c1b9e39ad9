/** The words of the probe, the errors, the log and the dashboard while a service is down. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDashboard } from '@quorate/dashboard/internal';
import { joinEnsemble } from '@quorate/embedded';
import { afterFailure, diskWatch, STARTING } from '@quorate/embedded/internal';
import { Client, type Connector, RecipeError } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { Sessions } from '../src/coordinator/sessions.js';
import { openCoordinator } from '../src/index.js';
import { World } from './support/world.js';

const PATIENCE = { timeout: 60_000 };

test('without a quorum, a host, its guest and a bare member all name the missing voters', { timeout: 180_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-outage-'));
  const members = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
  const optionsOf = (index: number) => ({
    ...{ name: 'shop', dataDir: join(folder, String(index)), listen: members[index] as string, members: members.slice(0, 3) },
    ...{ handleSigterm: false, leaveTimeoutMs: 500 },
  });
  const open = async () => {
    const log: string[] = [];
    const note = (_: object, message: string): void => void log.push(message);
    return { log, coordinator: await openCoordinator({ join: optionsOf(0) }, { logger: { info() {}, warn: note, error: note } }) };
  };
  const bare = (index: number) => joinEnsemble({ ...optionsOf(index), logger: { info() {}, warn() {}, error() {} } });
  const [host, ...doomed] = await Promise.all([open(), bare(1), bare(2)]);
  const [guest, spare] = await Promise.all([open(), bare(3)]);
  onTestFinished(async () => {
    await guest.coordinator.close();
    await Promise.all([host.coordinator, ...[spare, ...doomed].map(({ member }) => member)].map((each) => each.close()));
    rmSync(folder, { recursive: true });
  });
  const value = await guest.coordinator.value('v', z.number(), { initial: 0 });
  // A member whose server is closed ends without a word to the others.
  await Promise.all(doomed.map(({ member }) => member.server?.close()));

  const cause = expect.stringMatching(/no quorum of the 3 voters(?:.* does not reply \(ECONNREFUSED\)){2}/);
  for (const { coordinator, log } of [host, guest]) {
    await expect.poll(() => coordinator.health.reason, PATIENCE).toEqual(cause);
    await expect.poll(() => log, PATIENCE).toContainEqual(cause);
  }
  const { locks } = guest.coordinator;
  await expect(locks.request('x', { timeoutMs: 1 }, () => {})).rejects.toMatchObject({ message: cause });
  for (const call of [
    (signal: AbortSignal) => locks.request('x', { signal }, () => {}),
    (signal: AbortSignal) => value.set(1, { signal }),
    (signal: AbortSignal) => guest.coordinator.value('other', z.number(), { signal }),
  ])
    await expect(call(AbortSignal.timeout(1))).rejects.toMatchObject({ name: 'TimeoutError', cause: { message: cause } });
  await expect.poll(() => spare.client.disconnectReason?.message, PATIENCE).toEqual(cause);

  // Neither dashboard has ever seen a leader.
  for (const [inspection, own] of [
    [guest.coordinator.inspection, 0],
    [{ blueprint: () => spare.client.blueprint }, 3],
  ] as const) {
    const { monitor, close } = openDashboard(inspection, {});
    const { service, mayFail, servers, warnings } = await monitor.health().finally(close);
    const shown = members.map((listen) => servers.find(({ address }) => address === listen));
    expect([service, mayFail, ...shown.map((server) => server?.state)]).toEqual(['shop', null, 'looking', 'down', 'down', 'looking']);
    expect(shown.map((server) => server?.isLocal)).toEqual(members.map((_, index) => index === own));
    expect(warnings[0]?.text).toMatch(/^No quorum: it takes 2 of the 3 voters/);
  }
});

test('with separate servers, the reason has the trouble of each, and the log has it once', async () => {
  const world = await World.start();
  const real = world.ensemble.connector();
  const connector: Connector = {
    servers: 2,
    connect: (index, handler) =>
      real.connect(0, {
        onOpen: () => handler.onOpen(),
        onMessage: (message) => handler.onMessage(message),
        onClose: () => handler.onClose(new Error(`zk${index} refuses`)),
      }),
  };
  const { coordinator, log } = await world.join({ client: { connector, sessionTimeoutMs: 20_000 } });
  world.ensemble.crash(1);
  await world.pass(3_000);
  const reason = 'no server can be reached: zk0 refuses; zk1 refuses';
  expect(coordinator.health.reason).toBe(reason);
  await world.pass(60_000);
  expect(log.filter((line) => line.endsWith(reason))).toEqual([`the coordinator is not ready: ${reason}`]);
});

test("a client gives the problem of its local server instead of the connection's end", async () => {
  const world = await World.start();
  const real = world.ensemble.connector();
  const connector: Connector = { servers: 1, connect: (_, handler) => real.connect(0, handler), outlook: () => ({ problem: 'disk full' }) };
  world.ensemble.crash(1);
  const failure = await world.failure(Client.connect({ connector, clock: world.clock, chroot: '/shop' }));
  expect(failure).toMatchObject({ code: 'CONNECTION_LOSS', message: expect.stringMatching(/ms: disk full$/) });
});

test.each([
  [0, 2 ** 30, /^the disk of \/data is full: .*; no server can be reached/],
  [2 ** 25, 2 ** 30, /^the disk of \/data is nearly full/],
  [2 ** 25, 2 ** 26, /^no server can be reached/],
  [0, 0, /^no server can be reached/],
])('a disk with %i of %i bytes free is named only if it is short, and there is trouble', async (free, total, reason) => {
  const world = await World.start();
  const suspicion = diskWatch('/data', { space: () => ({ free, total }) })();
  const sessions = await world.settled(Sessions.open({ connect: () => world.ensemble.connect(), suspicion, async close() {} }, {}));
  await world.pass(100);
  expect(sessions.problem).toBeUndefined();
  world.ensemble.crash(1);
  await world.pass(100);
  expect(sessions.problem).toMatch(reason);
  await world.settled(sessions.close(new RecipeError('DISPOSED', 'the test is over')));
});

test('a failure stays the reason while the server starts again, and hides no later one', () => {
  const problemWith = (problem: string | undefined) => afterFailure({ isServing: false, problem }, 'disk full').problem;
  expect([undefined, STARTING, 'no quorum'].map(problemWith)).toEqual([
    'disk full',
    'disk full',
    'disk full. It was started again: no quorum',
  ]);
});
