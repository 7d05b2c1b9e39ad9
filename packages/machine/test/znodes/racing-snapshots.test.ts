/** A replica writes a snapshot, and something happens between two of its requests. */
import { ErrorCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { compact } from '../../src/znodes/compaction.js';
import { atSite, layout, type Site, snapshotOf, TWO_PIECES } from '../support/znode-site.js';

const PUBLICATION = /setData \/m\/head/;

async function write({ access, head }: Site, parts = snapshotOf({ bytes: TWO_PIECES })): Promise<boolean> {
  const now = await head();
  return await compact(access, now, { name: `${now.generation + 1}+own+1`, entries: 0, parts });
}

test.each([0, 1])('a snapshot is not published if its piece %i was taken for that of a dead writer', (index) =>
  atSite(async (site) => {
    void site.tap.before(PUBLICATION, () => site.other.delete(layout.piece('1+own+1', index)));
    expect([await write(site), (await site.head()).generation]).toEqual([false, 0]);
  }),
);

test('a snapshot does not replace one that was published first, even if its pieces are still there', () =>
  atSite(async (site) => {
    void site.tap.before(PUBLICATION, async () => {
      await site.publish();
      for (const index of [0, 1]) await site.other.create(layout.piece('1+own+1', index));
    });
    expect(await write(site)).toBe(false);
    expect(await site.head()).toMatchObject({ generation: 1, snapshot: { name: '1+rival+1' } });
  }));

test('a snapshot is not published in a machine that was created again', () =>
  atSite(async (site) => {
    void site.tap.before(/create/, () => site.other.deleteSubtree('/m').then(() => site.found()));
    expect([await write(site), (await site.head()).generation]).toEqual([false, 0]);
  }));

test('a writer that was overtaken leaves no piece, and lets go of its snapshot', () =>
  atSite(async (site) => {
    const parts = snapshotOf({ bytes: TWO_PIECES });
    void site.tap.before(/create/, () => site.publish());
    expect([await write(site, parts), parts.next().done]).toEqual([false, true]);
    expect(await site.children(layout.snapshots)).toEqual(['1+rival+1+0']);
  }));

test('a replica with an outdated head does not delete the newer snapshot of a writer that has left', () =>
  atSite(async (site) => {
    void site.tap.before(/getChildren/, () => site.publish());
    expect([await write(site), await site.children(layout.snapshots)]).toEqual([false, ['1+rival+1+0']]);
  }));

test.each(['log', 'snapshots', 'replicas'])('a writer that arrives before the list of %s keeps its pieces', (folder) =>
  atSite(async (site) => {
    void site.tap.before(new RegExp(`getChildren /m/${folder}`), async () => {
      await site.other.create('/m/replicas/new');
      await site.other.create('/m/snapshots/1+new+1+0');
      void site.tap.before(/create/, site.stop);
    });
    await expect(write(site)).rejects.toThrow('stopped');
    expect(await site.children(layout.snapshots)).toContain('1+new+1+0');
  }),
);

test('the pieces of an own earlier attempt go before the next are written', () =>
  atSite(async (site) => {
    await site.other.create('/m/replicas/own');
    await site.other.create('/m/snapshots/1+own+0+0');
    const pieces = site.tap.before(/create/, () => site.children(layout.snapshots));
    expect([await write(site), await pieces]).toEqual([true, []]);
  }));

test('the last two segments and the last snapshot stay, and so do foreign znodes', () =>
  atSite(async (site) => {
    for (const path of ['replicas/rival', 'snapshots/2+rival+1+0', 'snapshots/notes', 'log/x-0']) await site.other.create(`/m/${path}`);
    await site.append('a');
    await write(site);
    await write(site);
    const { id, snapshot } = await site.head();
    expect(await site.children(layout.log)).toEqual([`${id}-1`, `${id}-2`, 'x-0']);
    expect(await site.children(layout.snapshots)).toEqual(['2+own+1+0', '2+own+1+1', 'notes']);
    expect(snapshot?.bytes).toBeGreaterThan(TWO_PIECES);
  }));

test('a snapshot counts as published if another replica is faster at cleaning up', () =>
  atSite(async (site) => {
    await site.publish();
    const race = site.tap.before(/delete/, () => site.other.delete('/m/snapshots/1+rival+1+0'));
    expect(await write(site)).toBe(true);
    await race;
  }));

test('a refusal to clean up is not taken for a lost race', () =>
  atSite(async (site) => {
    await site.publish();
    site.tap.refuse(/delete/, ErrorCode.NO_AUTH);
    await expect(write(site)).rejects.toMatchObject({ code: 'NO_AUTH' });
  }));

test('a replica that has stopped deletes nothing', () =>
  atSite(async (site) => {
    await site.other.create('/m/snapshots/1+dead+1+0');
    void site.tap.before(/getChildren/, site.stop);
    await expect(write(site)).rejects.toThrow('stopped');
    expect(await site.children(layout.snapshots)).toEqual(['1+dead+1+0']);
  }));

test.each([/getChildren/, /create/, PUBLICATION, /delete/])('a connection that is lost at %s ends the attempt', (request) =>
  atSite(async (site) => {
    await site.publish();
    void site.tap.before(request, site.tap.cut);
    await expect(write(site)).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
  }),
);

test('a snapshot does not go on over the next connection, whose servers may have another history', () =>
  atSite(async (site) => {
    function* interrupted(): Generator<Uint8Array> {
      site.tap.cut();
      yield* snapshotOf();
    }
    await expect(write(site, interrupted())).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    expect(await site.children(layout.snapshots)).toEqual([]);
  }));
