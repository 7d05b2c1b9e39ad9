/** The limits of the four-letter words, the admin port and the dashboard. */
import { request } from 'node:http';
import { ask } from '../../harness/ask.ts';
import { create, longAcl, repeated, times, watch } from './pipeline.ts';
import type { SmallServer, Trial } from './small-server.ts';

/** Returns the status, once the whole answer has arrived. */
function call({ adminPort: port }: SmallServer, path: string, body?: Uint8Array): Promise<string> {
  const options = { method: body === undefined ? 'GET' : 'POST', headers: { 'content-type': 'application/json' }, agent: false };
  return new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port, path, ...options }, (answer) =>
      answer
        .on('error', reject)
        .on('end', () => resolve(`${answer.statusCode}`))
        .resume(),
    )
      .on('error', reject)
      .end(body);
  });
}

/** Calls a route of the dashboard several times at once. */
function api(server: SmallServer, count: number, route: string, text?: string): Promise<string[]> {
  const body = text === undefined ? undefined : Buffer.from(text);
  return Promise.all(times(count, () => call(server, `/dashboard/api/${route}`, body)));
}

function importOf(count: number, znode: (index: number) => object, fields: object = { dryRun: true }): string {
  return JSON.stringify({ path: '/a', ...fields, subtree: { format: 1, znodes: [{ path: '/' }, ...times(count - 1, znode)] } });
}

export const HTTP_TRIALS: readonly Trial[] = [
  {
    name: 'an import has a million znodes',
    isShort: true,
    answers: '413',
    async run(server) {
      return api(
        server,
        1,
        'import',
        importOf(1e6, (n) => ({ path: `/order-${n}`, text: `paid ${n}` })),
      );
    },
  },
  {
    name: 'bodies have only tiny or nested values',
    isShort: true,
    answers: '413',
    async run(server) {
      const [tiny, nested] = [`[${'{},'.repeat(1.3e6)}0]`, '['.repeat(2e6) + ']'.repeat(2e6)];
      const bodies = [tiny, nested].flatMap((list) => [`{"path":${list}}`, `{"subtree":{"znodes":${list}}}`]);
      return Promise.all(bodies.flatMap((body) => [api(server, 1, 'set', body), api(server, 1, 'import', body)]));
    },
  },
  {
    name: 'bodies have as many objects as they may',
    answers: '400',
    async run(server) {
      const objects = times(249_000, (n) => `{"a":"${n}"}`);
      return api(server, 4, 'import', `{"path":"/a","subtree":[${objects.join()}]}`);
    },
  },
  {
    name: 'an import is as large as it may be',
    answers: '200',
    async run(server) {
      return api(
        server,
        1,
        'import',
        importOf(1e5, (n) => ({ path: `/${n}`, text: 'ж'.padEnd(12) }), {}),
      );
    },
  },
  {
    name: 'imports have long names',
    answers: '200',
    async run(server) {
      return api(
        server,
        2,
        'import',
        importOf(8_000, (n) => ({ path: `/${n}ж`.padEnd(480, 'x') })),
      );
    },
  },
  {
    name: 'imports have huge values',
    answers: '200',
    async run(server) {
      return api(
        server,
        4,
        'import',
        importOf(5, (n) => ({ path: `/${n}`, text: 'ж'.padEnd(1e6) })),
      );
    },
  },
  {
    name: 'imports have long ACLs',
    answers: '200',
    async run(server) {
      const acl = repeated(20_000, { scheme: 'ip', id: '::1', permissions: 'r' });
      return api(
        server,
        2,
        'import',
        importOf(5, (n) => ({ path: `/${n}`, acl })),
      );
    },
  },
  {
    name: 'an import goes below a huge name',
    answers: '200',
    async run(server) {
      return api(
        server,
        1,
        'import',
        importOf(140, (n) => ({ path: `/${n}` }), { path: '/ж'.padEnd(500_000, 'x'), dryRun: true }),
      );
    },
  },
  {
    name: 'many changes have large bodies',
    answers: '404',
    async run(server) {
      return api(server, 30, 'set', JSON.stringify({ path: '/a', version: 0, text: '', more: 'ж'.padEnd(4e6) }));
    },
  },
  {
    name: 'exports are as large as they may be',
    answers: '200',
    async run(server) {
      const client = await server.connect();
      await client.fill('/a', 98_000, { bytes: 150 });
      return api(server, 2, 'export?path=/a');
    },
  },
  {
    name: 'exports repeat a long ACL',
    answers: '200',
    async run(server) {
      const client = await server.connect();
      const acl = longAcl(2_000);
      await client.send([create('/a'), ...times(800, (n) => create(`/a/${n}`, { acl }))]);
      return api(server, 2, 'export?path=/a');
    },
  },
  {
    name: 'the dashboard meets huge names',
    answers: '200 413',
    async run(server) {
      const client = await server.connect();
      await client.fill('/a', 55, { length: 1e6 });
      return Promise.all(['children?path=/a', 'coordination', 'export?path=/a'].map((route) => api(server, 2, route)));
    },
  },
  {
    name: 'many visitors read a large znode, or a snapshot',
    answers: '200',
    async run(server) {
      const client = await server.connect();
      await client.send(times(20, (n) => create(`/${n}`, { bytes: 1e6, acl: longAcl(1_000) })));
      return [await api(server, 60, 'znode?path=/0'), await Promise.all(times(30, () => call(server, '/commands/snapshot')))];
    },
  },
  {
    name: 'words and commands list long watched paths',
    answers: '200 cut',
    async run(server) {
      const client = await server.connect();
      await client.untilRefused('NO_NODE', (round) => times(100, (n) => watch(`/${round}-${n}ж`.padEnd(4_000, '\x01'))));
      const words = times(30, async () => ((await ask(server.address, 'wchp')).includes('(the first') ? 'cut' : 'whole'));
      return Promise.all([...words, ...times(30, () => call(server, '/commands/watches'))]);
    },
  },
  {
    name: 'a pipeline repeats a command',
    isShort: true,
    answers: 'closed',
    async run(server) {
      const client = await server.connect();
      await client.send(times(10_000, (n) => watch(`/${n}`)));
      const requests = 'GET /commands/wchp HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(1_000);
      const answer = await ask(`127.0.0.1:${server.adminPort}`, requests).catch(() => '');
      return [answer.split('200 OK').length > 1_000 ? '200' : 'closed'];
    },
  },
];
