/** Below a full quota, a snapshot deletes the entries that it covers at once, and no others. */
import { ErrorCode, OPEN_ACL_UNSAFE } from '@quorate/protocol/internal';
import { describe, expect, test, vi } from 'vitest';
import { isEmptied } from '../../src/core/znode-layout.js';
import { compact } from '../../src/znodes/compaction.js';
import { sweep } from '../../src/znodes/deletion.js';
import { LogReader } from '../../src/znodes/log-reader.js';
import { type Access, DELETES_MAX } from '../../src/znodes/requests.js';
import { atSite, Listener, layout, type Site, snapshotOf, TWO_PIECES } from '../support/znode-site.js';

const PUBLICATION = /setData \/m\/head/;
const MARK = /^check \/m\/head, setData \/m\/log\S*$/;

async function write(site: Site, entries: number, { access = site.access, bytes = 0, isCramped = true } = {}): Promise<boolean> {
  const head = await site.head();
  const writer = new LogReader(new Listener());
  await writer.catchUp(rivalOf(site).access);
  return compact(access, head, {
    name: `${head.generation + 1}+own+1`,
    entries,
    epochs: writer.epochs,
    parts: snapshotOf({ bytes }),
    isCramped,
  });
}

const rivalOf = ({ access, other }: Site): { access: Access } => ({ access: { ...access, client: other, once: {} } });
const fill = ({ append }: Site, length: number) => Promise.all(Array.from({ length }, (_, index) => append(String(index))));

async function firstSegment({ head, other }: Site): Promise<{ entries: number[]; isEmptied: boolean }> {
  const path = layout.segment((await head()).id, 0);
  const entries = (await other.getChildren(path)).children.sort().map((name) => Number(name.slice('entry-'.length)));
  return { entries, isEmptied: isEmptied(await other.exists(path)) };
}

/** Returns a new reader, whose `read` returns what the machine has newly heard. */
function readerAt({ access }: Site) {
  const listener = new Listener();
  const reader = new LogReader(listener);
  return { reader, read: () => reader.catchUp(access).then(() => listener.heard.splice(0)) };
}

test.each([0, 1, DELETES_MAX - 1, DELETES_MAX, 2 * DELETES_MAX + 1])('a snapshot of %i entries leaves exactly the later ones', (covered) =>
  atSite(async (site) => {
    await fill(site, covered + 1);
    void site.tap.before(PUBLICATION, () => site.append('late'));
    expect(await write(site, covered, { bytes: TWO_PIECES })).toBe(true);
    expect(await firstSegment(site)).toEqual({ entries: [covered, covered + 1], isEmptied: true });
    expect(await readerAt(site).read()).toEqual(['snapshot', String(covered), 'late']);
  }),
);

test('a publication frees room before it writes the head, which may have grown', () =>
  atSite(async (site) => {
    await fill(site, 2);
    const multi = vi.spyOn(site.access.client, 'multi');
    await write(site, 2);
    const publication = multi.mock.calls.map(([operations]) => [...operations]).find((all) => all.some(({ op }) => op === 'create'));
    const steps = publication?.map(({ op, path }) => (path === layout.head ? `${op} head` : op));
    expect(steps?.slice(0, 5)).toEqual(['check head', 'setData', 'delete', 'delete', 'setData head']);
  }));

test('a snapshot and a sweep split their deletes by the size of a request', () =>
  atSite(async (site) => {
    const access = { ...site.access, client: await site.ensemble.connect({ requestBytesMax: 4_000 }), once: {} };
    await fill(site, DELETES_MAX + 1);
    expect(await write(site, DELETES_MAX, { access })).toBe(true);
    expect(await firstSegment(site)).toEqual({ entries: [DELETES_MAX], isEmptied: true });
    await fill(site, DELETES_MAX);
    await site.other.delete(layout.head);
    await sweep(access, [layout.log]);
    expect(await site.other.exists(layout.log)).toBeUndefined();
  }));

test.each([
  [true, [2]],
  [false, [0, 1, 2]],
])('before its first piece, a writer (cramped: %s) leaves %j of what an earlier snapshot has left', (isCramped, entries) =>
  atSite(async (site) => {
    await fill(site, 3);
    await write(site, 2, { isCramped: false });
    await site.append('open');
    void site.tap.before(/create/, site.tap.cut);
    await expect(write(site, 1, { isCramped })).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    expect(await firstSegment(site)).toEqual({ entries, isEmptied: isCramped });
    expect(await readerAt({ ...site, ...rivalOf(site) }).read()).toEqual(['snapshot', '2', 'open']);
  }),
);

test('a writer that is cut off right after its publication has marked the segment', () =>
  atSite(async (site) => {
    await fill(site, 3);
    void site.tap.before(MARK, site.tap.cut);
    await expect(write(site, 2)).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    expect(await firstSegment(site)).toEqual({ entries: [2], isEmptied: true });
    expect(site.tap.count(MARK)).toBe(0);
  }));

test('a writer that loses against a snapshot of fewer entries deletes none', () =>
  atSite(async (site) => {
    await fill(site, 3);
    void site.tap.before(PUBLICATION, () => write(site, 1, { ...rivalOf(site), isCramped: false }));
    expect(await write(site, 3)).toBe(false);
    expect(await firstSegment(site)).toEqual({ entries: [0, 1, 2], isEmptied: false });
  }));

test('a snapshot that the quota refuses leaves no piece, and all entries', () =>
  atSite(async (site) => {
    await fill(site, 2);
    site.tap.refuse(/create/, ErrorCode.QUOTA_EXCEEDED);
    await expect(write(site, 2, { bytes: TWO_PIECES })).rejects.toMatchObject({ code: 'QUOTA_EXCEEDED' });
    expect([await site.children(layout.snapshots), await readerAt(site).read()]).toEqual([[], ['0', '1']]);
  }));

test.each([true, false])("the pieces and the next segment get the machine's ACL (cramped: %s)", (isCramped) =>
  atSite(async (site) => {
    const acl = OPEN_ACL_UNSAFE.map((entry) => ({ ...entry, perms: 15 }));
    await write(site, 0, { access: { ...site.access, acl }, isCramped });
    for (const path of [layout.piece('1+own+1', 0), layout.segment((await site.head()).id, 1)])
      expect(await site.other.getACL(path)).toMatchObject({ acl });
  }),
);

test('every write is bound to the connection whose history was checked', () =>
  atSite(async (site) => {
    await site.publish();
    const multi = vi.spyOn(site.client, 'multi');
    await write(site, 0, { bytes: TWO_PIECES });
    expect([...new Set(multi.mock.calls.map(([, options]) => options))]).toEqual([site.access.once]);
  }));

test('a refusal to delete entries is not taken for a lost race', () =>
  atSite(async (site) => {
    site.tap.refuse(MARK, ErrorCode.NO_AUTH);
    await expect(write(site, 0)).rejects.toMatchObject({ code: 'NO_AUTH' });
  }));

describe('a reader', () => {
  test.each([
    [1, ['snapshot', 'kept']],
    [2, ['snapshot', 'kept']],
  ])('that has read %i of two deleted entries sees no damage, and goes on with %j', (count, expected) =>
    atSite(async (site) => {
      const { reader, read } = readerAt(site);
      await fill(site, count);
      await read();
      await fill(site, 2 - count);
      await site.append('kept');
      await write(site, 2, rivalOf(site));
      await reader.checkHistory(site.access);
      expect(await read()).toEqual(expected);
    }),
  );

  test('does not go back to the snapshot if the open segment is marked', () =>
    atSite(async (site) => {
      const { read } = readerAt(site);
      await fill(site, 2);
      await site.publish();
      await read();
      await site.other.setData(layout.segment((await site.head()).id, 1), '');
      void site.tap.before(/snapshots/, site.stop);
      expect(await read()).toEqual([]);
    }));

  test('takes the snapshot if entries go while it reads them, within one generation', () =>
    atSite(async (site) => {
      const { read } = readerAt(site);
      await read();
      const [covered = ''] = await fill(site, 2);
      await write(site, 1, { ...rivalOf(site), isCramped: false });
      const segment = layout.segment((await site.head()).id, 0);
      void site.tap.before(/entry/, () => site.other.setData(segment, '').then(() => site.other.delete(covered)));
      expect(await read()).toEqual(['snapshot', '1']);
    }));
});
