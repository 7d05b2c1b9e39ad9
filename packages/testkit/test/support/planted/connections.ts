/** Mistakes that the author of a connector may make. */
import type { ClientMessage, ServerMessage } from '@quorate/protocol';
import type { Suite } from '../../../../../checks/harness/run-suite.ts';
import { changedConnection } from '../sample-connections.js';
import { setEndlessTimer } from './endless-timer.js';

export function requesting(change: (message: ClientMessage) => ClientMessage): Suite {
  return changedConnection(() => () => ({ connection: (inner) => ({ send: (message) => inner.send(change(message)) }) }));
}

export function receiving(change: (message: ServerMessage) => ServerMessage | undefined): Suite {
  return changedConnection(() => (handler) => ({
    handler: {
      onMessage(message) {
        const changed = change(message);
        if (changed !== undefined) handler.onMessage(changed);
      },
    },
  }));
}

/** Copies plain data as a codec does, with a change to each value. */
export function recode<T>(value: T, change: (leaf: unknown) => unknown): T {
  if (Array.isArray(value)) return value.map((item) => recode(item, change)) as T;
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return change(value) as T;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, recode(item, change)])) as T;
}

export const CONNECTION_BUGS = {
  'passes a bigint as a number': receiving((message) =>
    recode(message, (leaf) => (typeof leaf === 'bigint' ? BigInt(Number(leaf)) : leaf)),
  ),
  'decodes text as Latin-1': receiving((message) =>
    recode(message, (leaf) => (typeof leaf === 'string' ? Buffer.from(leaf).toString('latin1') : leaf)),
  ),
  'drops a reply with a negative xid': receiving((message) => (message.kind === 'reply' && message.xid < 0 ? undefined : message)),
  'has an xid of 16 bits': requesting((message) => (message.kind === 'request' ? { ...message, xid: (message.xid << 16) >> 16 } : message)),
  'forgets the password of a session': requesting((message) =>
    message.kind === 'connect' ? { ...message, passwd: new Uint8Array(16) } : message,
  ),
  'takes empty data for null': receiving((message) =>
    recode(message, (leaf) => (leaf instanceof Uint8Array && leaf.length === 0 ? null : leaf)),
  ),
  'skips an event that equals the last one': changedConnection(() => (handler) => {
    let last = '';
    return {
      handler: {
        onMessage(message) {
          if (message.kind !== 'event') return handler.onMessage(message);
          if (last !== message.type + message.path) handler.onMessage(message);
          last = message.type + message.path;
        },
      },
    };
  }),
  'never cancels its timeout for connecting': changedConnection((clock) => (handler) => ({
    connection(inner) {
      const timer = clock.setTimer(10_000, () => [inner.close(), handler.onClose()]);
      return { close: () => [timer.cancel(), inner.close()] };
    },
  })),
  'keeps the keep-alive of a closed connection': changedConnection((clock) => () => {
    setEndlessTimer(clock, 15_000);
    return {};
  }),
  'frees no slot of its pool': changedConnection(() => {
    let free = 16;
    return () => (free-- > 0 ? {} : { handler: { onOpen() {}, onMessage() {} } });
  }),
};
