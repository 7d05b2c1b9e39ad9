/**
 * Notices that somebody has unpacked an archive over the open files of a store. `tar` puts new
 * files in their place, and `cp` overwrites them. Times would not show that reliably, because they
 * are coarse and archives set them.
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
  /** The open files that the store has not removed, each with true if it has written to it. */
  readonly #files = new Map<OpenFile, boolean>();
  /** The start of the last write, by the paths of the files that are not being written. */
  readonly #samples = new Map<string, { readonly file: OpenFile; readonly offset: number; readonly bytes: Uint8Array }>();
  readonly #found = Buffer.alloc(SAMPLE_BYTES);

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

  note(file: OpenFile, offset: number, bytes: Uint8Array): void {
    if (!this.#files.has(file)) return;
    this.#files.set(file, true);
    this.#samples.set(file.path, { file, offset, bytes: new Uint8Array(bytes.subarray(0, SAMPLE_BYTES)) });
  }

  /** Returns a path that has lost its written file. The store may remove what it only reads. */
  findMoved(): string | undefined {
    for (const [file, isWritten] of this.#files) if (isWritten && !isSameFile(file.path, file)) return file.path;
    return undefined;
  }

  /** Returns the path of a file that no longer has what was last written to it. */
  findOverwritten(): string | undefined {
    for (const { file, offset, bytes } of this.#samples.values()) if (!this.#has(file, offset, bytes)) return file.path;
    return undefined;
  }

  #has({ descriptor }: OpenFile, offset: number, bytes: Uint8Array): boolean {
    try {
      return this.#found.compare(bytes, 0, bytes.length, 0, readSync(descriptor, this.#found, 0, bytes.length, offset)) === 0;
    } catch {
      // A failing device shows in the store's own calls, with its own error.
      return true;
    }
  }
}
