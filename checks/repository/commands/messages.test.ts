/** Tests what `quorate serve` says while things go wrong. */
import { connect } from '@quorate/node';
import { expect, test } from 'vitest';
import { Trio } from './command.ts';

test('a server says when it is read-only, and when it serves again', async () => {
  await using trio = await Trio.make('readonlymode.enabled=true');
  const server = trio.start(1);
  await Promise.all([server, trio.start(2), trio.start(3)].map((each) => each.says(/serving as/)));
  await trio.stop(2, 3);
  await server.says(/^read-only: /m);
  server.text = '';
  trio.start(2);
  await server.says(/^serving as (leader|follower)$/m);
});

test('a server says that it has become the leader', async () => {
  await using trio = await Trio.make();
  const servers = [1, 2, 3].map((sid) => trio.start(sid));
  await Promise.all(servers.map((server) => server.says(/serving as/)));
  const leader = await Promise.any(servers.map((server, index) => server.says(/serving as leader/).then(() => index)));
  const others = servers.filter((_, index) => index !== leader);
  for (const server of others) server.text = '';
  await trio.stop(leader + 1);
  await Promise.any(others.map((server) => server.says(/^serving as leader$/m)));
});

test('a server names the limit and the address of refused connections, once', async () => {
  await using trio = await Trio.make('maxClientCnxns=1');
  const server = trio.start(1, [], []);
  await server.says(/serving as/);
  await using client = await connect(trio.clientAddress(1));
  await expect(connect(trio.clientAddress(1), { connectTimeoutMs: 300 })).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
  await server.says(/^too many connections from 127\.0\.0\.1: maxClientCnxns .* is 1\b/m);
  expect(server.text.match(/too many connections/g)).toHaveLength(1);
  expect(client.state).toBe('CONNECTED');
});
