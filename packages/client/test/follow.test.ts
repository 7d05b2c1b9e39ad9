/** The requests that a loop over a znode sends. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { OpCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { Client } from '../src/index.js';
import { FakeEnsemble, someStat, zxid } from './fake-ensemble.js';

test('a loop reads once per event, however many changes happen meanwhile', async () => {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock);
  const client = new Client({ connector: ensemble, clock, random: new SeededRandom(1), firstServer: 0 });
  const { last } = ensemble;
  ensemble.handshake();
  const settle = async () => {
    for (let turn = 0; turn < 20; turn++) await Promise.resolve();
  };
  const answer = async (at: number) => {
    await settle();
    last.reply(at, { type: OpCode.getData, data: null, stat: { ...someStat, mzxid: zxid(at) } });
    await settle();
  };
  const loop = client.watchData('/a')[Symbol.asyncIterator]();
  const first = loop.next();
  await answer(1);
  expect((await first).value?.stat.mzxid).toBe(1);
  const second = loop.next();
  last.event('nodeDataChanged', '/a', 2);
  await answer(2);
  expect((await second).value?.stat.mzxid).toBe(2);
  void loop.next();
  await settle();
  expect([last.requests.length, last.unanswered]).toEqual([2, 0]);
});

test.each([
  ['more calls are lost with the connection than the client repeats', 12_000, undefined],
  ['the client takes no more calls when the loop reads again', 1, 1],
])('a loop goes on although %s', async (_why, others, callsMax) => {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock);
  const client = new Client({ connector: ensemble, clock, random: new SeededRandom(1), firstServer: 0, callsMax });
  ensemble.handshake();
  const settle = async () => {
    for (let turn = 0; turn < 20; turn++) await Promise.resolve();
  };
  const answerAll = (): void => {
    while (ensemble.last.unanswered > 0) ensemble.last.reply(1, { type: OpCode.getData, data: null, stat: someStat });
  };
  const reads = Array.from({ length: others }, () => client.getData('/a').catch(() => {}));
  const loop = client.watchData('/a')[Symbol.asyncIterator]();
  const first = loop.next();
  await settle();
  if (callsMax === undefined) ensemble.last.cut();
  else answerAll();
  for (let round = 0; round < 5; round++) {
    clock.advance(200);
    if (ensemble.last.sent.length === 0) ensemble.handshake();
    clock.advance(200);
    answerAll();
    await settle();
  }
  expect((await first).value?.stat).toEqual(someStat);
  await Promise.all(reads);
});

test('an invalid path or signal throws at the call', () => {
  const clock = new VirtualClock();
  const client = new Client({ connector: new FakeEnsemble(clock), clock, random: new SeededRandom(1), firstServer: 0 });
  for (const watch of ['watchData', 'watchChildren', 'watchExists'] as const) {
    expect(() => client[watch]('a')).toThrow(expect.objectContaining({ code: 'BAD_ARGUMENTS' }));
    expect(() => client[watch]('/a', { signal: 7 as never })).toThrow(TypeError);
  }
});
