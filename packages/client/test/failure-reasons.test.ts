/** Closing a connection that the server does not read, and the reasons for an expiry. */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Client } from '../src/index.js';
import { FakeEnsemble } from './fake-ensemble.js';
import { LateClock } from './late-clock.js';

test('an aborted close ends the connection at once, and does not wait for a server that reads no more', async () => {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock);
  const ends: string[] = [];
  const connector = {
    servers: 1,
    connect: (...args: Parameters<FakeEnsemble['connect']>) => {
      const connection = ensemble.connect(...args);
      return { send: connection.send.bind(connection), close: () => void ends.push('close'), abort: () => void ends.push('abort') };
    },
  };
  for (const chroot of [undefined, '/app']) {
    const client = new Client({ connector, chroot, clock, random: new SeededRandom(1) });
    ensemble.handshake();
    await expect(client.close({ signal: AbortSignal.abort('now') })).rejects.toBe('now');
  }
  expect(ends).toEqual(['abort', 'abort']);
});

test('a session that expired while the process stood still says so', async () => {
  const clock = new LateClock();
  const ensemble = new FakeEnsemble(clock);
  const client = new Client({ connector: ensemble, clock, random: new SeededRandom(1), firstServer: 0 });
  ensemble.handshake();
  clock.standStill(60_000);
  ensemble.last.cut();
  clock.advance(100);
  ensemble.handshake({ timeOut: 0 });
  expect(client.state).toBe('EXPIRED');
  expect(client.disconnectReason?.message).toMatch(/no timer of this process ran for 60 s/);
  const late = client.getData('/a');
  clock.advance(1);
  await expect(late).rejects.toMatchObject({ code: 'SESSION_EXPIRED', cause: client.disconnectReason });
});
