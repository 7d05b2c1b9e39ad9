/** Connecting to a wrong address fails within the default timeout, and the error says why. */
import { createServer } from 'node:http';
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net';
import { connect } from '@quorate/connect';
import { isZooKeeperError } from '@quorate/protocol';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { failedConnect } from '../../../checks/harness/failed-connect.ts';
import { collectGarbage } from '../../../checks/harness/garbage.ts';

const servers: { close(): unknown }[] = [];
afterAll(() => void servers.splice(0).map((server) => server.close()));

async function listening(server: Server): Promise<string> {
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  servers.push(server);
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Returns the address of a server that has stopped. */
async function stopped(): Promise<string> {
  const server = createTcpServer();
  const address = await listening(server);
  await new Promise((resolve) => server.close(resolve));
  return address;
}

const closing = () => createTcpServer((socket) => socket.once('data', () => socket.destroy()));
const speakingTls = () => createTcpServer((socket) => socket.end(Uint8Array.of(21, 3, 3, 0, 2, 2, 70)));

test.each([
  ['a port where nobody listens', stopped, {}, /ECONNREFUSED 127\.0\.0\.1:\d+/],
  ['a web server', () => listening(createServer()), {}, /does not speak ZooKeeper's protocol: it answers like a web server/],
  ['a server that speaks TLS', () => listening(speakingTls()), {}, /speaks TLS/],
  ['TLS where the server speaks none', () => listening(closing()), { tls: {} }, /TLS/],
  ['one connection too many', () => listening(closing()), {}, /closed the connection without an answer: .*too many connections/],
])('%s', async (_what, start, options, reason) => {
  const error = await failedConnect(await start(), options);
  expect(isZooKeeperError(error, 'CONNECTION_LOSS')).toBe(true);
  expect(error).toMatchObject({ message: expect.stringMatching(reason), cause: expect.any(Error) });
});

test('a timeout that only `connect` refers to survives garbage collection', async () => {
  const collecting = setInterval(collectGarbage, 50);
  onTestFinished(() => clearInterval(collecting));
  const address = await stopped();
  const start = () => connect(address, { signal: AbortSignal.timeout(200) });
  await expect(start()).rejects.toMatchObject({ name: 'TimeoutError' });
});

test('an aborted attempt throws the signal’s reason, with the connection error as its cause', async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const error = await failedConnect(await stopped(), { signal }, () => controller.abort(new DOMException('too late', 'TimeoutError')));
  expect(error).toBe(signal.reason);
  expect(error).toMatchObject({ name: 'TimeoutError', cause: { message: expect.stringMatching(/ECONNREFUSED/) } });
});
