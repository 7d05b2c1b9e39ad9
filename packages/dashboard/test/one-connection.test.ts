/** A proxy sends the requests of all its users over the same few connections. */
import { once } from 'node:events';
import { Agent, createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { dashboard } from '../src/index.js';

test('allowChanges decides anew for each request of a connection', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  await using client = await ensemble.connect();
  await client.create('/config', 'initial');
  const server = createServer(
    dashboard(client, { allow: () => true, allowChanges: ({ headers }: IncomingMessage) => headers['x-user'] === 'admin' }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  let connections = 0;
  server.on('connection', () => connections++);
  const api = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api`;
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const seen = [];
  try {
    for (const user of ['guest', 'admin', 'guest', 'admin']) {
      const headers = { 'x-user': user };
      const { mayChange } = JSON.parse((await fetched(`${api}/access`, { agent, headers })).text);
      const { version } = (await client.getData('/config')).stat;
      const { status } = await fetched(`${api}/set`, { ...posting({ path: '/config', text: user, version }, headers), agent });
      seen.push([mayChange, status, String((await client.getData('/config')).data)]);
    }
  } finally {
    agent.destroy();
    server.close();
  }
  expect(connections).toBe(1);
  expect(seen).toEqual([
    [false, 403, 'initial'],
    [true, 200, 'admin'],
    [false, 403, 'admin'],
    [true, 200, 'admin'],
  ]);
});
