/** Each registration of a listener is independent and can be removed. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { OpCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { Client } from '../src/index.js';
import { FakeEnsemble } from './fake-ensemble.js';

function setUp() {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock);
  const client = new Client({ connector: ensemble, clock, random: new SeededRandom(1), firstServer: 0 });
  return { clock, ensemble, client };
}

test('one function that is registered twice is called twice, and once after one registration has ended', () => {
  const { ensemble, client } = setUp();
  const seen: string[] = [];
  const log = (state: string): number => seen.push(state);
  const stop = client.onState(log);
  client.onState(log);
  ensemble.handshake();
  expect(seen).toEqual(['CONNECTED', 'CONNECTED']);
  stop();
  stop();
  ensemble.last.cut();
  expect(seen.slice(2)).toEqual(['CONNECTING']);
});

test('a listener that another one has removed is not called any more', () => {
  const { ensemble, client } = setUp();
  const seen: string[] = [];
  client.onState(() => stop());
  const stop = client.onState((state) => seen.push(state));
  ensemble.handshake();
  expect(seen).toEqual([]);
});

test('a watch that another watcher of the same event has removed does not fire', async () => {
  const { ensemble, client } = setUp();
  ensemble.handshake();
  const told: string[] = [];
  const first = client.addWatch('/a', { watch: () => void second.then((watch) => watch.remove()) });
  const removing = client.addWatch('/a', { watch: () => void removed?.remove() });
  const second = client.addWatch('/a', { watch: ({ type }) => told.push(type) });
  for (let count = 0; count < 3; count++) ensemble.last.reply(1, { type: OpCode.addWatch });
  await Promise.all([first, removing]);
  const removed = await second;
  ensemble.last.event('nodeDataChanged', '/a', 2);
  expect(told).toEqual([]);
});
