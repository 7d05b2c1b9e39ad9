import type { ConnectionHandler } from '@quorate/client';
import { type ClientMessage, NO_ZXID, OpCode, type ServerMessage } from '@quorate/protocol';
import { afterEach, expect, test, vi } from 'vitest';
import { SessionRelay } from '../src/join/session-relay.js';

const REQUEST: ClientMessage = { kind: 'request', xid: 1, request: { type: OpCode.sync, path: '/' } };
const REPLY: ServerMessage = { kind: 'reply', xid: 1, zxid: NO_ZXID, err: 0, response: undefined };

afterEach(() => vi.useRealTimers());

/** Returns a relay that is to end, and has one unanswered request. */
function endingRelay(isLocal = true) {
  vi.useFakeTimers();
  const link = { isLocal, send: vi.fn(), close: vi.fn() };
  const connection = { send: vi.fn(), close: vi.fn() };
  const connect = vi.fn((_index: number, _handler: ConnectionHandler) => connection);
  const relay = new SessionRelay(link, { servers: 1, connect }, () => {});
  const handler = connect.mock.calls[0]?.[1] as ConnectionHandler;
  relay.receive(REQUEST);
  handler.onOpen();
  relay.closeWhenIdle();
  expect(connection.send.mock.calls).toEqual([[REQUEST]]);
  expect(link.close).not.toHaveBeenCalled();
  return { link, connection, handler };
}

test('a relay ends after the reply that its client waits for', () => {
  const { link, handler } = endingRelay();
  handler.onMessage(REPLY);
  expect(link.send.mock.calls).toEqual([[REPLY]]);
  expect(link.close).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test('a relay ends although the stand-in is silent', () => {
  const { link, connection } = endingRelay();
  vi.runAllTimers();
  expect(link.close).toHaveBeenCalledOnce();
  expect(connection.close).toHaveBeenCalledOnce();
});

test('only a local client is relayed', () => {
  expect(() => endingRelay(false)).toThrow('the rights of a local one');
});
