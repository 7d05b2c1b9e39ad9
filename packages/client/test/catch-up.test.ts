/** Races between replies and events during catch-up. packages/quorate tests it on an ensemble. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { OpCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { Client } from '../src/index.js';
import { FakeEnsemble, someStat, zxid } from './fake-ensemble.js';

/** Watches `/r`, which has the child `x`, and starts a comparison after a reconnection. */
async function comparing() {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock);
  const client = new Client({ connector: ensemble, clock, random: new SeededRandom(1), firstServer: 0 });
  ensemble.handshake();
  const told: string[] = [];
  const settle = async () => {
    for (let turn = 0; turn < 20; turn++) await Promise.resolve();
  };
  const children = (mzxid: number, ...names: string[]) =>
    ensemble.last.reply(1, { type: OpCode.getChildren2, children: names, stat: { ...someStat, mzxid: zxid(mzxid) } });
  const reconnect = async (at: number) => {
    ensemble.last.cut();
    clock.advance(100);
    ensemble.handshake();
    ensemble.last.replyTo(-8, at);
    clock.advance(100);
    await settle();
  };
  const adding = client.addWatch('/r', { recursive: true, catchUp: true, watch: ({ type, path }) => told.push(`${type} ${path}`) });
  ensemble.last.reply(1, { type: OpCode.addWatch });
  await settle();
  children(1, 'x');
  await settle();
  children(1);
  await adding;
  await reconnect(5);
  return { ensemble, told, settle, children, reconnect };
}

test('each reply is compared only with the events that preceded it', async () => {
  const { ensemble, told, settle, children, reconnect } = await comparing();
  children(1, 'x');
  await settle();
  // In one turn, a reply shows a missed change of `/r/x`, then events delete it and create `/r/y`.
  children(3);
  ensemble.last.event('nodeDeleted', '/r/x', 6);
  ensemble.last.event('nodeCreated', '/r/y', 7);
  await settle();
  expect(told).toEqual(['NODE_DATA_CHANGED /r/x', 'NODE_DELETED /r/x', 'NODE_CREATED /r/y']);
  // The watch remembers that state.
  await reconnect(8);
  children(1, 'x');
  await settle();
  children(8);
  await settle();
  expect(told.slice(3)).toEqual(['NODE_DELETED /r/y', 'NODE_CREATED /r/x']);
});

test('changes missed during a comparison are found too', async () => {
  const { told, settle, children, reconnect } = await comparing();
  children(1, 'x');
  await settle();
  await reconnect(9);
  children(1);
  await settle();
  children(1, 'x');
  await settle();
  children(9);
  await settle();
  expect(told).toEqual(['NODE_DATA_CHANGED /r/x']);
});

test.each([
  ['with its zxid', 2],
  ['without one, as ZooKeeper before 3.9 tells it', -1],
])('a znode known from an event %s is reported as deleted and created if it was recreated', async (_how, eventZxid) => {
  const { ensemble, told, settle, children, reconnect } = await comparing();
  children(1, 'x');
  await settle();
  children(1);
  await settle();
  ensemble.last.event('nodeCreated', '/r/z', eventZxid === -1 ? -1 : 6);
  ensemble.last.event('nodeDataChanged', '/r/z', eventZxid === -1 ? -1 : 6);
  // Nothing was missed up to here.
  ensemble.last.replyTo(-2, 6);
  told.length = 0;
  await reconnect(9);
  children(1, 'x', 'z');
  await settle();
  children(1);
  await settle();
  ensemble.last.reply(9, { type: OpCode.getChildren2, children: [], stat: { ...someStat, czxid: zxid(8), mzxid: zxid(8) } });
  await settle();
  expect(told).toEqual(['NODE_DELETED /r/z', 'NODE_CREATED /r/z']);
});
