import { VirtualClock } from '@quorate/ports';
import { encodeUtf8, frame } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { InstanceCall } from '../src/join/core/call.js';
import { Channels } from '../src/join/core/channels.js';
import type { Greeting } from '../src/join/core/greeting.js';
import { foundingConfig } from '../src/join/core/roster.js';
import { address, configOf, FOREIGN, id, peer, ScriptedInstance, type Socket } from './support/scripted-instance.js';

const NOWHERE = { send() {}, awaitRoom() {}, close() {} };

function greetingOf(id: string, admission: Greeting['admission'], ensemble = 'x'): Greeting {
  const process = { startedMs: 0, sequence: 1, committed: 0, readsSpans: true };
  return { name: 'shop', id, ensemble, admission, address: '127.0.0.1:1', phase: 'RUNNING', contacts: [], process };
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

test('a call separates the first message from the later bytes, wherever they are split', async () => {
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
  await fc.assert(property);
});

describe('an outgoing channel', () => {
  function open(sid = 3) {
    const one = new ScriptedInstance().start().silence(3);
    const { clock, identity, instance } = one;
    const channels = new Channels({ clock, identity, directory: instance.directory, config: () => configOf([1, 2, 3, 4]) });
    const [handler, onRoom] = [{ onBytes: vi.fn(), onClose: vi.fn() }, vi.fn()];
    channels.start(() => handler);
    const channel = channels.open(sid, handler);
    channel.send(Uint8Array.of(1));
    channel.awaitRoom(onRoom);
    channels.closeRevoked();
    return { one, channels, channel, handler, onRoom, socket: one.callsTo(3).at(-1) as Socket };
  }

  test('holds its bytes until the holder of the sid has answered, and reports its end once', () => {
    const { one, channel, handler, onRoom, socket } = open();
    expect([socket.sent.length, onRoom.mock.calls.length]).toEqual([1, 0]);
    socket.answer(peer(3));
    channel.send(Uint8Array.of(2));
    channel.awaitRoom(onRoom);
    one.tell(peer(3, {}, { startedMs: 2 })).pass(10_000);
    expect([socket.sent.slice(1), onRoom.mock.calls.length, socket.isClosed]).toEqual([[Uint8Array.of(1), Uint8Array.of(2)], 2, false]);
    for (const reason of ['reset', 'closed']) socket.handler.onClose(reason);
    expect([handler.onClose.mock.calls, handler.onBytes.mock.calls]).toEqual([[[]], []]);
  });

  test.each([
    ['another member', peer(2, { address: address(3) })],
    ['a former holder of the sid', peer(3, { id: id(8) })],
    ['another ensemble', peer(3, { ensemble: FOREIGN })],
  ])('sends nothing to %s', (_, greeting) => {
    const { handler, socket } = open();
    socket.answer(greeting);
    expect([socket.sent.length, socket.isClosed, handler.onClose.mock.calls]).toEqual([1, true, [[]]]);
  });

  test('closes in a later turn if the address is unknown', () => {
    const { one, handler } = open(4);
    expect(handler.onClose).not.toHaveBeenCalled();
    one.pass(0);
    expect(handler.onClose).toHaveBeenCalledOnce();
  });

  test.each([3, 4])('to sid %d reports nothing after a stop, which also refuses callers', (sid) => {
    const { one, channels, handler, socket } = open(sid);
    channels.stop();
    one.pass(10_000);
    const call = new InstanceCall({ clock: one.clock, open: () => NOWHERE, onMessage() {}, onFailure() {} });
    expect([socket.isClosed, handler.onClose.mock.calls, channels.accept(call, peer(2))]).toEqual([true, [], false]);
  });

  test('reports nothing if the answer itself stops the channels', () => {
    const { one, channels, handler, socket } = open();
    vi.spyOn(one.instance.directory, 'note').mockImplementation(() => {
      channels.stop();
      return true;
    });
    socket.answer(peer(3));
    expect([socket.sent.length, handler.onClose.mock.calls]).toEqual([1, []]);
  });
});
