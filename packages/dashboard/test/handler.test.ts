import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CREATOR_ALL_ACL, Ensemble } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { changes, reads } from '../src/http/routes.js';
import { type DashboardOptions, dashboard } from '../src/index.js';

const SET = { path: '/config', text: 'green', version: 0 };

async function served(options: DashboardOptions<IncomingMessage> = {}) {
  const ensemble = await Ensemble.start({ servers: 1 });
  const logged: unknown[] = [];
  const client = await ensemble.connect({ logger: { info() {}, warn() {}, error: (fields) => void logged.push(fields) } });
  await client.create('/config', 'blue');
  const server = createServer(dashboard(client, options));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() =>
    client
      .close()
      .then(() => ensemble.close())
      .then(() => void server.close()),
  );
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/any/path`;
  const call = async (route: string, given?: Parameters<typeof fetched>[1]) => {
    const { status, text } = await fetched(`${base}/api/${route}`, given);
    return { status, ...JSON.parse(text) };
  };
  return { client, base, call, logged, stored: async () => String((await client.getData('/config')).data) };
}

test('the page is found below any path, and a redirect stays there', async () => {
  const { base } = await served();
  expect(await fetched(`${base}?a=1`)).toMatchObject({ status: 307, headers: { location: './path/?a=1' } });
  expect((await fetched(`${base}//javascript:x`)).headers.location).toBe('./javascript:x/');
  for (const [name, type] of Object.entries({ '': 'text/html', 'dashboard.js': 'text/javascript', 'dashboard.css': 'text/css' }))
    expect(await fetched(`${base}/${name}`)).toMatchObject({ status: 200, headers: { 'content-type': `${type}; charset=utf-8` } });
});

test('nothing changes without the option, or if the host does not say true', async () => {
  const refusals = [undefined, () => false, async () => false, () => 'yes' as never, () => undefined as never];
  for (const allowChanges of refusals) {
    const { call, stored } = await served({ allowChanges });
    for (const route of changes.keys())
      expect(await call(route, posting(SET))).toMatchObject({ status: 403, error: { code: 'FORBIDDEN' } });
    expect([await call('access'), await stored()]).toEqual([{ status: 200, mayChange: false }, 'blue']);
  }
});

test("an error of the host's check refuses the change, and goes only to the log", async () => {
  const err = new Error('canary');
  const { call, stored, logged } = await served({ allowChanges: () => Promise.reject(err) });
  const answer = await call('set', posting(SET));
  expect([answer.status, await stored(), logged]).toEqual([500, 'blue', [{ err }]]);
  expect(JSON.stringify(answer)).not.toContain('canary');
});

test.each<Record<string, string>>([
  { origin: 'http://other.example' },
  { origin: 'null' },
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-site' },
  { host: 'rebound.example', 'sec-fetch-site': 'same-origin' },
  { host: 'localhost.rebound.example:80' },
])('a request with %j reads and changes nothing', async (headers) => {
  const { call, stored } = await served({ allowChanges: () => true, hosts: ['ops.example'] });
  for (const route of reads.keys()) expect((await call(`${route}?path=/config`, { headers })).status).toBe(403);
  for (const route of changes.keys()) expect((await call(route, posting(SET, headers))).status).toBe(403);
  expect(await stored()).toBe('blue');
  expect((await call('set', posting(SET, { host: 'OPS.example:8443', origin: 'https://OPS.example:8443' }))).status).toBe(200);
});

test('wrong calls are answered with what would be right', async () => {
  const { call, stored, logged } = await served({ allowChanges: () => true });
  const cases: [string, Parameters<typeof fetched>[1], number, string][] = [
    ['nothing', {}, 404, 'these are access, health'],
    ['set?path=/config&text=x&version=0', {}, 405, 'needs POST'],
    ['znode', {}, 400, 'like /config'],
    ['znode?path=/config/', {}, 400, 'like /config'],
    ['znode?path=%2F%00', {}, 400, 'like /config'],
    ['znode?path=/none', {}, 404, '/none does not exist'],
    ['children?path=/&cursor=x', {}, 400, 'the previous page'],
    ['set', posting(SET, { 'content-type': 'text/plain' }), 400, 'application/json'],
    ['set', { ...posting(SET), body: '{' }, 400, 'must be JSON'],
    ['set', posting([]), 400, 'a JSON object'],
    ['set', posting({ path: '/config', version: 0 }), 400, '"text" or "base64"'],
    ['set', posting({ ...SET, version: undefined }), 400, 'a whole number'],
    ['set', posting({ ...SET, version: -1 }), 400, 'switch the check off'],
    ['set', posting({ ...SET, version: 2 ** 40 }), 400, 'version'],
    ['set', posting({ ...SET, version: 1 }), 409, 'has another version'],
    ['set', posting(SET, { 'content-length': String(2 ** 30) }), 413, 'at most'],
    ['delete', posting({ path: '/', znodes: 99 }), 400, 'cannot be deleted'],
    ['delete', posting({ path: '/zookeeper/quota', znodes: 99 }), 400, 'cannot be deleted'],
    ['delete', posting({ path: '/config', znodes: 0 }), 409, 'nothing was deleted'],
    ['end-session', posting({ id: '0x0' }), 400, 'that of a session'],
    ['end-session', posting({ id: '0x5' }), 404, 'no session 0x5'],
    ['import', posting({ path: '/', subtree: [], overwrite: 'no' }), 400, 'true or false'],
  ];
  for (const [route, options, status, words] of cases)
    expect(await call(route, options), route).toMatchObject({ status, error: { message: expect.stringContaining(words) } });
  expect([await stored(), logged]).toEqual(['blue', []]);
});

test('no answer has a password or its hash, and known data is not sent again', async () => {
  const { client, call } = await served();
  await client.addAuth('digest', 'ann:canary');
  await client.create('/own', 'mine', { acl: CREATOR_ALL_ACL });
  const hash = (await client.getACL('/own')).acl[0]?.id.id.slice('ann:'.length);
  for (const route of reads.keys()) {
    const answer = JSON.stringify(await call(`${route}?path=/own`));
    expect([answer.includes('"status":200'), answer.includes('canary'), answer.includes(String(hash))], route).toEqual([
      true,
      false,
      false,
    ]);
  }
  const { base64, stat } = await call('znode?path=/own');
  expect([atob(base64), (await call(`znode?path=/own&mzxid=${stat.mzxid}`)).base64]).toEqual(['mine', undefined]);
});

test('the dashboard ends with its client, and wrong arguments are refused', async () => {
  const { client, call } = await served();
  expect(() => dashboard(Promise.resolve(client) as never)).toThrow('the result of await openCoordinator');
  expect(() => dashboard(client, { allowChanges: true as never })).toThrow('a function that decides for each request');
  expect(() => dashboard(client, { hosts: ['a:80'] })).toThrow('host names without ports');
  await client.close();
  expect(await call('health')).toMatchObject({ status: 503 });
});
