import type { Answered, Disk, LogFile } from '@quorate/ports/internal';
import { borrowingLike } from '@quorate/protocol/internal';

export interface DiskMeter {
  /** Called with the number of bytes of each read. */
  readonly onBytes?: (count: number) => void;
  /** Called when a flush or a durable write starts. Returns the callback for its end. */
  readonly onFlush?: () => () => void;
}

/** Wraps a disk to report its reads and flushes. */
export function meteredDisk(disk: Disk, { onBytes, onFlush }: DiskMeter): Disk {
  const timed = <T>(done: (result: T) => void): ((result?: T) => void) => {
    const ended = onFlush?.();
    return (result) => {
      ended?.();
      done(result as T);
    };
  };
  const counted =
    (done: Answered<Uint8Array>): Answered<Uint8Array> =>
    (result) => {
      if (!(result instanceof Error)) onBytes?.(result.length);
      done(result);
    };
  const metered = (file: LogFile): LogFile => ({
    size: (done) => file.size(done),
    read: (offset, length, done) => file.read(offset, length, counted(done)),
    readInto: file.readInto && ((offset, bytes, done) => file.readInto?.(offset, bytes, counted(done))),
    write: (offset, bytes, done) => file.write(offset, bytes, done),
    writeDurably: file.writeDurably && ((write, done) => file.writeDurably?.(write, timed(done))),
    resize: file.resize && ((length, done) => file.resize?.(length, done)),
    reserve: (length, done) => file.reserve(length, done),
    flush: (done) => file.flush(timed(done)),
    close: () => file.close(),
  });
  return borrowingLike<Disk>(disk, {
    lock: (done) => disk.lock(done),
    list: (done) => disk.list(done),
    create: (name, done) => disk.create(name, (result) => done(result instanceof Error ? result : borrowingLike(result, metered(result)))),
    open: (name, done) => disk.open(name, (result) => done(result instanceof Error ? result : borrowingLike(result, metered(result)))),
    remove: (name, done) => disk.remove(name, done),
    flushDirectory: (done) => disk.flushDirectory(done),
    freeBytes: (done) => disk.freeBytes(done),
    close: () => disk.close(),
  });
}
