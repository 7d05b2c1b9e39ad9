/** The option `medium` of `startServer`, also beside servers that are wired from the parts. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { realClock as clock, realRandom as random } from '@quorate/ports';
import { framed, type Medium, multiplexed, type Sid } from '@quorate/zab';
import { Client, framedConnector, mediumConnector } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { DirectMedium } from '../../../checks/harness/direct-medium.ts';
import { acceptDigestMd5, listenFramed, openEnsemble, type RunningServer, startServer } from '../src/index.js';

function site(medium: Medium, sids: readonly Sid[] = [1]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-medium-'));
  const started: RunningServer[] = [];
  onTestFinished(async () => {
    for (const server of started) await server.close();
    rmSync(folder, { recursive: true });
  });
  const logger = { info() {}, warn: vi.fn(), error() {} };
  const bytes = (name: string, sid?: Sid) => multiplexed(medium, { name, sid, clock, random });
  async function start(way: 'option' | 'parts', sid = 1): Promise<RunningServer> {
    const common = { sid, dataDir: join(folder, `${sid}`), autocreate: true, tickTimeMs: 500, logger };
    const transport = () => framed(bytes('peers', sid), { sid, clock, random });
    const server = await startServer(
      way === 'option'
        ? { ...common, servers: sids, medium }
        : { ...common, servers: sids.map((each) => ({ sid: each })), client: false, transport },
    );
    started.push(server);
    if (way === 'parts') listenFramed(server, bytes('clients', sid));
    return server;
  }
  return { logger, bytes, start, connect: () => Client.connect({ connector: mediumConnector({ medium, servers: sids }) }) };
}

test('servers change from the parts to the option one by one, under clients of both kinds', async () => {
  const [medium, servers] = [new DirectMedium(), [1, 2, 3]];
  const { start, bytes } = site(medium, servers);
  const old = await Promise.all(servers.map((sid) => start('parts', sid)));
  for (const server of old) await server.ready();
  await using place = await openEnsemble({ medium, servers });
  await using wired = await Client.connect({ connector: framedConnector(bytes('clients'), { servers }) });
  const client = await place.connect();
  for (const server of old) {
    await server.close();
    await (await start('option', server.sid)).ready();
    await wired.ensurePath(`/a/${server.sid}`);
    await client.sync('/');
    expect((await client.getChildren('/a')).children).toHaveLength(server.sid);
  }
});

describe.each(['option', 'parts'] as const)('a server with the %s', (way) => {
  test('is refused on a locked directory before it listens', async () => {
    const medium = new DirectMedium();
    const { start, connect } = site(medium);
    await (await start(way)).ready();
    const listen = vi.spyOn(medium, 'listen');
    await expect(start(way)).rejects.toMatchObject({ code: 'LOCKED' });
    expect(listen).not.toHaveBeenCalled();
    await using client = await connect();
    expect(client.state).toBe('CONNECTED');
  });

  test('hands over if it stops alone', async () => {
    const { start, logger } = site(new DirectMedium(), [1, 2, 3]);
    const all = await Promise.all([1, 2, 3].map((sid) => start(way, sid)));
    for (const server of all) await server.ready();
    const leader = all.find(({ sid, status }) => status.leader === sid) as RunningServer;
    const { epoch } = leader.status;
    await leader.close();
    expect(logger.warn).not.toHaveBeenCalledWith(expect.anything(), 'no server took over the leadership');
    // It has followed its successor. The third server may not have yet.
    expect(leader.status.epoch).toBeGreaterThan(epoch);
  });

  test('opens no port, stops listening at its end, and then takes no listener', async () => {
    const medium = new DirectMedium();
    const { start, bytes } = site(medium);
    const server = await start(way);
    await server.ready();
    expect([server.clientAddress, medium.listeners.size]).toEqual([undefined, 2]);
    await server.close();
    expect(() => listenFramed(server, bytes('clients', 1))).toThrow('server 1 has stopped');
    expect(medium.listeners.size).toBe(0);
  });
});

test('an own transport starts only after startServer has resolved', async () => {
  const medium = new DirectMedium();
  const server = await site(medium).start('parts');
  expect(medium.listeners.has('peers.1')).toBe(false);
  await server.ready();
  expect(medium.listeners.has('peers.1')).toBe(true);
});

test('a server logs a failed listen, serves later, and awaits the end of its listening', async () => {
  const bus = new DirectMedium();
  let refusals = 4;
  const { start, connect, logger } = site({
    send: bus.send,
    async listen(...call) {
      if (refusals-- > 0) throw new Error('ECONNREFUSED');
      const unlisten = bus.listen(...call);
      return () => sleep(200).then(unlisten);
    },
  });
  const server = await start('option');
  await vi.waitFor(() => expect(bus.listeners.size).toBe(2), 20_000);
  expect(logger.warn).toHaveBeenCalledWith({ sid: 1, err: expect.any(Error) }, expect.stringMatching(/peers\.1 failed.*ECONNREFUSED/));
  await (await connect()).close();
  await server.close();
  expect(bus.listeners.size).toBe(0);
});

test("a client gives up a server's sid, and keeps any other", async () => {
  const medium = new DirectMedium();
  const { start, bytes } = site(medium);
  await start('parts');
  for (const sid of [1, 9, 9])
    await (await Client.connect({ connector: framedConnector(bytes('clients', sid), { servers: [1] }) })).close();
  expect([...medium.listeners.keys()]).toContain('clients.9');
  expect([...medium.listeners.keys()].filter((address) => /\d{4}/.test(address))).toHaveLength(1);
});

test('the clients of a stopped transport say so', async () => {
  const { start, bytes } = site(new DirectMedium());
  await start('option');
  const channels = bytes('clients');
  const connector = framedConnector(channels, { servers: [1] });
  const client = await Client.connect({ connector });
  onTestFinished(() => client.close({ signal: AbortSignal.abort() }).catch(() => {}));
  channels.stop();
  await expect(Client.connect({ connector, connectTimeoutMs: 300 })).rejects.toThrow('the transport was stopped');
  expect(client.disconnectReason?.message).toContain('the transport was stopped');
});

test('a TCP port opens on request, and options that a medium would ignore are refused', async () => {
  const options = { memory: true, medium: new DirectMedium() };
  await using server = await startServer({ ...options, client: { port: 0 } });
  expect(server.clientAddress).toMatch(/^127\.0\.0\.1:/);
  for (const name of ['transport', 'join', 'peerHost', 'peerTls', 'peerSasl'])
    await expect(startServer({ ...options, [name]: {} })).rejects.toThrow(`medium and ${name} exclude each other`);
});

test('a client logs in by SASL, and each wrong way names the right one', async () => {
  const where = { medium: new DirectMedium(), servers: [1] };
  const mechanism = acceptDigestMd5({ shop: 'secret' });
  await using _server = await startServer({ memory: true, medium: where.medium, sasl: { mechanism }, enforceAuth: ['sasl'] });
  async function write(...call: Parameters<typeof openEnsemble>): Promise<void> {
    await using place = await openEnsemble(...call);
    await (await place.connect()).create('/a');
  }
  const sasl = { mechanism: 'DIGEST-MD5', username: 'shop', password: 'secret' } as const;
  const withLogin = { ...where, sasl };
  await write(withLogin);
  await expect(write({ ...where, sasl: { ...sasl, password: 'wrong' } })).rejects.toMatchObject({ code: 'AUTH_FAILED' });
  await expect(write({ ...where, sasl: { mechanism: 'GSSAPI' } })).rejects.toThrow('sasl.serverPrincipal');
  expect(() => mediumConnector(withLogin)).toThrow('openEnsemble({ medium, servers, sasl })');
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warning.mockRestore());
  await expect(write(where, { sasl })).rejects.toThrow('pass { medium, servers, sasl } to openEnsemble');
  expect(String(warning.mock.calls)).toContain('ignores sasl in its second argument');
});
