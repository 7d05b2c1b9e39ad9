/** The option `medium` on a real `nats-server`: three server processes, and a coordinator. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { openCoordinator } from '@quorate/service';
import { checkMedium } from '@quorate/testkit/fast-check';
import { Client, isZooKeeperError, mediumConnector } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NatsServer } from '../../../examples/src/messaging/nats-server.ts';
import { natsMedium } from '../../../examples/src/own-transport/nats-medium.ts';

const KILLS = process.env['QUORATE_THOROUGH'] === '1' ? 20 : 2;
const SIDS = [1, 2, 3];
const FROM_SOURCE = new URL('../../../scripts/from-source.mjs', import.meta.url).href;

const until = (holds: () => unknown): Promise<unknown> => vi.waitUntil(holds, 120_000);

async function connectTo({ address }: NatsServer): Promise<NatsConnection> {
  const nats = await connect({ servers: address });
  onTestFinished(() => nats.close());
  return nats;
}

function startMember(sid: number, folder: string, { address }: NatsServer) {
  const child = fork(join(import.meta.dirname, 'nats-member.ts'), [`${sid}`, join(folder, `${sid}`), address], {
    execArgv: ['--import', FROM_SOURCE],
  });
  const exit = once(child, 'exit');
  const member = { sid, mode: '', said: [] as string[], kill: () => Promise.all([child.kill('SIGKILL'), exit]) };
  child.on('message', ({ message, mode = member.mode }: { message: string; mode?: string }) => {
    member.said.push(message);
    member.mode = mode;
  });
  onTestFinished(async () => void (await member.kill()));
  return member;
}

test('the adapter passes checkMedium, also if the broker is killed', async () => {
  await using broker = await NatsServer.start();
  const options = { seed: 1, breakMedium: () => broker.kill(), mendMedium: () => broker.restart() };
  expect(await checkMedium(() => connectTo(broker).then(natsMedium), options)).toEqual({ unreached: [] });
});

test(`a start before the broker, ${KILLS} kills of the leader and a restart of the broker lose no write`, {
  timeout: 1_800_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-nats-ensemble-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using broker = await NatsServer.start();
  await broker.kill();
  const members = SIDS.map((sid) => startMember(sid, folder, broker));
  const untilAllSay = (text: RegExp) => until(() => members.every(({ said }) => said.some((line) => text.test(line))));
  await untilAllSay(/listen .* is tried again/);
  await broker.restart();
  await untilAllSay(/^ready$/);

  const medium = natsMedium(await connectTo(broker));
  const connectClient = (servers: number[]) =>
    Client.connect({ connector: mediumConnector({ medium, servers }), connectTimeoutMs: 60_000 });
  await using coordinator = await openCoordinator({ medium, servers: SIDS }, { logger: { info() {}, warn() {}, error: console.error } });
  await using client = await connectClient(SIDS);
  const acknowledged: { readonly name: string; readonly atMs: number }[] = [];
  const ending = new AbortController();
  const writing = (async () => {
    for (let count = 0; !ending.signal.aborted; count++, await sleep(5)) {
      try {
        await client.create(`/${count}`, 'x'.repeat(count % 50 === 0 ? 50_000 : 20));
        acknowledged.push({ name: `${count}`, atMs: performance.now() });
      } catch (error) {
        if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
      }
    }
  })();
  const furtherWrites = (goal = acknowledged.length + 100) => Promise.race([writing, until(() => acknowledged.length >= goal)]);

  await coordinator.locks.request('report', async ({ signal }) => {
    for (let kills = 1; kills <= KILLS; kills++) {
      await furtherWrites();
      const leader = members.find(({ mode }) => mode === 'leader') ?? expect.unreachable();
      await leader.kill();
      await furtherWrites();
      members[leader.sid - 1] = startMember(leader.sid, folder, broker);
      await untilAllSay(/^ready$/);
      expect(signal.reason, `the lock after ${kills} kills`).toBeUndefined();
    }
  });
  const pauseMs = acknowledged.reduce((longest, { atMs }, at) => Math.max(longest, atMs - (acknowledged[at - 1]?.atMs ?? atMs)), 0);
  await broker.restart();
  await furtherWrites();
  expect(await coordinator.locks.request('report', () => 'held')).toBe('held');
  ending.abort();
  await writing;

  for (const sid of SIDS) {
    await using reader = await connectClient([sid]);
    await reader.sync('/');
    const stored = new Set((await reader.getChildren('/')).children);
    expect(acknowledged.filter(({ name }) => !stored.has(name))).toEqual([]);
  }
  console.log(`${acknowledged.length} writes; the longest pause in ${KILLS} failovers was ${Math.round(pauseMs)} ms`);
});
