/** The trials. Each throws if a server lacks an acknowledged write. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { on } from 'node:events';
import { cpSync, readdirSync, rmSync, watch } from 'node:fs';
import { join } from 'node:path';
import type { Client } from '@quorate/client';
import { connect, formatStore, startServer } from '@quorate/node';
import type { ServerProcess } from '../../harness/server-process.ts';
import { until, WAIT_MS } from '../../harness/until.ts';
import { type Ensemble, kill, type Shape, start } from './ensemble.ts';

interface Trial extends Pick<Shape, 'ours'> {
  readonly play: (ensemble: Ensemble) => Promise<void>;
  /** The number of voters, if the trial needs a certain one. */
  readonly voters?: number;
}

export const TRIALS: Readonly<Record<'behind' | 'interrupted' | 'straggler' | 'lost' | 'observed' | 'restarted', Trial>> = {
  behind: { play: behind },
  interrupted: { play: interrupted },
  straggler: { play: straggler, voters: 5 },
  lost: { play: lost, voters: 3 },
  observed: { play: observed, voters: 2, ours: 'observer' },
  restarted: { play: restarted, voters: 3, ours: 'greatest' },
};

const ORDERS = 200;
const ORDER = new Uint8Array(5_000);

async function behind(ensemble: Ensemble): Promise<void> {
  const { ours, all } = ensemble;
  await expectOrders([ours, ...(await leaveBehind(ensemble))]);
  await kill(all);
  await expectOrders(all);
}

/** The follower with the raised epoch wins the next election, so it must have every write. */
async function interrupted(ensemble: Ensemble): Promise<void> {
  const { ours, leader, followers, all } = ensemble;
  const stale = await leaveBehind(ensemble);
  // After a restart, the server does not know which of its txns are committed.
  await ours.kill();
  const watcher = watch(filesOf(followers[0])).unref();
  for (const server of [ours, ...stale]) server.launch();
  for await (const [, name] of on(watcher, 'change', { signal: AbortSignal.timeout(WAIT_MS) })) if (name === 'currentEpoch') break;
  await kill(all);
  watcher.close();
  await expectOrders([leader, ...stale]);
  await expectOrders(all);
}

/** The new leader's log lacks the txns that it got as a snapshot. It must not send that log. */
async function straggler({ ours, leader, followers }: Ensemble): Promise<void> {
  const [first, second, late] = followers as [ServerProcess, ServerProcess, ServerProcess];
  await writeMark(late);
  await kill([first, second, late]);
  const restore = saveFiles(second);
  await start([second, leader, ours]);
  await writeOrders(ours);
  await kill([leader, second]);
  restore();
  await expectOrders([ours, first, second]);
  await expectOrders([late]);
}

/** After its restart, the server cannot know that the silent voter is Apache's. */
async function restarted({ ours, leader, followers }: Ensemble): Promise<void> {
  await writeOrders(ours);
  await kill(followers);
  await ours.stop();
  await expectOrders([ours, leader]);
}

/** Lets Apache's servers lose the orders. Once ours has noticed, stops them and empties them. */
async function loseOrders({ ours, leader, followers: [follower] }: Ensemble): Promise<void> {
  const theirs = [leader, follower];
  await writeMark(follower);
  const restores = theirs.map(saveFiles);
  await writeOrders(ours);
  await kill(theirs);
  for (const restore of restores) restore();
  // Apache's servers write before ours meets them, so their snapshot ends above its log.
  ours.signal('SIGSTOP');
  await start(theirs);
  await writeMark(leader);
  ours.signal('SIGCONT');
  // Only the leader's vote reveals the loss. If Apache's servers have elected twice since their
  // restart, that vote has a zxid of a later epoch, and our server follows.
  await until('our server refuses, and has a backup', () => /SNAP would drop/.test(ours.log) && /has saved its tree/.test(ours.log));
  assert.equal(await ours.mode(), undefined);

  await kill(theirs);
  for (const server of theirs) rmSync(filesOf(server), { recursive: true });
}

/** Follows "If Apache's servers lose writes" in docs/operating/from-apache.md, for an observer. */
async function observed(ensemble: Ensemble): Promise<void> {
  const { ours, leader, followers, all, program } = ensemble;
  await loseOrders(ensemble);
  await ours.stop();
  const exported = join(ours.home, 'exported');
  execFileSync(process.execPath, [program, 'export', '--data', join(ours.home, 'data'), exported]);
  for (const server of [leader, ...followers]) cpSync(exported, join(server.home, 'data'), { recursive: true });
  await expectOrders(all);
}

/** Follows the same section for a voter. */
async function lost(ensemble: Ensemble): Promise<void> {
  const { ours, followers, all } = ensemble;
  await loseOrders(ensemble);
  await expectOrders([ours, ...followers]);
  await expectOrders(all);

  await ours.stop();
  await ours.start();
  const backups = readdirSync(join(ours.home, 'data')).filter((name) => name.startsWith('lost-writes-'));
  assert.equal(backups.length, 1);
  const dataDir = join(ours.home, 'restored');
  const file = join(ours.home, 'lost.backup');
  execFileSync(process.execPath, [ensemble.program, 'backup', join(ours.home, 'data', ...backups), file], { stdio: 'pipe' });
  await formatStore(dataDir, 'restored', file);
  await using restored = await startServer({ dataDir, client: { port: 0 } });
  assert.equal(await countOrders(restored.clientAddress as string), ORDERS);
}

/** Writes with a bare quorum, kills its Apache servers, and returns the stopped rest. */
async function leaveBehind({ ours, leader, followers, all }: Ensemble): Promise<readonly ServerProcess[]> {
  const stale = followers.slice(0, Math.floor(all.length / 2));
  await writeMark(ours);
  await kill(stale);
  await writeOrders(leader);
  await kill([leader, ...followers]);
  return stale;
}

function filesOf({ home }: ServerProcess): string {
  return join(home, 'data', 'version-2');
}

/** Copies an Apache server's files, and returns a function that puts them back. */
function saveFiles(server: ServerProcess): () => void {
  const copy = join(server.home, 'copy');
  cpSync(filesOf(server), copy, { recursive: true });
  return () => {
    rmSync(filesOf(server), { recursive: true });
    cpSync(copy, filesOf(server), { recursive: true });
  };
}

function clientOf(address: string): Promise<Client> {
  const signal = AbortSignal.timeout(WAIT_MS);
  return connect(address, { followEnsemble: false, sessionTimeoutMs: 20_000, signal }).catch((cause: unknown) => {
    throw new Error(`the server at ${address} has granted no session`, { cause });
  });
}

/** Gives the current epoch a txn. */
async function writeMark({ address }: ServerProcess): Promise<void> {
  await using client = await clientOf(address);
  await client.setData('/', 'mark');
}

async function writeOrders({ address }: ServerProcess): Promise<void> {
  await using client = await clientOf(address);
  await client.create('/orders');
  await Promise.all(Array.from({ length: ORDERS }, (_, n) => client.create(`/orders/${n}`, ORDER)));
}

async function countOrders(address: string): Promise<number> {
  await using client = await clientOf(address);
  return (await client.exists('/orders'))?.numChildren ?? 0;
}

/** Starts the servers if need be, and requires that each has all orders. */
async function expectOrders(servers: readonly ServerProcess[]): Promise<void> {
  await start(servers);
  for (const { sid, address } of servers) assert.equal(await countOrders(address), ORDERS, `server ${sid} lacks acknowledged writes`);
}
