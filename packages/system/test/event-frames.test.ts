import { Duplex } from 'node:stream';
import { FrameWriter } from '@quorate/connect/internal';
import { type EventMessage, encodeServerMessage, JuteWriter, NO_ZXID } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { EventFrames } from '../src/server/clients/event-frames.js';

const eventOn = (path: string): EventMessage => ({ kind: 'event', type: 1, state: 3, path, zxid: NO_ZXID });

function openConnection() {
  const chunks: Uint8Array[] = [];
  const flushes: (() => void)[] = [];
  const socket = new Duplex({
    write(chunk, _, done) {
      chunks.push(chunk);
      done();
    },
  });
  const writer = new FrameWriter(socket, { schedule: (flush) => void flushes.push(flush) });
  /** Returns the bytes that the scheduled flushes write. */
  const endTurn = (): Buffer => {
    for (const flush of flushes.splice(0)) flush();
    return Buffer.concat(chunks.splice(0));
  };
  return { writer, endTurn, expected: [] as Uint8Array[] };
}

test('each connection gets its own events and replies, in their order, by the end of the turn', async () => {
  const step = fc.record({
    pathLength: fc.nat(16).chain((power) => fc.nat(2 ** power)),
    actions: fc.array(fc.constantFrom('event', 'event', 'event', 'reply', 'nothing', 'end turn'), { minLength: 3, maxLength: 3 }),
  });
  const property = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const events = new EventFrames();
    const connections = Array.from({ length: 3 }, openConnection);
    for (const [index, { pathLength, actions }] of [...steps, { pathLength: 0, actions: connections.map(() => 'end turn') }].entries()) {
      const event = eventOn(`/${index}`.padEnd(pathLength, 'ж'));
      for (const [at, { writer, endTurn, expected }] of connections.entries()) {
        if (actions[at] === 'event') {
          writer.writeShared(events.of(event));
          expected.push(encodeServerMessage(event));
        } else if (actions[at] === 'reply') {
          writer.frames.raw(Uint8Array.of(index));
          expected.push(Uint8Array.of(index));
        } else if (actions[at] === 'end turn') {
          const bytes = Buffer.concat(expected.splice(0));
          expect(writer.waitingBytes).toBe(bytes.length);
          expect(endTurn().equals(bytes)).toBe(true);
        }
      }
    }
  });
  await fc.assert(property, { numRuns: 30 });
});

test('frames with adjacent offsets in different buffers stay apart', () => {
  const { writer, endTurn } = openConnection();
  writer.writeShared({ buffer: Uint8Array.of(1, 2).buffer, start: 0, end: 1 });
  writer.writeShared({ buffer: Uint8Array.of(3, 4).buffer, start: 1, end: 2 });
  expect([...endTurn()]).toEqual([1, 4]);
});

test('a thousand events in a row take a few copies', () => {
  const events = new EventFrames();
  const { writer, endTurn } = openConnection();
  using copy = vi.spyOn(JuteWriter.prototype, 'raw');
  for (let count = 0; count < 1_000; count++) writer.writeShared(events.of(eventOn('/a')));
  expect(endTurn()).toHaveLength(1_000 * encodeServerMessage(eventOn('/a')).length);
  expect(copy.mock.calls.length).toBeLessThan(10);
});
