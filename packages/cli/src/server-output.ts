/**
 * The output of a server, which never blocks it. Node writes to terminals and files in the event
 * loop, so a terminal that is paused, or a log on a disk that hangs, would stop the server.
 */
import { fstatSync, write } from 'node:fs';
import { Writable } from 'node:stream';
import { system } from '@quorate/system/internal';
import type { Io } from './io.js';

/** The pause before the next write to a terminal that is full. */
const RETRY_MS = 50;

export function serverOutput(): Pick<Io, 'stdout' | 'stderr'> {
  // A console of Windows needs Node's own stream, and `fstat` may fail for an inherited handle.
  if (!system().hasPlainOutput) return process;
  // After a stat of a pipe without `bigint`, Node 26.0 skips links in the next module's path.
  const [out, err] = [fstatSync(1, { bigint: true }), fstatSync(2, { bigint: true })];
  const stdout = outputOf(process.stdout);
  // Lines for one file share a queue, so that they keep their order.
  return { stdout, stderr: out.ino !== 0n && out.ino === err.ino && out.dev === err.dev ? stdout : outputOf(process.stderr) };
}

function outputOf(stream: Writable & { readonly fd: number }): Writable {
  const stats = fstatSync(stream.fd, { bigint: true });
  return stats.isFIFO() || stats.isSocket() ? stream : new PoolOutput(stream.fd);
}

/** Returns true if a thread is writing to the stream. `process.exit` would wait for it. */
export function delaysExit(stream: Writable): boolean {
  return stream instanceof PoolOutput && stream.writableLength > 0;
}

/** Writes in Node's thread pool. Unlike `fs.WriteStream`, it goes on after a disk was full. */
class PoolOutput extends Writable {
  constructor(descriptor: number) {
    super({ writev: (chunks, done) => writeAll(descriptor, Buffer.concat(chunks.map(({ chunk }) => chunk)), done) });
  }
}

function writeAll(descriptor: number, bytes: Uint8Array, done: () => void): void {
  write(descriptor, bytes, (error, count) => {
    if (error?.code === 'EAGAIN') setTimeout(writeAll, RETRY_MS, descriptor, bytes, done);
    else if (error || count === bytes.length) done();
    else writeAll(descriptor, bytes.subarray(count), done);
  });
}
