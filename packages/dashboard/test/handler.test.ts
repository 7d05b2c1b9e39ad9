import { once } from 'node:events';
import { createServer, type IncomingMessage, request } from 'node:http';
import * as http2 from 'node:http2';
import { type AddressInfo, connect } from 'node:net';
import { CREATOR_ALL_ACL, Ensemble } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { BODY_BYTES_MAX } from '../src/body-limit.js';
import { changes, reads } from '../src/http/routes.js';
import { TRANSFERS_MAX } from '../src/http/transfers.js';
import { type DashboardOptions, dashboard } from '../src/index.js';

const SET = { path: '/config', text: 'green', version: 0 };

async function served(options: Partial<DashboardOptions<IncomingMessage>> = {}) {
  const ensemble = await Ensemble.start({ servers: 1 });
  const logged: unknown[] = [];
  const client = await ensemble.connect({ logger: { info() {}, warn() {}, error: (fields) => void logged.push(fields) } });
  await client.create('/config', 'blue');
  const server = createServer(dashboard(client, { allow: () => true, ...options }));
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

test('a caller gets nothing unless allow says true', async () => {
  const answers: Record<string, () => unknown> = { yes: async () => true, no: () => false, late: async () => false, text: () => 'yes' };
  const { base, call, stored, logged } = await served({
    allow: ({ headers }) => (answers[String(headers.cookie)] as () => boolean)(),
    allowChanges: () => true,
  });
  for (const [cookie, status] of Object.entries({ no: 403, late: 403, text: 403, throws: 500 })) {
    for (const path of ['', 'dashboard.js', ...[...reads.keys()].map((route) => `api/${route}?path=/config`)])
      expect(await fetched(`${base}/${path}`, { headers: { cookie } })).toMatchObject({
        status,
        text: expect.not.stringContaining('blue'),
      });
    const post = posting(SET);
    expect(await call('set', { ...post, headers: { ...post?.headers, cookie } })).toMatchObject({ status });
  }
  expect([await stored(), logged.length > 0]).toEqual(['blue', true]);
  expect(await call('znode?path=/config', { headers: { cookie: 'yes' } })).toMatchObject({ status: 200 });
});

test('nothing changes without the option, or if the host does not say true', async () => {
  const refusals = [undefined, () => false, async () => false, () => 'yes' as never, () => undefined as never];
  for (const allowChanges of refusals) {
    const { call, stored } = await served({ allowChanges });
    for (const route of changes.keys())
      expect(await call(route, posting(SET))).toMatchObject({ status: 403, error: { code: 'FORBIDDEN' } });
    expect([await call('access'), await stored()]).toEqual([
      { status: 200, mayChange: false, refusal: expect.stringMatching(/allow/) },
      'blue',
    ]);
  }
});

test.each(['announced', 'streamed'])('a sender reads the refusal of a body far above the limit, which is %s', async (form) => {
  const { base, call } = await served({ allowChanges: () => true });
  const body = Buffer.alloc(10 * BODY_BYTES_MAX, ' ');
  const length = form === 'announced' ? { 'content-length': body.length } : { 'transfer-encoding': 'chunked' };
  const sending = request(`${base}/api/import`, { method: 'POST', headers: { 'content-type': 'application/json', ...length } });
  const events: unknown[] = [];
  sending.on('response', (response) => events.push(response.resume().statusCode)).on('error', (error) => events.push(error));
  await new Promise((resolve) => sending.end(body).on('close', resolve));
  expect([events, (await call('set', posting(SET))).status]).toEqual([[413], 200]);
});

test('a refused body that never ends loses its connection after 5 s', async () => {
  const { base } = await served({ allowChanges: () => true });
  const headers = { 'content-type': 'application/json', 'content-length': 2 ** 30 };
  const begunMs = performance.now();
  const sending = request(`${base}/api/import`, { method: 'POST', headers }).on('error', () => {});
  const trickle = setInterval(() => sending.write(' '), 50);
  onTestFinished(() => clearInterval(trickle));
  const [response] = await once(sending, 'response');
  expect(response.resume().statusCode).toBe(413);
  await expect.poll(() => sending.socket?.destroyed, { timeout: 20_000 }).toBe(true);
  expect(performance.now() - begunMs).toBeGreaterThan(4_900);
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

const PAGE = 'http://ops.example:8080';

test.each<[Record<string, string>, number]>([
  [{ origin: PAGE }, 200],
  [{ origin: PAGE, host: 'ops.example' }, 200],
  [{ origin: PAGE, 'x-forwarded-host': 'ops.example' }, 200],
  [{ origin: PAGE, 'x-forwarded-host': 'OPS.example:8080, inner.example' }, 200],
  [{ origin: 'http://ops.example', 'x-forwarded-host': 'ops.example:80' }, 200],
  [{ origin: 'http://[fd00::1]:8080' }, 200],
  [{ origin: PAGE, host: 'ops.example:9090' }, 403],
  [{ origin: PAGE, 'x-forwarded-host': 'ops.example:9090' }, 403],
  [{ origin: PAGE, 'x-forwarded-host': 'other.example:8080' }, 403],
  [{ origin: PAGE, 'sec-fetch-site': 'same-site' }, 403],
  [{ origin: PAGE, 'content-type': 'text/plain' }, 400],
  [{ origin: 'http://rebound.example', 'x-forwarded-host': 'rebound.example' }, 403],
  [{ origin: 'http://other.example', 'x-forwarded-host': 'ops.example' }, 403],
  [{ origin: 'http://ops.example.other.example' }, 403],
  [{ origin: 'http://localhost:3000' }, 403],
  [{ origin: 'http://192.0.2.1' }, 403],
])('behind a proxy, a change with %j gets %i, and a read with an Origin is refused', async (headers, status) => {
  const { call, stored } = await served({ allowChanges: () => true, hosts: ['ops.example', 'fd00::1'] });
  expect([(await call('set', posting(SET, headers))).status, await stored()]).toEqual([status, status === 200 ? 'green' : 'blue']);
  expect((await call('znode?path=/config', { headers })).status).toBe(403);
});

test('over HTTP/2, the authority is checked as the Host is', async () => {
  const { client, stored } = await served();
  const server = http2.createServer(dashboard(client, { allow: () => true, allowChanges: () => true, hosts: ['ops.example'] }) as never);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => session.close(() => server.close()));
  const statusOf = async (name: string, route: string, body?: object): Promise<number> => {
    const asked = { ':authority': name, ':path': `/api/${route}`, ':method': body ? 'POST' : 'GET', origin: `http://${name}` };
    const stream = session.request({ ...asked, 'content-type': 'application/json' }, { endStream: false });
    return (await once(stream.end(JSON.stringify(body)).resume(), 'response'))[0][':status'];
  };
  expect([await statusOf('rebound.example', 'health'), await statusOf('rebound.example', 'set', SET)]).toEqual([403, 403]);
  expect([await statusOf('ops.example:81', 'export?path=/config'), await stored()]).toEqual([200, 'blue']);
  expect([await statusOf('ops.example:81', 'set', SET), await stored()]).toEqual([200, 'green']);
});

test('an export waits while other transfers run, and other reads do not', async () => {
  let begun = 0;
  const { base, call, client } = await served({ allowChanges: () => ++begun > 0 });
  const uploads = Array.from({ length: TRANSFERS_MAX }, () => request(`${base}/api/import`, { ...posting({}), agent: false }));
  for (const upload of uploads) upload.on('error', () => {}).write('{');
  await expect.poll(() => begun, { timeout: 20_000 }).toBe(TRANSFERS_MAX);
  const exports = Array.from({ length: 12 }, () => call('export?path=/config'));
  for (let read = 0; read < 5; read++) expect((await call('znode?path=/config')).status).toBe(200);
  await client.setData('/config', 'later');
  for (const upload of uploads) upload.destroy();
  for (const exported of await Promise.all(exports)) expect(exported).toMatchObject({ status: 200, znodes: [{ text: 'later' }] });
});

test('a caller that pipelines exports and leaves keeps no turn', async () => {
  let release: ((mayChange: boolean) => void) | undefined;
  const { base, call } = await served({ allowChanges: () => new Promise((resolve) => (release = resolve)) });
  const socket = connect(Number(new URL(base).port), '127.0.0.1');
  const get = (route: string): string => `GET /api/${route} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
  socket.write(get('access') + get('export?path=/config').repeat(TRANSFERS_MAX));
  await expect.poll(() => release, { timeout: 20_000 }).toBeDefined();
  socket.destroy();
  expect((await call('export?path=/config')).status).toBe(200);
});

test('null data is shown and written as such', async () => {
  const { call } = await served({ allowChanges: () => true });
  await call('set', posting({ path: '/config', version: 0, isNull: true }));
  expect(await call('znode?path=/config')).toMatchObject({ base64: '', isNull: true });
  await call('set', posting({ path: '/config', version: 1, text: '' }));
  expect(await call('znode?path=/config')).toMatchObject({ base64: '', isNull: false });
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
    ['children?path=/&page=0', {}, 400, 'from 1'],
    ['set', posting({ ...SET, mzxid: 5 }), 400, 'must be a zxid'],
    ['create', posting({ path: '/config', text: '' }), 409, 'exists already'],
    ['create', posting({ path: '/zookeeper/mine', text: '' }), 400, 'belongs to the servers'],
    ['set', posting(SET, { 'content-type': 'text/plain' }), 400, 'application/json'],
    ['set', { ...posting(SET), body: '{' }, 400, 'must be JSON'],
    ['set', posting([]), 400, 'a JSON object'],
    ['set', posting({ path: '/config', version: 0 }), 400, '"text" or "base64"'],
    ['set', posting({ ...SET, isNull: true }), 400, 'or else "isNull"'],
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
  await client.create('/own/summary', '{"format":1}', { acl: CREATOR_ALL_ACL });
  const hash = (await client.getACL('/own')).acl[0]?.id.id.slice('ann:'.length);
  for (const route of reads.keys()) {
    const answer = JSON.stringify(await call(`${route}?path=/own&id=a&topic=sessions&state=failed`));
    // Only an instance that has a queue open can find a task.
    const status = route.includes('task') ? 404 : 200;
    expect([answer.includes(`"status":${status}`), answer.includes('canary'), answer.includes(String(hash))], route).toEqual([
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
  expect(() => dashboard(Promise.resolve(client) as never, { allow: () => true })).toThrow('the result of await openCoordinator');
  expect(() => dashboard(client, { allow: () => true, allowChanges: true as never })).toThrow('a function that decides for each request');
  for (const options of [undefined, {}, { allowChanges: () => true }])
    expect(() => dashboard(client, options as never)).toThrow('dashboard needs the option allow');
  expect(() => dashboard(client, { allow: true as never })).toThrow('allow must be a function');
  expect(() => dashboard(client, { allow: () => true, hosts: ['a:80'] })).toThrow('host names without ports');
  await client.close();
  expect(await call('health')).toMatchObject({ status: 503 });
});
