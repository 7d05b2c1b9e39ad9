/**
 * Starts Apache's server and ours with the same zoo.cfg, one after the other, and compares which
 * callers get in at which port.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import { connect, readZooCfg, startServer } from '@quorate/node';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { CLIENT_GREETING, electionGreeting, isAdmitted } from '../../harness/admission.ts';
import { apacheCommand, JVM, TLS_CLASS_PATH } from '../../harness/apache.ts';
import { Authority, type Issued } from '../../harness/certificates.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { ServerProcess, writeZooCfg } from '../../harness/server-process.ts';

// Each test starts a JVM.
vi.setConfig({ maxConcurrency: 2 });

const folder = mkdtempSync(join(tmpdir(), 'quorate-admission-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A subject with every character that Java escapes. */
const SUBJECT = '  a=b #1, "c" <d>; e+f\\  ';
let right: Issued;
let callers: Readonly<Record<string, ConnectionOptions | undefined>>;

// One root has two intermediate authorities. Ours signs the clients, and theirs the server.
beforeAll(async () => {
  const root = await Authority.found('root');
  const [ours, theirs] = [await root.delegate('ours'), await root.delegate('theirs')];
  const server = await theirs.issue('127.0.0.1');
  right = await ours.issue('127.0.0.1', { commonName: SUBJECT });
  const as = (identity: ConnectionOptions): ConnectionOptions => ({ ...identity, rejectUnauthorized: false });
  callers = {
    plain: undefined,
    anonymous: as({}),
    right: as(right),
    elsewhere: as(await ours.issue('elsewhere.invalid')),
    sibling: as(await theirs.issue('127.0.0.1')),
    stranger: as(await (await Authority.found('stranger')).issue('127.0.0.1')),
    expired: as(await ours.issue('127.0.0.1', { isExpired: true })),
    'TLS1.2': as({ ...right, maxVersion: 'TLSv1.2' }),
    AES128: as({ ...right, maxVersion: 'TLSv1.2', ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256' }),
  };
  const files = { 'server.pem': server.key + server.cert + root.cert, 'ours.pem': ours.cert, 'root.pem': root.cert, password: 'secret\n' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const run = (line: string): unknown => execFileSync('sh', ['-c', line], { cwd: folder, stdio: 'pipe' });
  run('openssl pkcs12 -export -in server.pem -passout pass: -out open.p12');
  run('openssl pkcs12 -export -in server.pem -name server -passout pass:secret -out both.p12');
  run('keytool -importcert -noprompt -alias ours -file ours.pem -keystore both.p12 -storepass secret');
  run('keytool -importkeystore -srckeystore both.p12 -srcstorepass secret -destkeystore both.jks -deststoretype JKS -deststorepass secret');
  run('keytool -genkeypair -keyalg Ed25519 -dname CN=server -keystore ed25519.jks -storetype JKS -storepass secret -keypass secret');
});

/** The names of the callers that get in, by the name of the port. */
type Admitted = Readonly<Record<string, string>>;

interface Scene {
  readonly lines: readonly string[];
  /** Resolves with true once the server is ready for the callers. */
  isReady(): Promise<boolean>;
  look(): Promise<Admitted>;
}

/** Shows the same file to both servers, and returns what `look` has found at each. */
async function compare({ lines, isReady, look }: Scene): Promise<{ readonly apache: Admitted; readonly ours: Admitted }> {
  const place = { sid: 1, host: '127.0.0.1', port: 0, home: mkdtempSync(join(folder, 'server-')) };
  const common = ['serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory', 'admin.enableServer=false', 'tickTime=2000'];
  const placed = lines.map((line) => line.replace(/(?<=(?:location|Path)=).*/, (name) => join(folder, name)));
  const file = writeZooCfg(place, ['preAllocSize=64', ...common, ...placed]);
  const lookWhenReady = async (): Promise<Admitted> => {
    await vi.waitUntil(isReady, { timeout: 40_000 });
    return look();
  };
  const java = new ServerProcess(place, apacheCommand(file, ['-Xmx128m', ...JVM], { classPath: TLS_CLASS_PATH }));
  java.launch();
  const apache = await lookWhenReady().finally(() => java.stop());
  const server = await startServer({ ...readZooCfg(file).config, dataDir: undefined, memory: true });
  return { apache, ours: await lookWhenReady().finally(() => server.close()) };
}

async function admittedAt(port: number, greeting: Uint8Array): Promise<string> {
  const names: string[] = [];
  for (const [name, tls] of Object.entries(callers)) if (await isAdmitted(port, greeting, tls)) names.push(name);
  return names.join(' ');
}

/** The callers with a valid certificate of our authority. */
const TRUSTED = 'right elsewhere TLS1.2 AES128';
const ONLY_1_3 = ['enabledProtocols=TLSv1.3', 'ciphersuites=TLS_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256'];
const PEM = ['keyStore.location=server.pem', 'trustStore.location=ours.pem'];
const oneStore = (name: string): string[] => [
  ...[`keyStore.location=${name}`, 'keyStore.password=secret'],
  ...[`trustStore.location=${name}`, 'trustStore.passwordPath=password'],
];

describe.concurrent('the client ports', () => {
  async function compareClients(ssl: readonly string[], ...others: readonly string[]) {
    const [plain = 0, secure = 0] = await freePorts(2);
    const addresses = ['clientPortAddress=127.0.0.1', 'secureClientPortAddress=127.0.0.1'];
    return compare({
      lines: [`clientPort=${plain}`, `secureClientPort=${secure}`, ...addresses, ...ssl.map((line) => `ssl.${line}`), ...others],
      isReady: () => isAdmitted(secure, CLIENT_GREETING, callers.right),
      look: async () => ({ plain: await admittedAt(plain, CLIENT_GREETING), secure: await admittedAt(secure, CLIENT_GREETING) }),
    });
  }

  test.for<[string, readonly string[], string]>([
    ['an intermediate authority', PEM, TRUSTED],
    [
      'the root, and PKCS12 without a password',
      ['keyStore.location=open.p12', 'trustStore.location=root.pem'],
      'right elsewhere sibling TLS1.2 AES128',
    ],
    ['one PKCS12 file as both stores', oneStore('both.p12'), TRUSTED],
    ['one JKS file as both stores', oneStore('both.jks'), TRUSTED],
    ['clientAuth=want', [...PEM, 'clientAuth=want'], `anonymous ${TRUSTED}`],
    ['clientAuth=none', [...PEM, 'clientAuth=none'], 'anonymous right elsewhere sibling stranger expired TLS1.2 AES128'],
    ['enabledProtocols', [...PEM, ...ONLY_1_3], 'right elsewhere'],
    ['ciphersuites', [...PEM, 'protocol=TLSv1.2', 'ciphersuites=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384'], 'right elsewhere TLS1.2'],
    ['an Ed25519 key in JKS', [...PEM, 'keyStore.location=ed25519.jks', 'keyStore.password=secret'], TRUSTED],
  ])('%s', async ([, ssl, secure]) => {
    const expected = { plain: 'plain', secure };
    expect(await compareClients(ssl)).toEqual({ apache: expected, ours: expected });
  });

  test('client.portUnification', async () => {
    const expected = { plain: `plain ${TRUSTED}`, secure: TRUSTED };
    expect(await compareClients(PEM, 'client.portUnification=true')).toEqual({ apache: expected, ours: expected });
  });

  test('clientHostnameVerification, which Apache has since 3.9.4, keeps out only the other host', async () => {
    const { apache, ours } = await compareClients([...PEM, 'clientHostnameVerification=true']);
    expect(ours).toEqual({ plain: 'plain', secure: 'right TLS1.2 AES128' });
    expect(ours).toEqual({ ...apache, secure: apache.secure?.replace(' elsewhere', '') });
  });

  test('the x509 id of a client, on a unified port without a secure one', async () => {
    const [port = 0] = await freePorts(1);
    const { apache, ours } = await compare({
      lines: [
        `clientPort=${port}`,
        'clientPortAddress=127.0.0.1',
        'client.portUnification=true',
        'authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider',
        ...PEM.map((line) => `ssl.${line}`),
      ],
      isReady: () => isAdmitted(port, CLIENT_GREETING),
      async look() {
        const tls = { ...right, ca: readFileSync(join(folder, 'root.pem')) };
        await using client = await connect(`127.0.0.1:${port}`, { tls, connectTimeoutMs: 20_000 });
        return Object.fromEntries((await client.whoAmI()).map(({ scheme, id }) => [scheme, id]));
      },
    });
    expect(apache.x509).toContain('a\\=b \\#1');
    expect(ours).toEqual(apache);
  });
});

describe.concurrent('the election port', () => {
  const NAMED = 'right TLS1.2 AES128';

  test.for<[string, readonly string[], string]>([
    ['sslQuorum=true', PEM, NAMED],
    ['sslQuorum=false portUnification=true', oneStore('both.p12'), `plain ${NAMED}`],
    ['sslQuorum=true portUnification=true', [...PEM, ...ONLY_1_3], 'plain right'],
    ['sslQuorum=true ssl.quorum.hostnameVerification=false', PEM, TRUSTED],
  ])('%s', async ([lines, ssl, election]) => {
    const [client = 0, ...ports] = await freePorts(7);
    const [own = 0, , caller = 0] = ports;
    const servers = [0, 1, 2].map((at) => `server.${at + 1}=127.0.0.1:${ports[at + 3]}:${ports[at]}`);
    const greeting = electionGreeting(3, `127.0.0.1:${caller}`);
    const found = await compare({
      lines: [
        ...[`clientPort=${client}`, 'clientPortAddress=127.0.0.1', 'initLimit=5', 'syncLimit=5', ...servers],
        ...[...lines.split(' '), ...ssl.map((line) => `ssl.quorum.${line}`)],
      ],
      isReady: () => isAdmitted(own, greeting, callers.right),
      look: async () => ({ election: await admittedAt(own, greeting) }),
    });
    expect(found).toEqual({ apache: { election }, ours: { election } });
  });
});
