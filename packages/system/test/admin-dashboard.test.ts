/** The dashboard on the admin port, and the virtual znodes over TCP. */

import { connect } from '@quorate/connect';
import { CREATOR_ALL_ACL, CreateMode, Ensemble, formatSessionId } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { SUPER_DIGEST, SUPER_PROOF } from '../../../checks/harness/settings.ts';
import { type AdminConfig, acceptDigestMd5, listen, startServer } from '../src/index.js';

const basic = (login: string) => ({ authorization: `Basic ${Buffer.from(login).toString('base64')}` });
const SET = { path: '/open', text: 'new', version: 0 };

async function started(admin: Partial<AdminConfig>) {
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0, ...admin }, superDigest: SUPER_DIGEST });
  onTestFinished(() => server.close());
  await server.ready();
  await using owner = await connect(server.clientAddress as string);
  await owner.addAuth('digest', 'ann:pässword');
  await owner.multi([
    { op: 'create', path: '/open' },
    { op: 'create', path: '/anns', acl: CREATOR_ALL_ACL },
  ]);
  await owner.setACL('/', [...CREATOR_ALL_ACL, { perms: 1, id: { scheme: 'world', id: 'anyone' } }]);
  await owner.create('/nobodys', '', { acl: [{ perms: 1, id: { scheme: 'ip', id: '192.0.2.1' } }] });
  const call = (route: string, options?: Parameters<typeof fetched>[1]) =>
    fetched(`http://${server.adminAddress}/dashboard/api/${route}`, options);
  const readable = (headers: Record<string, string> = {}): Promise<number[]> =>
    Promise.all(['/open', '/anns', '/nobodys'].map(async (path) => (await call(`znode?path=${path}`, { headers })).status));
  return { server, call, readable };
}

test('health is open, and the tree needs an owner of the root, whose ACLs apply', async () => {
  const { call, readable } = await started({});
  expect(JSON.parse((await call('health')).text)).toMatchObject({ mayFail: 0, leader: 1 });
  expect(await call('coordination')).toMatchObject({ status: 401, headers: { 'www-authenticate': expect.stringContaining('Basic') } });
  expect(await readable()).toEqual([401, 401, 401]);
  expect(await readable(basic('ann:wrong'))).toEqual([401, 401, 401]);
  expect(await readable(basic('ann:pässword'))).toEqual([200, 200, 403]);
  expect(await readable({ authorization: `digest ${SUPER_PROOF}` })).toEqual([200, 200, 200]);
  expect(await readable({ ...basic(SUPER_PROOF), host: 'rebound.example' })).toEqual([403, 403, 403]);
  expect((await call('set', posting(SET, basic(SUPER_PROOF)))).text).toContain('--admin-allow-changes');
});

test('a stranger does not get the warnings about jobs, which have their errors', async () => {
  const { server, call } = await started({});
  await using client = await connect(server.clientAddress as string);
  await client.addAuth('digest', SUPER_PROOF);
  for (const folder of ['locks', 'leaders', 'jobs', 'values']) await client.ensurePath(`/shop/${folder}`);
  await client.create('/shop/jobs/j', JSON.stringify({ run: { startedAtMs: 0, outcome: 'failed', error: 'canary' } }));
  await expect.poll(async () => (await call('health', { headers: basic(SUPER_PROOF) })).text, { timeout: 20_000 }).toContain('canary');
  expect(await call('health')).toMatchObject({ status: 200, text: expect.not.stringContaining('canary') });
});

test('a change needs the option and an owner of the root', async () => {
  const { call } = await started({ allowChanges: true });
  expect((await call('set', posting(SET))).status).toBe(401);
  expect((await call('set', posting(SET, basic('ann:pässword')))).status).toBe(200);
});

test('an unrestricted port shows what an anonymous client sees, and is read-only', async () => {
  const { call, readable } = await started({ unrestricted: true });
  expect(await readable()).toEqual([200, 403, 403]);
  expect((await call('set', posting(SET))).status).toBe(403);
});

test('only an administrator learns the id of an expired session', async () => {
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0 }, superDigest: SUPER_DIGEST, tickTimeMs: 20 });
  onTestFinished(() => server.close());
  const client = await connect(server.clientAddress as string);
  await client.close({ signal: AbortSignal.abort() }).catch(() => {});
  const health = async (headers = {}): Promise<string> =>
    (await fetched(`http://${server.adminAddress}/dashboard/api/health`, { headers })).text;
  await expect.poll(() => health(basic(SUPER_PROOF)), { timeout: 20_000 }).toContain(formatSessionId(client.sessionId));
  expect(await health()).not.toContain(formatSessionId(client.sessionId));
  await using other = await connect(server.clientAddress as string);
  const { events } = JSON.parse(String((await other.getData('/zookeeper/quorate/status')).data));
  expect(events).toContainEqual(expect.objectContaining({ type: 'expired', session: '0x…' }));
});

test('over TCP anybody reads the status, and only an administrator lists sessions or hands over', async () => {
  await using ensemble = await Ensemble.start({ servers: 3, superDigest: SUPER_DIGEST });
  await using listener = await listen(ensemble, { port: 0 });
  await using client = await connect(listener.address, { followEnsemble: false });
  const read = async (name: string) => JSON.parse(String((await client.getData(`/zookeeper/quorate/${name}`)).data));
  const handOver = (): Promise<void> => client.delete('/zookeeper/quorate/leader');
  const { leader } = ensemble;
  expect(await read('status')).toMatchObject({ leader, voters: [1, 2, 3] });
  expect((await client.getChildren('/zookeeper')).children.sort()).toEqual(['config', 'quota']);
  for (const call of [read('sessions'), handOver()]) await expect(call).rejects.toMatchObject({ code: 'NO_AUTH' });
  await client.addAuth('digest', SUPER_PROOF);
  await client.create('/mine', '', { mode: CreateMode.EPHEMERAL });
  expect((await read('sessions')).sessions).toMatchObject([{ address: '127.0.0.1', ephemerals: ['/mine'] }]);

  // A real znode hides the virtual one.
  await client.create('/zookeeper/quorate/leader', '', { parents: true });
  await client.create('/zookeeper/quorate/status', '"real"');
  await handOver();
  expect([await read('status'), await client.exists('/zookeeper/quorate/leader'), ensemble.leader]).toEqual(['real', undefined, leader]);
  await handOver();
  expect(await ensemble.ready({ leaderNot: leader, signal: AbortSignal.timeout(20_000) })).not.toBe(leader);
});

const WORLD = { perms: 31, id: { scheme: 'world', id: 'anyone' } };

test.each([
  ['adds itself to the open root', [WORLD, ...CREATOR_ALL_ACL], undefined],
  ['takes the root for itself', CREATOR_ALL_ACL, undefined],
  ['takes the root for itself', CREATOR_ALL_ACL, false],
  ['takes the root for itself', CREATOR_ALL_ACL, true],
])('a client that %s is an administrator on every port or on none (%#)', async (_, acl, snapshot) => {
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0, snapshot, allowChanges: true } });
  onTestFinished(() => server.close());
  await using other = await connect(server.clientAddress as string);
  await using guest = await connect(server.clientAddress as string);
  await guest.addAuth('digest', 'guest:any');
  await guest.setACL('/', acl);
  const id = formatSessionId(other.sessionId);
  const [base, headers] = [`http://${server.adminAddress}`, basic('guest:any')];
  const isAllowed = async (route: string, body: object) =>
    (await fetched(`${base}/dashboard/api/${route}`, posting(body, headers))).status !== 403;
  const found = {
    command: (await fetched(`${base}/commands/connections`, { headers: { authorization: 'digest guest:any' } })).text.includes(id),
    page: (await fetched(`${base}/dashboard/api/coordination`, { headers })).text.includes(id),
    znode: (await guest.getData('/zookeeper/quorate/sessions').then(({ data }) => String(data), String)).includes(id),
    handsOver: await guest.delete('/zookeeper/quorate/leader').catch(({ code }) => code !== 'NO_AUTH'),
    handsOverInPage: await isAllowed('hand-over', {}),
    endsSession: await isAllowed('end-session', { id }),
  };
  expect(found).toEqual(Object.fromEntries(Object.keys(found).map((way) => [way, snapshot === true])));
});

test.each([
  [{}, [200, 401, 401]],
  [{ snapshot: true }, [200, 200, 401]],
  [{ unrestricted: true }, [200, 200, 200]],
])('if SASL is required, a port with %j answers the superuser, an owner and a stranger with %j', async (admin, expected) => {
  const logins = { superDigest: SUPER_DIGEST, sasl: { mechanism: acceptDigestMd5({ shop: 'p' }) }, enforceAuth: ['sasl'] } as const;
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0, ...admin }, ...logins });
  onTestFinished(() => server.close());
  await using client = await connect(server.clientAddress as string, {
    sasl: { mechanism: 'DIGEST-MD5', username: 'shop', password: 'p' },
  });
  await client.addAuth('digest', 'ann:secret');
  await client.setACL('/', [WORLD, ...CREATOR_ALL_ACL]);
  const statusOf = async (headers: Record<string, string>) =>
    (await fetched(`http://${server.adminAddress}/dashboard/api/children?path=/`, { headers })).status;
  expect(await Promise.all([basic(SUPER_PROOF), basic('ann:secret'), {}].map(statusOf))).toEqual(expected);
});

test('a name in hosts lets a proxied page make changes, but run no command', async () => {
  const { server, call } = await started({ unrestricted: true, allowChanges: true, hosts: ['ops.example'] });
  expect((await call('set', posting(SET, { origin: 'http://other.example' }))).text).toContain('quorate.adminHosts');
  const origin = 'http://ops.example:8080';
  expect((await call('set', posting(SET, { origin }))).status).toBe(200);
  expect((await fetched(`http://${server.adminAddress}/commands/stat_reset`, posting({}, { origin }))).status).toBe(403);
});
