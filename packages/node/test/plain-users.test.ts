import { VirtualClock } from '@quorate/ports';
import { type ClientMessage, NO_ZXID } from '@quorate/protocol';
import { MemoryNetwork, MemoryStorage, Server } from '@quorate/server';
import { expect, test } from 'vitest';
import { asSpanReader, screeningPlainUsers } from '../src/embedded/host/plain-users.ts';
import type { Directory } from '../src/embedded/join/core/directory.ts';
import type { Settings } from '../src/embedded/join/core/host.ts';
import { TokenUsers } from '../src/embedded/join/core/token-users.ts';

const HANDSHAKE: ClientMessage = {
  ...{ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, timeOut: 10_000 },
  ...{ sessionId: 0n, passwd: new Uint8Array(16), readOnly: false },
};

test('a guest that takes zxids is closed until the leader has heard of it, and has ended the offset', () => {
  const clock = new VirtualClock();
  const news = { isSent: false, hasArrived: false };
  const server = new Server({
    ...{ sid: 1, config: { version: 0, voters: [1] }, clock, tickTimeMs: 100 },
    transport: new MemoryNetwork({ clock }).transport(1),
    storage: new MemoryStorage({ clock }).format({ ensembleId: 'test' }),
    tokens: { beginsAtClock: true, hasPlainUsers: () => news.hasArrived },
  });
  const directory = { refresh: () => void Object.assign(news, { isSent: true }) } as Directory;
  const users = new TokenUsers({ servesCoordinators: true } as Settings, directory);
  const host = screeningPlainUsers({ accept: (link) => server.accept(link), admitPlainUser: () => users.admitPlainUser(server) });
  const outcomeOf = (handshake: ClientMessage): string | undefined => {
    const seen: string[] = [];
    host.accept({ send: ({ kind }) => seen.push(kind), close: () => seen.push('closed') }).receive(handshake);
    clock.advance(200);
    return seen[0];
  };
  server.start();
  clock.advance(1_000);

  expect([outcomeOf(asSpanReader(HANDSHAKE)), users.readsSpans, news.isSent]).toEqual(['connected', true, false]);
  expect([outcomeOf(HANDSHAKE), users.readsSpans, news.isSent]).toEqual(['closed', false, true]);
  news.hasArrived = true;
  clock.advance(200);
  expect(outcomeOf(HANDSHAKE)).toBe('connected');
});
