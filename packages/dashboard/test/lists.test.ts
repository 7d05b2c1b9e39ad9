import { type Client, CreateMode, formatSessionId, LeaderLatch, Lock, Permission } from 'quorate';
import { expect, test } from 'vitest';
import type { Line, LineDetail, List, Rows, Topic } from '../src/answers/coordination.js';
import { NEIGHBORS_MIN } from '../src/coordination/catalog.js';
import { READERS } from '../src/coordination/rows.js';
import type { ApiCall } from '../src/http/api-call.js';
import { reads } from '../src/http/routes.js';
import type { Inspector } from '../src/inspector.js';
import { LONG_LIST_MAX, Reader } from '../src/reader.js';
import { RESULTS_MAX, ThrottledMap } from '../src/throttled-cache.js';
import { inVirtualTime, type Scene } from './support/virtual.ts';

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const namesOf = (rows: readonly { readonly name: string }[]): string[] => rows.map(({ name }) => name);
const textOf = ({ gaps }: Pick<List, 'gaps'>): string => gaps.map(({ text }) => text).join('\n');

async function ask(inspector: Inspector, route: string, fields: object): Promise<unknown> {
  return reads.get(route)?.({ fields, inspector: () => inspector, monitor: { sessions: [] } } as unknown as ApiCall);
}

function list<T extends Topic>(inspector: Inspector, topic: T, fields: object = {}) {
  return ask(inspector, 'list', { topic, ...fields }) as Promise<Omit<List, 'rows'> & { readonly rows: Rows[T] }>;
}

async function createAll(client: Client, paths: readonly string[], data = ''): Promise<void> {
  for (let from = 0; from < paths.length; from += 500)
    await client.multi(paths.slice(from, from + 500).map((path) => ({ op: 'create', path, data })));
}

/** Puts a client into the lines of recipes, whose directories exist. */
async function enter(client: Client, lines: readonly string[], data = '', prefix = 'lock-'): Promise<void> {
  const mode = CreateMode.EPHEMERAL_SEQUENTIAL;
  await client.multi(lines.map((line) => ({ op: 'create', path: `${line}/${prefix}`, data, mode })));
}

async function hold(client: Client, folder: string, count: number, prefix?: string): Promise<void> {
  const lines = range(count).map((index) => `${folder}/n${index}.`);
  await client.ensurePath(folder);
  await createAll(client, lines);
  await enter(client, lines, 'holder', prefix);
}

async function foundCoordinator(client: Client): Promise<void> {
  for (const folder of ['locks', 'leaders', 'jobs', 'values']) await client.ensurePath(`/quorate/${folder}`);
}

/** Returns the requests a second that polling causes. */
async function loadOf({ pass, received }: Scene, poll: () => Promise<unknown>): Promise<number> {
  await poll();
  const [before, seconds] = [received(), 40];
  for (let second = 0; second < seconds; second++) await Promise.all([pass(1_000), poll()]);
  return (received() - before) / seconds;
}

test.each(['/quorate/locks', '/recipes'])('of many locks in %s, those with waiters come first, and the filter searches all', (folder) =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector }) => {
    await foundCoordinator(client);
    await hold(client, folder, 260);
    const [early, late] = [`${folder}/n7.`, `${folder}/n259.`];
    const other = await ensemble.connect();
    await enter(other, [late], 'the waiter');
    // Shared holders are no waiters.
    const shared = range(60).map((index) => `${folder}/shared${index}`);
    await createAll(client, shared);
    await enter(client, [...shared, ...shared], '', 'read-');
    const first = await list(inspector, 'locks');
    expect(first).toMatchObject({ count: 320, pages: 7 });
    expect(first.rows[0]).toMatchObject({ path: late, waiters: [{ instance: 'the waiter' }] });
    const pages = await Promise.all(range(7).map((index) => list(inspector, 'locks', { page: index + 1 })));
    expect(new Set(pages.flatMap(({ rows }) => namesOf(rows))).size).toBe(320);
    const paths = async (find: string) => (await list(inspector, 'locks', { find })).rows.map(({ path }) => path);
    expect(await paths(' N258. ')).toEqual([`${folder}/n258.`]);
    expect(await paths('n7.')).toEqual([early]);
    expect(await paths('the waiter')).toEqual([late]);
    expect(await paths(formatSessionId(other.sessionId))).toEqual([late]);
    const { locks, gaps } = await inspector.lists.coordination();
    expect([locks.length, locks[0]?.path]).toEqual([200, late]);
    expect(gaps).toContainEqual({ topic: 'locks', text: expect.stringContaining('Only the first 200') });
  }),
);

test.each([
  [50, 1, ''],
  [51, 2, ''],
  [200, 4, ''],
  [201, 5, 'The filter has searched 201 names, but the other columns of only the first 200 rows.'],
])('%i values have %i pages, and the filter says what it has left out', (count, pages, gap) =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    await foundCoordinator(client);
    const paths = range(count).map((index) => `/quorate/values/v${1_000 + index}`);
    await createAll(client, paths, '"blue"');
    expect(await list(inspector, 'values')).toMatchObject({ count, pages, gaps: [] });
    const byContent = await list(inspector, 'values', { find: 'blue' });
    expect([byContent.count, textOf(byContent)]).toEqual([Math.min(count, 200), gap]);
    expect(namesOf((await list(inspector, 'values', { find: `v${999 + count}` })).rows)).toEqual([`v${999 + count}`]);
  }),
);

test('a search of the other columns says how old they are, and does not make a name older', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    await hold(client, '/locks', 150);
    const { atMs } = await list(inspector, 'locks', { find: 'nobody' });
    await pass(5_000);
    expect((await list(inspector, 'locks', { find: 'nobody' })).atMs - atMs).toBeLessThan(1_000);
    expect((await list(inspector, 'locks', { find: 'n7.' })).atMs - atMs).toBeGreaterThanOrEqual(5_000);
  }));

test('elections are told from locks, also as neighbors, and the last of many is found', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    await hold(client, '/votes', 230, 'latch-');
    await hold(client, '/mixed', NEIGHBORS_MIN);
    await new LeaderLatch(client, '/mixed/vote').start().leadership();
    await client.create('/mixed/plain/child', '', { parents: true });
    expect(namesOf((await list(inspector, 'elections', { find: 'n229' })).rows)).toEqual(['/votes/n229.']);
    expect([(await list(inspector, 'elections')).count, (await list(inspector, 'locks')).count]).toEqual([231, NEIGHBORS_MIN]);
  }));

test.each([
  [NEIGHBORS_MIN - 1, 0],
  [NEIGHBORS_MIN, 1],
])('beside %i known locks, %i further one is found beyond the search', (known, further) =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    // The server names only the first 20 ephemerals of a session.
    await hold(client, '/first', 20);
    await hold(client, '/locks', known);
    await createAll(client, [...range(200).map((index) => `/locks/plain${index}`), '/locks/last']);
    await enter(client, ['/locks/last']);
    const found = await list(inspector, 'locks', { find: 'last' });
    expect([found.count, textOf(found)]).toEqual([further, expect.stringContaining('The tree is large')]);
  }),
);

test.each([
  [1_500, false],
  [1_501, true],
])('empty lines take no room, and with %i lines the list says that its order may be old: %s', (count, isSaid) =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    await foundCoordinator(client);
    const paths = range(count - 1).map((index) => `/quorate/locks/empty${index}.`);
    await createAll(client, paths);
    await hold(client, '/quorate/locks', 1);
    const found = await list(inspector, 'locks');
    expect([namesOf(found.rows), found.pages, textOf(found).includes('until a row is in its place')]).toEqual([['n0.'], 1, isSaid]);
    await enter(client, ['/quorate/locks/empty9.']);
    await pass(1_000);
    expect(namesOf((await list(inspector, 'locks', { find: 'empty9.' })).rows)).toEqual(['empty9.']);
  }),
);

test('a folder is searched up to its limit, and a cut is named', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    await foundCoordinator(client);
    const paths = range(LONG_LIST_MAX).map((index) => `/quorate/jobs/j${index}`);
    await createAll(client, paths, '{}');
    const whole = await list(inspector, 'jobs', { find: 'j19999' });
    expect([namesOf(whole.rows), textOf(whole)]).toEqual([['j19999'], expect.not.stringContaining('children of')]);
    await client.create('/quorate/jobs/more', '{}');
    await pass(20_000);
    expect(textOf(await list(inspector, 'jobs'))).toContain('Only 20000 of the 20001 children of /quorate/jobs');
  }));

test('a server without pages lists a long directory whole, or not at all', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await createAll(client, ['/long', ...range(2_001).map((index) => `/long/${index}`)]);
    const reader = new Reader(client, new AbortController().signal, async () => false);
    expect((await reader.listLong('/long', 2_001))?.names).toHaveLength(2_001);
    expect(await reader.listLong('/long', 2_000)).toEqual({ names: [], count: 2_001 });
  }));

test('all holders and waiters of a lock can be seen', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    await client.create('/doc');
    await enter(client, Array(7).fill('/doc'), 'reader', 'read-');
    await enter(client, Array(2_050).fill('/doc'), 'writer');
    const line = (page: number) => ask(inspector, 'line', { path: '/doc', page }) as Promise<LineDetail>;
    const first = await line(1);
    expect(first).toMatchObject({ name: '/doc', holderCount: 7, waiterCount: 2_050, pages: 42, unlistedCount: 0 });
    expect(first.contenders.filter(({ isShared }) => isShared)).toHaveLength(7);
    expect((await line(42)).contenders.at(-1)).toMatchObject({ position: 2_057, path: '/doc/lock-0000002056' });
  }));

test('jobs and sessions stay fresh while many locks are watched, and a session names a lock that was not read', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    await foundCoordinator(client);
    await hold(client, '/quorate/locks', 1_000);
    const [other, leaver] = [await ensemble.connect(), await ensemble.connect()];
    await enter(leaver, ['/quorate/locks/n5.']);
    await createAll(client, ['/quorate/locks/z']);
    await enter(other, ['/quorate/locks/z']);
    const session = async ({ sessionId }: Client) => (await list(inspector, 'sessions', { find: formatSessionId(sessionId) })).rows;
    await Promise.all([list(inspector, 'locks', { find: 'holder' }), list(inspector, 'jobs')]);
    expect(await session(other)).toMatchObject([{ owns: [{ role: 'holds the lock z' }] }]);
    expect(await session(leaver)).toMatchObject([{ owns: [{ role: 'waits for the lock n5.' }] }]);
    expect(textOf(await list(inspector, 'sessions', { find: 'n999' }))).toContain('only the ephemerals that a row names');
    const { sessionId } = leaver;
    await Promise.all([client.create('/quorate/jobs/new', '{}'), leaver.close()]);
    await pass(1_000);
    expect(namesOf((await list(inspector, 'jobs')).rows)).toEqual(['new']);
    expect(await session({ sessionId } as Client)).toEqual([]);
  }));

test.each([
  [1, 60],
  [4, 100],
])('with many visitors of %i pages, a list causes fewer than %i requests a second', (pages, loadMax) =>
  inVirtualTime({ servers: 1 }, async (scene) => {
    await foundCoordinator(scene.client);
    const paths = range(200).map((index) => `/quorate/values/${index}`);
    await createAll(scene.client, paths, '1');
    const visit = (index: number) => list(scene.inspector, 'values', { page: 1 + (index % pages) });
    expect(await loadOf(scene, () => Promise.all(range(12).map(visit)))).toBeLessThan(loadMax);
  }),
);

test('a row and a line are read anew after five seconds, whatever else was looked at', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    await foundCoordinator(client);
    await hold(client, '/quorate/locks', 500);
    const path = '/quorate/locks/n0.';
    const waiters = async () => [
      (await list(inspector, 'locks', { find: 'n0.' })).rows[0]?.waiterCount,
      (await inspector.lists.line(path, 1)).waiterCount,
    ];
    await waiters();
    for (const index of range(10)) await list(inspector, 'locks', { page: index + 1 });
    for (const index of range(100)) await inspector.lists.line(`/quorate/locks/n${index}.`, 1);
    await enter(client, [path]);
    await pass(4_500);
    expect(await waiters()).toEqual([0, 0]);
    await pass(500);
    expect(await waiters()).toEqual([1, 1]);
  }));

test('new locks all the time hide a waiter neither from the list nor from a search', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    await foundCoordinator(client);
    await hold(client, '/quorate/locks', 30);
    let second = 0;
    const after = async (seconds: number, fields: object) => {
      let found = await list(inspector, 'locks', fields);
      for (const end = second + seconds; second < end; second++) {
        const lines = range(30).map((index) => `/quorate/locks/short${second}-${index}`);
        await createAll(client, lines);
        await enter(client, lines);
        await pass(1_000);
        found = await list(inspector, 'locks', fields);
        for (const line of lines) await client.deleteSubtree(line);
      }
      return found.rows.filter(({ waiterCount }) => waiterCount > 0).length;
    };
    await after(1, {});
    await enter(client, ['/quorate/locks/n0.']);
    expect(await after(5, {})).toBe(1);
    await after(1, { find: 'the waiter' });
    await enter(client, ['/quorate/locks/n1.'], 'the waiter');
    expect([await after(15, { find: 'the waiter' }), await after(6, { find: 'the waiter' })]).toEqual([0, 1]);
  }));

test.each([
  ['hidden', 300],
  ['hidden', 2],
  ['open', 300],
])('the lists say whether an ACL hides a lock: one is %s among %i', (kind, count) =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    await foundCoordinator(client);
    await hold(client, '/quorate/locks', count);
    const perms = Permission.ALL & ~(kind === 'hidden' ? Permission.READ : 0);
    await client.setACL('/quorate/locks/n1.', [{ perms, id: { scheme: 'world', id: 'anyone' } }]);
    const answers = [await list(inspector, 'locks'), await inspector.lists.coordination()];
    expect(answers.map((answer) => textOf(answer).includes('ACL'))).toEqual([kind === 'hidden', kind === 'hidden']);
  }),
);

test('a new election beside many locks is no lock, and a new lock is one', () =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector, pass }) => {
    // The server names only the first 20 ephemerals of a session.
    await hold(client, '/app', 20);
    await createAll(client, ['/plain', ...range(200).map((index) => `/plain/${index}`)]);
    await list(inspector, 'locks');
    await createAll(client, ['/app/vote', '/app/further']);
    await enter(client, ['/app/vote'], '', 'latch-');
    await enter(client, ['/app/further']);
    await pass(5_000);
    for (const rows of [(await list(inspector, 'locks')).rows, (await inspector.lists.coordination()).locks])
      expect(namesOf(rows).filter((name) => !name.startsWith('/app/n'))).toEqual(['/app/further']);
  }));

test('a directory that is too long to be listed is a lock only if that is no guess', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await createAll(client, ['/long', ...range(2_001).map((index) => `/long/${index}`)]);
    const reader = new Reader(client, new AbortController().signal, async () => false);
    const read = (isGuessed: boolean) => READERS.locks(reader, { kind: 'locks', path: '/long', name: 'long', isGuessed });
    expect([await read(true), await read(false)]).toMatchObject([undefined, { waiterCount: 2_001 }]);
  }));

test('a small service is read anew at each look, for few requests', () =>
  inVirtualTime({ servers: 1 }, async (scene) => {
    const { client, inspector, pass } = scene;
    await foundCoordinator(client);
    await hold(client, '/quorate/locks', 3);
    const [page, script] = [await loadOf(scene, () => list(inspector, 'locks')), await loadOf(scene, () => inspector.lists.coordination())];
    expect(Math.max(page, script)).toBeLessThan(30);
    await list(inspector, 'locks');
    await enter(client, ['/quorate/locks/n2.']);
    await pass(1_000);
    expect((await list(inspector, 'locks')).rows.map(({ waiterCount }: Line) => waiterCount)).toEqual([1, 0, 0]);
  }));

test.each([
  [100, 100],
  [101, 100],
])('of %i members of a group, the lists of %i are read', (memberCount, readMemberCount) =>
  inVirtualTime({ servers: 1 }, async ({ client, inspector }) => {
    await foundCoordinator(client);
    await client.ensurePath('/quorate/partitions/orders/members');
    const paths = range(memberCount).map((index) => `/quorate/partitions/orders/members/${index}`);
    await createAll(client, paths, '{}');
    expect((await list(inspector, 'partitions')).rows).toMatchObject([{ memberCount, readMemberCount }]);
  }),
);

test('a wrong topic or page is refused, and an outage gives each topic its own last answer', () =>
  inVirtualTime({ servers: 1 }, async ({ ensemble, client, inspector, pass }) => {
    await expect(ask(inspector, 'list', { topic: 'lock' })).rejects.toThrow('topic must be one of locks');
    await expect(list(inspector, 'locks', { page: '0' })).rejects.toThrow('page must be');
    await new Lock(client, '/lock').acquire();
    const answers = [await list(inspector, 'locks'), await list(inspector, 'jobs')];
    ensemble.crash();
    await pass(60_000);
    const failures = await Promise.all([list(inspector, 'locks'), list(inspector, 'jobs')].map((call) => call.catch((error) => error)));
    expect(failures.map(({ lastKnown }) => lastKnown)).toEqual(answers);
  }));

test('a cache keeps a limited number of results', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const cache = new ThrottledMap<string>(client.clock, 1);
    const get = (key: number, value: string) => cache.get(String(key), async () => ({ value, requests: 1 }));
    await Promise.all(range(RESULTS_MAX).map((key) => get(key, 'old')));
    expect([await get(0, 'new'), await get(-1, 'new'), await get(0, 'new')]).toEqual(['old', 'new', 'new']);
  }));
