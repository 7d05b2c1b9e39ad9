/** The same program runs at every place. */

import { tcpConnector } from '@quorate/connect';
import { listen } from '@quorate/system';
import { CREATOR_ALL_ACL, Ensemble, READ_ACL_UNSAFE } from 'quorate';
import { describe, expect, test } from 'vitest';
import { openEnsemble, type Where } from '../src/index.js';

/** Increments a counter with two clients and returns its value. */
async function count(at: Where): Promise<string> {
  await using place = await openEnsemble(at);
  const client = await place.connect();
  await client.create('/counter', '41');
  const other = await place.connect();
  const { data, stat } = await other.getData('/counter');
  await other.setData('/counter', String(Number(new TextDecoder().decode(data)) + 1), { version: stat.version });
  await client.sync();
  return new TextDecoder().decode((await client.getData('/counter')).data);
}

describe('openEnsemble', () => {
  test('works in process, with and without a chroot, and repeatedly', async () => {
    for (const at of ['memory', 'memory:1', 'memory:3', 'memory:1/deep/app', 'memory:1/deep/app']) expect(await count(at), at).toBe('42');
  });

  test('works over TCP, and creates the chroot', async () => {
    await using ensemble = await Ensemble.start({ servers: 1 });
    const listener = await listen(ensemble, { port: 0 });
    expect(await count(`${listener.address}/deep/app`)).toBe('42');
    const client = await ensemble.connect({ chroot: '/deep' });
    expect((await client.getData('/app/counter')).stat.version).toBe(1);
    await listener.close();
  });

  test('takes an ensemble, which it leaves open, and any other source of sessions', async () => {
    await using ensemble = await Ensemble.start({ servers: 1 });
    expect(await count(ensemble)).toBe('42');
    await using place = await openEnsemble({ connect: () => ensemble.connect() });
    expect(await (await place.connect()).exists('/counter')).toBeDefined();
    expect(() => place.connector).toThrow('call connect() instead');
  });

  test('logs in by { connect, auth }, and lets other clients log in below a private chroot', async () => {
    await using ensemble = await Ensemble.start({ servers: 1 });
    await using listener = await listen(ensemble, { port: 0 });
    const connect = `${listener.address}/apps/shop`;
    await using secured = await openEnsemble({ connect, auth: 'shop:secret' });
    await (await secured.connect()).setACL('/', CREATOR_ALL_ACL);
    await using plain = await openEnsemble(connect);
    const client = await plain.connect();
    await expect(client.create('/a')).rejects.toMatchObject({ code: 'NO_AUTH' });
    await client.addAuth('digest', 'shop:secret');
    await client.create('/a');
  });

  test("leaves a client's own chroot missing, and needs no right to create the chroot that exists", async () => {
    await using place = await openEnsemble('memory:1/app');
    await place.connect();
    await (await place.ensemble?.connect())?.setACL('/', READ_ACL_UNSAFE);
    expect(await (await place.connect({ chroot: '/own' })).exists('/')).toBeUndefined();
  });

  // No client connects, so these names are never resolved.
  test.each(['file:2181', 'file', 'Memory:2181/app', 'null'])('takes %j for a host, and starts nothing', async (at) => {
    await using place = await openEnsemble(at);
    expect(Object.keys(place.connector)).toEqual(Object.keys(tcpConnector(at)));
  });

  test('spreads its clients over the servers, unless it is told to prefer the leader', async () => {
    const connect = '127.0.0.1:2181,127.0.0.1:2182';
    expect((await openEnsemble(connect)).connector.findLeader).toBeUndefined();
    expect((await openEnsemble({ connect, preferLeader: true })).connector.findLeader).toBeDefined();
  });

  test('closes its clients and its ensemble', async () => {
    const place = await openEnsemble('memory:1');
    const client = await place.connect();
    await place.close();
    expect(client.state).toBe('CLOSED');
    await expect(place.connect()).rejects.toMatchObject({
      code: 'CLOSED',
      message: expect.stringContaining('open another one by openEnsemble'),
    });
    await expect(place.ensemble?.connect()).rejects.toMatchObject({ code: 'CLOSED' });
  });

  test.each([
    ['memory:0', /"memory:0" must be memory:N, or memory:N\/app, with N from 1 to/],
    ['memory:x', /where must be 'memory'/],
    ['./data', /write 'file:.\/data'/],
    ['memory:3app', /must be memory:N/],
    ['memory:3/app/', /must not end with \//],
    ['host:', /a port is a number/],
    [undefined, /where must be .* not undefined/],
  ])('rejects %j', async (at, message) => {
    await expect(openEnsemble(at as string)).rejects.toThrow(message);
  });
});
