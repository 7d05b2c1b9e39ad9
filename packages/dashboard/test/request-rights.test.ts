/** The checks that a request passes before it reaches a route. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { Ensemble } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { posting } from '../../../checks/harness/http.ts';
import { servedHandler } from '../../../checks/harness/served-handler.ts';
import { ApiError } from '../src/api-error.js';
import { BODY_BYTES_MAX } from '../src/body-limit.js';
import { openDashboard } from '../src/dashboard.js';
import { isCrossSite, isProxiedPage, namesKnownHost } from '../src/http/foreign-pages.js';
import { handlerOf } from '../src/http/handler.js';
import { BRACKETS_MAX, readBody } from '../src/http/request-body.js';
import { Transfers } from '../src/http/transfers.js';
import { type DashboardOptions, dashboard } from '../src/index.js';

async function started(options: Partial<DashboardOptions> = {}) {
  const ensemble = await Ensemble.start({ servers: 1 });
  onTestFinished(() => ensemble.close());
  const client = await ensemble.connect();
  return { ensemble, client, host: openDashboard({ blueprint: () => client.blueprint }, { allow: () => true, ...options }) };
}

test.each([
  ['127.0.0.1', undefined, 403],
  ['::ffff:127.0.0.1', undefined, 403],
  ['::1', undefined, 403],
  ['192.0.2.1', undefined, 200],
  ['192.0.2.1', ['ops.example'], 403],
])('at %s with the hosts %j, an unknown name gets %i', async (address, hosts, status) => {
  const call = await servedHandler(handlerOf((await started({ hosts })).host), address);
  expect((await call('access', { headers: { host: 'rebound.example' } })).status).toBe(status);
});

test('a stranger takes no place in the line of transfers', async () => {
  const { host } = await started({ allowChanges: () => true });
  vi.spyOn(host, 'inspectorFor').mockImplementation(() => {
    throw new ApiError('UNAUTHORIZED', 'log in');
  });
  const turn = vi.spyOn(Transfers.prototype, 'turn');
  onTestFinished(() => turn.mockRestore());
  const call = await servedHandler(handlerOf(host));
  expect([await call('export?path=/'), await call('import', posting({}))]).toMatchObject([{ status: 401 }, { status: 401 }]);
  expect(turn).not.toHaveBeenCalled();
});

test('a request that began before the close may not look at the tree', async () => {
  const { host } = await started();
  const request = {} as IncomingMessage;
  expect(host.mayInspect(request)).toBe(true);
  await host.close();
  expect(host.mayInspect(request)).toBe(false);
});

test('a change that is allowed only after the close opens no session', async () => {
  const { client, host } = await started({ allowChanges: (): Promise<boolean> => host.close().then(() => true) });
  await client.create('/a', 'old');
  const call = await servedHandler(handlerOf(host));
  expect((await call('set', posting({ path: '/a', text: 'new', version: 0 }))).status).toBe(503);
  expect(host.inspectorFor({} as IncomingMessage).sessions).toEqual([]);
});

test("the dashboard outlives its client's session", async () => {
  const { ensemble, client } = await started();
  const call = await servedHandler(dashboard(client, { allow: () => true }));
  ensemble.expireSession(client);
  await expect.poll(() => client.state, { timeout: 20_000 }).toBe('EXPIRED');
  expect((await call('znode?path=/')).status).toBe(200);
});

test('a misspelt list of hosts is not ignored', async () => {
  const { client } = await started();
  expect(() => dashboard(client, { allow: () => true, host: ['ops.example'] } as never)).toThrow('host is not an option');
});

test('a page over HTTPS is the own one, unless the browser says otherwise', () => {
  const origin = 'https://ops.example';
  expect(isCrossSite({ origin, host: 'ops.example' })).toBe(false);
  const proxied = [{ host: 'ops.example:443' }, { host: 'ops.example:80' }, { 'sec-fetch-site': 'same-site' }];
  expect(proxied.map((headers) => isProxiedPage({ origin, ...headers }, ['ops.example']))).toEqual([true, false, false]);
});

test('an empty name is never a known one, and only HTTP/1.0 needs none', () => {
  expect([isProxiedPage({ origin: 'null' }, ['']), namesKnownHost({ host: '' }, ['']), namesKnownHost({}, [])]).toEqual([
    false,
    false,
    true,
  ]);
});

test('a body that announces too much is refused at once, with the command for large imports', async () => {
  const call = await servedHandler(handlerOf((await started({ allowChanges: () => true })).host));
  const announcing = posting({}, { 'content-length': String(2 ** 30) });
  expect((await call('set', announcing)).text).toContain(`at most ${BODY_BYTES_MAX} `);
  expect((await call('import', announcing)).text).toContain('quorate import-tree');
});

test.each([
  ['too many bytes', ['{', ' '.repeat(BODY_BYTES_MAX), '}'], `at most ${BODY_BYTES_MAX} bytes`],
  ['too many objects', [`{"a":[${'{},'.repeat(BRACKETS_MAX)}0]}`], `at most ${BRACKETS_MAX} of`],
  ['too many lists', [`{"a":[${'[],'.repeat(BRACKETS_MAX)}0]}`], `at most ${BRACKETS_MAX} of`],
  ['null', ['nu', 'll'], 'a JSON object'],
  ['a number', ['7'], 'a JSON object'],
])('a body of %s that comes without its length is refused', async (_name, chunks, message) => {
  const request = Object.assign(Readable.from(chunks.map((chunk) => Buffer.from(chunk))), {
    headers: { 'content-type': 'application/json' },
  });
  await expect(readBody(request as IncomingMessage, undefined)).rejects.toThrow(message);
});

test('a text that a framework has read has the same limit, which the largest znode stays within', async () => {
  const request = { readableEnded: true, headers: { 'content-type': 'application/json' } } as IncomingMessage;
  const largest = { text: '"'.repeat(2 ** 20) };
  expect(await readBody(request, JSON.stringify(largest))).toEqual(largest);
  await expect(readBody(request, '{}'.padEnd(BODY_BYTES_MAX + 1))).rejects.toThrow('quorate import-tree');
});
