import { EventEmitter } from 'node:events';
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { JuteWriter } from '@quorate/protocol';
import type { Medium } from '@quorate/zab';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { channelsOn } from '../../src/wire/ensemble-medium.js';
import { decodePacket, encodePacket, type Packet } from '../../src/wire/multiplexed/packet.js';

const HANDLER = { onBytes() {}, onClose() {} };
const HINT = expect.stringMatching(/^two ends listen at peers\.1.*its own name/);

/** A broker that passes each packet to all listeners, once after each of the delays. */
function broker(delaysOf: () => readonly number[] = () => [1]) {
  const [clock, random, bus] = [new VirtualClock(), new SeededRandom(1), new EventEmitter()];
  const sent: { readonly to: string; readonly packet: Packet }[] = [];
  const send = (to: string, packet: Packet): void => {
    sent.push({ to, packet });
    for (const ms of delaysOf()) clock.setTimer(ms, () => bus.emit(to, encodePacket(packet, new JuteWriter())));
  };
  /** Starts an end that greets each channel. */
  function start(sid: number | undefined, { errors = [] as string[] } = {}) {
    const medium: Medium = {
      send: (address, bytes) => send(address, decodePacket(bytes)),
      listen(address, onPacket) {
        bus.on(address, onPacket);
        return () => bus.off(address, onPacket);
      },
    };
    const channels = channelsOn(medium, 'peers', { sid, clock, random, onError: ({ message }) => errors.push(message) });
    channels.start((channel) => {
      channel.send(Uint8Array.of(random.uint32()));
      return HANDLER;
    });
    return { channels, errors };
  }
  return { clock, sent, start };
}

test.each([
  { who: 'a server', sid: 2, others: [{}] },
  { who: 'a client', sid: undefined, others: [{}] },
  { who: 'a server, of three ends', sid: 2, others: [{}, {}] },
])('a channel to a shared address tells $who', ({ sid, others }) => {
  const { clock, start } = broker();
  for (const options of [{}, ...others]) start(1, options);
  const { channels, errors } = start(sid);
  channels.open(1, HANDLER).close();
  clock.advance(10);
  expect(errors).toEqual([HINT]);
  expect(clock.step()).toBe(false);
});

test('a later channel asks again if the question was lost', () => {
  let isLosing = true;
  const { clock, sent, start } = broker(() => (isLosing && sent.at(-1)?.packet.type === 'PROBE' ? [] : [1]));
  start(1);
  start(1);
  const { channels, errors } = start(2);
  for (let count = 0; count < 30; count++) {
    channels.open(1, HANDLER).close();
    clock.advance(100);
  }
  expect(sent.filter(({ packet }) => packet.type === 'PROBE')).toHaveLength(1);
  isLosing = false;
  channels.open(1, HANDLER).close();
  clock.advance(10);
  expect(errors).toEqual([HINT]);
});

test('no end sends to its own address, even if each packet is repeated', () => {
  const { clock, sent, start } = broker(() => [1, 2]);
  start(1).channels.open(2, HANDLER);
  start(2).channels.open(1, HANDLER);
  clock.advance(10_000);
  expect(sent.length).toBeGreaterThan(0);
  expect(sent.filter(({ to, packet }) => to === `peers.${packet.from}`)).toEqual([]);
});

test('restarts are no second listener, however packets are lost, repeated and delayed', async () => {
  const time = fc.constantFrom(0, 1, 2, 5, 20, 50, 4_000);
  const delays = fc.array(fc.array(time, { maxLength: 4 }), { minLength: 1, maxLength: 30 });
  const lives = fc.array(fc.record({ ms: time, says: fc.boolean() }), { maxLength: 8 });
  const property = fc.property(delays, lives, (delays, lives) => {
    const errors: string[] = [];
    let isSilent = false;
    const { clock, sent, start } = broker(() => (isSilent ? [] : (delays[sent.length % delays.length] as number[])));
    const peer = start(2, { errors }).channels;
    for (const { ms, says } of lives) {
      const { channels } = start(1, { errors });
      channels.open(2, HANDLER);
      peer.open(1, HANDLER);
      clock.advance(ms);
      // A crash sends no farewell.
      isSilent = !says;
      channels.stop();
      isSilent = false;
    }
    clock.advance(10_000);
    expect(errors.join()).not.toContain('two ends');
  });
  await fc.assert(property);
});
