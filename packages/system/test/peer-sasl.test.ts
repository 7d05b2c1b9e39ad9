/** SASL between servers over TCP and TLS, by options and by zoo.cfg. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@quorate/connect';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { addresses, until, VOTERS } from '../../../checks/harness/peer-world.ts';
import { type PeerSasl, type RunningServer, readZooCfg, type ServerConfig, startServer } from '../src/index.js';
import { checkExposure } from '../src/net/peers/peer-ports.js';

const folder = mkdtempSync(join(tmpdir(), 'quorate-peer-sasl-'));
const running = new Map<number, RunningServer>();
const warnings: string[] = [];

afterAll(() => rmSync(folder, { recursive: true }));
afterEach(async () => {
  for (const server of running.values()) await server.close();
  running.clear();
  warnings.length = 0;
});

const accept = { mechanism: 'DIGEST-MD5', users: { zk: 'canary' } } as const;
const login = { mechanism: 'DIGEST-MD5', username: 'zk', password: 'canary' } as const;

/** Returns a function that starts or restarts one of three servers. */
async function starter(shared: ServerConfig = {}) {
  const servers = [...(await addresses())].map(([sid, address]) => ({ sid, ...address }));
  const homes = VOTERS.map(() => mkdtempSync(join(folder, 'server-')));
  return async (sid: number, own: ServerConfig): Promise<RunningServer> => {
    await running.get(sid)?.close();
    const log = { info() {}, error() {}, warn: (_: object, message: string) => warnings.push(`${sid}: ${message}`) };
    const server = await startServer({
      sid,
      servers,
      dataDir: homes[sid - 1],
      tickTimeMs: 500,
      client: { port: 0 },
      logger: log,
      ...shared,
      ...own,
    });
    running.set(sid, server);
    return server;
  };
}

async function write(server: RunningServer, path: string): Promise<void> {
  await server.ready();
  const client = await connect(server.clientAddress as string, { followEnsemble: false, sessionTimeoutMs: 10_000 });
  await client.ensurePath(path);
  await client.close();
}

test('SASL is switched on in three rounds of restarts', async () => {
  const start = await starter();
  await Promise.all(VOTERS.map(async (sid) => (await start(sid, {})).ready()));
  for (const peerSasl of [
    { accept, required: false },
    { accept, login, required: false },
    { accept, login },
  ])
    for (const sid of VOTERS) await write(await start(sid, { peerSasl }), `/${sid}`);
  expect(warnings.filter((line) => /SASL|a wrong password|cut off/.test(line) && !line.includes('or be stopping'))).toEqual([]);
});

test('within TLS, a server with a wrong password stays out, and both sides say why', async () => {
  const authority = await Authority.found('Test CA');
  const peerTls = await authority.issue('127.0.0.1');
  const start = await starter({ peerTls, peerSasl: { accept, login } });
  await Promise.all(VOTERS.map(async (sid) => (await start(sid, {})).ready()));
  const stranger = await start(1, { peerSasl: { accept, login: { ...login, password: 'canary?' } } });
  const lines = [
    /^1: this server cannot log in at server 2: it refuses/,
    /^2: server 1 has failed to log in from 127.0.0.1: .*"zk" is wrong/,
  ];
  await until(() => lines.every((line) => warnings.some((warning) => line.test(warning))));
  await write(running.get(2) as RunningServer, '/without');
  expect([stranger.status.serving, warnings.join().includes('canary')]).toEqual([false, false]);
});

test('ports without TLS may be exposed only if a login is required', () => {
  expect(() => checkExposure('*', { sasl: { accept, login, required: false } })).toThrow('could impersonate a server');
  expect(() => checkExposure('*', { sasl: { accept, login } })).not.toThrow();
});

test.each<[unknown, string]>([
  ['canary', 'peerSasl must be an object'],
  [{ login }, 'peerSasl.accept must have the mechanism'],
  [{ accept }, 'peerSasl needs login, or required: false'],
  [{ accept, login, require: true }, 'require is not an option of peerSasl'],
  [{ accept: { ...accept, users: {} }, login }, 'at least one user'],
  [{ accept, login: { ...login, password: ['canary'] } }, 'peerSasl.login.password must be a string'],
  [{ accept: { mechanism: 'GSSAPI', keyTab: '/k' }, login }, 'keyTab is not an option of peerSasl.accept'],
])('the option %j is refused', async (peerSasl, message) => {
  const error = await startServer({ memory: true, peerSasl: peerSasl as PeerSasl }).catch((thrown: Error) => thrown);
  expect(error).toBeInstanceOf(TypeError);
  expect(String(error)).toContain(message);
  expect(String(error)).not.toContain('canary');
});

describe('zoo.cfg', () => {
  const SERVERS = 'server.1=a:1:2\nserver.2=b:1:2\n';
  const JAAS = 'QuorumServer { m required user_zk="canary"; };\nQuorumLearner { m required username="zk" password="canary"; };\n';
  const on = (...keys: readonly string[]): string => keys.map((key) => `quorum.auth.${key}=true\n`).join('');
  const ALL = on('enableSasl', 'learnerRequireSasl', 'serverRequireSasl');

  function read(lines: string, jaas?: string) {
    const jaasFile = join(folder, 'jaas.conf');
    writeFileSync(jaasFile, jaas ?? '');
    return readZooCfg('zoo.cfg', (path) => (path === 'zoo.cfg' ? `dataDir=/d\nclientPort=1\n${lines}` : '1'), jaas ? { jaasFile } : {});
  }

  test.each([
    [on('enableSasl'), { required: false }],
    [on('enableSasl', 'learnerRequireSasl'), { login, required: false }],
    [`${ALL}quorum.auth.kerberos.servicePrincipal=zk/_HOST`, { login, required: true, servicePrincipal: 'zk/_HOST' }],
  ])('reads %j', (lines, expected) => {
    expect(read(SERVERS + lines, JAAS).config.peerSasl).toEqual({ accept: { ...accept, users: new Map([['zk', 'canary']]) }, ...expected });
  });

  test('the sections may have other names', () => {
    const names = 'quorum.auth.server.saslLoginContext=Server\nquorum.auth.learner.saslLoginContext=Learner';
    expect(read(SERVERS + ALL + names, JAAS.replaceAll('Quorum', '')).config.peerSasl?.login).toEqual(login);
  });

  test('a single server needs no sections', () => {
    expect(read(ALL).notes).toContain('quorum.auth.* changes nothing: this server has no peers');
  });

  test.each([
    [on('learnerRequireSasl'), JAAS, 'needs quorum.auth.enableSasl=true'],
    [on('enableSasl', 'serverRequireSasl'), JAAS, 'needs quorum.auth.learnerRequireSasl=true'],
    [ALL, undefined, 'needs a jaas.conf with the sections "QuorumServer" and "QuorumLearner"'],
    [ALL, JAAS.replace('QuorumLearner', 'Client'), 'has no section "QuorumLearner"'],
    [ALL, JAAS.replace('user_zk', 'zk'), 'needs an option user_NAME="password"'],
  ])('refuses %j (%#)', (lines, jaas, message) => {
    expect(() => read(SERVERS + lines, jaas)).toThrow(message);
  });
});
