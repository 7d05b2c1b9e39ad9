/** TLS clients, and the identities that their certificates prove. */

import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { subjectNames } from '@quorate/system/internal';
import { CreateMode, Ensemble, Permission } from 'quorate';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { Authority, type Issued } from '../../../checks/harness/certificates.ts';
import { failedConnect } from '../../../checks/harness/failed-connect.ts';
import { until } from '../../../checks/harness/peer-world.ts';
import { type ClientTls, connect, type Listener, listen, openEnsemble, startServer, type TlsFiles, tlsFiles } from '../src/index.js';

const ca = await Authority.found('Test CA');
const stranger = await Authority.found('Test CA');
const server = await ca.issue('127.0.0.1');
const alice = await ca.issue(undefined, { commonName: 'alice', organization: 'Example' });
const mallory = await stranger.issue(undefined, { commonName: 'alice', organization: 'Example' });

const closers: (() => unknown)[] = [];

afterEach(async () => {
  vi.restoreAllMocks();
  for (const close of closers.splice(0).reverse()) await close();
});

async function served(tls: Partial<ClientTls> = {}, handshakeTimeoutMs = 30_000): Promise<Listener> {
  const ensemble = await Ensemble.start({ servers: 1 });
  const words = (word: string): string | undefined => (word === 'ruok' ? 'imok' : undefined);
  const listener = await listen(ensemble, { port: 0, handshakeTimeoutMs, words, tls: { ...server, ...tls } });
  closers.push(async () => {
    await listener.close();
    await ensemble.close();
  });
  return listener;
}

/** Connects with a certificate, and returns the ids that the server reports. */
async function idsOf(listener: Listener, certificate: Partial<Issued>): Promise<readonly string[]> {
  const client = await connect(listener.address, { tls: { ...certificate, ca: ca.cert } });
  closers.push(() => client.close());
  return (await client.whoAmI()).map(({ scheme, id }) => `${scheme}:${id}`);
}

const DISTRUSTED = { code: 'CONNECTION_LOSS', message: expect.stringContaining('may not trust the certificate in tls.cert') };

describe('a port for TLS', () => {
  test('accepts a trusted certificate, and uses its subject as an id', async () => {
    const listener = await served();
    expect(await idsOf(listener, alice)).toEqual(['ip:127.0.0.1', 'x509:CN=alice,O=Example']);
  });

  test('rejects an untrusted or missing certificate, and the client says so', async () => {
    const listener = await served();
    expect(await failedConnect(listener.address, { tls: { ...mallory, ca: ca.cert } })).toMatchObject(DISTRUSTED);
    expect(await failedConnect(listener.address, { tls: { ca: ca.cert } })).toMatchObject({ code: 'REFUSED' });
    await until(() => listener.connectionCount === 0);
  });

  test.each([
    ['secureClient', 'REQUIRED'],
    ['secureClient', 'OPTIONAL'],
    ['webSocket', 'REQUIRED'],
  ] as const)('logs an untrusted certificate once: %s, %s', async (port, clientCertificates) => {
    const log = { info() {}, warn: vi.fn(), error() {} };
    const tls = { ...server, clientCertificates };
    await using running = await startServer({ memory: true, client: false, logger: log, [port]: { port: 0, tls } });
    for (let attempt = 0; attempt < 3; attempt++)
      await failedConnect(running[`${port}Address`] as string, { tls: { ...mallory, ca: ca.cert } });
    expect(log.warn.mock.calls).toEqual([
      [{ address: '127.0.0.1', code: expect.stringContaining('SIGNATURE') }, 'a client certificate is not trusted'],
    ]);
  });

  test.each<[NonNullable<ClientTls['clientCertificates']>, readonly (readonly string[] | undefined)[]]>([
    ['OPTIONAL', [['ip:127.0.0.1', 'x509:CN=alice,O=Example'], ['ip:127.0.0.1']]],
    ['NONE', [['ip:127.0.0.1'], ['ip:127.0.0.1']]],
  ])('with clientCertificates %s', async (clientCertificates, expected) => {
    const listener = await served({ clientCertificates });
    expect([await idsOf(listener, alice), await idsOf(listener, {})]).toEqual(expected);
    if (clientCertificates === 'NONE') expect(await idsOf(listener, mallory)).toEqual(['ip:127.0.0.1']);
    else expect(await failedConnect(listener.address, { tls: { ...mallory, ca: ca.cert } })).toMatchObject(DISTRUSTED);
  });

  test('closes plain and silent connections', async () => {
    // TLS waits for the five bytes of a header before it judges them.
    expect(await ask((await served()).address, 'ruok\n')).not.toContain('imok');
    expect(await ask((await served({}, 20)).address, '')).toBe('');
  });

  test('answers words', async () => {
    const listener = await served();
    const socket = connectTls({ port: listener.port, host: '127.0.0.1', ...alice }, () => socket.write('ruok'));
    const [data] = await once(socket, 'data');
    expect(String(data)).toBe('imok');
    await once(socket, 'close');
  });
});

describe('a port for both TLS and plain clients', () => {
  test('tells them apart by the first byte', async () => {
    const listener = await served({ alsoPlain: true });
    expect(await idsOf(listener, alice)).toContain('x509:CN=alice,O=Example');
    expect(await ask(listener.address, 'ruok')).toBe('imok');
    const plain = await connect(listener.address);
    closers.push(() => plain.close());
    expect(await plain.whoAmI()).toEqual([{ scheme: 'ip', id: '127.0.0.1' }]);
    // A silent connection is closed.
    expect(await ask((await served({ alsoPlain: true }, 20)).address, '')).toBe('');
  });
});

describe('a client', () => {
  test('gives up if every server certificate is invalid, and says why', async () => {
    const listener = await served({ clientCertificates: 'NONE' });
    const elsewhere = await served({ ...(await ca.issue('10.0.0.1', { commonName: '127.0.0.1' })), clientCertificates: 'NONE' });
    await expect(connect(listener.address, { tls: { ca: stranger.cert } })).rejects.toMatchObject({
      name: 'CertificateError',
      code: 'UNKNOWN_AUTHORITY',
      message: expect.stringContaining(`${listener.address}: no authority in tls.ca has signed the certificate of this server`),
    });
    await expect(connect(elsewhere.address, { tls: { ca: ca.cert } })).rejects.toThrow(
      'the certificate of this server does not name its host',
    );
    await expect(openEnsemble(elsewhere.address, { tls: { ca: ca.cert } }).then((place) => place.connect())).rejects.toThrow(
      'does not name its host',
    );
    // One valid server is enough.
    closers.push(await closerOf(connect(`${elsewhere.address},${listener.address}`, { tls: { ca: ca.cert } })));
  });

  test('gives up on a server that wants a certificate, if it has none', async () => {
    const listener = await served();
    await expect(connect(listener.address, { tls: { ca: ca.cert } })).rejects.toThrow('this server requires a trusted client certificate');
  });
});

async function closerOf(client: ReturnType<typeof connect>): Promise<() => Promise<void>> {
  const connected = await client;
  return () => connected.close();
}

test('certificates are read again when their files change, at both ends', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
  closers.push(() => rmSync(folder, { recursive: true }));
  const write = (name: string, { key, cert }: Issued): TlsFiles => {
    const files = { key: join(folder, `${name}.key`), cert: join(folder, `${name}.pem`) };
    writeFileSync(files.key, key);
    writeFileSync(files.cert, cert);
    return files;
  };
  const files = write('server', mallory) as { key: string; cert: string };
  const listener = await served(tlsFiles(files));
  const own = tlsFiles(write('client', alice));
  const tls = { ...own, ca: ca.cert };
  await expect(connect(listener.address, { tls })).rejects.toThrow('no authority in tls.ca has signed');
  write('server', server);
  expect(await idsOf(listener, tls)).toContain('x509:CN=alice,O=Example');
  write('client', await ca.issue(undefined, { commonName: 'bob' }));
  expect(await idsOf(listener, tls)).toContain('x509:CN=bob');
  // An invalid file leaves the previous certificate in use.
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  writeFileSync(files.cert, 'half of a cer');
  expect(await idsOf(listener, tls)).toContain('x509:CN=bob');
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('a changed key or certificate cannot be used'));
});

test('an ACL can name a certificate by its subject, or through the scheme auth', async () => {
  const listener = await served({ clientCertificates: 'OPTIONAL' });
  const tls = { ca: ca.cert };
  const owner = await connect(listener.address, { tls: { ...tls, ...alice } });
  const other = await connect(listener.address, { tls });
  closers.push(
    () => owner.close(),
    () => other.close(),
  );
  await owner.create('/auth', '', { acl: [{ perms: Permission.ALL, id: { scheme: 'auth', id: '' } }] });
  expect((await owner.getACL('/auth')).acl).toEqual([{ perms: Permission.ALL, id: { scheme: 'x509', id: 'CN=alice,O=Example' } }]);
  await owner.create('/own', '', {
    acl: [{ perms: Permission.ALL, id: { scheme: 'x509', id: 'CN=alice,O=Example' } }],
    mode: CreateMode.EPHEMERAL,
  });
  for (const path of ['/auth', '/own']) {
    await expect(other.getData(path)).rejects.toMatchObject({ code: 'NO_AUTH' });
    await owner.getData(path);
  }
  await owner.addAuth('x509', '');
  await expect(other.addAuth('x509', '')).rejects.toMatchObject({ code: 'AUTH_FAILED' });
});

test('an ACL matches either spelling of a subject, and a client sees only that of Java', async () => {
  const listener = await served();
  await using client = await connect(listener.address, {
    tls: { ...(await ca.issue(undefined, { commonName: 'env=prod', organization: 'Team #1' })) },
  });
  const aclOf = (scheme: string, id: string) => [{ perms: Permission.ALL, id: { scheme, id } }];
  const java = String.raw`CN=env\=prod,O=Team \#1`;
  const readWith = async (id: string): Promise<string> => {
    const { path } = await client.create('/n', '', { acl: aclOf('x509', id), mode: CreateMode.PERSISTENT_SEQUENTIAL });
    return client.getData(path).then(
      () => 'read',
      ({ code }) => code,
    );
  };
  expect(await Promise.all([java, 'CN=env=prod,O=Team #1', 'CN=env=prod'].map(readWith))).toEqual(['read', 'read', 'NO_AUTH']);
  expect((await client.whoAmI()).slice(1)).toEqual([{ scheme: 'x509', id: java }]);
  await client.create('/auth', '', { acl: aclOf('auth', '') });
  expect((await client.getACL('/auth')).acl).toEqual(aclOf('x509', java));
});

/** Returns a certificate as DER, whose subject OpenSSL has encoded. */
function selfSigned(subject: string): Buffer {
  const args = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout - -utf8 -subj'.split(' ');
  return new X509Certificate(execFileSync('openssl', [...args, subject], { stdio: 'pipe' })).raw;
}

test.each([
  '/CN=client',
  '/C=DE/ST=Berlin/L=Berlin/O=Example, Inc./CN=x "y" <z>; a=b#',
  '/DC=com/DC=example/UID=jd/CN= leading and trailing ',
  '/CN=#hash/O=Müller & Söhne',
])('the last spelling of the subject %j is that of OpenSSL', (subject) => {
  const der = selfSigned(subject);
  const printed = execFileSync('openssl', 'x509 -inform DER -noout -subject -nameopt RFC2253,-esc_msb,utf8'.split(' '), { input: der });
  expect(subjectNames(der).at(-1)).toBe(
    String(printed)
      .trim()
      .replace(/^subject= ?/, ''),
  );
});

// OpenSSL formats these differently. The expected values come from Java's X500Principal.getName.
test.each([
  ['/CN=x/emailAddress=a@b.c', '1.2.840.113549.1.9.1=#16056140622e63,CN=x'],
  ['/CN=one+OU=two/O=three', 'O=three,CN=one+OU=two'],
  ['/O=Team #1/CN=  env=prod  ', String.raw`CN=\ \ env\=prod\ \ ,O=Team \#1`],
])('the subject %j is written as Java writes it', (subject, expected) => {
  const der = selfSigned(subject);
  expect(subjectNames(der)[0]).toBe(expected);
});

test.each<[object, string]>([
  [{ key: 'x' }, 'tls.key must be a key as PEM'],
  [{ cert: 'x' }, 'tls.cert must be a certificate as PEM'],
  [{ ca: undefined }, "tls.ca must be the authorities that sign client certificates, as PEM; or set clientCertificates: 'NONE'"],
  [{ minVersion: 'TLSv1' }, 'tls.minVersion and tls.maxVersion must be TLSv1.2 or TLSv1.3'],
  [{ ca: '-----BEGIN CERTIFICATE-----\nMIIB' }, 'ca is incomplete'],
  [{ clientCertificates: 'MAYBE' }, 'tls.clientCertificates must be REQUIRED, OPTIONAL or NONE'],
])('%j is rejected', async (tls, message) => {
  await expect(served(tls as ClientTls)).rejects.toThrow(message);
});
