import type { Disk, DiskFile } from '@quorate/ports';
import { borrowingLike } from '@quorate/protocol/internal';

export interface DiskMeter {
  /** Called with the number of bytes of each read. */
  readonly onBytes?: (count: number) => void;
  /** Called when a flush may start. Returns the callback for its end. */
  readonly onFlush?: () => () => void;
}

/** Wraps a disk to report its reads and flushes. */
export function meteredDisk(disk: Disk, { onBytes, onFlush }: DiskMeter): Disk {
  /** Defined in a write's callback. A `FileDisk` may have done the next flush in that write. */
  let sinceWrite: (() => void) | undefined;
  const metered = (file: DiskFile): DiskFile => ({
    size: (done) => file.size(done),
    read: (offset, length, done) =>
      file.read(offset, length, (result) => {
        if (!(result instanceof Error)) onBytes?.(result.length);
        done(result);
      }),
    write: (offset, bytes, done) => {
      const ended = onFlush?.();
      file.write(offset, bytes, (error) => {
        sinceWrite = ended;
        done(error);
        sinceWrite = undefined;
      });
    },
    reserve: (length, done) => file.reserve(length, done),
    flush: (done) => {
      const ended = sinceWrite ?? onFlush?.();
      file.flush((error) => {
        ended?.();
        done(error);
      });
    },
    close: () => file.close(),
  });
  return {
    lock: (done) => disk.lock(done),
    list: (done) => disk.list(done),
    create: (name, done) => disk.create(name, (result) => done(result instanceof Error ? result : borrowingLike(result, metered(result)))),
    open: (name, done) => disk.open(name, (result) => done(result instanceof Error ? result : borrowingLike(result, metered(result)))),
    remove: (name, done) => disk.remove(name, done),
    flushDirectory: (done) => disk.flushDirectory(done),
    freeBytes: (done) => disk.freeBytes(done),
    close: () => disk.close(),
  };
}
