/**
 * Makes `node:fs` of this thread as strict as the strictest Windows, by libuv's `src/win/fs.c`.
 *
 * - A flush needs the right to write (`fs__sync_impl`).
 * - A rename neither replaces an open file nor moves a folder with one (`fs__rename`).
 * - A removed file keeps its name while it is open, and nobody can use it (`fs__unlink`).
 * - There are no hard links, as on FAT, and `rmSync` does nothing (nodejs/node#61067).
 * - Inodes need 64 bits, and `stat` and `fstat` name different devices (libuv#4698).
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { resolve, sep } from 'node:path';
import { onTestFinished } from 'vitest';

const real = { ...fs };
const realPromises = { ...fs.promises };

interface Handle {
  readonly path: string;
  readonly mayWrite: boolean;
  readonly isShared: boolean;
}

export class StrictWindows {
  /** The paths that were flushed. */
  readonly flushed: string[] = [];
  /** The error of each flush of a directory, on a file system that has none. */
  directoryFlushError: string | undefined;
  /** The handles of this process by their descriptors, and those of other programs. */
  readonly #handles = new Map<number | symbol, Handle>();
  readonly #removed = new Set<string>();
  #onRefusal: (() => void) | undefined;

  /** Applies the rules until the end of the test. */
  constructor() {
    replace(fs, this.#syncCalls());
    replace(fs.promises, this.#promiseCalls());
  }

  /** Lets another program open a file. Returns the function that closes it. */
  hold(path: string, { isShared = true } = {}): () => void {
    const key = Symbol(path);
    this.#handles.set(key, { path: resolve(path), mayWrite: false, isShared });
    return () => this.#close(key);
  }

  /** Lets another program keep a file open until it has been in the way three times. */
  scan(path: string, options?: { isShared: boolean }): { readonly isOver: boolean } {
    const [close, scan] = [this.hold(path, options), { isOver: false }];
    let refusals = 0;
    this.#onRefusal = () => {
      scan.isOver = ++refusals >= 3;
      if (scan.isOver) close();
    };
    return scan;
  }

  #syncCalls(): object {
    return {
      openSync: (path: string, flags = 'r', mode?: number) =>
        this.#note(real.openSync(this.#usable(path), unixFlags(path, flags), mode), path, flags),
      closeSync: (descriptor: number) => {
        real.closeSync(descriptor);
        this.#close(descriptor);
      },
      fsyncSync: (descriptor: number) => this.#flush(descriptor),
      fdatasyncSync: (descriptor: number) => this.#flush(descriptor),
      renameSync: (from: string, to: string) => {
        if (this.#isOpen(to) || this.#hasOpenFile(from)) this.#refuse('EPERM', from);
        real.renameSync(this.#usable(from), to);
      },
      unlinkSync: (path: string) => (this.#isOpen(this.#usable(path)) ? void this.#removed.add(resolve(path)) : real.unlinkSync(path)),
      linkSync: (path: string) => fail('EISDIR', path),
      rmSync: () => {},
      statSync: (path: string, options?: object) => widened(real.statSync(path, options), 1),
      fstatSync: (descriptor: number, options?: object) => widened(real.fstatSync(descriptor, options), 2),
    };
  }

  #promiseCalls(): object {
    return {
      open: async (path: string, flags: string, mode?: number) => {
        const handle = await realPromises.open(this.#usable(path), unixFlags(path, flags), mode);
        const [descriptor, close] = [this.#note(handle.fd, path, flags), handle.close.bind(handle)];
        return Object.assign(handle, {
          sync: async () => this.#flush(descriptor),
          close: () => {
            this.#close(descriptor);
            return close();
          },
        });
      },
      rename: async (from: string, to: string) => fs.renameSync(from, to),
      rm: async (path: string, options: object) =>
        this.#hasOpenFile(path) ? this.#refuse('ENOTEMPTY', path) : realPromises.rm(path, options),
    };
  }

  #note(descriptor: number, path: string, flags: string): number {
    this.#handles.set(descriptor, { path: resolve(String(path)), mayWrite: flags !== 'r', isShared: true });
    return descriptor;
  }

  #close(key: number | symbol): void {
    this.#handles.delete(key);
    for (const path of this.#removed) if (!this.#isOpen(path) && this.#removed.delete(path)) real.unlinkSync(path);
  }

  #flush(descriptor: number): void {
    const { path, mayWrite } = this.#handles.get(descriptor) as Handle;
    if (!mayWrite) fail('EPERM', path);
    if (this.directoryFlushError !== undefined && real.fstatSync(descriptor).isDirectory()) fail(this.directoryFlushError, path);
    this.flushed.push(path);
  }

  #usable(given: string): string {
    const path = resolve(String(given));
    if (this.#removed.has(path)) this.#refuse('EPERM', path);
    if ([...this.#handles.values()].some((handle) => handle.path === path && !handle.isShared)) this.#refuse('EBUSY', path);
    return given;
  }

  #isOpen(file: string): boolean {
    return [...this.#handles.values()].some(({ path }) => path === resolve(file));
  }

  #hasOpenFile(folder: string): boolean {
    return [...this.#handles.values()].some(({ path }) => path.startsWith(resolve(folder) + sep));
  }

  #refuse(code: string, path: string): never {
    this.#onRefusal?.();
    return fail(code, path);
  }
}

/** Returns the flags for the real call. Unix opens a directory only for reading. */
function unixFlags(path: string, flags: string): string {
  return flags === 'r+' && real.statSync(path, { throwIfNoEntry: false })?.isDirectory() ? 'r' : flags;
}

function replace(owner: object, calls: object): void {
  const before = Object.fromEntries(Object.keys(calls).map((name) => [name, Reflect.get(owner, name)]));
  const assign = (functions: object): void => {
    Object.assign(owner, functions);
    syncBuiltinESMExports();
  };
  assign(calls);
  onTestFinished(() => assign(before));
}

/** Makes an inode so large that, as a number, it equals those of all other files. */
function widened(stats: fs.Stats | fs.BigIntStats | undefined, dev: number): unknown {
  return (
    stats &&
    Object.assign(stats, typeof stats.ino === 'bigint' ? { ino: stats.ino | (1n << 62n), dev: BigInt(dev) } : { ino: 2 ** 62, dev })
  );
}

function fail(code: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${path}`), { code });
}
