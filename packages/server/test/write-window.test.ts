import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { WriteWindow } from '../src/connections/write-window.js';
import type { PendingRequest } from '../src/messages/pending-request.js';

/** Lets each port ask for its number of large writes. The first write fills the window. */
function start(left: Record<string, number>) {
  const clock = new VirtualClock();
  const scene = { order: '', isLifted: false, writes: [] as PendingRequest[] };
  const wake = (port: string): void => {
    for (; left[port] !== 0 && (window.isOpen || window.takeTurn(port)); (left[port] as number)--) {
      const write = { bytes: 1_000_000 } as PendingRequest;
      window.onForwarded(write);
      scene.writes.push(write);
      scene.order += port;
    }
  };
  const window = new WriteWindow({ clock, isLifted: () => scene.isLifted, wake });
  for (const port of Object.keys(left)) wake(port);
  return { clock, scene, window };
}

test('ports that wait take turns', () => {
  const { clock, scene, window } = start({ a: 4, b: 2, c: 2 });
  for (const write of scene.writes) {
    clock.advance(1_000);
    window.onAnswered(write);
    clock.advance(0);
  }
  expect(scene.order).toBe('aabcabca');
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
  scene.isLifted = true;
  window.review();
  clock.advance(0);
  expect(scene.order).toBe('abc');
});
