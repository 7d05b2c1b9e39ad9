/** zoo.cfg: its Java syntax, the keys that we accept, and those that we reject. */
import { createPrivateKey, randomUUID, X509Certificate } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { readZooCfg, startServer, type ZooCfg, ZooCfgError } from '../src/index.js';
import { parseProperties } from '../src/server/config/java-properties.js';

const authority = await Authority.found('Test CA');
const own = await authority.issue();
/** A PEM key store as ZooKeeper expects it: the key and its certificate in one file. */
const PEM = `${own.key}${own.cert}`;

function given(config: object): object {
  return Object.fromEntries(Object.entries(config).filter(([, value]) => value !== undefined));
}

/** Reads `zoo.cfg` out of these files. */
function read(files: Readonly<Record<string, string>> | string): ZooCfg {
  const all = typeof files === 'string' ? { 'zoo.cfg': files } : files;
  const { config, notes } = readZooCfg('zoo.cfg', (path) => {
    const text = all[path];
    if (text === undefined) throw new Error(`no ${path}`);
    return text;
  });
  return { config: given(config), notes };
}

test.each(['canary', `canary${'0'.repeat(37)}=`])('a superDigest with %j for a SHA-1 hash is refused, and not repeated', (hash) => {
  const reading = (): ZooCfg => read(`dataDir=/data\nclientPort=2181\nDigestAuthenticationProvider.superDigest=super:${hash}`);
  expect(reading).toThrow(/^(?!.*canary).*superDigest must be super: and the output of: .*openssl sha1/s);
});

describe('a key with the prefix zookeeper.', () => {
  const CFG = 'dataDir=/data\nclientPort=2181\n';

  test.each([
    ...['superUser=admin', 'superUser.ops=ops', 'letAnySaslUserDoX=all', 'X509AuthenticationProvider.superUser=CN=root'],
    ...['DigestAuthenticationProvider.superDigest=super:canary/00000000000000000000=', 'SASLAuthenticationProvider.superPassword=canary'],
    ...['allowSaslFailedClients=true', 'security.auth_to_local=RULE:[1:canary]', 'kerberos.removeRealmFromPrincipal=true'],
    ...['4lw.commands.whitelist=*', 'admin.snapshot.enabled=true', 'ssl.clientAuth=none', 'client.portUnification=true'],
    ...['ssl.quorum.hostnameVerification=false', 'reconfigEnabled=true', 'ssl.trustStore.location=/t'],
  ])('is refused without its value if it grants access: %s', (line) => {
    const [key] = line.split('=');
    const reading = (): ZooCfg => read(`${CFG}zookeeper.${line}`);
    expect(reading).toThrow(
      `zoo.cfg:3: ZooKeeper ignores zookeeper.${key}, but here it would grant access: remove the line, or write ${key}`,
    );
    expect(reading).not.toThrow('canary');
  });

  test.each(['allowSaslFailedClients=false', 'ssl.clientAuth=NEED', 'admin.enableServer=false', 'enforceQuota=true'])(
    'is only noted otherwise: %s',
    (line) => expect(read(`${CFG}zookeeper.${line}`).notes.join()).toContain('in line 3 counts here, but ZooKeeper ignores it'),
  );

  test('overrides no setting that ZooKeeper obeys', () => {
    const [on, off] = ['enforce.auth.enabled=true\nenforce.auth.schemes=x509\n', 'zookeeper.enforce.auth.enabled=false\n'];
    expect(() => read(CFG + on + off)).toThrow('here it would override line 3');
    expect(read(CFG + off + on).config.enforceAuth).toEqual(['x509']);
    const properties = new Map([['zookeeper.enforce.auth.enabled', 'true']]);
    expect(() => readZooCfg('zoo.cfg', () => CFG + off, { properties })).toThrow('it would override -Dzookeeper.enforce.auth.enabled');
  });

  test('is not noted if it is a system property, or changes nothing here either', () => {
    const properties = new Map([['zookeeper.superUser', 'admin']]);
    const { notes } = readZooCfg('zoo.cfg', () => `${CFG}zookeeper.skipACL=yes`, { properties });
    expect(notes.join()).not.toContain('counts here');
  });
});

describe('a system property that restricts access', () => {
  const configWith = (lines: string, ...flags: readonly string[]) =>
    readZooCfg('zoo.cfg', (path) => (path === 'zoo.cfg' ? `dataDir=/d\nclientPort=1\n${lines}` : PEM), {
      properties: new Map(flags.map((flag) => `zookeeper.${flag}`.split('=') as [string, string])),
    }).config;

  test.each(['ssl.crl=true', 'ssl.quorum.ocsp=true', 'ssl.authProvider=own', 'DigestAuthenticationProvider.enabled=false'])(
    'is refused if it cannot be applied: %s',
    (flag) => expect(() => configWith('', flag)).toThrow(`JVMFLAGS: -Dzookeeper.${flag.split('=')[0]}: `),
  );

  test('is harmless if it is off, if zoo.cfg overrides it, or if it does not concern access', () => {
    expect(configWith('ssl.ocsp=false', 'ssl.crl=false', 'ssl.ocsp=true', 'electionAlg=0', 'emulate353TTLNodes=true')).toEqual(
      configWith(''),
    );
  });

  test('is applied to the port with TLS, unlike one that would admit more', () => {
    const lines = 'secureClientPort=2\nssl.keyStore.location=/k\nssl.trustStore.location=/t';
    const { secureClient } = configWith(
      lines,
      'ssl.enabledProtocols=TLSv1.3',
      'ssl.clientHostnameVerification=true',
      'ssl.clientAuth=none',
    );
    expect(secureClient?.tls).toMatchObject({ minVersion: 'TLSv1.3', verifyClientAddress: true, clientCertificates: 'REQUIRED' });
  });

  test('is applied to the admin port, but carries no unrestricted one beyond loopback', () => {
    expect(configWith('admin.enableServer=true', 'admin.serverAddress=10.0.0.1').admin?.host).toBe('10.0.0.1');
    expect(
      configWith('admin.enableServer=true\nquorate.adminUnrestricted=true', 'admin.serverAddress=10.0.0.1').admin?.host,
    ).toBeUndefined();
  });
});

test('datadir.autocreate=false keeps startServer from creating the directory', async () => {
  const dataDir = join(tmpdir(), randomUUID());
  const { config } = read(`dataDir=${dataDir}\nclientPort=2181\ndatadir.autocreate=false`);
  await expect(startServer({ ...config, client: false, autocreate: true })).rejects.toThrow(`there is no directory ${dataDir}`);
  expect(existsSync(dataDir)).toBe(false);
});

describe('a port for WebSocket', () => {
  const CFG = 'dataDir=/data\nclientPort=2181\nclientPortAddress=10.0.0.1\nmaxClientCnxns=9\n';

  test('is opened by quorate.* keys, and has the limits of the client port', () => {
    const { config } = read(`${CFG}quorate.webSocketPort=8081\nquorate.webSocketOrigins=https://a.example, https://b.example\n`);
    expect(config).toMatchObject({
      webSocket: { host: '10.0.0.1', port: 8081, origins: ['https://a.example', 'https://b.example'], connectionsPerAddressMax: 9 },
    });
    expect(read(`${CFG}quorate.webSocketPort=1\nquorate.webSocketPortAddress=::1`).config).toMatchObject({ webSocket: { host: '::1' } });
    expect(read(CFG).config).not.toHaveProperty('webSocket');
  });

  test('is required if origins are given', () => {
    expect(() => read(`${CFG}quorate.webSocketOrigins=*`)).toThrow('zoo.cfg:5: quorate.webSocketOrigins needs quorate.webSocketPort');
  });
});

describe('properties', () => {
  // The expected values come from java.util.Properties.load.
  test.each<[string, readonly (readonly [string, string, number])[]]>([
    ['a=1', [['a', '1', 1]]],
    [
      'a:1\r\nb 2\n\nc\t=\t3',
      [
        ['a', '1', 1],
        ['b', '2', 2],
        ['c', '3', 4],
      ],
    ],
    ['# a=1\n! b=2\n  # c=3\n  d=4', [['d', '4', 4]]],
    [
      'a=1,\\\n   2,\\\n   3\nb=4',
      [
        ['a', '1,2,3', 1],
        ['b', '4', 4],
      ],
    ],
    [
      'a=1\\\\\nb=2',
      [
        ['a', '1\\', 1],
        ['b', '2', 2],
      ],
    ],
    ['a\\=b\\:c\\ d=e', [['a=b:c d', 'e', 1]]],
    ['a=x\\ty\\u0041\\q', [['a', 'x\tyAq', 1]]],
    ['a==1', [['a', '=1', 1]]],
    ['a = b = c', [['a', 'b = c', 1]]],
    ['a', [['a', '', 1]]],
    ['a=1   \n', [['a', '1', 1]]],
    ['a=1\\', [['a', '1', 1]]],
    ['\r# c\r\n\na\\\r\n  b=1\\\r 2', [['ab', '12', 4]]],
    ['a=1\\\n# no comment', [['a', '1# no comment', 1]]],
  ])('%j', (text, expected) => {
    expect(parseProperties(text).map(({ key, value, line }) => [key, value, line])).toEqual(expected);
  });
});

describe('a standalone server', () => {
  test('the file that comes with ZooKeeper', () => {
    const { config, notes } = read(
      'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\n#maxClientCnxns=60\n',
    );
    expect(config).toEqual({
      tickTimeMs: 2000,
      initLimit: 10,
      syncLimit: 5,
      dataDir: '/var/lib/zookeeper',
      client: { host: '*', port: 2181 },
    });
    expect(notes).toEqual(['the admin port is closed unless admin.enableServer=true']);
  });

  test('every supported key', () => {
    const { config, notes } = read({
      'zoo.cfg': [
        'dataDir=/d',
        'dataLogDir=/d',
        'clientPort=2181',
        'clientPortAddress=10.0.0.1',
        'secureClientPort=2281',
        'ssl.keyStore.location=/k.pem',
        'ssl.keyStore.password=hush',
        'ssl.trustStore.location=/t',
        'ssl.trustStore.type=PEM',
        'ssl.clientAuth=want',
        'client.portUnification=true',
        'maxClientCnxns=0',
        'maxCnxns=500',
        'minSessionTimeout=-1',
        'maxSessionTimeout=90000',
        'snapCount=5000',
        '4lw.commands.whitelist=mntr, stat,ruok',
        'admin.enableServer=true',
        'admin.serverAddress=::1',
        'quorate.adminUnrestricted=true',
        'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
        'metricsProvider.httpPort=7001',
        'metricsProvider.exportJvmInfo=true',
        'autopurge.purgeInterval=24',
        'localSessionsEnabled=true',
        'localSessionsUpgradingEnabled=true',
        'readonlymode.enabled=true',
        'zookeeper.enforceQuota=true',
        'digest.enabled=false',
        'audit.enable=true',
        'db.autocreate=false',
        'DigestAuthenticationProvider.superDigest=super:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=',
        'globalOutstandingLimit=1000',
        'electionAlg=3',
        'emulate353TTLNodes=false',
        'forceSync=yes',
      ].join('\n'),
      '/k.pem': PEM,
      '/t': authority.cert,
    });
    const share = { connectionsPerAddressMax: 0x7fff_ffff, connectionsMax: 500 };
    const current = expect.any(Function);
    const tls = {
      key: expect.stringContaining('PRIVATE KEY'),
      cert: PEM,
      ca: authority.cert,
      clientCertificates: 'OPTIONAL',
      current,
    };
    expect(config).toEqual({
      dataDir: '/d',
      autocreate: false,
      client: { host: '10.0.0.1', port: 2181, ...share, tls: { ...tls, alsoPlain: true } },
      secureClient: { host: '*', port: 2281, ...share, tls },
      maxSessionTimeoutMs: 90_000,
      snapshotEvery: 5_000,
      words: ['mntr', 'stat', 'ruok'],
      admin: { host: '::1', port: 8_080, unrestricted: true },
      metrics: { host: '*', port: 7_001 },
      localSessions: true,
      localSessionsUpgrading: true,
      readOnlyMode: true,
      enforceQuota: true,
      digest: false,
      audit: true,
      superDigest: 'super:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=',
      requestThrottle: { requestsMax: 1000 },
    });
    expect(notes).toEqual([
      'zookeeper.enforceQuota in line 28 counts here, but ZooKeeper ignores it: remove the line, or write enforceQuota if it is meant',
      'autopurge.purgeInterval changes nothing: the server removes old logs and snapshots automatically',
      'metricsProvider.exportJvmInfo changes nothing: there is no JVM',
    ]);
  });
});

describe('an ensemble', () => {
  const SERVERS = 'server.1=a:2888:3888\nserver.2=[::1]:2889:3889;2182\nserver.3=c:2888:3888:observer;10.0.0.3:2183\n';

  test('takes its sid from myid, and its client port from its server line', () => {
    const { config } = read({ 'zoo.cfg': `dataDir=/d\n${SERVERS}peerType=observer\n`, '/d/myid': '3\n' });
    expect(config).toMatchObject({
      sid: 3,
      servers: [
        { sid: 1, host: 'a', quorumPort: 2888, electionPort: 3888 },
        { sid: 2, host: '::1', quorumPort: 2889, electionPort: 3889 },
        { sid: 3, host: 'c', quorumPort: 2888, electionPort: 3888, observer: true },
      ],
      client: { host: '10.0.0.3', port: 2183 },
    });
  });

  test('reports only an empty myid, although it hides the client port too', () => {
    expect(() => read({ 'zoo.cfg': `dataDir=/d\n${SERVERS}`, '/d/myid': '' })).toThrow(/^\/d\/myid: .*, not ""$/);
  });

  test('may have its servers in a file of their own, and groups with weights', () => {
    const { config } = read({
      'zoo.cfg': 'dataDir=/d\nclientPort=2181\ndynamicConfigFile=/dyn\ngroup.1=1:2\ngroup.2=3\nweight.3=5\n',
      '/dyn': 'server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=100000000\n',
      '/d/myid': '2',
    });
    expect(config).toMatchObject({
      sid: 2,
      groups: [
        {
          weights: new Map([
            [1, 1],
            [2, 1],
          ]),
        },
        { weights: new Map([[3, 5]]) },
      ],
    });
  });

  test.each<[string, Readonly<Record<string, string>>, string]>([
    ['no myid', {}, '/d/myid: is missing'],
    ['a myid that is no number', { '/d/myid': 'one' }, '/d/myid: must hold only the number of this server, not "one"'],
    ['a myid that no line has', { '/d/myid': '9' }, 'zoo.cfg: server.9 is missing: myid names it as this server'],
  ])('%s is refused', (_name, files, message) => {
    expect(() => read({ 'zoo.cfg': `dataDir=/d\nclientPort=1\n${SERVERS}`, ...files })).toThrow(message);
  });
});

test('servers may use TLS between them', () => {
  const { config } = read({
    'zoo.cfg': [
      'dataDir=/d',
      'clientPort=2181',
      'sslQuorum=true',
      'ssl.quorum.keyStore.location=/k.pem',
      'ssl.quorum.trustStore.location=/t.pem',
      'server.1=a:1:2',
      'server.2=b:1:2',
    ].join('\n'),
    '/d/myid': '1',
    '/k.pem': PEM,
    '/t.pem': authority.cert,
  });
  expect(config).toMatchObject({ peerTls: { key: PEM, cert: PEM, ca: authority.cert } });
});

describe('keys that decide who gets in', () => {
  const stores = (prefix: string): string => `${prefix}.keyStore.location=/k\n${prefix}.trustStore.location=/t\n`;
  const withFiles = (lines: string, files = {}): ZooCfg =>
    read({ 'zoo.cfg': `dataDir=/d\nadmin.enableServer=false\n${lines}`, '/k': PEM, '/t': authority.cert, '/d/myid': '1', ...files });
  const SECURE = `secureClientPort=2281\n${stores('ssl')}`;

  test.each<[string, object, readonly string[]]>([
    ['ssl.enabledProtocols=TLSv1.3', { minVersion: 'TLSv1.3' }, []],
    ['ssl.enabledProtocols=TLSv1.1, TLSv1.2', { maxVersion: 'TLSv1.2' }, ['TLSv1.1 in ssl.enabledProtocols changes nothing']],
    ['ssl.protocol=TLSv1.2', { maxVersion: 'TLSv1.2' }, []],
    ['ssl.protocol=TLSv1.3', {}, ['ssl.enabledProtocols=TLSv1.3 excludes it']],
    [
      'ssl.ciphersuites=TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256,TLS_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,ALL',
      { ciphers: 'ECDHE-RSA-AES128-SHA256:AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305', maxVersion: 'TLSv1.2' },
      ['ALL in ssl.ciphersuites changes nothing'],
    ],
    ['ssl.clientHostnameVerification=true', { verifyClientAddress: true }, []],
    ['ssl.clientHostnameVerification=true\nssl.hostnameVerification=false', {}, ['ssl.hostnameVerification is false']],
    ['client.portUnification=true', {}, ['it applies to clientPort only']],
  ])('%j is applied or noted', (lines, tls, notes) => {
    expect(withFiles(SECURE + lines)).toMatchObject({
      config: { secureClient: { tls } },
      notes: notes.map((note) => expect.stringContaining(note)),
    });
  });

  test.each([
    ['ssl.enabledProtocols=TLSv1.1', 'must list TLSv1.2 or TLSv1.3'],
    ['ssl.protocol=SSLv3', 'must be TLSv1.2 or TLSv1.3'],
    ['ssl.ciphersuites=TLS_AES_128_GCM_SHA256\nssl.enabledProtocols=TLSv1.2', 'has no suite for TLSv1.2'],
    ['ssl.clientHostnameVerification=true\nssl.allowReverseDnsLookup=true', 'addresses are never looked up'],
    ['DigestAuthenticationProvider.enabled=false', 'digests cannot be switched off'],
    ['quorum.auth.serverRequireSasl=true', 'needs quorum.auth.learnerRequireSasl=true'],
    ['admin.enableServer=true\nadmin.needClientAuth=true', 'needs admin.forceHttps=true'],
    ['admin.enableServer=true\nadmin.forceHttps=true', 'needs ssl.quorum.keyStore.location'],
  ])('%j is refused', (lines, message) => {
    expect(() => withFiles(SECURE + lines)).toThrow(message);
  });

  test.each([
    [{ '/t': '' }, 'zoo.cfg:5: /t cannot be used: it is empty'],
    [{ '/t': own.key }, 'zoo.cfg:5: /t cannot be used: ca holds no certificate'],
    [{ '/k': own.key + authority.cert }, 'zoo.cfg:4: /k cannot be used: key does not belong to the first certificate'],
  ])('a store that cannot be used is refused with its line: %#', (files, message) => {
    expect(() => withFiles(SECURE, files)).toThrow(message);
  });

  test.each(['jks', 'p12'])('the key entry of a %s store is not trusted', (type) => {
    const store = readFileSync(join(import.meta.dirname, 'java-key-stores', `key.${type}`));
    expect(() => withFiles(`${SECURE}ssl.trustStore.password=password`, { '/t': store })).toThrow(
      'no certificate in it is marked as trusted',
    );
  });

  test.each([
    [';2181;10.0.0.1:2281', { port: 2181 }],
    [';;10.0.0.1:2281', false],
  ])('a server line may end in %s', (ports, client) => {
    const { config } = withFiles(`server.1=a:1:2${ports}\nserver.2=b:1:2${ports}\n${stores('ssl')}`);
    const secureClient = { host: '10.0.0.1', port: 2281 };
    expect(config).toMatchObject({ client, secureClient, servers: [{ secureClient }, { secureClient }] });
  });

  test.each<[string, object]>([
    ['portUnification=true', { alsoPlain: true, dialPlain: true }],
    ['sslQuorum=true\nssl.quorum.hostnameVerification=false', { verifyHosts: 'NONE' }],
    ['sslQuorum=true\nssl.quorum.clientHostnameVerification=false', { verifyHosts: 'DIALLED' }],
  ])('%j applies to peers', (lines, peerTls) => {
    expect(withFiles(`clientPort=1\n${stores('ssl.quorum')}${lines}`).config).toMatchObject({ peerTls });
  });

  test('fips-mode does not switch off the check of hosts (CVE-2026-59969)', () => {
    const peerTlsOf = (line: string) => withFiles(`clientPort=1\n${stores('ssl.quorum')}sslQuorum=true\n${line}`).config.peerTls;
    expect(JSON.stringify(peerTlsOf('fips-mode=true'))).toBe(JSON.stringify(peerTlsOf('')));
  });
});

test.each([
  ['multiRead.maxOps', 'multiReadOpsMax'],
  ['multiRead.maxResponseBytes', 'multiReadBytesMax'],
] as const)('%s is a limit if it is above 0', (key, option) => {
  const limits = [1_000, 0, -5].map((value) => read(`dataDir=/d\nclientPort=1\n${key}=${value}`).config[option]);
  expect(limits).toEqual([1_000, undefined, undefined]);
});

test.each(['', '\n# no servers yet\n'])('a dynamic file without a key is refused as empty, unless zoo.cfg has a port', (text) => {
  const files = (more: string) => ({ 'zoo.cfg': `dataDir=/d\ndynamicConfigFile=members\n${more}`, members: text });
  expect(() => read(files(''))).toThrow(/^members: the dynamicConfigFile is empty: write a line[^\n]*$/);
  expect(read(files('clientPort=1')).config.client).toMatchObject({ port: 1 });
});

describe('errors name the line and what to do', () => {
  test.each<[string, string]>([
    ['clientPort=1', 'zoo.cfg: dataDir is missing'],
    ['dataDir=/d', 'zoo.cfg: clientPort is missing'],
    ['dataDir=/d\nclientPort=1\njava.security.auth.login.config=/j', 'name the file by --jaas'],
    ['dataDir=\nclientPort=1', 'zoo.cfg:1: dataDir is empty'],
    ['dataDir=“/d”\nclientPort=1', 'zoo.cfg:1: the quotes around “/d”'],
    ['dataDir=/d ; the fast disk\nclientPort=1', 'zoo.cfg:1: a comment after a value'],
    ['dataDir=C:\\zk\\data\nclientPort=1', 'zoo.cfg:1: a backslash is an escape character, so dataDir reads as "C:zkdata"'],
    ['dataDir=/d\nclientPort=1\nadmin.serverAddress=', 'zoo.cfg:3: admin.serverAddress is empty'],
    ['dataDir=/d\nclientPort=1\nsslQuorum=yes', 'zoo.cfg:3: sslQuorum must be true or false, not "yes"'],
    ['dataDir=/d\nclientPort=1\nSERVER.23=a:1:2', 'zoo.cfg:3: SERVER.23 is not a ZooKeeper key: it is called server.23'],
    ['dataDir=/d\nclientPort=99999', 'zoo.cfg:2: clientPort must be a whole number from 1 to 65535, not "99999"'],
    ['dataDir=/d\nclientPort=1\n\ntickTime=2s', 'zoo.cfg:4: tickTime must be a whole number from 1 to 60000, not "2s"'],
    ['dataDir=/d\nclientPort=1\nreadonlymode.enabled=yes', 'zoo.cfg:3: readonlymode.enabled must be true or false, not "yes"'],
    ['dataDir=/d\nclientPort=1\nclientport=2', 'zoo.cfg:3: clientport is not a ZooKeeper key: it is called clientPort'],
    ['dataDir=/d\nclientPort=1\nemulate353TTLNodes=true', 'zoo.cfg:3: TTL znodes of 3.5.3 would never expire'],
    ['dataDir=/d\nserver.1=a:1', 'zoo.cfg:2: must be host:quorumPort:electionPort'],
    ['dataDir=/d\nserver.1=a:1:2\nserver.1=b:1:2', 'zoo.cfg:3: server.1 is already defined in line 2'],
    ['dataDir=/d\nserver.1=a:1:2:witness', 'zoo.cfg:2: the role of a server is participant or observer, not witness'],
    ['dataDir=/d\nserver.300=a:1:2', 'zoo.cfg:2: a server has a number from 1 to 254, here and in its myid, not 300'],
    ['dataDir=/d\nsecureClientPort=1', 'zoo.cfg:2: needs ssl.keyStore.location'],
    ['dataDir=/d\nsecureClientPort=1\nssl.keyStore.location=/k.jks', 'zoo.cfg:3: /k.jks cannot be used: no /k.jks'],
    ['dataDir=/d\nclientPort=1\nsslQuorum=true', 'zoo.cfg:3: needs ssl.quorum.keyStore.location and ssl.quorum.trustStore.location'],
    ['dataDir=/d\nclientPort=1\nmetricsProvider.className=x.Statsd', 'zoo.cfg:3: must be org.apache.zookeeper.metrics.prometheus'],
    ['dataDir=/d\nclientPort=1\nauthProvider.1=x', 'zoo.cfg:3: Java classes cannot be loaded: leave authProvider.1 out'],
  ])('%j', (text, message) => {
    expect(() => read(text)).toThrow(ZooCfgError);
    expect(() => read(text)).toThrow(message);
  });

  test('everything at once, in the order of the lines', () => {
    const text = 'datadir=/d\nclientPort=2181 # the usual one\ntickTime="2000"\nspeed=9';
    const refusals = [
      'zoo.cfg:1: datadir is not a ZooKeeper key: it is called dataDir',
      'zoo.cfg:2: a comment after a value is part of the value: put the comment on its own line',
      'zoo.cfg:3: the quotes around "2000" are part of the value: leave them out',
      'zoo.cfg:4: speed is not a ZooKeeper key: remove it',
      'zoo.cfg: dataDir is missing: the directory for durable data',
    ];
    expect(() => read(text)).toThrow(refusals.join('\n'));
  });

  test('a file that is not there', () => {
    expect(() => readZooCfg('/no/zoo.cfg')).toThrow('/no/zoo.cfg: cannot be read: ');
  });
});

describe('a file as people save it', () => {
  const TEXT = 'dataDir=/dät\r\nclientPort=2181\r\n';
  test.each<[string, Uint8Array]>([
    ['in UTF-8', Buffer.from(TEXT)],
    ['with a byte-order mark', Buffer.from(`\uFEFF${TEXT}`)],
    ['in UTF-16, as PowerShell writes it', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
    ['in UTF-16 with the other order', Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16()],
    ['with a comment in Latin-1', Buffer.concat([Buffer.from('# für Jörg é\n', 'latin1'), Buffer.from(TEXT)])],
  ])('%s', (_name, bytes) => {
    expect(readZooCfg('zoo.cfg', () => bytes).config).toMatchObject({ dataDir: '/dät', client: { port: 2181 } });
  });

  const STORE = 'dataDir=/d\nsecureClientPort=2281\nssl.keyStore.location=key.jks\nssl.keyStore.';
  test.each<[string, Record<string, string | Uint8Array>, string]>([
    ['a path in Latin-1', { 'zoo.cfg': Buffer.from(TEXT, 'latin1') }, 'zoo.cfg:1'],
    ['UTF-16 without a mark', { 'zoo.cfg': Buffer.from(TEXT, 'utf16le') }, 'zoo.cfg:1'],
    ['a password in Latin-1', { 'zoo.cfg': Buffer.from(`${STORE}password=sécret`, 'latin1') }, 'zoo.cfg:4'],
    ['a file with such a password', { 'zoo.cfg': `${STORE}passwordPath=/p`, '/p': Buffer.from('sécret', 'latin1') }, '/p, line 1'],
    ['myid without a mark', { 'zoo.cfg': 'dataDir=/d\nserver.1=a:1:2\nserver.2=b:1:2', myid: Buffer.from('1', 'utf16le') }, 'myid:1'],
  ])('%s is refused with its line', (_name, files, where) => {
    const read = () => readZooCfg('zoo.cfg', (path) => files[path.endsWith('myid') ? 'myid' : path] ?? '');
    expect(read).toThrow(`${where}: this line is not UTF-8: save the file as UTF-8`);
    expect(read).not.toThrow('cret');
  });
});

test.each(['jks', 'p12'])('keys and certificates may be in a key store of Java: %s', (type) => {
  const { config } = readZooCfg('zoo.cfg', (path) =>
    path === 'zoo.cfg'
      ? [
          'dataDir=/d',
          'secureClientPort=2281',
          `ssl.keyStore.location=key.${type}`,
          'ssl.keyStore.password=password',
          `ssl.trustStore.location=trust.${type}`,
          'ssl.trustStore.passwordPath=/password',
        ].join('\n')
      : path === '/password'
        ? 'password\n'
        : readFileSync(join(import.meta.dirname, 'java-key-stores', path)),
  );
  const { key, cert, ca } = config.secureClient?.tls ?? {};
  expect(new X509Certificate(cert as string).checkPrivateKey(createPrivateKey(key as string))).toBe(true);
  expect(new X509Certificate(ca as string).subject).toBe('CN=zk1');
});

test('0 and −1 mean no limit, as in ZooKeeper', () => {
  const { config } = read(
    'dataDir=/d\nclientPort=1\nmaxClientCnxns=-1\nmaxCnxns=0\nglobalOutstandingLimit=0\nconnectionMaxTokens=0\nlargeRequestThreshold=-1',
  );
  const client = { host: '*', port: 1, connectionsPerAddressMax: 0x7fff_ffff, connectionsMax: 0x7fff_ffff };
  expect(config).toEqual({ dataDir: '/d', client });
});

test('request and connection throttles are read', () => {
  const { config } = read(
    'dataDir=/d\nclientPort=1\nrequestThrottleLimit=7\nthrottledOpWaitTime=5\nconnectionMaxTokens=100\nconnectionTokenFillTime=10\nconnectionTokenFillCount=2',
  );
  expect(config).toMatchObject({
    requestThrottle: { requestsMax: 7, waitMsMax: 5 },
    connectionThrottle: { tokensMax: 100, tokensPerSecond: 200 },
  });
});

test('a single server needs no myid', () => {
  const { config } = read('dataDir=/d\nserver.3=localhost:2888:3888;2181\n');
  expect(config).toMatchObject({ sid: 3, client: { port: 2181 } });
});

test('only the first of a server’s addresses is used', () => {
  const { config } = read('dataDir=/d\nclientPort=1\nserver.1=net1:2888:3888|net2:2889:3889:observer');
  expect(config.servers).toEqual([{ sid: 1, host: 'net1', quorumPort: 2888, electionPort: 3888, observer: true }]);
});

test('servers may listen on every address', () => {
  expect(read('dataDir=/d\nclientPort=1\nquorumListenOnAllIPs=true\nquorate.insecurePeers=true').config).toMatchObject({
    peerHost: '*',
    insecurePeers: true,
  });
});

test('an unknown four-letter word is left out, with a note', () => {
  const { config, notes } = read('dataDir=/d\nclientPort=1\nadmin.enableServer=false\n4lw.commands.whitelist=ruok, sync');
  expect(config).toMatchObject({ words: ['ruok'] });
  expect(notes[0]).toMatch(/^sync in 4lw\.commands\.whitelist changes nothing: there are ruok, /);
});

test.each(['C:/zk', 'C:\\zk'])('the Windows path %s is accepted if its backslashes are doubled', (dataDir) => {
  expect(read(`dataDir=${dataDir.replaceAll('\\', '\\\\')}\nclientPort=1`).config).toMatchObject({ dataDir });
});
