/** One instance of three blocks its event loop, and the other two go on taking a lock. */
import assert from 'node:assert/strict';
import { until } from '../../harness/until.ts';
import { Fleet, type Setting } from './fleet.ts';
import { countRuns } from './job-runs.ts';

const BLOCK_MS = 30_000;
const SHORT_SESSION = { SESSION_TIMEOUT_MS: '5000' };
/** Three such sessions. On a busy computer, a stall of the server restarts one. */
const SHORT_BLOCK_MS = 15_000;

/** The number of equal parts of the block. Both other instances must get the lock in each. */
const PARTS = 3;

export async function tryBlocking(setting: Setting): Promise<void> {
  const kinds = setting.isShort
    ? (['the host of file:'] as const)
    : (['the host of file:', 'a guest of file:', 'a member of join'] as const);
  await Promise.all(kinds.map((kind) => block(setting, kind)));
}

async function block(setting: Setting, kind: 'the host of file:' | 'a guest of file:' | 'a member of join'): Promise<void> {
  using fleet = new Fleet(setting);
  const { journal, file } = fleet;
  const durationMs = setting.isShort ? SHORT_BLOCK_MS : BLOCK_MS;
  const instances = await (kind === 'a member of join'
    ? fleet.start(await fleet.machines())
    : fleet.start([file, file, file], SHORT_SESSION));
  const blocked = instances.find(({ pid }) => (pid === journal.lastPid('hosts')) === (kind !== 'a guest of file:'));
  assert(blocked !== undefined);
  const others = instances.filter((instance) => instance !== blocked);
  for (const instance of others) await instance.order('keepLocking', 'shared');

  const blocking = blocked.order('block', 'held', durationMs);
  await until('the block begins', () => journal.all('blocks').length > 0);
  await others[0]?.order('keepLocking', 'held');
  await blocking;

  const fromMs = journal.all('blocks')[0]?.atMs ?? 0;
  const toMs = fromMs + durationMs;
  const during = journal.all('locked', fromMs).filter(({ atMs }) => atMs < toMs);
  const shared = during.filter(({ name }) => name === 'shared');
  for (const { pid } of others) {
    const parts = shared.filter((entry) => entry.pid === pid).map(({ atMs }) => Math.floor(((atMs - fromMs) / durationMs) * PARTS));
    assert.equal(new Set(parts).size, PARTS, `process ${pid} has waited for the blocked one`);
  }
  const freed = during.find(({ name }) => name === 'held');
  assert(freed !== undefined, 'the blocked instance has kept its lock');
  assert(journal.all('unblocked')[0]?.wasAborted, 'the blocked instance was not told that it has lost its lock');
  await blocked.order('keepLocking', 'afterwards');
  await until('the blocked instance takes locks again', () => journal.all('locked', toMs).some(({ pid }) => pid === blocked.pid));

  const times = [fromMs, ...shared.map(({ atMs }) => atMs), toMs];
  const longestMs = Math.max(...times.slice(1).map((atMs, index) => atMs - (times[index] as number)));
  console.log(
    `While ${kind} was blocked for ${durationMs} ms, the others took ${shared.length} locks, at most ${Math.round(longestMs)} ms apart.`,
    `Its own lock was free after ${Math.round(freed.atMs - fromMs)} ms. The job has missed ${countRuns(journal).missing} times.`,
  );
}
