/** Measures how long a call waits while the replicas compare a large state and save it. */
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { Remote } from '../../../checks/harness/remote.ts';
import { built } from '../compare/builds.js';
import { median, type Report } from '../report.js';
import type { Shop } from './shop.js';

const MB = 1_000_000;
const POLL_MS = 100;
/** The time within which the comparisons and the snapshot must have happened. */
const WATCH_MS_MAX = 300_000;
/** More entries than the filling writes, so that the first snapshot has the whole state. */
const SNAPSHOT_EVERY = 2_500;
/** A state near its limit is compared whenever the log has grown by the room that is left. */
const LIMIT_PER_BYTE = 1.2;
/** Processes that collect garbage on few cores may be silent for seconds. */
const SYNC_LIMIT = 20;
/** The share of the intended size from which a state or a snapshot counts as the whole. */
const WHOLE_SHARE = 0.85;
/** The time without a write after which a snapshot counts as complete. */
const QUIET_MS = 1_000;

interface Member {
  readonly shop: Remote<Shop>;
  readonly dataDir: string;
}

export async function benchWaits(replicas: number, sizesMb: readonly number[], report: Report): Promise<void> {
  report.title(
    `The wait of a call during comparisons and snapshots, ${replicas === 1 ? 'one replica' : `the worst of ${replicas} replicas`}`,
  );
  for (const sizeMb of sizesMb) {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
    const members = Array.from({ length: replicas }, (_, at) => ({
      shop: new Remote<Shop>(built('machines/shop.js')),
      dataDir: join(folder, String(at + 1)),
    }));
    try {
      await fill(members, sizeMb * MB);
      await measure(members, sizeMb * MB, report);
    } finally {
      await Promise.all(members.map(({ shop }) => shop.kill()));
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

async function fill(members: readonly Member[], bytes: number): Promise<void> {
  const peers = Object.fromEntries((await freePorts(members.length)).map((port, at) => [at + 1, `127.0.0.1:${port}`]));
  const options = { peers, syncLimit: SYNC_LIMIT, snapshotEvery: SNAPSHOT_EVERY, stateBytesMax: LIMIT_PER_BYTE * bytes + MB };
  await Promise.all(members.map(({ shop, dataDir }, at) => shop.call('open', { ...options, sid: at + 1, dataDir })));
  await members[0]?.shop.call('fill', bytes);
  await Promise.all(members.map(({ shop }) => shop.call('ready')));
}

async function measure(members: readonly Member[], bytes: number, report: Report): Promise<void> {
  const watched = Promise.all(members.map((member) => watch(member, bytes)));
  const stop = () => Promise.all(members.map(({ shop }) => shop.call('stop')));
  const [callers, seen] = await Promise.all([Promise.all(members.map(({ shop }) => shop.call('call'))), watched.finally(stop)]);
  const memories = await Promise.all(members.map(({ shop }) => shop.call('memory')));
  const waitsMs = callers.flatMap((caller) => caller.waitsMs).sort((a, b) => a - b);
  const longestMs = (kind: 'own' | 'all' | 'collection'): number => Math.max(...callers.map((caller) => caller.longestMs[kind]));
  const name = `${Math.round(Math.max(...seen.map(({ stateBytes }) => stateBytes)) / MB)} MB`;
  report.amounts(`${name}, the longest wait`, {
    'ms of processor time': longestMs('own'),
    'ms with all threads': longestMs('all'),
    'ms on the clock': waitsMs.at(-1) as number,
  });
  report.amounts(`${name}, on the clock`, {
    calls: waitsMs.length,
    'ms median': median(waitsMs),
    'ms p99': waitsMs[Math.floor(0.99 * waitsMs.length)] as number,
    'ms longest garbage collection': longestMs('collection'),
  });
  report.amounts(`${name}, memory and disk`, {
    'MB live': Math.max(...memories.map(({ liveBytes }) => liveBytes)) / MB,
    'MB resident': Math.max(...memories.map(({ residentBytes }) => residentBytes)) / MB,
    'MB on disk': Math.max(...seen.map(({ diskBytes }) => diskBytes)) / MB,
  });
}

/**
 * Waits until a replica has compared the whole state, which shows as a new `stateBytes`, and has
 * saved it. Neither is under way at the beginning, because the replica then has no backlog.
 */
async function watch({ shop, dataDir }: Member, bytes: number): Promise<{ readonly stateBytes: number; readonly diskBytes: number }> {
  const earlier = new Set(readdirSync(dataDir));
  const first = await shop.call('stateBytes');
  let [stateBytes, diskBytes, isCompared, isSaved] = [first, 0, false, false];
  for (const endMs = performance.now() + WATCH_MS_MAX; !isCompared || !isSaved; await pause(POLL_MS)) {
    assert(performance.now() < endMs, `no ${isCompared ? 'snapshot' : 'comparison'} of the whole state in ${WATCH_MS_MAX} ms`);
    stateBytes = await shop.call('stateBytes');
    isCompared = stateBytes !== first && stateBytes > WHOLE_SHARE * bytes;
    let filesBytes = 0;
    for (const name of readdirSync(dataDir)) {
      const { size = 0, mtimeMs = 0 } = statSync(join(dataDir, name), { throwIfNoEntry: false }) ?? {};
      filesBytes += size;
      isSaved ||= name.startsWith('snapshot') && !earlier.has(name) && size > WHOLE_SHARE * bytes && Date.now() - mtimeMs > QUIET_MS;
    }
    diskBytes = Math.max(diskBytes, filesBytes);
  }
  return { stateBytes, diskBytes };
}
