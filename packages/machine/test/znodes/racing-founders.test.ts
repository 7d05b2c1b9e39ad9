/** Replicas that create a machine at the same time, empty or from a backup. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realClock } from '@quorate/ports';
import { Permission, READ_ACL_UNSAFE } from 'quorate';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { defineMachine, type Machine } from '../../src/index.js';
import { writeBackup } from '../../src/operating/backup-file.js';
import { compact } from '../../src/znodes/compaction.js';
import { foundOrFind } from '../../src/znodes/founding.js';
import { bank } from '../support/bank.js';
import { atSite, layout, type Site, snapshotOf, TWO_PIECES } from '../support/znode-site.js';

const FOUNDING = /create \/m\/head/;

const start = ({ access }: Site, machine: Machine = bank, restore?: string) => foundOrFind(access, { machine, restore, onWait() {} });
const atEmptySite = (run: (site: Site) => Promise<void>) => atSite(run, { isFounded: false });
const waits = (site: Site, task: Promise<void>, ms: number) => Promise.race([task.then(() => false), site.sleep(ms).then(() => true)]);

describe('an empty machine', () => {
  test('is found by the slower founder', () =>
    atEmptySite(async (site) => {
      const first = site.tap.before(FOUNDING, () => site.found().then(site.head));
      await start(site);
      expect(await site.head()).toEqual(await first);
    }));

  test.each(['/m/log', '/m/replicas', '/m/snapshots/holiday'])('is not created over the foreign znode %s', (path) =>
    atEmptySite(async (site) => {
      await site.other.ensurePath(path);
      await site.other.ensurePath('/m/snapshots/1+restore+7+0');
      await expect(start(site)).rejects.toMatchObject({ code: 'NODE_EXISTS' });
    }),
  );

  test('is found by a founder that has met a restore, although it has a later snapshot by then', () =>
    atEmptySite(async (site) => {
      await site.other.ensurePath(layout.snapshots);
      const race = site.tap.before(/getChildren/, async () => {
        await site.other.delete(layout.snapshots);
        await site.found();
        await site.publish();
      });
      await expect(start(site)).resolves.toBeUndefined();
      await race;
    }));

  test('is not tried again and again if it is refused', () =>
    atEmptySite(async (site) => {
      await site.other.create('/m', '', { acl: READ_ACL_UNSAFE });
      void site.tap.before({ test: () => site.tap.count(FOUNDING) > 1 }, site.tap.cut);
      await expect(start(site)).rejects.toMatchObject({ code: 'NO_AUTH' });
    }));
});

describe('a restore', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-'));
  const file = join(directory, 'backup');
  beforeAll(() => writeBackup(file, { clock: realClock, signal: undefined, snapshot: () => snapshotOf({ bytes: TWO_PIECES }) }));
  afterAll(() => rmSync(directory, { recursive: true }));

  /** The file is read in real time, so the virtual time stands still. */
  const restoring = (run: (site: Site) => Promise<void>) => atSite(run, { isFounded: false, isTimeless: true });

  test.each([0, 1])('creates no machine if its piece %i has gone', (index) =>
    restoring(async (site) => {
      void site.tap.before(FOUNDING, async () => site.other.delete(`/m/snapshots/${(await site.children(layout.snapshots))[index]}`));
      await expect(start(site, bank, file)).rejects.toMatchObject({ code: 'NO_NODE' });
      expect(await site.other.exists(layout.head)).toBeUndefined();
    }),
  );

  test('writes nothing into a machine that was created meanwhile', () =>
    restoring(async (site) => {
      void site.tap.before(/snapshots/, () => site.found());
      await start(site, bank, file);
      expect([await site.children(layout.snapshots), site.tap.count(FOUNDING)]).toEqual([[], 0]);
    }));

  test('shares its pieces with another of the same backup', () =>
    restoring(async (site) => {
      const race = site.tap.before(/create .*\+0$/, () => site.found(file));
      await Promise.all([start(site, bank, file), race]);
      expect(await site.children(layout.snapshots)).toHaveLength(2);
      expect(await site.head()).toMatchObject({ generation: 1, snapshot: { pieces: 2 } });
    }));

  test.each([undefined, file])(
    'gives every znode the ACL, and binds every request to its connection, as an empty start does (%#)',
    (restore) =>
      restoring(async (site) => {
        const { client, other, head, children } = site;
        const access = { ...site.access, acl: [{ perms: Permission.ALL & ~Permission.ADMIN, id: { scheme: 'world', id: 'anyone' } }] };
        const spies = (['create', 'ensurePath', 'exists', 'getData', 'getChildren', 'multi'] as const).map((name) =>
          vi.spyOn(client, name),
        );
        const checkBelow = async (path: string): Promise<void> => {
          expect((await other.getACL(path)).acl, path).toEqual(access.acl);
          for (const name of await children(path)) await checkBelow(`${path}/${name}`);
        };
        await start({ ...site, access }, bank, restore);
        await checkBelow('/m');
        await compact(access, await head(), { name: '2+own+1', entries: 0, parts: snapshotOf() });
        await checkBelow('/m');
        for (const { mock } of spies) for (const call of mock.calls) expect(call.at(-1)).toHaveProperty('signal', access.once.signal);
      }),
  );

  test('keeps a replica without the backup from beginning empty', () =>
    atEmptySite(async (site) => {
      await site.other.ensurePath('/m/snapshots/1+restore+7+0');
      expect([await waits(site, start(site), 1_000), await site.other.exists(layout.head)]).toEqual([true, undefined]);
    }));
});

describe('a replica that lacks the version with which the log begins', () => {
  const second = defineMachine({ name: 'bank', version: 2, initial: () => ({}), commands: {} });

  test('waits for the snapshot of a replica whose report comes late', () =>
    atSite(async (site) => {
      await site.other.create('/m/replicas/rival');
      const onWait = vi.fn();
      const starting = foundOrFind(site.access, { machine: second, restore: undefined, onWait });
      expect(await waits(site, starting, 1_500)).toBe(true);
      expect(onWait).toHaveBeenCalledWith('no replica has written a snapshot of version 2 yet');
      await site.other.setData('/m/replicas/rival', '{"version":2}');
      expect(await waits(site, starting, 2_000)).toBe(true);
      await site.publish(2);
      expect(await waits(site, starting, 1_000)).toBe(false);
    }));

  test('waits neither for a replica of the earlier version, nor for one that leaves', () =>
    atSite(async (site) => {
      await site.other.create('/m/replicas/old', '{"version":1}');
      await site.other.create('/m/replicas/leaving', '{"version":2}');
      void site.tap.before(/leaving/, () => site.other.delete('/m/replicas/leaving'));
      expect(await waits(site, start(site, second), 3_000)).toBe(false);
    }));
});
