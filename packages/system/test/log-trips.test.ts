/** The trips to a disk thread that the appends of a log need. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { type Disk, type DiskFile, realClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, onTestFinished, test, vi } from 'vitest';
import { diskThreads } from '../src/store/disk-threads.js';
import { FileDisk } from '../src/store/file-disk.js';
import { meteredDisk } from '../src/store/metered-disk.js';
import { completed, recovered } from '../src/store/store-calls.js';

const CONTENTS: Readonly<Record<string, string>> = { QREC: 'record', QNOT: 'note' };

async function newLog(wrap: (disk: Disk) => Disk = (disk) => disk) {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-trips-'));
  const disk = FileDisk.open(directory);
  const storage = new LogStorage({ disk: wrap(disk), clock: realClock, segmentBytes: 8_192 });
  const run = vi.spyOn(diskThreads, 'run');
  onTestFinished(async () => {
    run.mockRestore();
    storage.close();
    await disk.released;
    rmSync(directory, { recursive: true });
  });
  await recovered(storage);
  let counter = 0;
  return {
    append: (done: (error?: Error) => void) => storage.append({ zxid: makeZxid(1, ++counter), payloads: [Uint8Array.of(1)] }, done),
    pause: () => new Promise<void>((resolve) => realClock.defer(resolve)),
    /** Returns the trips that have written records or notes. */
    trips: () =>
      run.mock.calls.flatMap(([{ bytes, flushes, note }]) => {
        const content = CONTENTS[String.fromCharCode(...(bytes?.subarray(0, 4) ?? []))];
        return content === undefined ? [] : [`${content}${flushes ? ', flush' : ''}${note ? ', note' : ''}`];
      }),
  };
}

test.each([
  ['a plain', undefined],
  ['a metered', (disk: Disk) => meteredDisk(disk, {})],
])('an append after a pause makes one trip on %s disk', async (_, wrap) => {
  const { append, pause, trips } = await newLog(wrap);
  for (let i = 0; i < 3; i++) await completed(append).then(pause);
  expect(trips()).toEqual(['record, flush, note', 'record, flush, note', 'record, flush, note']);
});

test('a busy log writes no further note until it pauses', async () => {
  const { append, pause, trips } = await newLog();
  await completed((done) => append(() => append(() => append(done)))).then(pause);
  expect(trips()).toEqual(['record, flush, note', 'record, flush', 'record, flush', 'note']);
});

test.each<[string, (file: DiskFile) => DiskFile]>([
  ['proxy', (file) => new Proxy(file, { get: (_, name) => Reflect.get(file, name)?.bind(file) })],
  ['own write', (file) => Object.assign(file, { write: file.write.bind(file) })],
  ['own flush', (file) => Object.assign(file, { flush: file.flush.bind(file) })],
])("a user's %s of a file sees each call by itself", async (_, wrap) => {
  const { append, pause, trips } = await newLog((disk) => ({
    ...meteredDisk(disk, {}),
    create: (name, done) => disk.create(name, (file) => done(wrap(file as DiskFile))),
  }));
  await completed(append).then(pause);
  expect(trips()).toEqual(['record', 'note']);
});
