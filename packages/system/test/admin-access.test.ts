/** HTTPS, authentication and `shed_connections` on the admin port, and HTTPS for metrics. */
import { createHash } from 'node:crypto';
import type { RequestOptions } from 'node:https';
import { connect as connectTcp } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect } from '@quorate/connect';
import { CreateMode, Permission } from 'quorate';
import { afterEach, describe, expect, test } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { fetched as request } from '../../../checks/harness/http.ts';
import { type RunningServer, readZooCfg, type ServerConfig, startServer } from '../src/index.js';

const authority = await Authority.found('Test CA');
const ca = authority.cert;
const own = await authority.issue('127.0.0.1');
const operator = await authority.issue(undefined, { commonName: 'operator' });
const closers: (() => unknown)[] = [];
const warnings: string[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
  warnings.length = 0;
});

const digestOf = (auth: string): string => `${auth.split(':')[0]}:${createHash('sha1').update(auth).digest('base64')}`;

async function started(config: ServerConfig = {}): Promise<RunningServer> {
  const log = { info() {}, error() {}, warn: (fields: object, message: string) => warnings.push(message + JSON.stringify(fields)) };
  const superDigest = digestOf('super:canary');
  const server = await startServer({ memory: true, client: { port: 0 }, admin: { port: 0 }, superDigest, logger: log, ...config });
  closers.push(() => server.close());
  await server.ready();
  return server;
}

async function connected(server: RunningServer) {
  const client = await connect(server.clientAddress as string, { followEnsemble: false, sessionTimeoutMs: 30_000 });
  closers.push(() => client.close());
  return client;
}

async function fetched(url: string, { body, ...options }: RequestOptions & { readonly body?: string } = {}) {
  const { status, text } = await request(url, { ca, ...(body !== undefined && { method: 'POST', body: Buffer.from(body) }), ...options });
  return { status, text };
}

/** Returns the statuses of a command that changes state, and of two that reveal data. */
async function statuses(base: string, authorization: string | undefined, options: RequestOptions = {}) {
  const headers = { ...(authorization !== undefined && { authorization }), ...options.headers };
  const asked = [['shed', { body: '{"percentage":0}' }] as const, ['dump', {}] as const, ['snapshot', {}] as const];
  const answers = await Promise.all(asked.map(([name, more]) => fetched(`${base}/commands/${name}`, { ...options, ...more, headers })));
  return answers.map(({ status }) => status);
}

describe('authentication', () => {
  const entry = (scheme: string, id: string, perms: number = Permission.ALL) => ({ perms, id: { scheme, id } });
  const ROOT_ACL = [
    entry('world', 'anyone'),
    entry('digest', digestOf('ops:ü: b')),
    entry('digest', digestOf('reader:x'), Permission.READ | Permission.ADMIN),
    entry('ip', '10.0.0.0/8'),
  ];
  const OPS = Buffer.from('digest ops:ü: b').toString('latin1');

  test.each([
    [undefined, undefined, [403, 403, 403]],
    [undefined, 'digest super:canary', [200, 200, 200]],
    [false, 'digest super:canary', [200, 200, 403]],
    [undefined, OPS, [200, 403, 403]],
    [true, OPS, [200, 200, 200]],
    [true, 'digest ops:canary', [403, 403, 403]],
    [true, 'digest reader:x', [403, 403, 403]],
    [true, 'ip 10.0.0.1', [403, 403, 403]],
    [true, 'x509', [401, 401, 401]],
    [true, 'Basic canary', [401, 401, 401]],
  ])('with snapshot %s, the header %s gets %j', async (snapshot, header, expected) => {
    const server = await started({ admin: { port: 0, snapshot } });
    await (await connected(server)).setACL('/', ROOT_ACL);
    const options = { headers: { 'x-forwarded-for': '10.0.0.1' } };
    expect(await statuses(`http://${server.adminAddress}`, header, options)).toEqual(expected);
    expect(warnings.length).toBe(header === undefined ? 0 : expected.filter((status) => status !== 200).length);
    expect(warnings.join()).not.toContain('canary');
  });

  test('an open root admits nobody', async () => {
    const { adminAddress } = await started({ admin: { port: 0, snapshot: true } });
    for (const header of ['digest any:thing', 'ip']) expect(await statuses(`http://${adminAddress}`, header)).toEqual([403, 403, 403]);
  });

  test('a certificate can be that of the superuser', async () => {
    const { adminAddress } = await started({ superX509: 'CN=operator', admin: { port: 0, tls: { ...own, ca } } });
    expect(await statuses(`https://${adminAddress}`, 'x509', operator)).toEqual([200, 200, 200]);
    expect(await statuses(`https://${adminAddress}`, 'x509', own)).toEqual([403, 403, 403]);
  });

  test('a certificate and an address are ids, but not for a foreign page', async () => {
    const server = await started({ admin: { port: 0, snapshot: true, tls: { ...own, ca, clientCertificates: 'OPTIONAL' } } });
    await (await connected(server)).setACL('/', [entry('x509', 'CN=operator'), entry('ip', '127.0.0.0/8')]);
    const base = `https://${server.adminAddress}`;
    expect(await statuses(base, 'x509', operator)).toEqual([200, 200, 200]);
    expect(await statuses(base, 'x509', own)).toEqual([403, 403, 403]);
    expect(await statuses(base, 'ip')).toEqual([200, 200, 200]);
    const renamed = { headers: { host: 'page.invalid' }, checkServerIdentity: () => undefined };
    expect(await statuses(base, 'ip', renamed)).toEqual([403, 403, 403]);
    expect(await statuses(base, 'x509', { ...operator, headers: { origin: 'https://page.invalid' } })).toEqual([403, 403, 403]);
  });
});

test('shed_connections closes connections and keeps their sessions', async () => {
  const server = await started({ admin: { port: 0, unrestricted: true } });
  const [client] = await Promise.all([connected(server), connected(server)]);
  await client.create('/mine', '', { mode: CreateMode.EPHEMERAL });
  const shed = (body: string) => fetched(`http://${server.adminAddress}/commands/shed_connections`, { body });
  const tooLong = `${' '.repeat(5_000)}{"percentage":1}`;
  for (const body of ['', 'null', '{', '{}', tooLong, ...['101', '-1', '0.5', '"5"'].map((value) => `{"percentage":${value}}`)])
    expect(await shed(body)).toMatchObject({ status: 400, text: expect.stringContaining('from 0 to 100') });
  expect(JSON.parse((await shed('{"percentage":0}')).text)).toMatchObject({ connections_shed: 0, percentage_requested: 0 });
  expect(JSON.parse((await shed('{"percentage":100}')).text)).toMatchObject({ connections_shed: 2, percentage_requested: 100 });
  const monitor = async () => JSON.parse((await fetched(`http://${server.adminAddress}/commands/mntr`)).text);
  await expect.poll(monitor, { timeout: 20_000 }).toMatchObject({ connection_revalidate_count: 2, op_count_create_session: 2 });
  expect(await client.exists('/mine')).toBeDefined();
});

test('operations and znodes with a TTL are counted', async () => {
  const server = await started();
  const client = await connected(server);
  const withTtl = { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 60_000 };
  for (const path of ['/a', '/b']) await client.create(path, '', withTtl);
  await client.create('/c', '', { mode: CreateMode.CONTAINER });
  await client.multi(['/a', '/c'].map((path) => ({ op: 'delete', path }) as const));
  await expect(client.getData('/a')).rejects.toMatchObject({ code: 'NO_NODE' });
  await client.getChildren('/');
  const values = JSON.parse((await fetched(`http://${server.adminAddress}/commands/monitor`)).text) as Record<string, number>;
  expect(values).toMatchObject({ op_count_create: 3, op_count_multi: 1, op_count_delete: 0, op_count_get_data: 1 });
  expect(values).toMatchObject({ op_count_get_children: 1, ttl_node_created_count: 2, ttl_node_deleted_count: 1 });
  expect((values.op_count_total as number) - (values.op_count_ping as number)).toBe(7);
  expect(Object.keys(values).filter((name) => name.startsWith('op_count_'))).toHaveLength(24);
});

describe('HTTPS by zoo.cfg', () => {
  const FILES: Readonly<Record<string, string>> = { '/key.pem': own.key + own.cert, '/ca.pem': ca };
  const stores = (prefix: string): string => `${prefix}.keyStore.location=/key.pem\n${prefix}.trustStore.location=/ca.pem\n`;
  const ADMIN = `admin.enableServer=true\n${stores('ssl.quorum')}`;
  const PROMETHEUS = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n';
  const METRICS = `${PROMETHEUS}metricsProvider.httpsPort=0\n`;
  const read = (lines: string) => readZooCfg('zoo.cfg', (path) => FILES[path] ?? `dataDir=/d\nclientPort=1\n${lines}`).config;
  const LOCAL = { host: '127.0.0.1', port: 0 };

  /** Returns whether the port answers by HTTP, by HTTPS, and by HTTPS with a certificate. */
  function answers(place: string): Promise<boolean[]> {
    const asked = [fetched(`http://${place}`), fetched(`https://${place}`), fetched(`https://${place}`, operator)];
    return Promise.all(asked.map(async (answer) => (await answer.catch(() => undefined))?.status === 200));
  }

  test.each([
    ['', [true, false, false]],
    ['admin.portUnification=true', [true, true, true]],
    ['admin.forceHttps=true\nadmin.portUnification=true', [false, true, true]],
    ['admin.forceHttps=true\nadmin.needClientAuth=true', [false, false, true]],
  ])('the admin port with %j', async (lines, expected) => {
    const server = await started({ admin: { ...read(ADMIN + lines).admin, ...LOCAL } });
    expect(await answers(`${server.adminAddress}/commands/ruok`)).toEqual(expected);
  });

  test.each([
    ['', [false, false, true]],
    ['metricsProvider.ssl.need.client.auth=false', [false, true, true]],
  ])('the metrics port with %j', async (lines, expected) => {
    const [plainPort] = await freePorts(1);
    const { metrics } = read(`${METRICS}${stores('metricsProvider.ssl')}metricsProvider.httpPort=${plainPort}\n${lines}`);
    const server = await started({ metrics: { ...metrics, ...LOCAL } });
    expect(await answers(`${server.metricsAddress}/metrics`)).toEqual(expected);
    expect((await fetched(`http://127.0.0.1:${plainPort}/metrics`)).text).toContain('op_count_total');
    expect(warnings.join()).toContain('a client failed the TLS handshake');
  });

  test('the versions of TLS apply', async () => {
    const { admin } = read(`${ADMIN}admin.forceHttps=true\nssl.quorum.enabledProtocols=TLSv1.3`);
    const { adminAddress } = await started({ admin: { ...admin, ...LOCAL } });
    await expect(fetched(`https://${adminAddress}/health`, { maxVersion: 'TLSv1.2' })).rejects.toThrow('protocol version');
  });

  test('a request that never ends is cut off', async () => {
    const { adminAddress = '' } = await started({ admin: { ...read(`${ADMIN}admin.portUnification=true`).admin, ...LOCAL } });
    const socket = connectTcp(Number(adminAddress.split(':')[1]), '127.0.0.1');
    socket.write('GET /health HTTP/1.1\r\n');
    expect(await text(socket)).toContain('408 Request Timeout');
  });

  test.each([
    [METRICS, 'needs metricsProvider.ssl.keyStore.location'],
    [`${METRICS}metricsProvider.ssl.keyStore.location=/key.pem`, 'needs metricsProvider.ssl.trustStore.location'],
    [`${ADMIN}admin.portUnification=true\nadmin.needClientAuth=true`, 'needs admin.forceHttps=true'],
  ])('an incomplete setting is refused (%#)', (lines, message) => {
    expect(() => read(lines)).toThrow(message);
  });
});
