/** A connect string whose servers each run alone. */

import dns from 'node:dns';
import { once } from 'node:events';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { askWord } from '@quorate/connect/internal';
import { Ensemble } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import { connect, listen, openEnsemble, type ServerConfig, startServer, tcpConnector } from '../src/index.js';

async function standalone(config: ServerConfig = {}) {
  const server = await startServer({ memory: true, client: { host: '127.0.0.1', port: 0 }, ...config });
  onTestFinished(() => server.close());
  await server.ready();
  return { server, address: String(server.clientAddress) };
}

const REFUSAL = { code: 'CONNECTION_LOSS', message: expect.stringMatching(/is a standalone server, and \S+.* is another server/) };

test('are refused each time, by a client and by a place', async () => {
  const hosts = [await standalone(), await standalone(), await standalone()].map(({ address }) => address).join();
  await using place = await openEnsemble(hosts);
  const attempts = [...Array.from({ length: 6 }, () => connect(hosts)), place.connect()];
  expect(await Promise.all(attempts.map((attempt) => attempt.catch((error) => error)))).toMatchObject(Array(7).fill(REFUSAL));
});

test('are refused in a burst that nearly uses up the connections of a host', async () => {
  const config = { client: { host: '127.0.0.1', port: 0, connectionsPerAddressMax: 26 } };
  const hosts = [await standalone(config), await standalone(config)].map(({ address }) => address).join();
  const attempts = Array.from({ length: 20 }, () => connect(hosts, { firstServer: 0 }).catch((error) => error));
  expect(await Promise.all(attempts)).toMatchObject(Array(20).fill(REFUSAL));
});

test('are refused if the event loop is blocked for longer than an address may take', async () => {
  const hosts = [await standalone(), await standalone()].map(({ address }) => address).join();
  const { write } = Socket.prototype;
  const spy = vi.spyOn(Socket.prototype, 'write').mockImplementation(function (this: Socket, ...args) {
    if (args[0] === 'srvr') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100);
    return write.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
  await expect(connect(hosts)).rejects.toMatchObject(REFUSAL);
});

test.runIf(IS_LINUX)('are refused behind one name', async () => {
  const port = Number((await standalone()).address.split(':')[1]);
  await standalone({ client: { host: '127.0.0.2', port } });
  const found = ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 }));
  const lookup = vi
    .spyOn(dns, 'lookup')
    .mockImplementation(((_: string, __: object, done: (...args: unknown[]) => void) => done(null, found)) as never);
  onTestFinished(() => lookup.mockRestore());
  await expect(connect(`zk.test:${port}`)).rejects.toMatchObject(REFUSAL);
});

test('one server under three names passes, and keeps no further session', async () => {
  const { server, address } = await standalone({ words: ['srvr', 'mntr'] });
  await using second = await listen(server, { host: '127.0.0.1', port: 0 });
  const hosts = [address, second.address, address.replace('127.0.0.1', 'localhost')].join();
  const clients = await Promise.all(Array.from({ length: 8 }, () => connect(hosts)));
  expect(clients.map(({ state }) => state)).toEqual(Array(8).fill('CONNECTED'));
  await Promise.all(clients.map((client) => client.close()));
  expect(await askWord(tcpConnector(address), 0, 'mntr')).toMatch(/^zk_global_sessions\t0$/m);
});

test('the servers of an ensemble pass', async () => {
  await using ensemble = await Ensemble.start();
  await using one = await listen(ensemble, { port: 0, server: 1 });
  await using two = await listen(ensemble, { port: 0, server: 2 });
  await using client = await connect(`${one.address},${two.address}`);
  expect(client.state).toBe('CONNECTED');
});

test('an address that is silent or dead proves nothing', async () => {
  const silent = createServer((socket) => socket.on('error', () => {}).resume());
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  const hosts = [(await standalone()).address, `127.0.0.1:${(silent.address() as AddressInfo).port}`, '127.0.0.1:1'].join();
  await using client = await connect(hosts, { firstServer: 0 });
  expect(client.state).toBe('CONNECTED');
});
