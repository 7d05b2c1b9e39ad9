import { randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { MemoryStorage } from '@quorate/zab';
import { expect, test, vi } from 'vitest';
import { WriteWindow } from '../src/connections/write-window.js';
import type { Server } from '../src/index.ts';
import type { PendingRequest } from '../src/messages/pending-request.js';
import { TestEnsemble } from './support/test-ensemble.ts';

/** Lets each port ask for its number of writes. Each fills the window, except those of port s. */
function start(left: Record<string, number>) {
  const clock = new VirtualClock();
  const scene = { order: '', isDisabled: false, writes: [] as PendingRequest[] };
  const wake = (port: string): void => {
    const bytes = port === 's' ? 100_000 : 1_000_000;
    for (; left[port] !== 0 && (window.isOpen || window.takeTurn(port, bytes)); (left[port] as number)--) {
      const write = { bytes } as PendingRequest;
      window.onForwarded(write);
      scene.writes.push(write);
      scene.order += port;
    }
  };
  const window = new WriteWindow({ clock, isDisabled: () => scene.isDisabled, wake });
  for (const port of Object.keys(left)) wake(port);
  return { clock, scene, window };
}

test.each([1, 2, 3, 4, 5])('the invariants hold after each step of random traffic, and every write goes (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  const ports = Array.from({ length: 4 }, () => ({ sizes: [] as number[], writes: [] as PendingRequest[] }));
  type Port = (typeof ports)[number];
  const forwarded: PendingRequest[] = [];
  const wake = (port: Port): void => {
    while (port.sizes[0] !== undefined && (window.isOpen || window.takeTurn(port, port.sizes[0]))) {
      const write = { bytes: port.sizes.shift() } as PendingRequest;
      window.onForwarded(write);
      port.writes.push(write);
      forwarded.push(write);
    }
  };
  const window = new WriteWindow({ clock, isDisabled: () => false, wake });
  for (let step = 0; step < 500; step++) {
    const port = ports[randomBelow(random, ports.length)] as Port;
    const choice = randomBelow(random, 10);
    if (choice < 4) {
      port.sizes.push(2 ** randomBelow(random, 24));
      wake(port);
    } else if (choice === 4) {
      port.sizes = [];
      window.remove(port, port.writes.splice(0));
    } else if (choice < 8) clock.advance(2 ** randomBelow(random, 13));
    else for (const write of port.writes.splice(0, 1)) window.onPassed(write);
    window.invariants(forwarded);
  }
  for (const write of forwarded) {
    window.onPassed(write);
    clock.advance(0);
  }
  expect(ports.flatMap(({ sizes }) => sizes)).toEqual([]);
});

test('ports that wait take turns', () => {
  const { clock, scene, window } = start({ a: 4, b: 2, c: 2 });
  for (const write of scene.writes) {
    clock.advance(1_000);
    window.onPassed(write);
    clock.advance(0);
  }
  expect(scene.order).toBe('aabcabca');
});

test('a turn is measured in bytes', () => {
  const { clock, scene, window } = start({ a: 1, s: 4, b: 1 });
  window.remove('a', scene.writes);
  clock.advance(0);
  expect(scene.order).toBe('asss');
});

test('two large writes may go, also after a smaller one has passed', () => {
  const { clock, scene, window } = start({ a: 1, b: 1, c: 1, d: 1 });
  const small = { bytes: 1 } as PendingRequest;
  window.onForwarded(small);
  clock.advance(5_000);
  window.onPassed(scene.writes[0] as PendingRequest);
  clock.advance(1_000);
  window.onPassed(small);
  window.remove('b', scene.writes.slice(1, 2));
  clock.advance(0);
  expect(scene.order).toBe('abcd');
});

test('a port that closes gives up its room and its turn', () => {
  const { clock, scene, window } = start({ a: 2, b: 1, c: 1 });
  window.remove('a', scene.writes);
  clock.advance(0);
  expect(scene.order).toBe('ab');
});

test('a port that does not use its turn holds up nobody', () => {
  const left = { a: 1, b: 1, c: 1 };
  const { clock, scene, window } = start(left);
  left.b = 0;
  window.remove('a', scene.writes);
  clock.advance(0);
  expect(scene.order).toBe('ac');
});

test('a window that is lifted lets all writes go', () => {
  const { clock, scene, window } = start({ a: 1, b: 1, c: 1 });
  scene.isDisabled = true;
  window.review();
  clock.advance(0);
  expect(scene.order).toBe('abc');
});

test('a large write leaves the window before its flush, also if a small one crosses behind it', () => {
  const ensemble = new TestEnsemble().ready();
  const follower = ensemble.followers[0] as Server;
  const writers = [300_000, 1, 300_000].map((bytes) => ({ client: ensemble.client(follower), data: 'x'.repeat(bytes) }));
  using _ = vi.spyOn(MemoryStorage.prototype, 'append').mockImplementation(() => {});
  for (const { client, data } of writers) client.setData('/', data);
  expect(follower.outstandingCount).toBe(2);
  ensemble.settle();
  expect(follower.outstandingCount).toBe(3);
});
