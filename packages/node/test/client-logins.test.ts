/** Logins at the client port: their settings in ZooKeeper's files, and the log of failures. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { digestMd5Initiator } from '@quorate/connect/internal';
import type { SaslExchange, SaslMechanism, SaslStep } from '@quorate/ports';
import { NO_ZXID, OpCode, type ServerMessage } from '@quorate/protocol';
import { afterAll, describe, expect, test } from 'vitest';
import {
  acceptDigestMd5,
  acceptJaas,
  type JavaSettings,
  openEnsemble,
  type RunningServer,
  readZooCfg,
  startServer,
  type ZooCfg,
} from '../src/index.js';

const folder = mkdtempSync(join(tmpdir(), 'quorate-logins-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const PROVIDER = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const jaasFile = file('jaas.conf', 'Server { M required user_bob="canary" user_super="old"; };\nOther { M required user_eve="x"; };');

function read(lines: readonly string[], java: JavaSettings = { jaasFile }): ZooCfg {
  return readZooCfg('zoo.cfg', () => [...lines, 'dataDir=/d', 'clientPort=1', 'admin.enableServer=false'].join('\n'), java);
}

const properties = (...pairs: readonly string[]) => new Map(pairs.map((pair) => pair.split('=') as [string, string]));

const step = (exchange: SaslExchange, token: Uint8Array | null | undefined): Promise<SaslStep> =>
  new Promise((resolve, reject) =>
    exchange.step(token ?? new Uint8Array(0), (result) => (result instanceof Error ? reject(result) : resolve(result))),
  );

/** Returns the name that a mechanism authenticates. */
async function logIn(mechanism: SaslMechanism | undefined, username: string, password: string): Promise<string | undefined> {
  const client = digestMd5Initiator({ username, password, service: 'zookeeper', serverName: 'zk-sasl-md5' }).begin('');
  const server = (mechanism as SaslMechanism).begin('');
  const challenge = await step(server, (await step(client, null)).token);
  return (await step(server, (await step(client, challenge.token)).token)).authenticationId;
}

describe('zoo.cfg', () => {
  test('of a secured Hadoop cluster is accepted', () => {
    const lines = [PROVIDER, 'jaasLoginRenew=3600000', 'requireClientAuthScheme=sasl', 'kerberos.removeHostFromPrincipal=true'];
    const { config, notes } = read([...lines, 'kerberos.removeRealmFromPrincipal=TRUE', 'superUser=zk', 'superUser.b=ops']);
    expect(config.sasl).toMatchObject({ removeHostFromPrincipal: true, removeRealmFromPrincipal: false, superUsers: ['zk', 'ops'] });
    expect(config.enforceAuth).toBeUndefined();
    expect(notes.map((note) => note.split(' ')[0])).toEqual([
      'kerberos.removeRealmFromPrincipal',
      'requireClientAuthScheme',
      'jaasLoginRenew',
    ]);
  });

  test.each([
    ['enforce.auth.schemes=x509', undefined],
    ['enforce.auth.enabled=true|enforce.auth.schemes=x509, digest', ['x509', 'digest']],
    ['sessionRequireClientSASLAuth=true|enforce.auth.enabled=true|enforce.auth.schemes=digest', ['sasl']],
    ['sessionRequireClientSASLAuth=none', undefined],
  ])('%s enforces %j', (lines, schemes) => {
    expect(read(lines.split('|')).config.enforceAuth).toEqual(schemes);
  });

  test.each<[string, JavaSettings, string]>([
    ['enforce.auth.enabled=true', {}, 'zoo.cfg:1: enforce.auth.enabled needs enforce.auth.schemes'],
    ['enforce.auth.enabled=true|enforce.auth.schemes=sasl,krb', {}, 'zoo.cfg:2: enforce.auth.enabled needs'],
    ['sessionRequireClientSASLAuth=true', {}, 'would turn every client away'],
    ['security.auth_to_local=RULE:', {}, 'zoo.cfg:1: security.auth_to_local: "RULE:" is neither'],
    ['sasl.serverconfig=Missing', { jaasFile }, 'has no section "Missing"'],
    ['', { jaasFile: join(folder, 'none') }, 'none cannot be read'],
    ['', { jaasFile: file('broken.conf', '\nServer { M required user_a="b" }') }, 'broken.conf, line 2'],
    ['', { properties: properties('zookeeper.enforce.auth.enabled=yes') }, 'JVMFLAGS: zookeeper.enforce.auth.enabled must be true'],
  ])('%s is refused with the cause (%#)', (lines, java, message) => {
    expect(() => read(lines.split('|'), java)).toThrow(message);
  });

  test.each<[string, JavaSettings, string]>([
    [PROVIDER, {}, 'no client can log in by SASL: name a jaas.conf'],
    [PROVIDER, { jaasFile: file('empty.conf', '') }, 'has no section "Server"'],
    ['', { jaasFile }, 'ACLs cannot use the scheme sasl without'],
    ['', { properties: properties('zookeeper.skipACL=yes') }, '-Dzookeeper.skipACL changes nothing'],
  ])('%s gets a note (%#)', (line, java, note) => {
    expect(read([line], java).notes).toEqual([expect.stringContaining(note)]);
  });

  test('overrides the system properties', async () => {
    const given = [`java.security.auth.login.config=${jaasFile}`, 'zookeeper.superUser=a', 'zookeeper.sasl.serverconfig=Other'];
    const { sasl } = read(['superUser=b'], { properties: properties(...given) }).config;
    expect([sasl?.superUsers, await logIn(sasl?.mechanism, 'eve', 'x')]).toEqual([['b'], 'eve']);
  });

  test('replaces the password of super, but does not create the user', async () => {
    const line = 'SASLAuthenticationProvider.superPassword="new # one"';
    expect(await logIn(read([line]).config.sasl?.mechanism, 'super', '"new # one"')).toBe('super');
    await expect(logIn(read([line, 'sasl.serverconfig=Other']).config.sasl?.mechanism, 'super', '"new # one"')).rejects.toThrow('unknown');
  });
});

/** Sends a token that begins no login, and resolves when the server has answered it. */
function tryToken(server: RunningServer, address: string): Promise<ServerMessage> {
  return new Promise((resolve) => {
    const port = server.accept({ address, send: (message) => message.kind === 'reply' && resolve(message), close() {} });
    const passwd = new Uint8Array(16);
    port.receive({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, timeOut: 9_000, sessionId: 0n, passwd, readOnly: false });
    port.receive({ kind: 'request', xid: 1, request: { type: OpCode.sasl, token: new Uint8Array(1) } });
  });
}

describe('startServer', () => {
  test.each([
    [{ mechanism: acceptJaas(jaasFile) }, 'does not use DIGEST-MD5'],
    [undefined, 'this server has no mechanism'],
  ])('logs a failure once for each address, and reports them all (%#)', async (sasl, cause) => {
    const lines: string[] = [];
    const log = { info() {}, error() {}, warn: (fields: object, message: string) => lines.push(message + JSON.stringify(fields)) };
    let failures = 0;
    await using server = await startServer({ memory: true, client: false, logger: log, sasl, onAuthFailure: () => failures++ });
    await server.ready();
    for (const address of ['10.0.0.1', '10.0.0.1', '10.0.0.2']) await tryToken(server, address);
    expect(lines).toEqual([1, 2].map((last) => expect.stringMatching(`${cause}.*10.0.0.${last}`)));
    expect(failures).toBe(3);
  });

  test('refuses settings that no client could meet', async () => {
    await expect(startServer({ memory: true, enforceAuth: ['sasl'] })).rejects.toThrow('needs sasl.mechanism');
    const mechanism = { ...acceptDigestMd5({}), verify: () => Promise.reject(new Error('no keytab')) };
    await expect(startServer({ memory: true, sasl: { mechanism } })).rejects.toThrow('no keytab');
  });
});

test('the clients of an ensemble in this process log in', async () => {
  const sasl = { mechanism: 'DIGEST-MD5', username: 'bob', password: 'canary' } as const;
  const ensemble = { sasl: { mechanism: acceptJaas(jaasFile) }, enforceAuth: ['sasl'] } as const;
  await using secured = await openEnsemble('memory:3/app', { sasl, ensemble });
  expect(await (await secured.connect()).whoAmI()).toEqual([{ scheme: 'sasl', id: 'bob' }]);
  await using open = await openEnsemble('memory:1', { sasl });
  expect(await (await open.connect()).whoAmI()).toEqual([]);
});

test('acceptDigestMd5 knows only the given users, and repeats no password', async () => {
  expect(await logIn(acceptDigestMd5({ bob: 'x' }), 'bob', 'x')).toBe('bob');
  await expect(logIn(acceptDigestMd5({ bob: 'x' }), 'constructor', '')).rejects.toThrow('unknown');
  expect(() => acceptDigestMd5({ bob: 1234 as never })).toThrow(/^the password of "bob" must be a string$/);
  expect(() => acceptDigestMd5('bob:x' as never)).toThrow(/^acceptDigestMd5 needs an object with the password of each user$/);
});
