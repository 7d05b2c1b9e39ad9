/**
 * Uses one directory through two mounts, whose paths are the arguments. With one path, this program
 * is the holder: it appends bytes until it fails, and prints a dot for each that is durable.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { DiskFile } from '@quorate/ports';
import { FileDisk } from '../../../packages/system/src/store/file-disk.ts';
import { LockedDirectory } from '../../../packages/system/src/store/locked-directory.ts';
import { completed } from '../../../packages/system/src/store/store-calls.ts';
import { until } from '../../harness/until.ts';

const SEGMENT = 'segment-0000000001';
const APPEND_EVERY_MS = 100;

/** The appends after which the holder's mount has cached that there is no question. */
const APPENDS = 25;

const [program = '', first = '', second] = process.argv.slice(1);
if (second === undefined) await append(first).catch(({ message }: Error) => console.error(message));
// Linux treats the root of a mount in another way than a folder in it.
else for (const name of ['folder', '.']) await contend(join(first, name), join(second, name));

async function append(directory: string): Promise<never> {
  const disk = FileDisk.open(directory, { ownsLoop: true });
  await completed((done) => disk.lock(done));
  const file = (await new Promise<unknown>((done) => disk.create(SEGMENT, done))) as DiskFile;
  for (let at = 0; ; at++) {
    await completed((done) => file.write(at, Uint8Array.of(1), done));
    await completed((done) => file.flush(done));
    process.stdout.write('.');
    await pause(APPEND_EVERY_MS);
  }
}

async function contend(here: string, there: string): Promise<void> {
  const holder = spawn('unshare', ['--pid', '--fork', process.execPath, program, here], {
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(holder, 'close');
  let durable = 0;
  holder.stdout.on('data', (dots: Buffer) => (durable += dots.length));
  await until('the holder appends', () => durable > APPENDS);
  await assert.rejects(LockedDirectory.open(there), /from the other side of a mount/);
  const before = durable;
  await until('the holder goes on', () => durable > before + 1);

  process.kill(-Number(holder.pid), 'SIGSTOP');
  const next = await LockedDirectory.open(there);
  const found = readFileSync(join(there, SEGMENT)).length;
  process.kill(-Number(holder.pid), 'SIGCONT');
  await ended;
  assert(durable <= found, `the next holder has found ${found} of ${durable} durable bytes`);
  assert.deepEqual([readFileSync(join(there, SEGMENT)).length, next.loss()], [found, undefined]);
  await next.release();
}
