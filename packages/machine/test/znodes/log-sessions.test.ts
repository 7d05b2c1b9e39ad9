/** The promises of a log in znodes, while segments, connections and sessions end. */
import { ErrorCode, encodeUtf8, READ_ACL_UNSAFE } from '@quorate/protocol/internal';
import { describe, expect, test, vi } from 'vitest';
import { MachineError } from '../../src/index.js';
import { ZnodeLog } from '../../src/znodes/znode-log.js';
import { bank } from '../support/bank.js';
import { atSite, Listener, layout, type Site } from '../support/znode-site.js';

const BARRIER = /^check \/m\/head$/;
const APPEND = /create .*entry-$/;
const PIECE = /create \/m\/snapshots/;
const REPORT = /setData \/m\/replicas/;
const SEGMENT_BYTES = 4_000;
/** An entry after which the first replica writes a snapshot. */
const HEAVY = 'x'.repeat(SEGMENT_BYTES);

function start({ client }: Site, options: Partial<ConstructorParameters<typeof ZnodeLog>[0]> = {}) {
  const unset = { next: undefined, acl: undefined, restore: undefined, logger: client.logger };
  const log = new ZnodeLog({ ...unset, client, path: '/m', replica: 'own', segmentBytes: SEGMENT_BYTES, machine: bank, ...options });
  const listener = new Listener();
  log.start(listener);
  const upgrade = (): void => {
    listener.version++;
    log.onUpgraded();
  };
  return { log, listener, upgrade };
}

function connected(run: (site: Site & ReturnType<typeof start>) => Promise<void>): Promise<void> {
  return atSite(async (site) => {
    const started = start(site);
    await site.sleep(10);
    await run({ ...site, ...started });
  });
}

describe('an append', () => {
  test('does not enter a segment that has ended, and the machine is told once to repeat it', () =>
    connected(async ({ tap, log, listener, publish, sleep }) => {
      void tap.before(APPEND, () => publish());
      log.append(encodeUtf8('late'));
      await sleep(10);
      log.sync(1);
      await sleep(10);
      expect(listener).toMatchObject({ heard: ['synced 1'], connections: 2, failures: [] });
    }));

  test('is dropped while an earlier segment is being read', () =>
    connected(async ({ tap, log, listener, append, publish, sleep }) => {
      void tap.before(BARRIER, async () => {
        await append('a');
        await publish();
        void tap.before(/entry/, () => log.append(encodeUtf8('early')));
      });
      log.sync(1);
      await sleep(10);
      expect(listener.heard).toEqual(['a', 'synced 1']);
    }));

  test('is dropped while an equal one is unanswered, and only then', () =>
    connected(async ({ log, listener, sleep }) => {
      for (const text of ['a', 'b', 'a']) log.append(encodeUtf8(text));
      await sleep(10);
      log.append(encodeUtf8('a'));
      await sleep(10);
      expect(listener.heard).toEqual(['a', 'b', 'a']);
    }));

  test('is dropped while too much is unanswered, and only then', () =>
    connected(async ({ tap, log, listener, publish, sleep }) => {
      void tap.before(APPEND, () => publish());
      for (let count = 0; count < 10; count++) log.append(new Uint8Array(log.entryBytesMax - count));
      await sleep(10);
      expect(tap.count(APPEND)).toBe(9);
      log.append(encodeUtf8('a'));
      await sleep(10);
      expect([listener.heard, tap.count(/getData .*-1\/entry/)]).toEqual([['a'], 1]);
    }));

  test.each([
    ['NO_AUTH', 1],
    ['SESSION_MOVED', 0],
    ['NOT_READ_ONLY', 0],
    ['OPERATION_TIMEOUT', 0],
    ['REQUEST_TIMEOUT', 0],
    ['THROTTLED_OP', 0],
  ] as const)('that fails with %s gives the machine %i failures', (code, failures) =>
    connected(async ({ tap, log, listener, sleep }) => {
      tap.refuse(APPEND, ErrorCode[code]);
      log.append(encodeUtf8('a'));
      await sleep(10);
      expect(listener.failures).toHaveLength(failures);
    }),
  );

  test('is dropped in a full segment, unless the state has grown as much', () =>
    connected(async ({ tap, other, log, listener, append, sleep }) => {
      await other.delete(layout.snapshots);
      await append(HEAVY.repeat(5));
      await sleep(10);
      log.append(encodeUtf8('dropped'));
      expect(log.obstacle).toContain('is full');
      listener.stateBytes = 5 * SEGMENT_BYTES;
      log.append(encodeUtf8('taken'));
      await sleep(10);
      expect([listener.heard.slice(1), tap.count(APPEND)]).toEqual([['taken'], 1]);
    }));

  test('is not kept for the next connection, whose history is unchecked', () =>
    connected(async ({ tap, log, listener, sleep }) => {
      tap.cut();
      log.append(encodeUtf8('a'));
      await sleep(3_000);
      expect(listener).toMatchObject({ isConnected: true, heard: [] });
    }));

  test('needs one more request, which does not wait for its reply', () =>
    connected(async ({ tap, log, sleep }) => {
      const { length } = tap.requests;
      for (const text of ['a', 'b']) log.append(encodeUtf8(text));
      await sleep(10);
      expect(tap.requests.slice(length)).toEqual([APPEND, /0$/, APPEND, /1$/].map((request) => expect.stringMatching(request)));
    }));

  test('finds out that its segment was deleted', () =>
    connected(async ({ other, log, listener, head, sleep }) => {
      await other.delete(layout.segment((await head()).id, 0));
      log.append(encodeUtf8('a'));
      await sleep(10);
      expect(listener.failures[0]?.message).toContain('is missing');
    }));
});

test('entries and the znode of a replica get the ACL', () =>
  atSite(async (site) => {
    const { log } = start(site, { acl: READ_ACL_UNSAFE });
    await site.sleep(10);
    log.append(encodeUtf8('a'));
    await site.sleep(10);
    for (const path of ['/m/replicas/own', layout.entry((await site.head()).id, { segment: 0, entry: 0 })])
      expect((await site.other.getACL(path)).acl).toEqual(READ_ACL_UNSAFE);
  }));

describe('a sync', () => {
  test('that comes during another waits for a txn of its own', () =>
    connected(async ({ tap, log, listener, append, sleep }) => {
      void tap.before(/getData \/m\/log/, () => {
        log.sync(2);
        void tap.before(BARRIER, () => append('a'));
      });
      log.sync(1);
      await sleep(10);
      expect(listener.heard).toEqual(['synced 1', 'a', 'synced 2']);
    }));

  test.each([BARRIER, /getData/])('is not answered if %s fails, and the machine is told to repeat it after a pause', (request) =>
    connected(async ({ tap, log, listener, sleep }) => {
      tap.refuse(request, ErrorCode.THROTTLED_OP);
      log.sync(1);
      await sleep(10);
      expect([listener.isConnected, log.obstacle]).toEqual([false, expect.stringContaining('THROTTLED_OP')]);
      await sleep(200);
      expect([listener.isConnected, log.obstacle, listener.heard]).toEqual([true, undefined, []]);
    }),
  );
});

describe('a new connection', () => {
  test('begins with a txn, and repeats no request of the one before, wherever that has ended', async () => {
    const cuts = { made: 0 };
    for (let at = 0; at === cuts.made; at++)
      await atSite(
        async (site) => {
          const { tap, sleep } = site;
          void tap.before({ test: () => tap.requests.length === at }, tap.cut).then(() => cuts.made++);
          const { log, listener } = start(site);
          await sleep(10);
          if (listener.isConnected) log.append(encodeUtf8(HEAVY));
          await sleep(3_000);
          expect([tap.requests[0], tap.count(BARRIER)], `request ${at}`).toEqual([expect.stringMatching(BARRIER), 1]);
          expect(listener, `request ${at}`).toMatchObject({ isConnected: true, failures: [] });
        },
        { isFounded: false },
      );
    expect(cuts.made).toBeGreaterThan(20);
  });

  test('brings what was missed, and sets no second watch', () =>
    connected(async ({ tap, other, log, listener, append, sleep }) => {
      tap.isAway = true;
      tap.cut();
      await append('a');
      await other.create('/m/replicas/another');
      expect(listener.isConnected).toBe(false);
      tap.isAway = false;
      await sleep(3_000);
      expect([listener.heard, log.replicas, listener.connections, tap.count(/addWatch/)]).toEqual([['a'], ['another', 'own'], 2, 0]);
    }));

  test('does not create a machine again that was deleted meanwhile', () =>
    connected(async ({ tap, other, listener, sleep }) => {
      tap.cut();
      await tap.before(BARRIER, () => other.deleteSubtree('/m'));
      await sleep(10);
      expect([listener.failures[0]?.message, await other.exists('/m')]).toEqual([expect.stringContaining('head is missing'), undefined]);
    }));

  test('is not announced if it leads to another history', () =>
    connected(async ({ tap, other, listener, append, sleep }) => {
      const entry = await append('a');
      await sleep(10);
      tap.cut();
      await tap.before(BARRIER, () => other.transaction().delete(entry).create(entry).commit());
      await sleep(10);
      expect([listener.failures[0]?.message, listener.isConnected]).toEqual([expect.stringContaining('another history'), false]);
    }));

  test('is not announced by a read that ends together with the one before', () =>
    connected(async ({ tap, log, listener, sleep }) => {
      tap.isAway = true;
      listener.onSynced = tap.cut;
      log.sync(1);
      await sleep(10);
      expect(listener).toMatchObject({ isConnected: false, connections: 1 });
    }));
});

describe('an idle replica', () => {
  test('follows entries, segments and replicas, also after its watch was removed', () =>
    connected(async ({ client, other, log, listener, append, publish, sleep }) => {
      for (const name of ['head', 'log', 'replicas']) await client.removeWatches(`/m/${name}`);
      await sleep(10);
      await publish();
      await append('a');
      await sleep(10);
      const { lists } = listener;
      await other.create('/m/replicas/another');
      await sleep(10);
      expect([listener.heard, log.replicas, listener.lists]).toEqual([['a'], ['another', 'own'], lists + 1]);
    }));

  test('notices that an announced entry has gone', () =>
    connected(async ({ tap, other, listener, append, sleep }) => {
      const entry = append('a');
      await tap.before(/entry/, async () => other.delete(await entry));
      void tap.before({ test: () => tap.count(/entry/) > 10 }, () => sleep(100));
      await sleep(10);
      expect(listener.failures[0]?.message).toContain('is missing');
    }));

  test('asks nothing because of a report, and does not repeat its own', () =>
    connected(async ({ tap, log, sleep }) => {
      const { length } = tap.requests;
      await sleep(2_000);
      expect(tap.requests.slice(length)).toEqual([expect.stringMatching(REPORT)]);
      log.sync(1);
      await sleep(2_000);
      expect(tap.count(REPORT)).toBe(1);
    }));
});

describe('the znode of a replica', () => {
  test('is created again, with its report, when that of an earlier session goes', () =>
    atSite(async (site) => {
      const { tap, other, client, sleep } = site;
      void tap.before(/create \/m\/replicas/, () => other.create('/m/replicas/own'));
      const { listener } = start(site);
      await sleep(2_000);
      await other.delete('/m/replicas/own');
      await sleep(2_000);
      const { data, stat } = await other.getData('/m/replicas/own');
      expect([JSON.parse(String(data)).version, stat.ephemeralOwner, listener.failures]).toEqual([1, client.sessionId, []]);
    }));

  test('is not created on a connection whose history is unchecked', () =>
    atSite(async (site) => {
      const create = vi.spyOn(site.client, 'create');
      start(site);
      await site.sleep(10);
      expect(create.mock.calls[0]?.[2]?.signal).toBe(site.client.connectionSignal);
    }));

  test('is among the replicas from the first list on', () =>
    atSite(async (site) => {
      const { log, listener } = start(site);
      expect(await new Promise((resolve) => (listener.onReplicas = () => resolve(log.replicas)))).toEqual(['own']);
    }));

  test('gets one report a second, however many entries come', () =>
    connected(async ({ tap, append, sleep }) => {
      for (let count = 0; count < 6; count++) await append('a').then(() => sleep(300));
      expect(tap.count(REPORT)).toBe(1);
    }));

  test('reports a new version at once, and again if that has failed', () =>
    connected(async ({ tap, upgrade, sleep }) => {
      await sleep(2_000);
      tap.refuse(REPORT, ErrorCode.THROTTLED_OP);
      upgrade();
      await sleep(10);
      expect(tap.count(REPORT)).toBe(2);
      await sleep(2_000);
      expect(tap.count(REPORT)).toBe(3);
    }));

  test('gets no report that was still waiting when the replica closed', () =>
    connected(async ({ tap, log, listener, sleep }) => {
      const report = await new Promise<() => void>((resolve) => (listener.afterBacklog = resolve));
      await log.close(undefined);
      report();
      await sleep(10);
      expect([tap.count(REPORT), listener.isConnected]).toEqual([0, false]);
    }));

  test('is left without a warning if the session ends meanwhile', () =>
    connected(async ({ tap, ensemble, client, log, warnings, sleep }) => {
      void tap.before(/delete/, () => {
        tap.cut();
        ensemble.expireSession(client);
      });
      await log.close(undefined);
      await sleep(3_000);
      expect([client.state, warnings.join()]).toEqual(['EXPIRED', expect.not.stringContaining('could not be removed')]);
    }));

  test('is removed although the connection is lost meanwhile', () =>
    connected(async ({ tap, log, children, sleep }) => {
      void tap.before(/delete/, tap.cut);
      await log.close(undefined);
      await sleep(3_000);
      expect(await children(layout.replicas)).toEqual([]);
    }));

  test.each([
    ['NO_AUTH', [expect.stringContaining('could not be removed')]],
    ['NO_NODE', []],
  ] as const)('is worth a warning only if it stays: %s', (code, expected) =>
    connected(async ({ tap, log, warnings }) => {
      tap.refuse(/delete/, ErrorCode[code]);
      await log.close(undefined);
      expect(warnings).toEqual(expected);
    }),
  );
});

describe('a snapshot', () => {
  test('is the only one of its replica, and covers only the entries before it', () =>
    connected(async ({ tap, log, listener, append, head, sleep }) => {
      void tap.before(/getChildren \/m\/log/, () => append('later'));
      await append(HEAVY);
      await sleep(500);
      expect([listener.snapshots, log.snapshots.count, (await head()).snapshot?.entries]).toEqual([1, 1, 1]);
    }));

  test('that has failed is tried again after a pause, under another name', () =>
    connected(async ({ tap, log, listener, append, head, sleep }) => {
      tap.refuse(PIECE, ErrorCode.NO_NODE);
      await append(HEAVY);
      await sleep(10);
      expect([listener.snapshots, log.snapshots.count]).toEqual([1, 0]);
      await sleep(200);
      expect((await head()).snapshot?.name).toBe('1+own+2');
    }));

  test('that has failed is not tried again while the replica waits to close', () =>
    connected(async ({ tap, log, listener, append, sleep }) => {
      tap.refuse(PIECE, ErrorCode.NO_NODE);
      await append(HEAVY);
      await sleep(10);
      const closing = log.beforeClose();
      await tap.before(/getData/, () => sleep(200));
      await closing;
      expect(listener.snapshots).toBe(1);
    }));

  test('is not begun by a replica that has just stopped', () =>
    connected(async ({ log, listener, append, sleep }) => {
      listener.deliver = () => void log.close(undefined);
      await append(HEAVY);
      await sleep(10);
      expect(listener.snapshots).toBe(0);
    }));

  test('of a new version is written by the first replica, even in an empty segment', () =>
    connected(async ({ upgrade, head, sleep }) => {
      upgrade();
      await sleep(10);
      expect((await head()).snapshot?.version).toBe(2);
    }));

  test('of a new version is written by a later replica when that closes, however long it takes', () =>
    connected(async ({ tap, other, log, listener, upgrade, head, sleep }) => {
      await other.create('/m/replicas/another');
      upgrade();
      await sleep(10);
      expect(listener.snapshots).toBe(0);
      void tap.before(PIECE, () => sleep(1_500));
      await log.beforeClose();
      expect((await head()).snapshot?.version).toBe(2);
    }));

  test.each([
    [500, 1],
    [1_500, 0],
  ])('that takes %i ms lets a replica close in generation %i', (ms, generation) =>
    connected(async ({ tap, log, append, head, sleep }) => {
      void tap.before(PIECE, () => sleep(ms));
      await append(HEAVY);
      await sleep(10);
      await log.beforeClose();
      expect((await head()).generation).toBe(generation);
    }),
  );

  test.each(['connection', 'replica'])('is not awaited after the %s has ended', (what) =>
    connected(async ({ tap, log, upgrade, head, sleep }) => {
      void tap.before(/getData/, () => (what === 'connection' ? tap.cut() : void log.close(undefined)));
      tap.isAway = true;
      upgrade();
      expect(await Promise.race([log.beforeClose(), sleep(500).then(() => 'waits')])).toBeUndefined();
      expect((await head()).generation).toBe(0);
    }),
  );
});

describe('the end of a session', () => {
  test('in the middle of a read is no failure, and a client that has ended is not used again', () =>
    atSite(async (site) => {
      const { tap, ensemble, client, other, sleep } = site;
      const clients = [client, client, other];
      const { log, listener } = start(site, { next: () => clients.shift() ?? other });
      listener.backlogBytes = 2 ** 30;
      await site.append('a');
      await sleep(10);
      tap.cut();
      ensemble.expireSession(client);
      while (client.state !== 'EXPIRED') await sleep(10);
      expect(log.obstacle).toContain('there is no new one');
      listener.backlogBytes = 0;
      await sleep(1_000);
      expect(listener).toMatchObject({ heard: ['a'], isConnected: true, failures: [] });
    }));

  test.each([
    [false, ['broken']],
    [true, []],
  ])('is logged as a failure unless the application has closed the client: %s', (isClosed, expected) =>
    connected(async ({ client, log, warnings }) => {
      if (isClosed) await client.close();
      await log.close(new MachineError('FAILED', 'broken'));
      expect(warnings).toEqual(expected);
    }),
  );
});

test('a replica that has closed asks for no client, and no longer listens to its last one', () =>
  atSite(async (site) => {
    const next = vi.fn(() => site.other);
    const { log, listener } = start(site, { next });
    await site.sleep(10);
    await log.close(undefined);
    const spies = [next, vi.spyOn(listener, 'onDisconnected'), vi.spyOn(listener, 'afterBacklog')];
    site.tap.cut();
    await site.sleep(2_000);
    for (const spy of spies) expect(spy).not.toHaveBeenCalled();
  }));
