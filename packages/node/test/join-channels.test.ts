import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import type { Greeting } from '../src/join/identity.js';
import { InstanceChannels } from '../src/join/instance-channels.js';
import { foundingConfig } from '../src/join/roster.js';

function greetingOf(id: string, admission: Greeting['admission'], ensemble = 'x'): Greeting {
  return { name: 'shop', id, ensemble, admission, address: '127.0.0.1:1', phase: 'RUNNING', contacts: [] };
}

test('only the current holder of a sid has a channel', () => {
  let config = foundingConfig(['a', 'b', 'c'], 3);
  const identity = greetingOf('a', { sid: 1, version: 0 });
  // Incoming channels need neither the port nor the directory.
  const channels = new InstanceChannels({ identity, config: () => config, onConfig() {}, port: null as never, directory: null as never });
  channels.start(() => ({ onBytes() {}, onClose() {} }));
  const callFrom = (...given: Parameters<typeof greetingOf>) => ({ socket: new Socket(), greeting: greetingOf(...given) });
  const [former, later] = [callFrom('b', { sid: 2, version: 0 }), callFrom('d', { sid: 2, version: 9 })];
  const strangers = [callFrom('b', { sid: 2, version: 0 }, 'y'), callFrom('b', { sid: 3, version: 0 }), callFrom('e', undefined)];
  expect([former, later, ...strangers].map((call) => channels.accept(call))).toEqual([true, true, false, false, false]);

  config = { ...foundingConfig(['a', 'd', 'c'], 3), version: 9 };
  channels.closeRevoked();
  expect([former.socket.destroyed, later.socket.destroyed]).toEqual([true, false]);
  expect(channels.accept(former)).toBe(false);

  config = { ...foundingConfig(['f', 'd', 'c'], 3), version: 12 };
  channels.closeRevoked();
  expect(later.socket.destroyed).toBe(true);
});
