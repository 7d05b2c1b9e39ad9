/**
 * Records a release for the compatibility tests: the stores of an ensemble, the programs in its
 * documentation, and every exported name.
 *
 *     node --import ./scripts/from-source.mjs \
 *       checks/repository/releases/write-release.ts 0.2.0
 *
 * Afterwards, rename each untyped program to `.mjs`, so that the compiler skips it.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { connect, formatStore, startServer } from '@quorate/node';
import { Lock } from '@quorate/recipes';
import { CREATOR_ALL_ACL, CreateMode } from 'quorate';
import { contentOf } from './content.ts';
import { helpOf } from './help.ts';
import { shrinkStore } from './shrunk-store.ts';

const root = resolve(import.meta.dirname, '../../..');
const release = process.argv[2];
if (release === undefined) throw new Error('which release is it? Give its number, like 0.2.0');
const folder = join(root, 'checks/repository/releases', release);
rmSync(folder, { recursive: true, force: true });

await writeStores();
writePrograms();
await writeNames();

/** Runs three durable servers through snapshots and a second election, then saves their stores. */
async function writeStores(): Promise<void> {
  const place = mkdtempSync(join(tmpdir(), 'release-'));
  const servers = [];
  for (const sid of [1, 2, 3]) servers.push({ sid, host: '127.0.0.1', quorumPort: await freePort(), electionPort: await freePort() });
  const options = { servers, client: { port: 0 }, tickTimeMs: 200, snapshotEvery: 60, maxSessionTimeoutMs: 600_000 };
  const start = (sid: number) => startServer({ ...options, sid, dataDir: join(place, String(sid)) });
  for (const { sid } of servers) {
    mkdirSync(join(place, String(sid)));
    await formatStore(join(place, String(sid)), 'kept');
  }
  let running = await Promise.all(servers.map(({ sid }) => start(sid)));
  await Promise.all(running.map((server) => server.ready()));
  let client = await connect(running.map((server) => server.clientAddress).join());

  await client.addAuth('digest', 'ann:secret');
  await client.create('/private', 'hidden', { acl: CREATOR_ALL_ACL });
  await client.create('/values', '');
  for (const size of [0, 1, 100, 1_000, 5_000]) await client.create(`/values/${size}`, new Uint8Array(size).fill(size % 251));
  await client.create('/numbered', '');
  for (let i = 0; i < 50; i++) await client.create('/numbered/n-', `${i}`, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
  for (let i = 0; i < 50; i += 3) await client.delete(`/numbered/n-${String(i).padStart(10, '0')}`);
  await client.create('/names', '');
  for (const name of ['ünïcode', '名前', 'with space', 'x'.repeat(500)]) await client.create(`/names/${name}`, name);
  await client.create('/container', '', { mode: CreateMode.CONTAINER });
  await client.create('/container/child', '');
  await client.create('/ttl', 'late', { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 1_000_000_000 });
  await client.create('/zookeeper/quota/values', '');
  await client.create('/zookeeper/quota/values/zookeeper_limits', 'count=100,bytes=1000000');
  await client.create('/zookeeper/quota/values/zookeeper_stats', 'count=6,bytes=6101');
  await client.transaction().create('/multi', 'one').setData('/multi', 'two').check('/multi', 1).commit();

  // Restart, so that the history spans two epochs.
  await client.close();
  await Promise.all(running.map((server) => server.close()));
  running = await Promise.all(servers.map(({ sid }) => start(sid)));
  await Promise.all(running.map((server) => server.ready()));
  client = await connect(running.map((server) => server.clientAddress).join(), { sessionTimeoutMs: 600_000 });
  await client.addAuth('digest', 'ann:secret');
  for (let i = 0; i < 20; i++) await client.setData('/multi', `${i}`);
  await client.create('/sessions', '');
  await client.create('/sessions/living', '', { mode: CreateMode.EPHEMERAL });
  await new Lock(client, '/sessions/lock').acquire();
  await client.sync();
  const content = await contentOf(client);
  await Promise.all(running.map((server) => server.close()));
  await client.close().catch(() => {});

  mkdirSync(join(folder, 'stores'), { recursive: true });
  writeFileSync(join(folder, 'stores/content.json'), `${JSON.stringify(content, undefined, 2)}\n`);
  for (const { sid } of servers) shrinkStore(join(place, String(sid)), join(folder, 'stores', String(sid)));
  rmSync(place, { recursive: true });
}

/** Saves every example in the documentation that shows its output. */
function writePrograms(): void {
  const packages = readdirSync(join(root, 'packages')).map((name) => `packages/${name}/README.md`);
  const recipes = readdirSync(join(root, 'packages/recipes/docs')).map((name) => `packages/recipes/docs/${name}`);
  mkdirSync(join(folder, 'programs'), { recursive: true });
  for (const page of ['README.md', ...packages, ...recipes]) {
    const blocks = readFileSync(join(root, page), 'utf8').matchAll(/^```(?:ts|js)\n([^]*?)^```/gm);
    let number = 0;
    for (const [, code = ''] of blocks) {
      if (!code.includes('// → ')) continue;
      const name = page
        .replace(/^packages\//, '')
        .replace(/(\/README)?\.md$/, '')
        .replaceAll('/', '-')
        .toLowerCase();
      writeFileSync(join(folder, 'programs', `${name}-${++number}.ts`), `${code}export {};\n`);
    }
  }
}

/** Saves the values and types that each package exports, and the command-line options. */
async function writeNames(): Promise<void> {
  mkdirSync(join(folder, 'names'), { recursive: true });
  for (const name of readdirSync(join(root, 'packages'))) {
    const npmName = name === 'quorate' ? name : `@quorate/${name}`;
    const values = Object.keys(await import(npmName)).sort();
    const source = readFileSync(join(root, `packages/${name}/src/index.ts`), 'utf8');
    const types = [...source.matchAll(/^export (type )?\{([^}]*)\}/gm)].flatMap(([, all, list = '']) =>
      list
        .split(',')
        .map((each) => each.trim())
        .filter((each) => each !== '' && (all !== undefined || each.startsWith('type '))),
    );
    const typeNames = types.map((each) => each.replace(/^type /, '').replace(/^.* as /, '')).sort();
    const lines = [`export { ${values.join(', ')} } from '${npmName}';`, `export type { ${typeNames.join(', ')} } from '${npmName}';`];
    writeFileSync(join(folder, 'names', `${name}.ts`), `${lines.join('\n')}\n`);
  }

  const options: Record<string, string[]> = {};
  for (const name of ['serve', 'format', 'shell', 'import', 'export', 'doctor'])
    options[name] = [...new Set((await helpOf(name)).match(/--[a-z][a-z-]+/g))].sort();
  writeFileSync(join(folder, 'names/command-line.json'), `${JSON.stringify(options, undefined, 2)}\n`);
}

function freePort(): Promise<number> {
  return new Promise((done) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number };
      server.close(() => done(port));
    });
  });
}
