/** Whom TLS lets in: intermediate authorities, addresses, and servers that move to TLS. */
import { X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import tls from 'node:tls';
import { tlsOptionsOf } from '@quorate/connect/internal';
import type { JoinOptions } from '@quorate/embedded/internal';
import { realClock, realRandom } from '@quorate/ports';
import { bindPeerStreams, checkExposure, checkedServerConfig, memberSockets } from '@quorate/system/internal';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { CLIENT_GREETING, electionGreeting, isAdmitted } from '../../../checks/harness/admission.ts';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { addresses, until } from '../../../checks/harness/peer-world.ts';
import { connect, type QuorumTls, type RunningServer, readZooCfg, startServer } from '../src/index.js';

afterEach(() => vi.restoreAllMocks());

const portOf = (address: string | undefined): number => Number(address?.split(':').at(-1));

test('an intermediate authority is trusted alone, by servers and by clients', async () => {
  const root = await Authority.found('root');
  const [ours, theirs] = [await root.delegate('ours'), await root.delegate('theirs')];
  const [own, sibling] = [await ours.issue('127.0.0.1'), await theirs.issue('127.0.0.1')];
  await using server = await startServer({ memory: true, client: false, secureClient: { port: 0, tls: own } });
  const address = server.secureClientAddress as string;
  await using client = await connect(address, { tls: own, connectTimeoutMs: 30_000 });
  expect(await client.whoAmI()).toContainEqual({ scheme: 'x509', id: 'CN=server' });
  expect(await isAdmitted(portOf(address), CLIENT_GREETING, { ...sibling, ca: root.cert })).toBe(false);
  await expect(connect(address, { tls: { ...own, ca: theirs.cert } })).rejects.toMatchObject({ code: 'UNKNOWN_AUTHORITY' });
});

test.each(['secureClient', 'webSocket'] as const)(
  '%s with verifyClientAddress admits only the address in the certificate',
  async (port) => {
    const authority = await Authority.found('ours');
    const [here, elsewhere] = [await authority.issue('127.0.0.1'), await authority.issue('10.0.0.1')];
    const log = { info() {}, warn: vi.fn(), error() {} };
    await using server = await startServer({
      memory: true,
      client: false,
      logger: log,
      [port]: { port: 0, tls: { ...here, verifyClientAddress: true } },
    });
    const upgrade = Buffer.from('GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
    const call = (identity: object) =>
      isAdmitted(portOf(server[`${port}Address`]), port === 'webSocket' ? upgrade : CLIENT_GREETING, identity);
    expect(await call(here)).toBe(true);
    expect(log.warn).not.toHaveBeenCalled();
    // The WebSocket port answers with status 403.
    expect(await call(elsewhere)).toBe(port === 'webSocket');
    expect(log.warn.mock.calls).toEqual([[{ address: '127.0.0.1', code: 'IP_ADDRESS_MISMATCH' }, 'a client failed the TLS handshake']]);
  },
);

test('an IPv6 address is compared with the addresses in a certificate, in any spelling', async () => {
  const { cert } = await (await Authority.found('ours')).issue('2001:db8::1');
  const { raw } = new X509Certificate(cert);
  const { checkServerIdentity } = tlsOptionsOf({})();
  const faults = ['2001:db8::1', '2001:DB8:0:0:0:0:0:1', '2001:db8::2'].map((host) =>
    checkServerIdentity(host, { raw } as tls.PeerCertificate),
  );
  expect(faults).toMatchObject([undefined, undefined, { code: 'ERR_TLS_CERT_ALTNAME_INVALID' }]);
});

test('a secret is refused at once by a runtime without pre-shared keys', () => {
  vi.spyOn(tls, 'getCiphers').mockReturnValue(['tls_aes_256_gcm_sha384']);
  expect(() => memberSockets({ secret: 'a long enough secret' } as JoinOptions)).toThrow('this runtime lacks');
});

test.each<[NonNullable<QuorumTls['verifyHosts']>, object]>([
  ['ALL', { accepts: false, dials: false }],
  ['DIALLED', { accepts: true, dials: false }],
  ['NONE', { accepts: true, dials: true }],
])('with verifyHosts %s, a server treats the certificate of another host so: %j', async (verifyHosts, expected) => {
  const authority = await Authority.found('ours');
  const [named, misnamed] = [await authority.issue('127.0.0.1'), await authority.issue('elsewhere.invalid')];
  const shared = { servers: await addresses(), clock: realClock, random: realRandom };
  const one = await bindPeerStreams({ ...shared, sid: 1, tls: { ...named, verifyHosts } });
  const two = await bindPeerStreams({ ...shared, sid: 2, tls: { ...misnamed, verifyHosts: 'NONE' } });
  onTestFinished(() => [one, two].forEach((streams) => void streams.stop()));
  const reaches = (from: typeof one, to: typeof one, [fromSid, toSid]: readonly [number, number]) =>
    new Promise<boolean>((resolve) => {
      to.start((stream) => ({ onBytes: () => resolve(stream.mayBe?.(fromSid) === true), onClose() {} }));
      from.open(toSid, 'ELECTION', { onBytes() {}, onClose: () => resolve(false) }).send(Uint8Array.of(0));
    });
  expect({ accepts: await reaches(two, one, [2, 1]), dials: await reaches(one, two, [1, 2]) }).toEqual(expected);
});

test('plain peers on an exposed address need insecurePeers, also beside TLS', async () => {
  const unified = { ...(await (await Authority.found('ours')).issue('127.0.0.1')), alsoPlain: true };
  expect(() => checkExposure('10.0.0.1', { tls: { ...unified, dialPlain: true } })).toThrow('insecurePeers');
  const servers = await addresses();
  const log = { info() {}, warn: vi.fn(), error() {} };
  // This spelling of the loopback address is not recognised as such, so it counts as exposed.
  const streams = await bindPeerStreams({
    sid: 1,
    servers,
    bindHost: '127.1',
    tls: unified,
    logger: log,
    clock: realClock,
    random: realRandom,
  });
  onTestFinished(() => streams.stop());
  streams.start((stream) => ({ onBytes: () => stream.send(Uint8Array.of(0)), onClose() {} }));
  const port = servers.get(1)?.electionPort as number;
  expect([await isAdmitted(port, CLIENT_GREETING), await isAdmitted(port, CLIENT_GREETING, unified)]).toEqual([false, true]);
  expect(log.warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('accepts only TLS'));
});

/** Three durable servers that are started from zoo.cfg, with key stores for their peer ports. */
async function threeFiles() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-move-'));
  const own = await (await Authority.found('ours')).issue('127.0.0.1');
  writeFileSync(join(folder, 'keys.pem'), own.key + own.cert);
  writeFileSync(join(folder, 'ca.pem'), own.ca);
  const ports = await freePorts(9);
  const running = new Map<number, RunningServer>();
  const warnings: string[] = [];
  onTestFinished(async () => {
    await Promise.all([...running.values()].map((server) => server.close()));
    rmSync(folder, { recursive: true });
  });
  async function restart(sid: number, settings: string): Promise<RunningServer> {
    await running.get(sid)?.close();
    const dataDir = join(folder, String(sid));
    mkdirSync(dataDir, { recursive: true });
    writeFileSync(join(dataDir, 'myid'), String(sid));
    const lines = [
      ...[`dataDir=${dataDir}`, 'tickTime=200', 'initLimit=50', 'syncLimit=50', 'maxSessionTimeout=60000', ...settings.split(' ')],
      ...[`ssl.quorum.keyStore.location=${join(folder, 'keys.pem')}`, `ssl.quorum.trustStore.location=${join(folder, 'ca.pem')}`],
      ...[0, 1, 2].map((at) => `server.${at + 1}=127.0.0.1:${ports[at + 3]}:${ports[at + 6]};127.0.0.1:${ports[at]}`),
    ];
    writeFileSync(join(folder, 'zoo.cfg'), lines.join('\n').replaceAll('\\', '/'));
    const log = { info() {}, warn: (_: object, message: string) => void warnings.push(message), error() {} };
    const server = await startServer({ ...readZooCfg(join(folder, 'zoo.cfg')).config, logger: log });
    running.set(sid, server);
    return server;
  }
  for (const sid of [1, 2, 3]) await restart(sid, 'sslQuorum=false');
  await Promise.all([...running.values()].map((server) => server.ready()));
  const hosts = [...running.values()].map(({ clientAddress }) => clientAddress).join();
  return { restart, hosts, warnings, own, electionPorts: ports.slice(6) };
}

test("three servers move to TLS by ZooKeeper's rolling procedure, under writes", async () => {
  const { restart, hosts, own, electionPorts } = await threeFiles();
  await using client = await connect(hosts, { sessionTimeoutMs: 60_000, connectTimeoutMs: 30_000 });
  const session = client.session?.id;
  const acknowledged: string[] = [];
  const stopped = new AbortController();
  const writing = (async () => {
    for (let number = 0; !stopped.signal.aborted; number++)
      await client.create(`/n${number}`, '').then(
        () => acknowledged.push(`n${number}`),
        (error) => expect(error).toMatchObject({ code: 'CONNECTION_LOSS' }),
      );
  })();
  for (const step of ['sslQuorum=false portUnification=true', 'sslQuorum=true portUnification=true', 'sslQuorum=true'])
    for (const sid of [1, 2, 3]) {
      await (await restart(sid, step)).ready();
      const before = acknowledged.length;
      await until(() => acknowledged.length > before + 2);
    }
  stopped.abort();
  await writing;
  expect((await client.getChildren('/')).children).toEqual(expect.arrayContaining(acknowledged));
  expect(client.session?.id).toBe(session);
  const greeting = electionGreeting(3, `127.0.0.1:${electionPorts[2]}`);
  const port = electionPorts[0] as number;
  expect([await isAdmitted(port, greeting), await isAdmitted(port, greeting, own)]).toEqual([false, true]);
}, 120_000);

test('a server that uses TLS before the others says that TLS is the trouble', async () => {
  const { restart, warnings } = await threeFiles();
  await restart(1, 'sslQuorum=true');
  await until(() => warnings.some((text) => text.includes('the TLS handshake failed')));
  expect(warnings).toContainEqual(expect.stringMatching(/^server \d cannot be reached at .*: the TLS handshake failed/));
});

test.each(['secureClient', 'webSocket'] as const)('%s with TLS has no plain port beside it, unless an option names one', async (name) => {
  const options = { memory: true, [name]: { port: 0, tls: await (await Authority.found('ours')).issue() } };
  const own = { sid: 1, host: '127.0.0.1', quorumPort: 1, electionPort: 2, client: { host: '127.0.0.1', port: 2181 } };
  // These would bind the default port.
  for (const config of [{ memory: true }, { memory: true, webSocket: { port: 0 } }, { ...options, servers: [own] }])
    expect(checkedServerConfig(config).client).toBeUndefined();
  expect(checkedServerConfig(options).client).toBe(false);
  if (name === 'webSocket')
    expect(() => checkedServerConfig({ ...options, join: 'a:1', servers: [{ ...own, client: undefined }] })).toThrow(
      'join needs a client port',
    );
  await using alone = await startServer(options);
  await using both = await startServer({ ...options, client: { port: 0 } });
  expect([alone.clientAddress, both.clientAddress]).toEqual([undefined, expect.any(String)]);
});
