import type { Client } from 'quorate';
import { expect, test, vi } from 'vitest';
import { Reader } from '../src/reader.js';
import { ChildLists, type ChildQuery, LIST_BYTES_MAX, LISTING_MS_MAX, LISTS_MAX } from '../src/tree/children.js';
import { inVirtualTime } from './support/virtual.ts';

/** Returns names in an order that is not theirs. */
function shuffled(count: number, length = 0): string[] {
  return Array.from({ length: count }, (_, index) => `N${(index * 7_919) % count}-`.padEnd(length, 'x'));
}

async function fill(client: Client, names: readonly string[]): Promise<void> {
  await client.create('/large');
  for (let from = 0; from < names.length; from += 100)
    await client.multi(names.slice(from, from + 100).map((name) => ({ op: 'create', path: `/large/${name}` })));
}

function listsOf(client: Client, hasPages = true) {
  const lists = new ChildLists();
  const page = (query?: ChildQuery) => lists.page(new Reader(client, new AbortController().signal, async () => hasPages), '/large', query);
  const names = async (query?: ChildQuery) => (await page(query)).children.map(({ name }) => name);
  const all = async (find?: string): Promise<string[]> => {
    const found: string[] = [];
    for (let cursor: string | null | undefined; cursor !== null;) {
      const { children, next } = await page({ find, cursor });
      found.push(...children.map(({ name }) => name));
      cursor = next;
    }
    return found;
  };
  return { page, names, all };
}

test.each([
  [0, true],
  [50, true],
  [51, false],
  [2_001, true],
  [10_001, true],
  [10_001, false],
])('%i children are sorted, and found by a part of the name (pages: %s)', (count, hasPages) =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await fill(client, shuffled(count));
    const sorted = shuffled(count).sort();
    const { page, names, all } = listsOf(client, hasPages);
    const pages = Math.ceil(count / 50);
    expect(await page()).toMatchObject({ count, listed: count, pages, isCut: false });
    expect(await names({ page: Math.max(1, pages) })).toEqual(sorted.slice(50 * (pages - 1)));
    expect(await page({ page: pages + 1 })).toMatchObject({ children: [], next: null });
    expect(await all('n10')).toEqual(sorted.filter((name) => name.startsWith('N10')));
    expect(await all('99-')).toEqual(sorted.filter((name) => name.endsWith('99-')));
  }),
);

test('a list that outgrows its memory says so, and the cursor and the search reach every name', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    const given = shuffled(2_100, LIST_BYTES_MAX / 2_048);
    await fill(client, given);
    const { page, names, all } = listsOf(client);
    expect(await page()).toMatchObject({ count: 2_100, listed: 2_032, isCut: true });
    expect((await all()).map((name) => name.slice(0, 6))).toEqual(given.map((name) => name.slice(0, 6)).sort());
    expect(await names({ find: 'n999-' })).toHaveLength(1);
  }));

test('a cursor skips no child when earlier ones are deleted', () =>
  inVirtualTime({ servers: 1 }, async ({ client }) => {
    await fill(client, shuffled(60));
    const { page, names } = listsOf(client);
    const { children, next } = await page();
    for (const { name } of children.slice(40)) await client.delete(`/large/${name}`);
    expect(await names({ cursor: next as string })).toEqual(shuffled(60).sort().slice(50));
  }));

test('a long list is read again only after a change and a rest, or after other lists', () =>
  inVirtualTime({ servers: 1 }, async ({ client, pass, received }) => {
    await fill(client, shuffled(3_000));
    const { page } = listsOf(client);
    const requestsFor = async (find: string): Promise<number> => {
      const before = received();
      await page({ find });
      return received() - before;
    };
    const others = Array.from({ length: LISTS_MAX }, (_, index) => `none ${index}`);
    for (const find of ['late', ...others.slice(1)]) expect(await requestsFor(find)).toBe(2);
    expect(await requestsFor('late')).toBe(1);
    for (const find of others) await page({ find });
    expect(await requestsFor('late')).toBe(2);
    await client.create('/large/late');
    expect(await page({ find: 'late' })).toMatchObject({ listed: 0 });
    await pass(301);
    expect(await page({ find: 'late' })).toMatchObject({ listed: 1 });
  }));

test.each([
  [LISTING_MS_MAX - 100, 10_001],
  [LISTING_MS_MAX + 100, 10_000],
])('if a step takes %i ms, %i names are listed', (stepMs, listed) =>
  inVirtualTime({ servers: 1 }, async ({ client, pass }) => {
    await fill(client, shuffled(10_001));
    const { page } = listsOf(client);
    const read = client.childrenPage.bind(client);
    vi.spyOn(client, 'childrenPage').mockImplementationOnce((...given) => pass(stepMs).then(() => read(...given)));
    const first = await page();
    expect([first.listed, first.isPartial]).toEqual([listed, listed < first.count || undefined]);
    vi.spyOn(client, 'childrenPage').mockImplementationOnce((...given) => pass(stepMs).then(() => read(...given)));
    const second = await page({ cursor: first.next as string }).then(
      ({ children }) => children.length,
      ({ code }) => code,
    );
    expect(second).toBe(first.isPartial ? 'UNAVAILABLE' : 50);
    expect(await page()).toMatchObject({ listed: 10_001 });
  }),
);
