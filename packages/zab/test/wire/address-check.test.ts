import { EventEmitter } from 'node:events';
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { type Medium, multiplexed } from '@quorate/zab';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { channelsOn } from '../../src/wire/ensemble-medium.js';

const HANDLER = { onBytes() {}, onClose() {} };
const HINT = /^two ends listen at peers\.1.*its own name/;

/** A broker that passes each packet to all listeners, once after each of the delays. */
function broker(delaysOf: () => readonly number[] = () => [1]) {
  const [clock, random, bus] = [new VirtualClock(), new SeededRandom(1), new EventEmitter()];
  const connect = (): Medium => ({
    send: (address, packet) => delaysOf().map((ms) => clock.setTimer(ms, () => bus.emit(address, packet))),
    listen(address, onPacket) {
      bus.on(address, onPacket);
      return () => bus.off(address, onPacket);
    },
  });
  function start(sid: number, errors: string[] = []) {
    const channels = channelsOn(connect(), 'peers', { sid, clock, random, onError: ({ message }) => errors.push(message) });
    channels.start(() => HANDLER);
    return { channels, errors };
  }
  return { clock, random, connect, start };
}

test.each([0, 500, 60_000])('listeners that start %d ms apart are all told, and then fall silent', (ms) => {
  const { clock, start } = broker();
  const first = start(1);
  clock.advance(ms);
  const all = [first, start(1), start(1)];
  clock.advance(10);
  for (const { errors } of all) expect(errors).toContainEqual(expect.stringMatching(HINT));
  expect(clock.step()).toBe(false);
});

test('a listener that never asks, like one of an older release, is found when traffic comes', () => {
  const { clock, random, connect, start } = broker();
  const { errors, channels } = start(1);
  clock.advance(5_000);
  multiplexed(connect(), { name: 'peers', sid: 1, clock, random }).start(() => HANDLER);
  start(2).channels.open(1, HANDLER).close();
  clock.advance(10);
  expect(errors).toEqual([expect.stringMatching(HINT)]);
  expect(channels.isAddressShared).toBe(true);
  clock.advance(6_000);
  expect(channels.isAddressShared).toBe(false);
});

test('restarts are no second listener, however packets are lost, repeated and delayed', () => {
  const time = fc.constantFrom(0, 1, 50, 4_000);
  const property = fc.property(fc.array(fc.array(time, { maxLength: 3 }), { size: 'medium' }), fc.array(time), (delays, lives) => {
    const [left, errors] = [[...delays], [] as string[]];
    const { clock, start } = broker(() => left.pop() ?? [1]);
    const peer = start(2, errors).channels;
    for (const ms of lives) {
      const { channels } = start(1, errors);
      channels.open(2, HANDLER);
      peer.open(1, HANDLER);
      clock.advance(ms);
      channels.stop();
    }
    expect(errors.join()).not.toContain('two ends');
  });
  fc.assert(property);
});

test('a medium that cannot send to the own address causes no warning', () => {
  const { clock, start } = broker(() => {
    throw new Error('no route');
  });
  const { errors } = start(1);
  clock.advance(10_000);
  expect(errors).toEqual([]);
});
