/** The contract suites on a real directory, and locking between real processes. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { type Disk, DiskError, type DiskFile, realClock } from '@quorate/ports';
import { diskSuite, storageSuite } from '@quorate/testkit';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { bundle } from '../../../checks/harness/bundle.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { FileDisk } from '../src/index.js';
import { isLocked } from '../src/store/directory-lock.js';

const root = mkdtempSync(join(tmpdir(), 'quorate-disk-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

let places = 0;
const nextPlace = (): string => join(root, 'store', String(places++));
const lock = (disk: Disk): Promise<DiskError | undefined> => new Promise((resolve) => disk.lock(resolve));

describe.each([{}, { ownsLoop: true }])('FileDisk with %o', (options) => {
  diskSuite({
    describe,
    test,
    world: async () => {
      const directory = nextPlace();
      return { open: () => FileDisk.open(directory, options) };
    },
  });
});

describe('FileDisk', () => {
  test('locks a directory whose path is too long for a socket', async () => {
    const directory = join(root, 'long'.repeat(30));
    const disk = FileDisk.open(directory);
    expect(await lock(disk)).toBeUndefined();
    expect(await lock(FileDisk.open(directory))).toMatchObject({ code: 'LOCKED' });
    disk.close();
  });

  test('grants the lock to at most one of several concurrent callers', async () => {
    for (let round = 0; round < 20; round++) {
      const directory = nextPlace();
      const disks = Array.from({ length: 4 }, () => FileDisk.open(directory));
      const results = await Promise.all(disks.map(lock));
      expect(results.filter((error) => error === undefined).length).toBeLessThanOrEqual(1);
      for (const disk of disks) disk.close();
    }
  });

  test('ignores calls after close', async () => {
    const directory = nextPlace();
    const disk = FileDisk.open(directory);
    expect(await lock(disk)).toBeUndefined();
    const file = await new Promise<DiskFile | DiskError>((resolve) => disk.create('a', resolve));
    disk.close();
    const late = (): void => expect.unreachable('nothing is called back after close');
    if (!(file instanceof DiskError)) file.write(0, Uint8Array.of(1), late);
    disk.create('b', late);
    disk.remove('a', late);
    await disk.released;
    expect(readdirSync(directory)).toEqual(['a']);
    expect(readFileSync(join(directory, 'a'))).toHaveLength(0);
  });

  const socketsIn = (directory: string): string[] => readdirSync(directory).filter((name) => name.startsWith('lock-'));

  async function lockInChild(directory: string): Promise<ChildProcess> {
    const program = await bundle(new URL('support/lock-holder.ts', import.meta.url), { folder: root });
    const holder = spawn(process.execPath, [program, directory], { stdio: ['pipe', 'pipe', 'inherit'] });
    onTestFinished(() => void holder.kill('SIGKILL'));
    const [said] = (await once(holder.stdout, 'data')) as [Buffer];
    expect(said.toString()).toBe('locked\n');
    return holder;
  }

  test.runIf(IS_POSIX)('leaves the lock to a frozen process, however often it is asked for', async () => {
    const directory = nextPlace();
    const holder = await lockInChild(directory);
    holder.kill('SIGSTOP');
    // The kernel accepts probes for the frozen process, until its queue is full.
    const expectLocked = async (): Promise<void> => {
      expect(await lock(FileDisk.open(directory))).toMatchObject({ code: 'LOCKED' });
      expect([await isLocked(directory), socketsIn(directory)]).toEqual([true, ['lock-1']]);
    };
    await expectLocked();
    for (let isFull = false; !isFull;) {
      const probe = connect(join(directory, 'lock-1'));
      isFull = await once(probe, 'connect').then(
        () => false,
        () => true,
      );
      probe.destroy();
    }
    await expectLocked();
    holder.kill('SIGCONT');
    await expectLocked();
  });

  test('takes over the lock of a killed process', async () => {
    const directory = nextPlace();
    const holder = await lockInChild(directory);
    const disk = FileDisk.open(directory);
    expect(await lock(disk)).toMatchObject({ code: 'LOCKED' });
    holder.kill('SIGKILL');
    await once(holder, 'exit');
    expect(socketsIn(directory)).toEqual(['lock-1']);
    const next = FileDisk.open(directory);
    expect(await lock(next)).toBeUndefined();
    next.close();
  });
});

/** Retries the lock, which the previous disk releases only after its last call. */
function patient(disk: FileDisk): Disk {
  const lockNow = disk.lock.bind(disk);
  disk.lock = (done) => {
    lockNow((error) => (error?.code === 'LOCKED' ? setTimeout(() => disk.lock(done), 1) : done(error)));
  };
  return disk;
}

describe('LogStorage over FileDisk', () => {
  storageSuite({
    describe,
    test,
    runs: 1,
    world: async () => {
      const directory = nextPlace();
      return {
        open: () => new LogStorage({ disk: patient(FileDisk.open(directory)), clock: realClock, segmentBytes: 8192 }),
      };
    },
  });
});
