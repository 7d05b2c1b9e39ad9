/**
 * A queue and a limiter that have filled their room. Their commands decide by estimates of the
 * heap, so those estimates are a stored format: with others, a replay accepts or refuses other
 * calls. Both are filled after their last snapshot.
 */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { startServer } from '@quorate/node';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { quiet } from './kept-coordination.ts';
import { abortOf, fillQueue, HOUR_MS, padUntilSnapshot, SERVER } from './kept-work.ts';

/** The facts that the writer has seen. */
export interface Filling {
  /** For each of `NAMES`, 1 if it was accepted and 0 if it was refused with `FULL`. */
  readonly accepted: string;
  readonly footprintBytes: number;
}

/** The ids of tasks, or the keys of a limiter. They are more than the room takes. */
export const NAMES = Array.from({ length: 2_000 }, (_, i) => `${i % 7 === 0 ? '名' : 'n'}${i}`);
export const ONCE = { rate: { count: 1, perMs: HOUR_MS } };

const ROOM_BYTES = 512 * 1024;
const BATCH = 20;

/** Writes a folder for each of the two, with `backup.gz` of its server and its `filling`. */
export async function writeFull(place: string): Promise<void> {
  for (const [name, fill] of Object.entries({ queue: overfillQueue, limiter: overfillLimiter })) {
    await using server = await startServer({ ...SERVER, memory: true, admin: { port: 0, unrestricted: true } });
    const servers = server.clientAddress as string;
    await using coordinator = await openCoordinator(servers, { logger: quiet, sessionTimeoutMs: HOUR_MS, closeTimeoutMs: 1 });
    const { memory } = coordinator.inspection;
    Object.assign(memory, { roomBytes: ROOM_BYTES });
    const filling: Filling = { accepted: await fill(coordinator, servers), footprintBytes: memory.use.footprints.bytes };
    const backup = await fetch(`http://${server.adminAddress}/commands/snapshot`);
    mkdirSync(join(place, name));
    writeFileSync(join(place, name, 'backup.gz'), gzipSync(await backup.arrayBuffer()));
    writeFileSync(join(place, name, 'filling'), JSON.stringify(filling));
  }
}

async function overfillQueue(coordinator: Coordinator, servers: string): Promise<string> {
  const mails = await fillQueue(coordinator);
  await padUntilSnapshot(servers, 'queues/mails', () => mails.add('x'.repeat(100_000), { id: 'done' }));
  mails.run('awaited').catch(() => {});
  const kinds = [{}, { delayMs: HOUR_MS }, { key: 'ann' }, { priority: 1 }];
  return callWithEachName((id, i) => mails.add(id, { id, ...kinds[i % kinds.length] }));
}

async function overfillLimiter(coordinator: Coordinator, servers: string): Promise<string> {
  const padding = coordinator.limiter('payments', { atOnce: BATCH });
  const pad = () => Promise.all(Array.from({ length: BATCH }, () => padding.run(() => {}, { key: 'x'.repeat(1_000) })));
  await pad();
  await padUntilSnapshot(servers, 'limiters/payments', pad);
  const held = coordinator.limiter('payments', { atOnce: 2, rate: { count: 9, perMs: HOUR_MS }, total: { atOnce: 9 } });
  for (let i = 0; i < 3; i++) held.run(({ signal }) => abortOf(signal), { key: 'held' }).catch(() => {});
  const limiter = coordinator.limiter('payments', ONCE);
  return callWithEachName((key) => limiter.run(() => {}, { key }));
}

/** Calls in batches, so that the log also has calls that only the machine could refuse. */
async function callWithEachName(call: (name: string, index: number) => Promise<unknown>): Promise<string> {
  const outcomes: PromiseSettledResult<unknown>[] = [];
  for (let at = 0; at < NAMES.length; at += BATCH) outcomes.push(...(await Promise.allSettled(NAMES.slice(at, at + BATCH).map(call))));
  const codes = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason.code] : []));
  assert.deepEqual(new Set(codes), new Set(['FULL']));
  return outcomes.map(({ status }) => Number(status === 'fulfilled')).join('');
}
