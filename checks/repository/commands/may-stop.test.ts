/** Runs `quorate may-stop` against the admin ports of three durable servers. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { Command, run, Trio } from './command.ts';

test('a server may stop if a quorum remains, and --wait waits for that', async () => {
  await using trio = await Trio.make();
  await trio.serve();
  for (const sid of [1, 2, 3]) {
    const asked = new Command('may-stop', trio.adminPort(sid), '--wait', '30');
    expect([await asked.code, asked.text]).toEqual([0, expect.stringContaining(`yes: a quorum stays without server ${sid}\n`)]);
  }
  await trio.stop(2);
  // The leader tells a follower half a tick later.
  while ((await run('may-stop', trio.adminPort(1))).code === 0);
  const waiting = new Command('may-stop', `127.0.0.1:${trio.adminPort(1)}`, '--wait', '50');
  await waiting.says(/^not yet: without server 1 there is no quorum: 2 is not up to date, or not there$/m);
  trio.start(2);
  expect(await waiting.code).toBe(0);

  await trio.stop(2, 3);
  // Server 1 needs a moment to notice that the others are gone.
  while ((await run('may-stop', trio.adminPort(1))).code === 0);
  const alone = new Command('may-stop', trio.adminPort(1), '--wait', '50');
  await alone.says(/^not yet: there is no leader/m);
  expect(await alone.stop()).toBe(1);
});

test('may-stop does not wait if waiting cannot help', async () => {
  const server = new Command('serve', '--memory', '--port', '0', '--admin-port', '0');
  const address = (await server.says(/^admin http:\/\/(.*)\/commands$/m))[1] as string;
  await server.says(/serving as/);
  expect(await run('may-stop', address, '--wait', '50')).toEqual({ code: 1, text: 'no: server 1 is the only one that votes\n' });
  await server.stop();
  expect(await run('may-stop', address)).toEqual({ code: 1, text: `not yet: no server answers at ${address}: ECONNREFUSED\n` });

  const other = createServer((_request, response) => response.writeHead(404).end()).listen(0, '127.0.0.1');
  await new Promise((resolve) => other.once('listening', resolve));
  const { port } = other.address() as AddressInfo;
  expect(await run('may-stop', String(port), '--wait', '50')).toEqual({
    code: 1,
    text: `no: 127.0.0.1:${port} is not a Quorate admin port: it answers 404\n`,
  });
  other.close();
});

test.each([
  [['a', 'b'], 'may-stop takes one admin port, not a b'],
  [['zk1'], 'may-stop takes a whole number, not "zk1"'],
  [['zk1:70000'], 'zk1:70000 is not an address: give HOST:PORT, like 127.0.0.1:8080'],
  [['--wait', 'long'], '--wait takes a whole number, not "long"'],
])('rejects %j', async (args, message) => {
  expect(await run('may-stop', ...args)).toEqual({ code: 2, text: `quorate: ${message}\n` });
});
