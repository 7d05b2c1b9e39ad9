/** Ensembles with one voter at a remote site. The limits are those of the page on guarantees. */
import type { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { Lock } from '@quorate/recipes';
import { hasHandOverEnded } from '@quorate/zab/internal';
import { ApacheFollower } from './apache-follower.ts';
import { connect, NEAR, SESSION_MS } from './clients.ts';
import { Servers, TICK_MS } from './servers.ts';
import { mean, sleep, spread, times, type World } from './world.ts';

const REMOTE = 1;
const VALUE_BYTES_MAX = 1_000_000;
/** The time by which a follower may trail, with a margin to the 2.5 s that make it sick. */
const TRAILING_MS_MAX = 1_500;
/** The time that requests may wait for a link. Heartbeats wait behind them, for up to syncLimit. */
const BACKLOG_MS_MAX = 3.5 * TICK_MS;

/** Clients write large values, at the pace of a link or of the disks. */
export function upload(world: World): Promise<void> {
  return oneIn(world.random, 4) ? uploadToSlowDisks(world) : uploadOverNarrowLink(world);
}

/** The holders of locks write at one server. The network is fast, and all disks are slow. */
async function uploadToSlowDisks(world: World): Promise<void> {
  const { random } = world;
  const servers = new Servers(world, 3);
  const { sid, flushMs, writers, valueBytes } = world.plan({
    sid: pick(random, servers.sids),
    flushMs: spread(random, 100, 800),
    writers: spread(random, 4, 12),
    valueBytes: spread(random, 50_000, 500_000),
  });
  await servers.start();
  const clients = await Promise.all(times(writers, () => connect(world, servers.at(sid))));
  for (const client of clients) await hold(world, client);
  for (const disk of servers.disks) disk.setFlushMs(flushMs);
  const uploads = Promise.all(clients.map((client) => client.setData('/', new Uint8Array(valueBytes))));
  world.measure('longest upload, ms', await world.timed('the uploads', uploads), flushMs);
}

/** Clients write through the remote follower as fast as its link allows, beside a lock's holder. */
async function uploadOverNarrowLink(world: World): Promise<void> {
  const { random } = world;
  const { servers, upBytesPerMs, downBytesPerMs, roundTripMs } = drawSite(world, 2_500);
  const sessionTimeoutMs = pick(random, [1, 3, 4]) * SESSION_MS;
  // A lease lasts for two renewals that each take a quarter of the session timeout.
  const backlogMs = spread(random, pick(random, [100, 2_000]), Math.min(BACKLOG_MS_MAX, sessionTimeoutMs / 4 - roundTripMs));
  const bytes = Math.min(4e6, backlogMs * upBytesPerMs, downBytesPerMs < upBytesPerMs ? TRAILING_MS_MAX * downBytesPerMs : Infinity);
  const valueBytes = spread(random, bytes / 40, Math.min(bytes, VALUE_BYTES_MAX, 500 * downBytesPerMs));
  const { writers } = world.plan({ sessionTimeoutMs, valueBytes, writers: Math.max(1, Math.floor(bytes / (valueBytes + 500))) });
  // On such a link, uploads must not cost even a lock with the default session.
  const isAmple = Math.min(upBytesPerMs, downBytesPerMs) >= Math.max(250, valueBytes / 800);
  await startWithRemoteFollower(servers);
  const holder = await connect(world, servers.at(REMOTE), isAmple ? {} : { sessionTimeoutMs });
  const arrive = (): Promise<Client> => connect(world, servers.at(REMOTE), { sessionTimeoutMs });
  const [central, ...clients] = await Promise.all([connect(world, servers.at(servers.leader)), ...times(writers, arrive)]);
  await hold(world, holder);
  const batcher = await arrive();
  await hold(world, batcher);
  // The batch takes at most a tenth of a second of the link.
  const { batch } = world.plan({ batch: spread(random, 1, Math.min(upBytesPerMs, downBytesPerMs) / 3) });
  const writeBatch = () => Promise.all(times(batch, () => batcher.setData('/', new Uint8Array(200))));
  const value = new Uint8Array(valueBytes);
  const uploads = Promise.all(
    clients.map(async (client) => {
      for (let count = 0; count < 3; count++)
        world.measure('longest upload, ms', await world.timed('an upload', client.setData('/', value)), backlogMs + roundTripMs);
    }),
  );
  const [batchMs, writes] = await Promise.all([
    world.timed('a batch of small writes', writeBatch()),
    repeat(world, uploads, 200, () => world.timed('a write at the leader', central.setData('/', ''))),
    repeat(world, uploads, 200, () => world.timed('a read', holder.exists('/'))),
  ]);
  world.measure('batch of small writes, ms', batchMs, backlogMs / 2 + 2 * roundTripMs);
  world.measure('mean write at the leader, ms', mean(writes), 5);
}

/** Many clients fill the links with small writes, while holders of locks write larger values. */
export async function mixedWriters(world: World): Promise<void> {
  const { clock, random } = world;
  const servers = new Servers(world, 3);
  const { sid, line, writers, largerBytes } = world.plan({
    sid: pick(random, servers.sids),
    line: { delayMs: spread(random, 1, 10), bytesPerMs: spread(random, 900, 1_500) },
    writers: spread(random, pick(random, [2, 250, 250]), 350),
    largerBytes: times(spread(random, 1, 4), () => spread(random, 4_100, 100_000)),
  });
  const smallBytes = times(writers, () => spread(random, oneIn(random, 8) ? 1 : 2_500, 3_900));
  servers.network.lineOf = () => line;
  await servers.start();
  const arrive = async (bytes: number, holds: boolean) => {
    const client = await connect(world, servers.at(sid));
    if (holds) await hold(world, client);
    return () => world.timed(`a write of ${bytes} bytes`, client.setData('/', new Uint8Array(bytes)));
  };
  const small = await Promise.all(smallBytes.map((bytes) => arrive(bytes, false)));
  const larger = await Promise.all(largerBytes.map((bytes) => arrive(bytes, true)));
  const written = sleep(clock, 2_000).then(() => Promise.all(larger.map((write) => write())));
  const end = Promise.race([written, sleep(clock, SESSION_MS)]);
  const smallMs = await Promise.all(small.map((write, index) => sleep(clock, 3 * index).then(() => repeat(world, end, 0, write))));
  world.measure('longest larger write, ms', Math.max(...(await written)), 1_000);
  world.measure('mean small write, ms', mean(smallMs.flat()), 200);
}

/** The holder of a lock reads and writes at the remote follower. */
export async function holder(world: World): Promise<void> {
  const { clock, random } = world;
  const { servers, upBytesPerMs, downBytesPerMs, roundTripMs } = drawSite(world, 125_000);
  const { sessionTimeoutMs, valueBytes } = world.plan({
    sessionTimeoutMs: spread(random, 2 * TICK_MS, 20 * TICK_MS),
    valueBytes: spread(random, 1, Math.min(100_000, 50 * upBytesPerMs, 50 * downBytesPerMs)),
  });
  await startWithRemoteFollower(servers);
  const client = await connect(world, servers.at(REMOTE), { sessionTimeoutMs });
  await hold(world, client);
  const reads: Promise<number>[] = [];
  for (; reads.length < 400; await sleep(clock, sessionTimeoutMs / 197)) reads.push(world.timed('a read', client.getData('/')));
  world.measure('mean read, ms', mean(await Promise.all(reads)), 2 + roundTripMs / 50);
  const value = new Uint8Array(valueBytes);
  const writes = await repeat(world, sleep(clock, 50 * roundTripMs), 0, () => world.timed('a write', client.setData('/', value)));
  world.measure('mean write, ms', mean(writes), 2);
}

/** The remote server joins with an empty store, while the others go on writing. */
export async function joining(world: World): Promise<void> {
  const { servers, downBytesPerMs, roundTripMs } = drawSite(world, 2_500);
  const { plant, transferMs } = drawTree(world, downBytesPerMs);
  await servers.start(servers.sids.slice(1));
  const client = await connect(world, servers.at(servers.leader));
  await plant(client);
  await hold(world, client);
  const joined = servers.start([REMOTE], 1.5 * transferMs + 10 * roundTripMs + 2 * TICK_MS);
  const writes = await repeat(world, joined, 500, () => world.timed('a write', client.setData('/', '')));
  world.measure('time to join, ms', await joined, TICK_MS);
  world.measure('mean write at the leader, ms', mean(writes), 5);
  await hold(world, await connect(world, servers.at(REMOTE)));
  await sleep(world.clock, SESSION_MS);
}

/** Two of three voters are left. One is Apache's, and lacks the last write of the other. */
export async function besideApache(world: World): Promise<void> {
  const { clock, random } = world;
  const line = world.plan({ bytesPerMs: spread(random, 125, 1_250), delayMs: spread(random, 1, 150) });
  const { plant, transferMs } = drawTree(world, line.bytesPerMs);
  const servers = new Servers(world, 3);
  await servers.start([1, 2]);
  const client = await connect(world, servers.at(1));
  await plant(client);
  const { lastZxid } = servers.at(1);
  await client.close();
  servers.at(2).stop();
  await sleep(clock, TICK_MS);
  // The voter that is gone was Apache's too. A last vote makes that known.
  const gone = servers.network.streamsOf(2);
  void new ApacheFollower({ clock, streams: gone, sid: 2, leader: 1, lastZxid });
  gone.stop();
  await sleep(clock, 10);
  servers.network.lineOf = () => line;
  const follower = new ApacheFollower({ clock, streams: servers.network.streamsOf(3), sid: 3, leader: 1, lastZxid });
  const ms = await world.until("Apache's server has the history", () => follower.hasHistory, 1.5 * transferMs + 10 * TICK_MS);
  world.measure('time to pass the history on, ms', ms, TICK_MS);
}

/** A firewall has kept the remote server from the leader's quorum port, and is repaired. */
export async function repair(world: World): Promise<void> {
  const { servers } = drawSite(world, 125_000);
  const { blockedMs } = world.plan({ blockedMs: spread(world.random, 1_000, 300_000) + randomBelow(world.random, 10_000) });
  await servers.start(servers.sids.slice(1));
  await hold(world, await connect(world, servers.at(servers.leader)));
  const repairedAtMs = world.clock.now() + blockedMs;
  servers.network.isBlocked = () => world.clock.now() < repairedAtMs;
  world.measure('time to return, ms', (await servers.start([REMOTE], blockedMs + 60_000)) - blockedMs, 1.5 * TICK_MS);
}

/**
 * The leader is stopped. A firewall may close the quorum port of a follower, which nothing shows
 * until that one is to lead. A hand-over must cost no more than the election after a kill can.
 */
export async function handOver(world: World): Promise<void> {
  const { clock, random } = world;
  const { servers, roundTripMs } = drawSite(world, 125_000);
  const { walled, stopsAfterMs } = world.plan({ walled: pick(random, [1, 1, 2, 3]), stopsAfterMs: TICK_MS + randomBelow(random, TICK_MS) });
  await startWithRemoteFollower(servers);
  const leader = servers.at(servers.leader);
  const followers = servers.sids.filter((sid) => sid !== servers.leader);
  servers.network.isBlocked = (to) => to === followers.at(-walled);
  await sleep(clock, stopsAfterMs);
  const { epoch } = leader.status;
  const hasSuccessor = (): boolean => followers.some((sid) => servers.serves(sid) && servers.at(sid).status.epoch > epoch);
  const pause = world.until('a successor serves', hasSuccessor);
  leader.handOver();
  await world.until('the hand-over ends', () => hasHandOverEnded(epoch, leader.status));
  leader.stop();
  const pauseMs = await pause;
  world.measure('pause, ms', pauseMs, TICK_MS);
  if (pauseMs > 3 * TICK_MS + 10 * roundTripMs) world.fail('PromptHandOver', `nobody has served for ${pauseMs} ms`);
}

/** Draws the voters, and the link of the remote one: from 1 Mbit/s, and up to 300 ms away. */
function drawSite(world: World, bytesPerMsMax: number) {
  const { random } = world;
  const upBytesPerMs = spread(random, 125, bytesPerMsMax);
  const downBytesPerMs = oneIn(random, 2) ? upBytesPerMs : spread(random, 125, 125_000);
  const plan = world.plan({ voters: pick(random, [3, 3, 5]), upBytesPerMs, downBytesPerMs, roundTripMs: spread(random, 2, 300) });
  const servers = new Servers(world, plan.voters);
  servers.network.lineOf = (from, to) =>
    from === REMOTE || to === REMOTE ? { delayMs: plan.roundTripMs / 2, bytesPerMs: to === REMOTE ? downBytesPerMs : upBytesPerMs } : NEAR;
  return { servers, ...plan };
}

/** Draws a tree that crosses a link within two minutes, which is six times initLimit. */
function drawTree(world: World, bytesPerMs: number) {
  const { random } = world;
  const treeBytes = spread(random, pick(random, [1_000, 2e6]), Math.min(12e6, 120_000 * bytesPerMs));
  const valueBytes = spread(random, Math.ceil(treeBytes / 1_000), Math.min(treeBytes, VALUE_BYTES_MAX, 800 * bytesPerMs));
  const { znodes } = world.plan({ valueBytes, znodes: Math.ceil(treeBytes / valueBytes) });
  const value = new Uint8Array(valueBytes);
  return {
    transferMs: (znodes * (valueBytes + 200)) / bytesPerMs,
    plant: (client: Client) => Promise.all(times(znodes, (index) => client.create(`/${index}`, value))),
  };
}

async function startWithRemoteFollower(servers: Servers): Promise<void> {
  await servers.start(servers.sids.slice(1));
  await servers.start([REMOTE]);
}

/** Takes a lock, which must last until the world ends. */
async function hold(world: World, client: Client): Promise<void> {
  const { signal } = await new Lock(client, `/locks/${client.sessionId}`).acquire();
  signal.addEventListener('abort', () => world.fail('NoLostLock', signal.reason.message));
}

/** Repeats a call until `end` settles, and returns its results. */
async function repeat(world: World, end: Promise<unknown>, pauseMs: number, call: () => Promise<number>): Promise<number[]> {
  const results: number[] = [];
  let isOver = false;
  void Promise.allSettled([end]).then(() => (isOver = true));
  for (; !isOver; await sleep(world.clock, Math.max(1, pauseMs))) results.push(await call());
  return results;
}
