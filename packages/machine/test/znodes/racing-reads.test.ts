/** A replica reads a log that others extend, trim or damage meanwhile. */
import { describe, expect, test, vi } from 'vitest';
import { encodeHead } from '../../src/core/znode-layout.js';
import { LogReader } from '../../src/znodes/log-reader.js';
import { atSite, Listener, layout, type Site } from '../support/znode-site.js';

type Reading = Site & { readonly reader: LogReader; readonly listener: Listener; readonly read: () => Promise<string[]> };

/** Runs a test in which `read` catches up, and returns what the machine has newly heard. */
function reading(run: (site: Reading) => Promise<void>): Promise<void> {
  const listener = new Listener();
  const reader = new LogReader(listener);
  return atSite((site) => run({ ...site, reader, listener, read: () => reader.catchUp(site.access).then(() => listener.heard.splice(0)) }));
}

test.each([/head/, /log/])('the last entry of a segment that ends before the read of %s is not skipped', (request) =>
  reading(async ({ tap, read, append, publish }) => {
    await read();
    void tap.before(request, async () => {
      await append('last');
      await publish();
      await append('next');
    });
    expect([...(await read()), ...(await read())]).toEqual(['last', 'next']);
  }),
);

test.each([/log/, /entry/])('a segment that is trimmed before the read of %s is replaced by the snapshot', (request) =>
  reading(async ({ tap, read, append, publish }) => {
    await append('trimmed');
    void tap.before(request, async () => {
      await publish();
      await append('covered');
      await publish();
      await append('next');
    });
    expect(await read()).toEqual(['snapshot', 'next']);
  }),
);

test('a snapshot that is replaced while it is read gives way to the newer one', () =>
  reading(async ({ tap, read, append, publish }) => {
    await publish();
    await append('covered');
    void tap.before(/snapshots/, () => publish());
    expect(await read()).toEqual(['snapshot']);
  }));

test.each([
  ['was changed', ({ other }: Site) => other.setData('/m/snapshots/1+rival+1+0', 'other')],
  ['+0 is missing', ({ other }: Site) => other.delete('/m/snapshots/1+rival+1+0')],
  ['head is missing', ({ other }: Site) => other.delete(layout.head)],
  ['-0 is missing', async ({ other, head }: Site) => other.delete(layout.segment((await head()).id, 0))],
])('damage stops the reader: %s', (message, damage) =>
  reading(async (site) => {
    await site.publish();
    await damage(site);
    void site.tap.before({ test: () => site.tap.requests.length > 100 }, site.stop);
    await expect(site.read()).rejects.toThrow(message);
  }),
);

test.each([/head/, /snapshots/, /entry/])('a replica that stops during the read of %s asks and hears no more', (request) =>
  reading(async ({ tap, listener, read, append, publish, stop }) => {
    await publish();
    await append('a');
    const before = tap.before(request, () => {
      stop();
      return [[...listener.heard], tap.requests.length + 1];
    });
    await expect(read()).rejects.toThrow('stopped');
    expect([listener.heard, tap.requests.length]).toEqual(await before);
  }),
);

test('a connection that is lost during several reads leaves no rejection unhandled', () =>
  reading(async ({ tap, reader, access, read, append }) => {
    await read();
    for (const text of ['a', 'b']) reader.onCreated(access, await append(text));
    void tap.before(/entry/, tap.cut);
    for (const before of [0, 1]) reader.readAhead(access, before);
    reader.onCreated(access, layout.entry(reader.head?.id as string, { segment: 0, entry: 2 }));
    await expect(reader.readKnown(access)).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
  }));

test('reading waits while the machine has a large backlog', () =>
  reading(async ({ listener, read, append, sleep }) => {
    await append('a');
    listener.backlogBytes = 2 ** 30;
    const heard = read();
    expect(await Promise.race([heard, sleep(20)])).toBeUndefined();
    listener.backlogBytes = 0;
    expect(await heard).toEqual(['a']);
  }));

test('a late event, and one about another znode, hide no entry', () =>
  reading(async ({ reader, listener, access, read, append }) => {
    await read();
    const [first, second] = [await append('a'), await append('b')];
    expect([second, first, '/m/other'].map((path) => reader.onCreated(access, path))).toEqual([true, true, false]);
    await reader.readKnown(access);
    expect([listener.heard, reader.hasUnread]).toEqual([['a', 'b'], false]);
  }));

test('an entry that is announced while the segment is counted is not forgotten', () =>
  reading(async ({ reader, access, client, read, append }) => {
    await read();
    const getData = client.getData.bind(client);
    vi.spyOn(client, 'getData')
      .mockImplementationOnce(getData)
      .mockImplementationOnce((path) => getData(path).finally(async () => reader.onCreated(access, await append('a'))));
    expect(await read()).toEqual(['a']);
  }));

describe('a read ahead', () => {
  test('is repeated if it came before its entry', () =>
    reading(async ({ reader, access, read, append }) => {
      await read();
      reader.readAhead(access, 0);
      await append('a');
      expect(await read()).toEqual(['a']);
    }));

  test('is not taken for the entry with its number in a later segment', () =>
    reading(async ({ reader, access, read, append, publish }) => {
      await read();
      await append('old');
      reader.readAhead(access, 0);
      await publish();
      await publish();
      await append('new');
      expect(await read()).toEqual(['snapshot', 'new']);
    }));

  test('does not outlive its connection, and neither does an announcement', () =>
    reading(async ({ reader, access, other, read, append }) => {
      await read();
      const path = await append('lost');
      reader.readAhead(access, 0);
      reader.onCreated(access, path.replace(/0$/, '5'));
      await other.setData(path, 'kept');
      await reader.checkHistory(access);
      expect(await read()).toEqual(['kept']);
    }));
});

describe('servers that have gone back', () => {
  test('are noticed by a segment with fewer entries', () =>
    reading(async ({ other, read, append, head }) => {
      const [entry, segment] = [await append('a'), layout.segment((await head()).id, 0)];
      await read();
      await other.transaction().delete(entry).delete(segment).create(segment).commit();
      await expect(read()).rejects.toThrow('shorter than it was');
    }));

  test('are noticed by an earlier generation', () =>
    reading(async ({ other, read, publish, head }) => {
      await publish();
      await read();
      const data = encodeHead((await head()).id);
      await other.transaction().delete(layout.head).create(layout.head, data).commit();
      await expect(read()).rejects.toThrow('shorter than it was');
    }));

  test.each([
    ['czxid', /-0$/],
    ['ctime', /-0$/],
    ['czxid', /entry/],
    ['ctime', /entry/],
  ] as const)('are noticed by the %s of %s alone', (field, landmark) =>
    reading(async ({ reader, access, client, other, read, append }) => {
      await append('a');
      await read();
      await reader.checkHistory(access);
      vi.spyOn(client, 'exists').mockImplementation(async (path) => {
        const { stat } = await other.getData(path);
        return landmark.test(path) ? { ...stat, [field]: stat[field] + 1 } : stat;
      });
      await expect(reader.checkHistory(access)).rejects.toThrow('another history');
    }),
  );

  test('are noticed by an entry that is missing in the segment before the open one', () =>
    reading(async ({ reader, access, other, read, append, publish }) => {
      const entry = await append('a');
      await read();
      await publish();
      await other.delete(entry);
      await expect(reader.checkHistory(access)).rejects.toThrow('shorter than it was');
    }));

  test('are not asked by a check that began on an earlier connection', () =>
    reading(async ({ tap, reader, access, read }) => {
      await read();
      void tap.before(/exists/, tap.cut);
      await expect(reader.checkHistory(access)).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
      expect(tap.count(/exists/)).toBe(0);
    }));

  test('are not suspected if the log is trimmed during the check', () =>
    reading(async ({ tap, reader, access, read, append, publish }) => {
      await append('a');
      await read();
      void tap.before(/exists/, () => publish().then(() => publish()));
      await reader.checkHistory(access);
      expect(await read()).toEqual(['snapshot']);
    }));

  test('are not suspected because of an entry that a snapshot has replaced', () =>
    reading(async ({ reader, access, other, read, append, publish }) => {
      const entry = await append('a');
      await read();
      await publish().then(() => publish());
      await read();
      await other.create(entry, '', { parents: true });
      await expect(reader.checkHistory(access)).resolves.toBeUndefined();
    }));
});
