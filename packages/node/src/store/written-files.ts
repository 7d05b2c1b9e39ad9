/**
 * Notices that somebody has unpacked an archive over the open files of a store. `tar` puts new
 * files in their place, and `cp` overwrites them. The times of a file would not show that reliably,
 * because they are coarse and archives set them.
 */
import { readSync, type Stats } from 'node:fs';
import { isSameFile } from '../net/own-socket.js';

/** The bytes that are kept of a write. A store begins each write with a checksum or a number. */
const SAMPLE_BYTES = 64;

/** An open file, and the path that leads to it. */
export interface OpenFile extends Pick<Stats, 'dev' | 'ino'> {
  readonly path: string;
  readonly descriptor: number;
}

export class WrittenFiles {
  /** The open files that the store has not removed. The value is true if the store wrote to it. */
  readonly #files = new Map<OpenFile, boolean>();
  /** The first bytes of each file's last write, by path. A file has none during a write. */
  readonly #samples = new Map<string, { readonly file: OpenFile; readonly offset: number; readonly bytes: Uint8Array }>();
  readonly #readBuffer = Buffer.alloc(SAMPLE_BYTES);

  open(file: OpenFile): void {
    this.#files.set(file, false);
  }

  close(file: OpenFile): void {
    this.#files.delete(file);
    if (this.#samples.get(file.path)?.file === file) this.forget(file.path);
  }

  remove(path: string): void {
    for (const file of this.#files.keys()) if (file.path === path) this.close(file);
  }

  /** Stops watching a file while the store itself writes to it. */
  forget(path: string): void {
    this.#samples.delete(path);
  }

  noteWrite(file: OpenFile, offset: number, bytes: Uint8Array): void {
    if (!this.#files.has(file)) return;
    this.#files.set(file, true);
    this.#samples.set(file.path, { file, offset, bytes: new Uint8Array(bytes.subarray(0, SAMPLE_BYTES)) });
  }

  /** Returns the path of a written file that is gone. A file that is only read may be removed. */
  findMoved(): string | undefined {
    for (const [file, isWritten] of this.#files) if (isWritten && !isSameFile(file.path, file)) return file.path;
    return undefined;
  }

  /** Returns the path of a file that no longer has what was last written to it. */
  findOverwritten(): string | undefined {
    for (const { file, offset, bytes } of this.#samples.values()) if (!this.#contains(file, offset, bytes)) return file.path;
    return undefined;
  }

  #contains({ descriptor }: OpenFile, offset: number, bytes: Uint8Array): boolean {
    try {
      const length = readSync(descriptor, this.#readBuffer, 0, bytes.length, offset);
      return this.#readBuffer.compare(bytes, 0, bytes.length, 0, length) === 0;
    } catch {
      // If the device fails, the store's own calls report that with the device's error.
      return true;
    }
  }
}
