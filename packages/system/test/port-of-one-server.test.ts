import { connect as dial } from 'node:net';
import { text } from 'node:stream/consumers';
import { Client, websocketConnector } from '@quorate/client';
import { connect, tcpConnector } from '@quorate/connect';
import { Ensemble } from 'quorate';
import { describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { listen, listenWebSocket } from '../src/index.js';

const LOSS = { code: 'CONNECTION_LOSS' };

describe.each([
  ['listen', listen, (address: string) => tcpConnector(address)],
  ['listenWebSocket', listenWebSocket, (address: string) => websocketConnector([`ws://${address}`], { WebSocket })],
])('%s with the option server', (_, open, connectorTo) => {
  test('leads every client to that server', async () => {
    await using ensemble = await Ensemble.start();
    await using listener = await open(ensemble, { port: 0, server: 2 });
    for (let count = 0; count < 3; count++) {
      await using client = await Client.connect({ connector: connectorTo(listener.address) });
      expect(client.sessionId >> 56n).toBe(2n);
    }
  });

  test.each(['crash', 'remove'] as const)('serves nobody after %s', async (call) => {
    await using ensemble = await Ensemble.start();
    await using listener = await open(ensemble, { port: 0, server: 2 });
    await ensemble[call](2);
    await expect(Client.connect({ connector: connectorTo(listener.address), connectTimeoutMs: 200 })).rejects.toMatchObject(LOSS);
  });

  test('refuses an unknown sid', async () => {
    await using ensemble = await Ensemble.start();
    await expect(open(ensemble, { port: 0, server: 4 })).rejects.toMatchObject({ code: 'UNKNOWN_SERVER' });
  });
});

test('the four-letter words describe the server of the port', async () => {
  await using ensemble = await Ensemble.start();
  const server = ((await ensemble.ready()) % 3) + 1;
  await ensemble.ready({ server });
  await using listener = await listen(ensemble, { port: 0, server });
  const srvr = (): Promise<string> => text(dial(listener.port, listener.host).end('srvr'));
  expect(await srvr()).toContain('Mode: follower');
  ensemble.crash(server);
  expect(await srvr()).toContain('not currently serving');
});

test('cutOff keeps one session from every port until heal', async () => {
  await using ensemble = await Ensemble.start();
  await using listener = await listen(ensemble, { port: 0 });
  await using client = await connect(listener.address);
  ensemble.cutOff(client.sessionId);
  await expect(connect(listener.address, { session: client.session, connectTimeoutMs: 200 })).rejects.toMatchObject(LOSS);
  await using other = await connect(listener.address);
  await other.create('/a');
  ensemble.heal();
  await client.sync('/');
  expect(await client.exists('/a')).toBeTruthy();
});
