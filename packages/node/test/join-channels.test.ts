import { VirtualClock } from '@quorate/ports';
import { encodeUtf8, frame } from '@quorate/protocol';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { InstanceCall } from '../src/embedded/join/core/call.js';
import { Channels } from '../src/embedded/join/core/channels.js';
import type { Greeting } from '../src/embedded/join/core/greeting.js';
import { foundingConfig } from '../src/embedded/join/core/roster.js';

const NOWHERE = { send() {}, awaitRoom() {}, close() {} };

function greetingOf(id: string, admission: Greeting['admission'], ensemble = 'x'): Greeting {
  return { name: 'shop', id, ensemble, admission, address: '127.0.0.1:1', phase: 'RUNNING', contacts: [] };
}

test('only the current holder of a sid has a channel', () => {
  const clock = new VirtualClock();
  let config = foundingConfig(['a', 'b', 'c'], 3);
  const identity = greetingOf('a', { sid: 1, version: 0 });
  // Incoming channels do not need the directory.
  const channels = new Channels({ clock, identity, config: () => config, directory: null as never });
  channels.start(() => ({ onBytes() {}, onClose() {} }));
  const callFrom = (...given: Parameters<typeof greetingOf>) =>
    [new InstanceCall({ clock, open: () => NOWHERE, onMessage() {}, onFailure() {} }), greetingOf(...given)] as const;
  const revoke = (ids: readonly string[], version: number): void => {
    config = { ...foundingConfig(ids, 3), version };
    channels.closeRevoked();
    clock.advance(0);
  };
  const [former, later] = [callFrom('b', { sid: 2, version: 0 }), callFrom('d', { sid: 2, version: 9 })];
  const strangers = [callFrom('b', { sid: 2, version: 0 }, 'y'), callFrom('b', { sid: 3, version: 0 }), callFrom('e', undefined)];
  expect([former, later, ...strangers].map((call) => channels.accept(...call))).toEqual([true, true, false, false, false]);

  revoke(['a', 'd', 'c'], 9);
  expect([former[0].isClosed, later[0].isClosed]).toEqual([true, false]);
  expect(channels.accept(...former)).toBe(false);

  revoke(['f', 'd', 'c'], 12);
  expect(later[0].isClosed).toBe(true);
});

test('a call separates the first message from the later bytes, wherever they are split', () => {
  const property = fc.property(fc.json(), fc.uint8Array(), fc.array(fc.integer({ min: 1, max: 40 })), (text, later, sizes) => {
    const received: (string | number)[] = [];
    const onMessage = (message: string): void => {
      received.push(message);
      call.carry({ onBytes: (bytes) => received.push(...bytes), onClose() {} });
    };
    const call = new InstanceCall({
      clock: new VirtualClock(),
      open: () => NOWHERE,
      onMessage,
      onFailure: (reason) => received.push(reason),
    });
    const bytes = [...frame(encodeUtf8(text)), ...later];
    while (bytes.length > 0) call.onBytes(Uint8Array.from(bytes.splice(0, sizes.pop() ?? bytes.length)));
    expect(received).toEqual([text, ...later]);
  });
  fc.assert(property);
});
