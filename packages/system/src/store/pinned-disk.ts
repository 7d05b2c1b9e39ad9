/**
 * The files of a store at one moment, as a `Disk` that only reads. It takes no lock, so a server of
 * any release may run or start meanwhile.
 *
 * It shows a state that a crash could have left. Only manifests are overwritten, and they are
 * copied. A file that is removed stays readable, because it is open. The last segment grows, and is
 * copied in an order in which no part can vouch for a record that the copy lacks.
 */

import { closeSync, fstatSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { MANIFEST_NAMES, parseFileName, SEGMENT_HEAD_BYTES } from '@quorate/log/internal';
import { type Answered, type Disk, DiskError, type DiskFile } from '@quorate/ports';
import { mayBeOpenElsewhere } from '@quorate/ports/internal';
import { assert } from '@quorate/protocol';
import { readAt } from './read-at.js';

const COPY_BYTES = 64 * 1024;

/** The most attempts to open all files between two changes of the manifest. */
const ATTEMPTS_MAX = 100;

/** Returns up to `length` bytes from `offset` on. */
type Read = (offset: number, length: number) => Uint8Array;

export class PinnedDisk implements Disk {
  readonly #isGrowing: boolean;
  /** The bytes of each manifest, and the descriptor of each other file. */
  readonly #files = new Map<string, Uint8Array | number | DiskError>();

  /**
   * @param isGrowing true if a server may be writing.
   * @throws any error of the file system.
   */
  constructor(directory: string, isGrowing: boolean) {
    this.#isGrowing = isGrowing;
    try {
      for (let attempt = 1; !this.#pin(directory); attempt++)
        if (attempt === ATTEMPTS_MAX) throw new Error(`${directory} changes too fast to be read: try again`);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  list(done: Answered<readonly string[]>): void {
    answer(done, () => [...this.#files.keys()]);
  }

  open(name: string, done: Answered<DiskFile>): void {
    answer(done, () => {
      const pinned = this.#files.get(name) ?? new DiskError('NOT_FOUND', 'the file is missing', { file: name });
      if (pinned instanceof DiskError) throw pinned;
      if (typeof pinned !== 'number') return fileInMemory(pinned);
      if (this.#isGrowing && name.startsWith('segment')) return fileInMemory(copyOfGrowing(pinned));
      const { size } = fstatSync(pinned);
      return fileOf(size, (offset, length) => readAt(pinned, offset, Math.min(length, size - offset)));
    });
  }

  close(): void {
    for (const pinned of this.#files.values()) if (typeof pinned === 'number') closeSync(pinned);
    this.#files.clear();
  }

  readonly lock = onlyReads;
  readonly create = onlyReads;
  readonly remove = onlyReads;
  readonly flushDirectory = onlyReads;
  readonly freeBytes = onlyReads;

  /** Opens all files. Returns false if a manifest has changed, and may have given up one. */
  #pin(directory: string): boolean {
    this.close();
    const manifests = () => MANIFEST_NAMES.map((name) => unlessMissing(() => readFileSync(join(directory, name))));
    const keep = (name: string, pinned: Uint8Array | number | DiskError | undefined): void => {
      if (pinned !== undefined) this.#files.set(name, pinned);
    };
    const before = manifests();
    for (const [copy, name] of MANIFEST_NAMES.entries()) keep(name, before[copy]);
    for (const name of readdirSync(directory).filter((entry) => parseFileName(entry) !== undefined))
      keep(
        name,
        unlessMissing(() => openSync(join(directory, name), 'r')),
      );
    return isDeepStrictEqual(before, manifests());
  }
}

/** Returns undefined for a missing file, and the error of a failing device, which is damage. */
function unlessMissing<T>(access: () => T): T | DiskError | undefined {
  try {
    return access();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EIO') return new DiskError('IO', message);
    // A removed file may keep its name. The error matters only if the store still needs the file.
    if (mayBeOpenElsewhere(error)) return new DiskError('FORBIDDEN', message);
    if (code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Notes and records vouch for earlier records. So this copies the notes, and then backwards. */
function copyOfGrowing(descriptor: number): Uint8Array {
  const head = readAt(descriptor, 0, SEGMENT_HEAD_BYTES);
  const bytes = new Uint8Array(Math.max(head.length, fstatSync(descriptor).size));
  bytes.set(head);
  for (let end = bytes.length; end > head.length; end -= COPY_BYTES) {
    const start = Math.max(head.length, end - COPY_BYTES);
    bytes.set(readAt(descriptor, start, end - start), start);
  }
  return bytes;
}

function fileInMemory(bytes: Uint8Array): DiskFile {
  return fileOf(bytes.length, (offset, length) => new Uint8Array(bytes.subarray(offset, offset + length)));
}

function fileOf(size: number, read: Read): DiskFile {
  return {
    size: (done) => answer(done, () => size),
    read: (offset, length, done) => answer(done, () => read(offset, length)),
    write: onlyReads,
    reserve: onlyReads,
    flush: onlyReads,
    close() {},
  };
}

/** Answers in a later turn, as the port asks. */
function answer<T>(done: Answered<T>, work: () => T): void {
  let result: T | DiskError;
  try {
    result = work();
  } catch (cause) {
    result = cause instanceof DiskError ? cause : new DiskError('IO', (cause as Error).message, { cause });
  }
  setImmediate(done, result);
}

function onlyReads(): void {
  assert(false, 'a pinned disk is only read');
}
