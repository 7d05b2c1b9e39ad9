/** Each caller of the admin port has its own rights, at each command and at each route. */
import { createHash } from 'node:crypto';
import { connect } from '@quorate/connect';
import { type Acl, Ensemble, formatSessionId, Permission } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { servedHandler } from '../../../checks/harness/served-handler.ts';
import { SUPER_DIGEST, SUPER_PROOF } from '../../../checks/harness/settings.ts';
import { type AdminConfig, type ServerConfig, startServer } from '../src/index.js';
import { adminDashboard } from '../src/server/monitoring/admin-dashboard.js';
import type { ServerView } from '../src/server/monitoring/server-view.js';

const as = (login: string) => ({ authorization: `digest ${login}` });

function entryOf(login: string, perms: number = Permission.ALL): Acl {
  return { perms, id: { scheme: 'digest', id: `${login.split(':')[0]}:${createHash('sha1').update(login).digest('base64')}` } };
}

/** Starts a server whose root has these owners. Only its owner may read the znode `/LOGIN`. */
async function ownedBy(logins: readonly string[], admin: Partial<AdminConfig> = {}) {
  const warnings: string[] = [];
  const logger = { info() {}, error() {}, warn: (_: object, message: string) => void warnings.push(message) };
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0, ...admin }, superDigest: SUPER_DIGEST, logger });
  const client = await connect(server.clientAddress as string, { sessionTimeoutMs: 30_000 });
  onTestFinished(() => client.close().then(() => server.close()));
  await client.addAuth('digest', SUPER_PROOF);
  const acl = logins.map((login) => entryOf(login));
  await client.setACL('/', acl);
  for (const login of logins) await client.create(`/${login}`, '', { acl: [entryOf(login)] });
  const ask = (path: string, options?: Parameters<typeof fetched>[1]) => fetched(`http://${server.adminAddress}/${path}`, options);
  const read = async (login: string, path: string) => (await ask(`dashboard/api/znode?path=${path}`, { headers: as(login) })).status;
  return { client, warnings, ask, read };
}

test.each([{}, { snapshot: true }, { unrestricted: true }])('with %j, nobody has the rights of an earlier visitor', async (admin) => {
  const logins = ['ann:one', 'bob:one', 'ann:two'];
  const { ask, read } = await ownedBy(logins, { ...admin, allowChanges: true });
  for (const login of [SUPER_PROOF, ...logins])
    for (const owner of logins)
      expect(await read(login, `/${owner}`), `${login} reads /${owner}`).toBe(login === owner || login === SUPER_PROOF ? 200 : 403);
  expect((await ask('dashboard/api/set', posting({ path: '/ann:one', text: '', version: 0 }, as('bob:one')))).status).toBe(403);
});

test('an owner is refused as soon as it lacks any permission on the root, although its session is open', async () => {
  const { client, read } = await ownedBy(['ann:one']);
  expect(await read('ann:one', '/ann:one')).toBe(200);
  for (const lacking of ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] as const) {
    await client.setACL('/', [entryOf('ann:one', Permission.ALL & ~Permission[lacking])]);
    expect(await read('ann:one', '/ann:one'), lacking).toBe(401);
  }
});

test('only the eight latest visitors keep a session', async () => {
  const logins = Array.from({ length: 9 }, (_, at) => `user:${at}`);
  const { client, read } = await ownedBy(logins);
  const sessions = async (): Promise<string[]> => {
    const report: { sessions: { id: string }[] } = JSON.parse(String((await client.getData('/zookeeper/quorate/sessions')).data));
    return report.sessions.map(({ id }) => id).filter((id) => id !== formatSessionId(client.sessionId));
  };
  for (const login of logins.slice(0, 8)) await read(login, '/');
  const [first, , ...others] = await sessions();
  for (const login of ['user:0', 'user:8']) await read(login, '/');
  await expect.poll(sessions, { timeout: 20_000 }).toEqual([first, ...others, expect.any(String)]);
});

test('a stranger runs only the open commands, and an owner of the root also those that reveal nothing', async () => {
  const { ask } = await ownedBy(['ann:one']);
  const names = (await ask('commands')).text.match(/(?<=\/commands\/)\w+/g) ?? [];
  const allowed = async (headers: Record<string, string>): Promise<string[]> => {
    const answers = await Promise.all(names.map((name) => ask(`commands/${name}`, { headers })));
    return names.filter((_, at) => answers[at]?.status !== 403);
  };
  const open = 'dirs hash is_read_only last_snapshot leader monitor observers ruok server_stats watch_summary zabstate'.split(' ');
  expect(await allowed({})).toEqual(open);
  expect(await allowed(as('ann:one'))).toEqual([...open, 'connection_stat_reset', 'shed_connections', 'stat_reset'].sort());
});

test('a wrong login at the dashboard is logged, and a missing one is not', async () => {
  const { ask, read, warnings } = await ownedBy(['ann:one']);
  expect([(await ask('dashboard/api/export?path=/')).status, await read('ann:wrong', '/')]).toEqual([401, 401]);
  expect(warnings.filter((warning) => warning.includes('login'))).toEqual([expect.stringContaining('is not the superuser')]);
});

test('a browser logs in by its certificate, without a header', async () => {
  const authority = await Authority.found('Test CA');
  const own = await authority.issue('127.0.0.1', { commonName: 'operator' });
  const admin = { port: 0, tls: { ...own, clientCertificates: 'OPTIONAL' } } as const;
  await using server = await startServer({ memory: true, client: { port: 0 }, superX509: 'CN=operator', admin });
  await server.ready();
  const url = `https://${server.adminAddress}/dashboard/api/znode?path=/`;
  expect([await fetched(url, own), await fetched(url, { ca: own.ca })]).toMatchObject([{ status: 200 }, { status: 401 }]);
});

describe('a dashboard at a public address', () => {
  const UNRESTRICTED = { admin: { port: 0, unrestricted: true } };

  /** The root belongs to ann, and to the address of the caller. */
  async function served(config: ServerConfig = {}) {
    const ensemble = await Ensemble.start({ servers: 1 });
    onTestFinished(() => ensemble.close());
    const client = await ensemble.connect();
    await client.setACL('/', [entryOf('ann:one'), { perms: Permission.ALL, id: { scheme: 'ip', id: '127.0.0.1' } }]);
    const view = { server: ensemble.reportingServer, config: { superDigest: SUPER_DIGEST, ...config } } as ServerView;
    const handler = adminDashboard(view);
    return { client, server: view.server, handler, call: await servedHandler(handler, '192.0.2.1') };
  }

  const servers = [1, 2].map((sid) => ({ sid, host: `zk${sid}.example`, quorumPort: 1, electionPort: 2 }));

  test.each<[string, ServerConfig, Record<string, string>, number]>([
    ['a password under any name', {}, { ...as('ann:one'), host: 'any.example' }, 200],
    ['a wrong password from the address of an owner', {}, as('ann:wrong'), 401],
    ['that address', {}, { authorization: 'ip' }, 200],
    ['that address under a foreign name', {}, { authorization: 'ip', host: 'any.example' }, 401],
    ['a foreign name if it is unrestricted', UNRESTRICTED, { host: 'any.example' }, 403],
    ['a wrong password if it is unrestricted', UNRESTRICTED, as('ann:wrong'), 200],
    ['the name of its server', { ...UNRESTRICTED, sid: 2, servers }, { host: 'zk2.example' }, 200],
    ['the name of another server', { ...UNRESTRICTED, sid: 2, servers }, { host: 'zk1.example' }, 403],
    ['an owner with one of the required schemes', { enforceAuth: ['sasl', 'digest'] }, as('ann:one'), 200],
  ])('answers %s', async (_, config, headers, status) => {
    const { call } = await served(config);
    expect((await call('znode?path=/zookeeper', { headers })).status).toBe(status);
  });

  test('shows addresses to an administrator, and not to an owner of the root', async () => {
    const { server, call } = await served();
    const status = server.reporter.status();
    vi.spyOn(server.reporter, 'status').mockReturnValue({ ...status, addresses: { 1: 'canary:2181' } });
    const answers = await Promise.all([as(SUPER_PROOF), as('ann:one'), {}].map((headers) => call('health', { headers })));
    expect(answers.map(({ text }) => text.includes('canary'))).toEqual([true, false, false]);
  });

  test('lists the sessions for everybody if it is unrestricted', async () => {
    const { client, call } = await served(UNRESTRICTED);
    expect((await call('coordination')).text).toContain(formatSessionId(client.sessionId));
  });

  test.each(['hand-over', 'end-session'])('refuses %s to an owner of the root before it asks a server', async (route) => {
    const { call } = await served({ admin: { port: 0, allowChanges: true } });
    expect((await call(route, posting({}, as('ann:one')))).text).toContain('only an administrator');
  });

  test('opens no session for the health if it closes during that request', async () => {
    const { server, handler, call } = await served();
    const status = server.reporter.status();
    vi.spyOn(server.reporter, 'status').mockImplementation(() => {
      void handler.close();
      return status;
    });
    expect([(await call('health', { headers: as('ann:one') })).status, [...server.sessions].length]).toEqual([200, 1]);
  });

  test('ends its sessions when it closes, and opens no more', async () => {
    const { server, handler, call } = await served();
    const read = async () => [(await call('znode?path=/', { headers: as('ann:one') })).status, [...server.sessions].length];
    expect(await read()).toEqual([200, 2]);
    await handler.close();
    expect(await read()).toEqual([503, 1]);
  });
});
