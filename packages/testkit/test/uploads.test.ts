/** Clients that fill the links between servers cost the other clients nothing but a short wait. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Client } from '@quorate/client';
import { SeededRandom } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { expect, test } from 'vitest';
import { ScenarioSimulator } from '../src/scenario/scenario-simulator.js';
import { simulatedConnector } from '../src/scenario/simulated-servers.js';
import { steadyKnobs } from '../src/schedules/run-schedule.js';
import type { LinkDefect } from '../src/world/link.js';
import { hostOf } from '../src/world/sim-network.js';

const SIDS = [1, 2, 3];
const LINKS = {
  up: (from, _to, sid) => from === sid,
  down: (_from, to, sid) => to === sid,
  all: () => true,
} satisfies Record<string, (from: Sid, to: Sid, sid: Sid) => boolean>;

/** Starts three servers. One of them has the uploaders, and a client that holds a lease. */
function start({
  uploaders = 0,
  sessionMs = 40_000,
  atLeader = false,
  flushMs = 1,
  links = LINKS.all as typeof LINKS.up,
  defect = {} as LinkDefect,
}) {
  const knobs = {
    ...steadyKnobs([], {}),
    tickTimeMs: 2_000,
    syncLimit: 5,
    sessionTimeoutTicks: 20,
    flushMinMs: flushMs,
    flushMaxMs: flushMs,
    seed: 1,
  };
  const world = new ScenarioSimulator({ knobs, eventsKept: 1, record: false });
  const { clock, ensemble, network } = world;
  for (const sid of SIDS) ensemble.start(sid);
  clock.advance(6_000 + 20 * flushMs);
  const sid = SIDS.find((each) => (each === ensemble.leader) === atLeader) as Sid;
  const random = new SeededRandom(1);
  const connect = (sessionTimeoutMs: number): Client =>
    new Client({ connector: simulatedConnector(world, 'clients'), clock, random, sessionTimeoutMs, firstServer: sid - 1 });
  const holder = connect(10_000);
  const clients = Array.from({ length: uploaders }, () => connect(sessionMs));
  clock.advance(1_000 + 3 * flushMs);
  const losses: string[] = [];
  holder.leaseSignal.addEventListener('abort', () => losses.push('the lease'));
  holder.onState((state) => losses.push(state));
  for (const from of SIDS)
    for (const to of SIDS) if (from !== to && links(from, to, sid)) network.link(hostOf(from), hostOf(to)).defect = defect;
  /** Lets time pass until the calls have succeeded, and returns that time. */
  const timeOf = async (...calls: Promise<unknown>[]): Promise<number> => {
    const [beganMs, all] = [clock.now(), Promise.all(calls)];
    while ((await Promise.race([all, nextTurn()])) === undefined) clock.advance(50);
    return clock.now() - beganMs;
  };
  return { clock, holder, clients, losses, timeOf };
}

function upload(clients: readonly Client[], bytes: number, count = 1): Promise<unknown>[] {
  const value = new Uint8Array(bytes);
  return clients.flatMap((client) => Array.from({ length: count }, () => client.setData('/', value, { retry: false })));
}

test.each([
  { links: 'up', mbit: 10, bytes: 500_000, count: 1, atLeader: false },
  { links: 'down', mbit: 10, bytes: 1_000_000, count: 1, atLeader: false },
  { links: 'all', mbit: 10, bytes: 500_000, count: 2, atLeader: false },
  { links: 'all', mbit: 10, bytes: 500_000, count: 1, atLeader: true },
  { links: 'all', mbit: 2, bytes: 5_000, count: 30, atLeader: false },
] as const)('uploads cost no lease, and a small write overtakes them: %j', async ({ links, mbit, bytes, count, atLeader }) => {
  const { clock, holder, clients, losses, timeOf } = start({
    uploaders: 16,
    atLeader,
    links: LINKS[links],
    defect: { bytesPerMs: 125 * mbit },
  });
  const uploads = upload(clients, bytes, count);
  clock.advance(2_000);
  expect(await timeOf(holder.setData('/', 'small'))).toBeLessThan(3_000);
  expect(await timeOf(...uploads), 'the uploads go on').toBeGreaterThan(1_000);
  expect(losses).toEqual([]);
});

test.each([false, true])('a larger write gets through among small ones that fill the links (at the leader: %s)', async (atLeader) => {
  const { clock, holder, clients, losses, timeOf } = start({ uploaders: 150, atLeader, defect: { bytesPerMs: 1_250 } });
  let endMs = clock.now() + 10_000;
  const writers = clients.map(async (client) => {
    while (clock.now() < endMs) await client.setData('/', new Uint8Array(3_900));
  });
  await timeOf(new Promise<void>((resolve) => clock.setTimer(1_000, resolve)));
  expect(await timeOf(...upload([holder], 5_000))).toBeLessThan(1_500);
  endMs = 0;
  await timeOf(...writers);
  expect(losses).toEqual([]);
});

test('sessions of 30 s keep their leases through a burst of 25 MB at a follower that is 250 ms away', async () => {
  const { clients, timeOf } = start({ uploaders: 50, sessionMs: 30_000, defect: { delayMs: 250 } });
  let lost = 0;
  for (const { leaseSignal } of clients) leaseSignal.addEventListener('abort', () => lost++);
  expect(await timeOf(...upload(clients, 500_000))).toBeLessThan(30_000 / 4);
  expect(lost).toBe(0);
});

test('a distant link that is wide is filled within a few round trips', async () => {
  const { clients, timeOf } = start({ uploaders: 100, defect: { delayMs: 75 } });
  expect(await timeOf(...upload(clients, 100_000))).toBeLessThan(6 * 300);
});

test('a batch of small writes does not wait for the end of the uploads', async () => {
  const { clock, holder, clients, losses, timeOf } = start({ uploaders: 20, defect: { bytesPerMs: 2_500 } });
  const uploads = upload(clients, 100_000, 12);
  clock.advance(1_000);
  expect(await timeOf(...upload([holder], 5_000, 40))).toBeLessThan(4_000);
  await timeOf(...uploads);
  expect(losses).toEqual([]);
});

test.each([false, true])('slow disks hold no write back (at the leader: %s)', async (atLeader) => {
  const { clients, timeOf } = start({ uploaders: 16, atLeader, flushMs: 600 });
  expect(await timeOf(...upload(clients, 400_000))).toBeLessThan(3 * 600);
});

test('the largest writes cost no lease if all links are narrow', async () => {
  const { clock, holder, clients, losses, timeOf } = start({ uploaders: 8, defect: { bytesPerMs: 1_250 } });
  const uploads = upload(clients, 1_000_000, 3);
  clock.advance(8_000);
  for (let i = 0; i < 3; i++) expect(await timeOf(holder.sync('/')), 'a renewal').toBeLessThan(3_000);
  await timeOf(...uploads);
  expect(losses).toEqual([]);
});
