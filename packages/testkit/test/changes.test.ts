/** `client.changes` against an ensemble in virtual time. */
import { LogStorage } from '@quorate/log';
import { type DiskCall, MemoryDisk, SeededRandom } from '@quorate/ports';
import { CHANGES_PATH, type ClientMessage, OpCode } from '@quorate/protocol/internal';
import {
  type Acl,
  type Change,
  ChangesError,
  type ChangesItem,
  type ChangesOptions,
  Client,
  CreateMode,
  digestId,
  Ensemble,
  type EnsembleOptions,
  MemoryStorage,
  Permission,
  READ_ACL_UNSAFE,
} from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { RestorableStores, type StoreCopy } from '../../../checks/harness/restorable-stores.ts';
import { EagerClock } from '../src/scenario/eager-clock.js';

const QUIET = { debug() {}, info() {}, warn() {}, error() {} };
const SUPER = 'super:secret';
const aclOf = (login: string, perms: number = Permission.READ): Acl[] => [{ perms, id: { scheme: 'digest', id: digestId(login) } }];

interface Site extends EnsembleOptions {
  /** True for stores on disks. */
  readonly onDisks?: boolean;
  readonly startMs?: number;
  /** The login of every client of `connect`. */
  readonly login?: string;
}

async function start({ onDisks = false, startMs, login, ...options }: Site = {}) {
  const clock = new EagerClock(startMs);
  const disks = new Map<number, MemoryDisk>();
  const faults = { onCall: (_sid: number, _call: DiskCall): 'IO' | undefined => undefined };
  const failures: Error[] = [];
  const storage = (sid: number): LogStorage => {
    disks.set(sid, disks.get(sid)?.reopen() ?? new MemoryDisk({ clock, onCall: (call) => faults.onCall(sid, call) }));
    return new LogStorage({ disk: disks.get(sid)!, clock, segmentBytes: 8192 });
  };
  for (const sid of onDisks ? [1, 2, 3].slice(0, options.servers) : []) {
    const store = storage(sid);
    await clock.settle(new Promise((resolve) => store.format({ ensembleId: 'test' }, resolve)));
    store.close();
  }
  const ensemble = await clock.settle(
    Ensemble.start({
      clock,
      random: new SeededRandom(1),
      tickTimeMs: 2_000,
      changeReaders: { '/': READ_ACL_UNSAFE },
      onFailure: (_, error) => failures.push(error),
      ...(onDisks && { storage }),
      ...options,
    }),
  );
  onTestFinished(async () => {
    await clock.settle(ensemble.close());
    expect(failures).toEqual([]);
  });
  const connect = async (more: Parameters<Ensemble['connect']>[0] = {}): Promise<Client> => {
    const client = await clock.settle(ensemble.connect({ logger: QUIET, ...more }));
    if (login !== undefined) await client.addAuth('digest', login);
    return client;
  };
  /** Opens a loop. Its `next` moves the time until the item has come. */
  const follow = (client: Client, path: string, more?: ChangesOptions) => {
    const loop = client.changes(path, more)[Symbol.asyncIterator]();
    const next = async (): Promise<ChangesItem> => (await clock.settle(loop.next())).value;
    const take = async (count: number): Promise<string[]> => {
      const texts: string[] = [];
      while (texts.length < count) {
        const { changes } = await next();
        if (changes.length > 0) texts.push(textOf(changes));
      }
      return texts;
    };
    return { loop, next, take };
  };
  const now = async (client: Client): Promise<string> => (await follow(client, '/', { after: 'NOW' }).next()).cursor;
  const restart = async (...sids: number[]): Promise<void> => {
    for (const sid of sids) ensemble.crash(sid);
    for (const sid of sids) ensemble.restart(sid);
    for (const server of sids) await clock.settle(ensemble.ready({ server }));
  };
  const count = (client: Client, path: string, from: number, to: number) =>
    clock.settle(
      (async () => {
        for (let n = from; n <= to; n++) await client.setData(path, String(n));
      })(),
    );
  /** Connects a client to server 1, with a function that changes or drops its messages. */
  const connectThrough = async (change: (message: ClientMessage, sid: number) => ClientMessage | undefined): Promise<Client> => {
    const inner = ensemble.connector();
    const open: typeof inner.connect = (index, handler) => {
      const connection = inner.connect(index, handler);
      const send = (message: ClientMessage): void => {
        const changed = change(message, index + 1);
        if (changed !== undefined) connection.send(changed);
      };
      return { close: () => connection.close(), send };
    };
    const client = await clock.settle(Client.connect({ connector: { servers: 3, connect: open }, clock, firstServer: 0, logger: QUIET }));
    onTestFinished(() => clock.settle(client.close()));
    return client;
  };
  return { connectThrough, clock, ensemble, disks, faults, connect, follow, now, restart, count, client: await connect() };
}

function textOf(changes: readonly Change[]): string {
  const one = (change: Change): string => (change.type === 'DELETED' ? '' : `=${change.data}@${change.version}`);
  return changes.map((change) => `${change.type} ${change.path}${one(change)}`).join(', ');
}

/** Returns a request that gets the answer of a server without virtual znodes. */
function asApache(message: ClientMessage, path = '/missing'): ClientMessage {
  const isRead = message.kind === 'request' && message.request.type === OpCode.getData;
  return isRead ? { ...message, request: { type: OpCode.getData, path, watch: false } } : message;
}

function counted(path: string, from: number, to: number): string[] {
  return Array.from({ length: to - from + 1 }, (_, i) => `CHANGED ${path}=${from + i}@${from + i}`);
}

describe('the items', () => {
  test('are the subtree, and then each txn that changes it', async () => {
    const { client, connect, follow, clock } = await start({ containerCheckIntervalMs: 1_000 });
    await client.create('/orders/a/b', 'deep', { parents: true });
    await client.setData('/orders/a', 'one');
    const { next, take } = follow(await connect(), '/orders');
    const listing = await next();
    expect([listing.isListing, textOf(listing.changes)]).toEqual([
      true,
      'CREATED /orders=@0, CREATED /orders/a=one@1, CREATED /orders/a/b=deep@0',
    ]);

    await client.create('/orders2', 'beside');
    await client.setACL('/orders/a', [
      ...READ_ACL_UNSAFE,
      ...aclOf('a:b', Permission.ALL),
      { ...READ_ACL_UNSAFE[0]!, perms: Permission.ALL },
    ]);
    await client.create('/orders/a').catch(() => {});
    await client
      .transaction()
      .setData('/orders', 'never')
      .delete('/missing')
      .commit()
      .catch(() => {});
    await client.transaction().create('/orders/m', '1').setData('/orders2', 'x').setData('/orders/m', '2').delete('/orders/m').commit();
    await client.create('/orders/box', '', { mode: CreateMode.CONTAINER });
    await client.create('/orders/box/e-', 'mine', { mode: CreateMode.EPHEMERAL_SEQUENTIAL });
    await client.create('/elsewhere', '', { mode: CreateMode.EPHEMERAL });
    await client.close();
    await clock.advance(5_000);
    await (await connect()).create('/orders/ttl', 't', { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 100 });
    expect(await take(7)).toEqual([
      'CREATED /orders/m=1@0, CHANGED /orders/m=2@1, DELETED /orders/m',
      'CREATED /orders/box=@0',
      'CREATED /orders/box/e-0000000000=mine@0',
      'DELETED /orders/box/e-0000000000',
      'DELETED /orders/box',
      'CREATED /orders/ttl=t@0',
      'DELETED /orders/ttl',
    ]);
  });

  test('come without a wait, and 100 quick writes give 100 values', async () => {
    const { client, connect, follow, clock } = await start();
    await client.create('/n');
    const { next, take } = follow(await connect(), '/n');
    await next();
    const taking = take(100);
    const beganMs = clock.now();
    await Promise.all(Array.from({ length: 100 }, (_, n) => client.setData('/n', String(n + 1))));
    expect(await taking).toEqual(counted('/n', 1, 100));
    expect(clock.now()).toBe(beganMs);
  });

  test('wake a loop that waits', async () => {
    const { client, connect, follow, clock } = await start();
    const { next, loop } = follow(await connect(), '/n');
    expect(await next()).toMatchObject({ isListing: true, changes: [] });
    const waiting = loop.next();
    await clock.advance(1_000);
    const beganMs = clock.now();
    await client.create('/n', 'new');
    expect([textOf((await clock.settle(waiting)).value.changes), clock.now()]).toEqual(['CREATED /n=new@0', beganMs]);
  });

  test('do not wait if their event comes before the page that lacks them', async () => {
    const { client, follow, clock, ensemble } = await start({ servers: 1 });
    await client.create('/n');
    const { next, loop } = follow(client, '/n');
    await next();
    const waiting = loop.next();
    await clock.advance(1_000);
    // The loop asks again after 5 s. Its page is made at once, and is sent after this write.
    ensemble.stallDisk(1, { flushMs: 4_500 });
    const beganMs = clock.now();
    void client.setData('/n', 'slow');
    expect([textOf((await clock.settle(waiting)).value.changes), clock.now() - beganMs]).toEqual(['CHANGED /n=slow@1', 4_500]);
  });

  test('go on after any of their cursors, in another session', async () => {
    const { client, connect, follow, now, count } = await start();
    await client.create('/n');
    let after = await now(client);
    await count(client, '/n', 1, 6);
    for (let n = 1; n <= 6; n++) {
      const item = await follow(await connect({ server: 1 + (n % 3) }), '/n', { after }).next();
      expect([textOf(item.changes), item.isListing]).toEqual([counted('/n', n, n)[0], false]);
      after = item.cursor;
    }
  });

  test('go on after a txn that fills a whole read', async () => {
    const { client, follow, now } = await start();
    const after = await now(client);
    for (const path of ['/a', '/b', '/c']) await client.create(path, new Uint8Array(900_000).fill(7));
    const { next } = follow(client, '/', { after });
    const items = [await next(), await next(), await next()];
    expect(items.map(({ changes: [change] }) => change?.type === 'CREATED' && `${change.path} ${change.data.length}`)).toEqual([
      '/a 900000',
      '/b 900000',
      '/c 900000',
    ]);
  });

  test('have data that belong to their reader', async () => {
    const { client, follow, now } = await start();
    const after = await now(client);
    await client.create('/n', 'value');
    const read = async () => ((await follow(client, '/n', { after }).next()).changes[0] as Change & { type: 'CREATED' }).data;
    const first = await read();
    expect(first.buffer.byteLength).toBe(5);
    first.fill(0);
    expect(String(await read())).toBe('value');
  });

  test('advance the cursor every 5 s while only other subtrees change, and not while nothing does', async () => {
    const { client, follow, clock } = await start();
    const { next, loop } = follow(client, '/quiet', { after: 'NOW' });
    const first = await next();
    expect(first).toMatchObject({ changes: [], isListing: false });
    const beganMs = clock.now();
    await client.create('/busy');
    const progress = await next();
    expect([progress.changes, progress.cursor === first.cursor, clock.now() - beganMs]).toEqual([[], false, 5_000]);
    const onItem = vi.fn();
    void loop.next().then(onItem);
    await clock.advance(60_000);
    expect(onItem).not.toHaveBeenCalled();
    await loop.return?.();
  });

  test('have the paths of a chroot, and its own /zookeeper', async () => {
    const { client, connect, follow } = await start({ changeReaders: { '/app': READ_ACL_UNSAFE } });
    await client.create('/app/zookeeper', 'ours', { parents: true });
    const { take } = follow(await connect({ chroot: '/app' }), '/');
    expect(await take(1)).toEqual(['CREATED /=@0, CREATED /zookeeper=ours@0']);
    await client.create('/apple');
    await client.transaction().setData('/app', 'root').delete('/app/zookeeper').commit();
    expect(await take(1)).toEqual(['CHANGED /=root@1, DELETED /zookeeper']);
  });

  test("leave out the servers' own znodes", async () => {
    const { client, follow } = await start();
    const { take } = follow(client, '/');
    expect(await take(1)).toEqual(['CREATED /=@0']);
    await client.create('/zookeeper/quota/x');
    await client.create('/zookeeper2');
    expect(await take(1)).toEqual(['CREATED /zookeeper2=@0']);
    expect(() => client.changes('/zookeeper/quota')).toThrow('have no history');
  });

  test('outlast a failover, and never have a proposal that is dropped', async () => {
    const { ensemble, connect, follow, clock, count } = await start();
    const leader = ensemble.leader!;
    const others = [1, 2, 3].filter((sid) => sid !== leader);
    const [lost, kept] = [await connect({ server: leader }), await connect({ server: others[0] })];
    await kept.create('/n');
    const { next, take, loop } = follow(await connect({ server: leader, sessionTimeoutMs: 40_000 }), '/n');
    await next();
    ensemble.partition([leader], others);
    lost.setData('/n', 'dropped').catch(() => {});
    await clock.advance(1);
    const waiting = loop.next();
    await clock.settle(ensemble.ready({ leaderNot: leader }));
    await count(kept, '/n', 1, 3);
    const first = textOf((await clock.settle(waiting)).value.changes);
    expect([first, ...(await take(2))]).toEqual(counted('/n', 1, 3));
  });
});

describe('the listing', () => {
  test('is exact, with parents first, although the subtree changes during the walk', async () => {
    const { client, connect, follow } = await start();
    for (const path of ['/t/a/x', '/t/b/y', '/t/c']) await client.create(path, 'old', { parents: true });
    const reader = await connect();
    const getData = reader.getData.bind(reader);
    reader.getData = async (path, options) => {
      const read = await getData(path, options);
      if (path !== '/t/a/x') return read;
      await client.deleteSubtree('/t/a');
      await client.create('/t/a/x', 'new', { parents: true });
      await client.transaction().setData('/t', 'top').delete('/t/c').create('/t/b/z', 'late').commit();
      await reader.sync();
      return read;
    };
    const { take } = follow(reader, '/t');
    expect(await take(1)).toEqual([
      'CREATED /t=top@1, CREATED /t/b=@0, CREATED /t/b/y=old@0, CREATED /t/a=@0, CREATED /t/a/x=new@0, CREATED /t/b/z=late@0',
    ]);
    await client.delete('/t/b/z');
    expect(await take(1)).toEqual(['DELETED /t/b/z']);
  });

  test('has nothing that a restore has undone during the walk', async () => {
    let stores: RestorableStores;
    const { ensemble, client, connect, follow } = await start({
      storage: (sid, { clock }) => (stores ??= new RestorableStores(clock)).storage(sid),
    });
    for (const path of ['/t/a', '/t/gone']) await client.create(path, 'kept', { parents: true });
    const reader = await connect();
    const getData = reader.getData.bind(reader);
    let copy: StoreCopy | undefined;
    vi.spyOn(reader, 'getData')
      .mockImplementationOnce(async (path, options) => {
        copy = await stores.copy();
        await client.transaction().setData('/t/a', 'undone').delete('/t/gone').commit();
        await reader.sync();
        return getData(path, options);
      })
      .mockImplementationOnce(async (path, options) => {
        const read = await getData(path, options);
        ensemble.cutOff(reader);
        await stores.putBack(ensemble, copy);
        // A txn of the new epoch makes the servers seem ahead of the reader.
        await ensemble.connect();
        ensemble.heal();
        return read;
      });
    expect(await follow(reader, '/t').take(1)).toEqual(['CREATED /t=@0, CREATED /t/a=kept@0, CREATED /t/gone=kept@0']);
  });

  test('is exact if those changes need several pages', async () => {
    const { client, follow } = await start();
    await client.create('/t/a', 'old', { parents: true });
    const getData = client.getData.bind(client);
    client.getData = async (path, options) => {
      if (path !== '/t/a') return getData(path, options);
      await client.create('/t/b', 'first');
      for (const other of ['/x', '/y']) await client.create(other, new Uint8Array(300_000));
      await client.setData('/t/a', 'second');
      return getData(path, options);
    };
    const { take } = follow(client, '/t');
    expect(await take(1)).toEqual(['CREATED /t=@0, CREATED /t/a=second@1, CREATED /t/b=first@0']);
    await client.delete('/t/b');
    expect(await take(1)).toEqual(['DELETED /t/b']);
  });

  test('has up to nodesMax znodes', async () => {
    const { client, follow } = await start();
    for (const path of ['/t/a/b', '/t/c']) await client.create(path, '', { parents: true });
    expect((await follow(client, '/t', { nodesMax: 4 }).next()).changes).toHaveLength(4);
    await expect(follow(client, '/t', { nodesMax: 3 }).next()).rejects.toMatchObject({ code: 'TOO_MANY_NODES' });
  });

  test('fails at a znode that the client may not read', async () => {
    const { client, follow } = await start();
    await client.create('/t');
    await client.create('/t/secret', '', { acl: aclOf('ann:secret') });
    await expect(follow(client, '/t').next()).rejects.toMatchObject({ code: 'NO_AUTH', path: '/t/secret' });
  });

  test('makes a txn if the last one is only in a snapshot', async () => {
    const { ensemble, connect, follow, count, clock, client: writer } = await start({ snapshotEvery: 100, localSessions: true });
    await writer.create('/n');
    await count(writer, '/n', 1, 2_000);
    const sid = ensemble.leader === 1 ? 2 : 1;
    ensemble.crash(sid);
    ensemble.wipe(sid);
    ensemble.restart(sid);
    await clock.settle(ensemble.ready({ server: sid }));
    // A local session begins without a txn.
    const client = await connect({ server: sid });
    const multi = vi.spyOn(client, 'multi');
    expect(await follow(client, '/n').take(1)).toEqual(['CREATED /n=2000@2000']);
    expect(multi).toHaveBeenCalledOnce();
  });
});

describe('the grant', () => {
  test('is missing by default, also for a local client and the superuser, and the refusal shows the line', async () => {
    const { client, follow } = await start({ changeReaders: undefined, superDigest: digestId(SUPER) });
    await client.addAuth('digest', SUPER);
    const refusal = await follow(client, '/my orders')
      .next()
      .catch((error) => error);
    expect(refusal).toMatchObject({ code: 'NO_AUTH', path: '/my orders' });
    expect(refusal.message).toContain('changeReaders: { "/my orders": [{ perms: Permission.READ');
    expect(refusal.message).toContain('quorate.changeReaders./my\\ orders=digest:USER:HASH:r');
  });

  test('holds at and below its path, for the ids with READ', async () => {
    const changeReaders = { '/orders': [...aclOf('ann:1'), ...aclOf('bob:2', Permission.WRITE)], '/open': READ_ACL_UNSAFE };
    const { client: ann, connect, follow } = await start({ changeReaders });
    const bob = await connect();
    await Promise.all([ann.addAuth('digest', 'ann:1'), bob.addAuth('digest', 'bob:2')]);
    const { cursor } = await follow(bob, '/open', { after: 'NOW' }).next();
    await ann.create('/orders/1', 'secret', { parents: true });
    const outcome = (client: Client, path: string, after: string) =>
      follow(client, path, { after })
        .next()
        .then(
          () => 'read',
          ({ code }) => code,
        );
    for (const after of ['NOW', cursor]) {
      const outcomes = [];
      for (const path of ['/orders', '/orders/1', '/orders2', '/']) outcomes.push(await outcome(ann, path, after));
      expect([...outcomes, await outcome(bob, '/orders', after)]).toEqual(['read', 'read', 'NO_AUTH', 'NO_AUTH', 'NO_AUTH']);
    }
    const [inMulti] = await bob.multiRead([{ op: 'getData', path: `${CHANGES_PATH}${cursor}/orders` }]);
    expect(inMulti).toMatchObject({ error: { code: 'NO_NODE' } });
    await expect(bob.getData(`${CHANGES_PATH}nonsense/open`)).rejects.toMatchObject({ code: 'BAD_ARGUMENTS' });
  });

  test('shows a znode that the client may not read, within 5 s', async () => {
    const { client, follow, clock } = await start();
    const { next, loop } = follow(client, '/secret', { after: 'NOW' });
    await next();
    const waiting = loop.next();
    await clock.advance(1_000);
    const beganMs = clock.now();
    await client.create('/secret', 'shown', { acl: aclOf('ann:1') });
    expect([textOf((await clock.settle(waiting)).value.changes), clock.now() - beganMs]).toEqual(['CREATED /secret=shown@0', 4_000]);
  });

  test.each<[unknown, string]>([
    [{ '/a': [] }, 'at least one entry'],
    [{ '/a': 'world:anyone:r' }, 'be a list'],
    [{ '/a': ['world:anyone:r'] }, 'entries of the form'],
    [{ '/a': aclOf('ann:1', Permission.WRITE) }, 'the permission READ'],
    [{ '/a': [{ perms: 1, id: { scheme: 'digest', id: 'ann:hunter' } }] }, 'not the password'],
    [{ '/a': [{ perms: 1, id: { scheme: 'digest', id: `ann:${'A'.repeat(43)}=` } }] }, 'a SHA-1 hash'],
    [{ '/a': [{ perms: 1, id: { scheme: 'auth', id: '' } }] }, 'valid ids'],
    [{ '/a/': READ_ACL_UNSAFE }, 'must not end with /'],
    [{ '/zookeeper': READ_ACL_UNSAFE }, 'no history'],
    [new Map([['/a', READ_ACL_UNSAFE]]), 'an object with an ACL for each path'],
    [['/a'], 'an object with an ACL for each path'],
  ])('%j is refused', async (changeReaders, rule) => {
    const refusal = await Ensemble.start({ changeReaders } as EnsembleOptions).catch((error) => error);
    expect(refusal).toEqual(expect.any(TypeError));
    expect(refusal.message).toContain(rule);
    expect(refusal.message).not.toContain('hunter');
  });
});

describe('the stored log', () => {
  /** Returns a site whose servers have 300 writes since `after`, and most of them only on disk. */
  async function withHistory(options: Site = {}) {
    const site = await start({ onDisks: true, snapshotEvery: 20, ...options });
    await site.client.create('/n');
    const after = await site.now(site.client);
    await site.count(site.client, '/n', 1, 300);
    await site.restart(...site.disks.keys());
    return { ...site, after };
  }

  test('reaches back beyond the snapshots, and goes on in memory', async () => {
    const { client, follow, after, count } = await withHistory();
    await count(client, '/n', 301, 310);
    expect(await follow(client, '/n', { after }).take(310)).toEqual(counted('/n', 1, 310));
  });

  test('is too short without historyBytesMin, and a new listing goes on', async () => {
    const { client, follow, after } = await withHistory({ historyBytesMin: 0 });
    const error = await follow(client, '/n', { after })
      .next()
      .catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ChangesError);
    expect(error).toMatchObject({ code: 'TOO_OLD', message: expect.stringContaining('historyBytesMin') });
    expect(await follow(client, '/n').take(1)).toEqual(['CREATED /n=300@300']);
  });

  /** Returns a site at which only server 3 has the history, and has more than a page of it. */
  async function withOneKeeper(options: Site = {}) {
    const site = await withHistory(options);
    const { ensemble, disks, clock } = site;
    await clock.settle(site.client.close());
    const client = await site.connect({ server: 3 });
    for (const path of ['/x', '/y']) await clock.settle(client.create(path, new Uint8Array(300_000)));
    await site.count(client, '/n', 301, 301);
    for (const sid of [1, 2]) {
      ensemble.crash(sid);
      disks.delete(sid);
      ensemble.restart(sid);
      await clock.settle(ensemble.ready({ server: sid }));
    }
    await clock.settle(ensemble.handOver({ to: 1 }));
    await clock.settle(client.close());
    const connectionCount = () => [1, 2, 3].map((sid) => ensemble.acceptorOf(sid).reportingServer?.connectionCount);
    return { ...site, connectionCount };
  }

  test.each([false, true])('is found at another server, and the session stays (localSessions: %s)', async (localSessions) => {
    const site = await withOneKeeper({ localSessions, changeReaders: { '/': aclOf('ann:1') }, login: 'ann:1' });
    const { ensemble, connect, follow, after, count, clock, connectionCount } = site;
    const reader = await connect({ server: 1 });
    const onState = vi.fn();
    reader.onState(onState);
    const { take } = follow(reader, '/n', { after });
    expect(await take(301)).toEqual(counted('/n', 1, 301));
    await count(reader, '/n', 302, 302);
    expect(await take(1)).toEqual(counted('/n', 302, 302));
    await clock.advance(4_900);
    expect(connectionCount()).toEqual([1, 0, 1]);
    await clock.advance(200);
    expect([onState.mock.calls, connectionCount()]).toEqual([[], [1, 0, 0]]);

    ensemble.crash(3);
    const beganMs = clock.now();
    await expect(follow(reader, '/n', { after }).next()).rejects.toMatchObject({ code: 'TOO_OLD' });
    expect(clock.now()).toBe(beganMs);
  });

  test.each([
    ['that is behind the client', 3],
    ["that is ahead of the client's", 2],
  ])('is found at a server %s', async (_, slow) => {
    const { ensemble, connect, follow, after, count } = await withOneKeeper();
    const [reader, writer] = [await connect({ server: 2 }), await connect({ server: 1 })];
    ensemble.stallDisk(slow, { flushMs: 200 });
    const { take } = follow(reader, '/n', { after });
    await take(1);
    await count(writer, '/n', 302, 304);
    expect(await take(303)).toEqual(counted('/n', 2, 304));
    await count(writer, '/n', 305, 305);
    expect(await take(1)).toEqual(counted('/n', 305, 305));
  });

  test.each([
    ['does not support it', asApache],
    ['is frozen', () => undefined],
  ])("is found beyond a server that %s, and the client's calls do not wait", async (_, atSecond) => {
    const { connectThrough, follow, after, clock, ensemble } = await withOneKeeper();
    const reader = await connectThrough((message, sid) => (sid === 2 ? atSecond(message) : message));
    const lease = reader.leaseSignal;
    ensemble.crash(3);
    const failing = follow(reader, '/n', { after })
      .loop.next()
      .catch((error) => error);
    for (let n = 0; n < 100; n++) {
      const beganMs = clock.now();
      await clock.settle(reader.exists('/n'));
      expect(clock.now()).toBe(beganMs);
      await clock.advance(50);
    }
    expect([await clock.settle(failing), lease.aborted]).toMatchObject([{ code: 'TOO_OLD' }, false]);
    ensemble.restart(3);
    await clock.settle(ensemble.ready({ server: 3 }));
    expect(await follow(reader, '/n', { after }).take(1)).toEqual(counted('/n', 1, 1));
  });

  test('is read for many loops of a client over one connection, which ends with the client', async () => {
    const { connectThrough, follow, after, clock, connectionCount } = await withOneKeeper();
    let most = 0;
    const reader = await connectThrough((message) => {
      most = Math.max(most, connectionCount()[2] ?? 0);
      return message;
    });
    const firsts = await clock.settle(Promise.all(Array.from({ length: 20 }, () => follow(reader, '/n', { after }).loop.next())));
    expect(firsts.map(({ value }) => textOf(value.changes))).toEqual(Array(20).fill('CHANGED /n=1@1'));
    await reader.close();
    await clock.advance(1);
    expect([most, connectionCount()[2]]).toEqual([1, 0]);
  });

  test('is awaited at a silent server twice for all loops that wait', async () => {
    const { connectThrough, follow, after, clock } = await withOneKeeper();
    const reader = await connectThrough((message, sid) => (sid === 3 ? undefined : message));
    const beganMs = clock.now();
    const codes = Array.from({ length: 20 }, () =>
      follow(reader, '/n', { after })
        .loop.next()
        .catch((error) => error.code),
    );
    expect([await clock.settle(Promise.all(codes)), clock.now() - beganMs]).toEqual([Array(20).fill('TOO_OLD'), 10_000]);
  });

  test('is found by the loops that wait behind one silent connection', async () => {
    const { connectThrough, follow, after, clock } = await withOneKeeper();
    let messages = 0;
    const reader = await connectThrough((message, sid) => (sid === 3 && messages++ === 0 ? undefined : message));
    const firsts = await clock.settle(Promise.allSettled(Array.from({ length: 20 }, () => follow(reader, '/n', { after }).loop.next())));
    expect(firsts.slice(1).map(({ status }) => status)).toEqual(Array(19).fill('fulfilled'));
  });

  test("is read at the client's own server again as soon as that has it", async () => {
    const { connectThrough, connect, follow, after, count, clock } = await withOneKeeper();
    let pagesElsewhere = 0;
    const reader = await connectThrough((message, sid) => {
      if (sid === 3 && message.kind === 'request' && message.request.type === OpCode.getData) pagesElsewhere++;
      return message;
    });
    const writer = await connect({ server: 1 });
    for (let n = 0; n < 10; n++) await clock.settle(writer.setData('/x', new Uint8Array(300_000)));
    await count(writer, '/n', 302, 302);
    expect(await follow(reader, '/n', { after }).take(302)).toEqual(counted('/n', 1, 302));
    expect(pagesElsewhere).toBeLessThan(10);
  });

  test.each([0, 1, 2])('is found behind one name for all servers, whose round is at %i', async (turn) => {
    const { ensemble, follow, after, clock } = await withOneKeeper();
    const inner = ensemble.connector();
    const addresses = [0, ...[2, 0, 1, 1, 0, 2].slice(turn), 2];
    let servers = 1;
    const connector = {
      get servers() {
        return servers;
      },
      connect: (_: number, handler: Parameters<typeof inner.connect>[1]) => {
        servers = 3;
        return inner.connect(addresses.shift() ?? 0, handler);
      },
    };
    const reader = await clock.settle(Client.connect({ connector, clock, logger: QUIET }));
    expect(await follow(reader, '/n', { after }).take(1)).toEqual(counted('/n', 1, 1));
    await reader.close();
  });

  test.each([
    ['is aborted', 'enough'],
    ['loses its client', expect.objectContaining({ code: 'SESSION_EXPIRED' })],
  ])('is sought no longer if the loop %s', async (way, reason) => {
    const { connectThrough, follow, after, clock, connectionCount } = await withOneKeeper();
    const reader = await connectThrough((message, sid) => (sid === 1 || message.kind === 'connect' ? message : undefined));
    const controller = new AbortController();
    const failing = follow(reader, '/n', { after, signal: controller.signal })
      .loop.next()
      .catch((error) => error);
    await clock.advance(100);
    const beganMs = clock.now();
    if (way === 'is aborted') controller.abort('enough');
    else await reader.close();
    expect([await clock.settle(failing), clock.now()]).toEqual([reason, beganMs]);
    await clock.advance(way === 'is aborted' ? 5_000 : 1);
    expect(connectionCount().slice(1)).toEqual([0, 0]);
  });

  test('that fails stops no server, and is read at another', async () => {
    const { faults, connect, follow, after, count } = await withHistory();
    let failing = [1, 2, 3];
    faults.onCall = (sid, { operation, file }) =>
      operation === 'open' && file?.startsWith('segment') && failing.includes(sid) ? 'IO' : undefined;
    const reader = await connect({ server: 1 });
    await expect(follow(reader, '/n', { after }).next()).rejects.toMatchObject({
      code: 'UNREADABLE',
      message: expect.stringContaining('cannot read its log'),
    });
    failing = [1, 3];
    expect(await follow(reader, '/n', { after }).take(2)).toEqual(counted('/n', 1, 2));
    failing = [];
    await count(reader, '/n', 301, 302);
  });

  /** Returns one server on a store of a user, whose `readLog` the test replaces. */
  async function withOwnStore() {
    const reads: (() => void)[] = [];
    const store = { readLog: (read: () => void): unknown => reads.push(read) };
    let memory: MemoryStorage | undefined;
    const site = await start({
      servers: 1,
      snapshotEvery: 20,
      storage: (_, { clock }) => {
        memory ??= new MemoryStorage({ clock }).format({ ensembleId: 'test' });
        const [own, readLog] = [memory, MemoryStorage.prototype.readLog];
        return Object.assign(own, {
          readLog: (...args: Parameters<typeof readLog>) => void store.readLog(() => readLog.apply(own, args)),
        });
      },
    });
    await site.client.create('/n');
    const after = await site.now(site.client);
    await site.count(site.client, '/n', 1, 50);
    await site.restart(1);
    return { ...site, after, reads, store };
  }

  test.each([
    [30_000, 1_050],
    [4_000, 700],
  ])('that hangs holds a session of %i ms for %i ms at a time, and no other reader', async (sessionTimeoutMs, waitMs) => {
    const { client, connect, follow, after, reads, clock, count } = await withOwnStore();
    const [first, second] = [await connect({ sessionTimeoutMs }), await connect({ sessionTimeoutMs })];
    const beganMs = clock.now();
    const failing = [first, second].map((reader) =>
      follow(reader, '/n', { after })
        .loop.next()
        .catch((error) => error),
    );
    const recent = follow(client, '/n', { after: 'NOW' });
    await recent.next();
    await count(client, '/n', 51, 51);
    expect([await recent.take(1), clock.now()]).toEqual([counted('/n', 51, 51), beganMs]);
    expect(await clock.settle(Promise.all(failing))).toMatchObject([{ code: 'UNREADABLE' }, { code: 'UNREADABLE' }]);
    expect(Math.round(clock.now() - beganMs)).toBe(waitMs);
    expect(reads).toHaveLength(1);
  });

  test.each([
    [900, 'TOO_OLD'],
    [1_500, 'UNREADABLE'],
  ])('whose reads take %i ms gives each of many readers %s', async (readMs, code) => {
    const { connect, follow, after, store, clock } = await withOwnStore();
    store.readLog = (read) => clock.setTimer(readMs, read);
    const readers = [await connect(), await connect(), await connect()];
    const codes = readers.map((reader) =>
      follow(reader, '/n', { after })
        .loop.next()
        .catch((error) => error.code),
    );
    expect(await clock.settle(Promise.all(codes))).toEqual([code, code, code]);
  });

  test('that is slow keeps the order of the calls behind it', async () => {
    const { client, follow, after, store, clock } = await withOwnStore();
    store.readLog = (read) => clock.setTimer(500, read);
    const failing = follow(client, '/n', { after })
      .loop.next()
      .catch((error) => error);
    await clock.advance(100);
    const [read, written] = await clock.settle(Promise.all([client.getData('/n'), client.setData('/n', 'later')]));
    expect([String(read.data), written.version, await clock.settle(failing)]).toMatchObject(['50', 51, { code: 'TOO_OLD' }]);
  });

  test('that is slow, or throws, stops no server', async () => {
    const { client, follow, after, store, clock, count } = await withOwnStore();
    store.readLog = (read) => clock.setTimer(900, read);
    await expect(follow(client, '/n', { after }).next()).rejects.toMatchObject({ code: 'TOO_OLD' });
    store.readLog = () => {
      throw new Error('the database is away');
    };
    await expect(follow(client, '/n', { after }).next()).rejects.toThrow(/UNREADABLE.*the database is away/);
    await count(client, '/n', 51, 52);
  });
});

describe('a cursor of another history', () => {
  async function cursorAfter(writes: number, startMs: number) {
    const site = await start({ startMs });
    await site.client.create('/n');
    await site.count(site.client, '/n', 1, writes);
    return { ...site, after: await site.now(site.client) };
  }

  test.each([
    ['the same zxid', 5],
    ['a zxid that it has passed', 9],
    ['a zxid that it has not reached', 2],
  ])('is refused, with %s', async (_, writes) => {
    const { after } = await cursorAfter(5, 1_000_000);
    const { client, follow } = await cursorAfter(writes, 2_000_000);
    await expect(follow(client, '/n', { after }).next()).rejects.toMatchObject({ code: 'OTHER_HISTORY' });
  });

  test('is not taken for one that a lagging server has yet to reach', async () => {
    const { ensemble, connect, follow, now, count, clock } = await start();
    const lagging = ensemble.leader === 1 ? 2 : 1;
    const [reader, writer] = [await connect({ server: lagging }), await connect({ server: ensemble.leader })];
    ensemble.stallDisk(lagging, { flushMs: 300 });
    await writer.create('/n');
    const after = await now(writer);
    await count(writer, '/n', 1, 1);
    expect(await follow(reader, '/n', { after }).take(1)).toEqual(counted('/n', 1, 1));
    await clock.advance(1_000);
  });
});

describe('the loop', () => {
  test('is not misled by a real znode at the path of a page', async () => {
    const { client, follow } = await start();
    await client.create(`${CHANGES_PATH}NOW/n`, 'forged', { parents: true });
    expect(await follow(client, '/n').next()).toMatchObject({ isListing: true });
  });

  test.each(['/missing', '/real'])("says that Apache's server does not support it, if that answers as for %s", async (path) => {
    const { client, connectThrough, follow } = await start();
    await client.create('/real', 'forged');
    const reader = await connectThrough((message) => asApache(message, path));
    await expect(follow(reader, '/n').next()).rejects.toMatchObject({ code: 'UNSUPPORTED', message: expect.stringContaining('Apache') });
  });

  test('throws at the end of its session', async () => {
    const { ensemble, client, follow, clock } = await start();
    const { next, loop } = follow(client, '/n');
    await next();
    const waiting = loop.next().catch((error) => error);
    await clock.advance(100);
    ensemble.expireSession(client);
    expect(await clock.settle(waiting)).toMatchObject({ code: 'SESSION_EXPIRED' });
  });

  test.each(['is left', 'is aborted', 'is aborted, and never asked again'])('removes its watch if it %s', async (way) => {
    const { client, follow, clock } = await start();
    const controller = new AbortController();
    const { next, loop } = follow(client, '/n', { signal: controller.signal });
    await next();
    const waiting = loop.next().catch((error) => error);
    await clock.advance(100);
    expect(await client.checkWatches('/n')).toBe(true);
    if (way.endsWith('again')) await client.create('/n').then(() => waiting);
    if (way === 'is left') await loop.return?.();
    else controller.abort('enough');
    if (!way.endsWith('again')) expect(await waiting).toEqual(way === 'is left' ? { done: true } : 'enough');
    expect(await client.checkWatches('/n')).toBe(false);
  });

  test('gives no further item of its page after an abort', async () => {
    const { client, follow, now, count } = await start();
    await client.create('/n');
    const after = await now(client);
    await count(client, '/n', 1, 3);
    const controller = new AbortController();
    const { next } = follow(client, '/n', { after, signal: controller.signal });
    await next();
    controller.abort('enough');
    await expect(next()).rejects.toBe('enough');
  });

  test('waits at a read-only server, which may lack its cursor', async () => {
    const { ensemble, connect, follow, clock, count } = await start({ readOnlyMode: true });
    const reader = await connect({ server: 1, canBeReadOnly: true, sessionTimeoutMs: 40_000 });
    await reader.create('/n');
    const { next, loop } = follow(reader, '/n');
    await next();
    const waiting = loop.next();
    for (const sid of [2, 3]) ensemble.crash(sid);
    await clock.advance(20_000);
    expect(reader.state).toBe('CONNECTED_READ_ONLY');
    ensemble.restart(2);
    await count(await connect(), '/n', 1, 1);
    const first = (await clock.settle(waiting)).value as ChangesItem;
    expect(textOf((first.changes.length > 0 ? first : await next()).changes)).toBe('CHANGED /n=1@1');
  });

  test.each([{ after: '' }, { after: 'now' }, { after: 7 }, { after: null }, { nodesMax: 0 }, { cursor: 'x' }])(
    'refuses %j at the call',
    async (options) => {
      const { client } = await start();
      expect(() => client.changes('/n', options as ChangesOptions)).toThrow(TypeError);
    },
  );
});
