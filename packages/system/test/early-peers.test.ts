/** Connections from peers that arrive while a server still reads its store, or that stall. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { realRandom, VirtualClock } from '@quorate/ports';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { addresses, until } from '../../../checks/harness/peer-world.ts';
import { EARLY_PEER_MS_MAX } from '../src/net/limits.js';
import { bindPeerStreams } from '../src/net/peers/peer-streams.js';

async function earlyConnection() {
  const clock = new VirtualClock();
  const servers = await addresses();
  const streams = await bindPeerStreams({ sid: 1, servers, clock, random: realRandom });
  onTestFinished(() => streams.stop());
  const setTimer = vi.spyOn(clock, 'setTimer');
  const socket = connect(servers.get(1)?.quorumPort as number, '127.0.0.1').on('error', () => {});
  await until(() => setTimer.mock.calls.length > 0);
  return { clock, streams, socket };
}

test('an early connection is served after the start, and stays open', async () => {
  const { clock, streams, socket } = await earlyConnection();
  socket.write('early');
  streams.start((stream) => ({ onBytes: (bytes) => stream.send(bytes), onClose: () => {} }));
  expect(String(await once(socket, 'data'))).toBe('early');
  clock.advance(EARLY_PEER_MS_MAX);
  socket.write('late');
  expect(String(await once(socket, 'data'))).toBe('late');
});

test('an early connection is closed if the start takes long', async () => {
  const { clock, socket } = await earlyConnection();
  clock.advance(EARLY_PEER_MS_MAX);
  expect(await once(socket, 'close')).toEqual([false]);
});

test('a connection that never begins its TLS handshake is closed', async () => {
  const servers = await addresses();
  const tls = await (await Authority.found('ensemble')).issue('127.0.0.1');
  const streams = await bindPeerStreams({ sid: 1, servers, tls, clock: new VirtualClock(), random: realRandom });
  onTestFinished(() => streams.stop());
  const socket = connect(servers.get(1)?.quorumPort as number, '127.0.0.1');
  expect(await once(socket, 'close')).toEqual([false]);
});
