/** `quorate ui`, `export-tree` and `import-tree`. Their parts are tested in packages/dashboard. */
import { once } from 'node:events';
import { PassThrough, Readable } from 'node:stream';
import { listen } from '@quorate/node';
import { CREATOR_ALL_ACL, Ensemble } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { fetched, posting } from '../../../checks/harness/http.ts';
import { main } from '../src/index.js';

function start(args: readonly string[], input = '') {
  const [stdout, stderr, stop] = [new PassThrough({ encoding: 'utf8' }), new PassThrough({ encoding: 'utf8' }), new AbortController()];
  const code = main(args, { stdin: Readable.from([Buffer.from(input)]), stdout, stderr, stop: stop.signal });
  onTestFinished(async () => {
    stop.abort();
    await code;
  });
  const ended = async () => ({ code: await code, out: String(stdout.read() ?? ''), err: String(stderr.read() ?? '') });
  return { stderr, ended, url: async () => String(await once(stdout, 'data')).trim() };
}

async function servers(): Promise<string> {
  const ensemble = await Ensemble.start({ servers: 1 });
  const listener = await listen(ensemble, { port: 0 });
  onTestFinished(() => listener.close().then(() => ensemble.close()));
  const client = await ensemble.connect();
  await client.addAuth('digest', 'ann:secret');
  await client.create('/app', 'blue');
  await client.createNull('/app/null');
  await client.create('/app/key', 'hidden', { acl: CREATOR_ALL_ACL });
  return listener.address;
}

test('ui is read-only and open by default, and keeps a login or changes behind a secret address', async () => {
  const hosts = await servers();
  const plain = await start(['ui', hosts]).url();
  expect(plain).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
  expect((await fetched(`${plain}api/znode?path=/app/key`)).status).toBe(403);
  expect((await fetched(`${plain}api/delete`, posting({ path: '/app', znodes: 2 }))).status).toBe(403);
  for (const option of ['--auth=ann:secret', '--allow-changes']) {
    const url = await start(['ui', `${hosts}/app`, option]).url();
    expect((await fetched(`${url}api/znode?path=/key`)).status).toBe(option === '--allow-changes' ? 403 : 200);
    for (const guess of ['/', `/${'0'.repeat(32)}/`]) expect((await fetched(`${new URL(url).origin}${guess}api/health`)).status).toBe(403);
  }
});

test('ui takes changes through a proxy under a name in --hosts', async () => {
  const url = await start(['ui', await servers(), '--allow-changes', '--hosts=ops.example']).url();
  const set = (origin: string) => fetched(`${url}api/set`, posting({ path: '/app', text: 'green', version: 0 }, { origin }));
  expect(await set('http://other.example')).toMatchObject({ status: 403, text: expect.stringContaining('add that name to --hosts') });
  expect((await set('http://ops.example:8080')).status).toBe(200);
});

test('ui starts without a server, and says so', async () => {
  const [port] = await freePorts(1);
  const ui = start(['ui', `127.0.0.1:${port}`]);
  const url = await ui.url();
  expect(String(await once(ui.stderr, 'data'))).toContain(`127.0.0.1:${port} does not answer: connect ECONNREFUSED`);
  expect(JSON.parse((await fetched(`${url}api/health`)).text)).toMatchObject({ mayFail: null });
});

test('a subtree is copied through a pipe, and a hidden part fails the export', async () => {
  const hosts = await servers();
  expect(await start(['export-tree', hosts, '/app']).ended()).toMatchObject({
    code: 1,
    err: expect.stringContaining('ACLs have hidden 1'),
  });
  const { code, out } = await start(['export-tree', hosts, '/app', '--auth=ann:secret']).ended();
  expect([code, JSON.parse(out).nullData]).toEqual([0, ['/null']]);
  expect(await start(['import-tree', hosts, '/copy', '-'], out).ended()).toEqual({
    code: 0,
    out: '3 created, 0 changed, 0 unchanged\n',
    err: '',
  });
  expect((await start(['export-tree', hosts, '/copy', '--auth=ann:secret']).ended()).out).toBe(out);
});

test('an export below a chroot has the TTLs', async () => {
  const hosts = await servers();
  const lifetimes = [{ path: '/', ttlMs: 600_000 }];
  await start(['import-tree', hosts, '/top/lease', '-'], JSON.stringify({ format: 1, znodes: [{ path: '/' }], lifetimes })).ended();
  expect(JSON.parse((await start(['export-tree', `${hosts}/top`, '/lease']).ended()).out)).toMatchObject({ lifetimes });
});

test('a dry run fails if the import needs --overwrite', async () => {
  const command = ['import-tree', await servers(), '/app', '-', '--dry-run'];
  const file = JSON.stringify({ format: 1, znodes: [{ path: '/', text: 'other' }] });
  expect(await start(command, file).ended()).toMatchObject({ code: 1, err: expect.stringContaining('needs --overwrite') });
  expect(await start([...command, '--overwrite'], file).ended()).toMatchObject({ code: 0 });
});

test.each([
  [['ui', 'a:1', 'b:2'], 'one connect string, like a:1,b:2'],
  [['ui', '--port', 'http'], '--port must be 0 to 65535'],
  [['ui', '--hosts', 'ops.example:80'], 'names without ports'],
  [['ui', '--auth', 'ann'], 'must be USER:PASSWORD'],
  [['ui', '--tls-cert', 'cert.pem'], 'need each other'],
  [['export-tree', '/app'], 'takes HOSTS and PATH'],
  [['import-tree', 'a:1', 'app', '-'], 'PATH must be that of a znode'],
])('%j is refused', async (args, words) => {
  expect(await start(args).ended()).toMatchObject({ code: 2, err: expect.stringContaining(words) });
});
