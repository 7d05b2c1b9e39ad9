/**
 * Notices that somebody has unpacked an archive over the open files of a store. `tar` puts new
 * files in their place, and `cp` overwrites them. The times of a file would not show that reliably,
 * because they are coarse and archives set them.
 */
import { isSameFile } from '../system.js';
import { SAMPLE_BYTES, type Sample } from './file-call.js';

/** An open file, and the path that leads to it. */
export interface OpenFile {
  readonly id: string;
  readonly path: string;
  readonly descriptor: number;
}

export class WrittenFiles {
  /** The open files that the store has not removed. The value is true if the store wrote to it. */
  readonly #files = new Map<OpenFile, boolean>();
  /** The first bytes of each file's last write, by path. A file has none during a write. */
  readonly #samples = new Map<string, Sample>();

  open(file: OpenFile): void {
    this.#files.set(file, false);
  }

  close(file: OpenFile): void {
    this.#files.delete(file);
    if (this.#samples.get(file.path)?.descriptor === file.descriptor) this.forget(file.path);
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
    // The `slice` of Node's Buffer makes no copy.
    const start = Uint8Array.prototype.slice.call(bytes, 0, SAMPLE_BYTES);
    this.#samples.set(file.path, { descriptor: file.descriptor, offset, bytes: start });
  }

  /** Returns the path of a written file that is gone. A file that is only read may be removed. */
  findMoved(): string | undefined {
    for (const [file, isWritten] of this.#files) if (isWritten && !isSameFile(file.path, file.id)) return file.path;
    return undefined;
  }

  /**
   * Returns what the files must contain now. The sample of a write's target comes first, because a
   * look ends at its first miss, and a second try no longer has that sample.
   */
  samples(target: OpenFile | undefined): readonly Sample[] {
    const rank = ({ descriptor }: Sample): number => (descriptor === target?.descriptor ? 0 : 1);
    return [...this.#samples.values()].sort((a, b) => rank(a) - rank(b));
  }

  /** Returns the path of a sample; undefined if the store has since changed or closed that file. */
  pathOf(sample: Sample): string | undefined {
    for (const [path, current] of this.#samples) if (current === sample) return path;
    return undefined;
  }
}
