/** An open file of a `FileDisk`. */
import { type Answered, type DiskError, type DiskFile, type Finished, nextTick } from '@quorate/ports/internal';
import { borrowing } from '@quorate/protocol/internal';
import type { DiskCalls } from './disk-calls.js';
import type { Callback, FileCall } from './file-call.js';

/**
 * The size of one write of zeros, in bytes. Linux may cache such a write as one folio, all of whose
 * blocks it then visits for each small write and flush.
 */
const ZEROS_BYTES = 256 * 1024;
/** The source of all such writes. Fresh arrays of this size would hasten full collections. */
const ZEROS = new Uint8Array(ZEROS_BYTES);

interface FileOwner {
  readonly calls: DiskCalls;
  readonly leastWeight: number;
  readonly flushesAhead: boolean;
  call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void;
  /** Makes a call that writes, if the file may be changed. */
  write(call: FileCall<'write'>, weight: number, callback: Callback<number>): void;
  onWritten(offset: number, bytes: Uint8Array): void;
  lostPlace(): DiskError | null;
  /** Returns true if the disk is closed, so that results are no longer needed. */
  isClosed(): boolean;
  close(): void;
}

/**
 * A file that runs one call at a time, so that calls take effect in order.
 *
 * A log appends and flushes in turns, and each trip to a thread costs about a quarter of a fast
 * flush. So a write that continues the last flushed one is *flushed ahead*, in the same trip. If
 * the caller then asks for a flush at once, nothing is left to do.
 */
export class OrderedFile implements DiskFile {
  readonly #descriptor: number;
  readonly #owner: FileOwner;
  readonly #calls: (() => void)[] = [];
  #unflushedBytes = 0;
  /** The size that the file is known to have. A read within it begins at once. */
  #leastBytes = 0;
  /** The end of the last write, and of the last write before a flush. */
  #writtenTo: number | undefined;
  #flushedTo: number | undefined;
  /** True during the callback of a write that was flushed ahead, until another write begins. */
  #isFlushedAhead = false;
  /** The error of a write that was to be flushed ahead. Linux reports a failed flush only once. */
  #errorAhead: Error | undefined;
  #closing = false;
  #ended = false;

  constructor(descriptor: number, owner: FileOwner) {
    borrowing(this);
    this.#descriptor = descriptor;
    this.#owner = owner;
  }

  size(done: Answered<number>): void {
    this.#call(done, (callback) => this.#measure(callback));
  }

  #measure(callback: Callback<number>): void {
    this.#owner.calls.call({ name: 'fstat', args: [this.#descriptor] }, (error, stats) => callback(error, stats?.size));
  }

  read(offset: number, length: number, done: Answered<Uint8Array>): void {
    this.#call<Uint8Array>(done, (callback) => {
      if (offset + length <= this.#leastBytes) return this.#readInto(new Uint8Array(length), 0, offset, callback);
      this.#measure((error, size = 0) => {
        if (error) return callback(error);
        this.#leastBytes = size;
        // Allocate no more than the file holds.
        const bytes = new Uint8Array(Math.max(0, Math.min(length, size - offset)));
        this.#readInto(bytes, 0, offset, callback);
      });
    });
  }

  #readInto(bytes: Uint8Array, filled: number, offset: number, callback: Callback<Uint8Array>): void {
    this.#owner.calls.call(
      { name: 'read', args: [this.#descriptor, offset + filled], bytes: bytes.subarray(filled) },
      (error, count = 0) => {
        if (error) return callback(error);
        if (count === 0 || filled + count === bytes.length) return callback(null, bytes.subarray(0, filled + count));
        this.#readInto(bytes, filled + count, offset, callback);
      },
    );
  }

  write(offset: number, bytes: Uint8Array, done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      const flushes = this.#owner.flushesAhead && offset === this.#flushedTo;
      this.#writtenTo = offset + bytes.length;
      this.#write(bytes, offset, flushes, (error) => {
        if (!error) this.#owner.onWritten(offset, bytes);
        else if (flushes && error.syscall !== 'write') this.#errorAhead = error;
        this.#isFlushedAhead = flushes && !error;
        callback(error);
        this.#isFlushedAhead = false;
      });
    });
  }

  /** Writes all bytes, continuing after short writes. */
  #write(bytes: Uint8Array, offset: number, flushes: boolean, callback: Callback<undefined>): void {
    const weight = Math.max(this.#owner.leastWeight, bytes.length);
    this.#isFlushedAhead = false;
    this.#owner.write({ name: 'write', args: [this.#descriptor, offset], bytes, flushes }, weight, (error, count = 0) => {
      this.#unflushedBytes += count;
      if (error || count === bytes.length) return callback(error);
      this.#write(bytes.subarray(count), offset + count, flushes, callback);
    });
  }

  reserve(length: number, done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      this.#measure((error, size = 0) => {
        if (error) return callback(error);
        this.#writeZeros(size, length, callback);
      });
    });
  }

  /**
   * Allocates space by writing zeros, so that later flushes need not update the file's length or
   * extents.
   */
  #writeZeros(from: number, to: number, callback: Callback<undefined>): void {
    if (from >= to || this.#owner.isClosed()) return callback(null);
    const zeros = ZEROS.subarray(0, Math.min(ZEROS_BYTES, to - from));
    this.#write(zeros, from, false, (error) => {
      if (error) return callback(error);
      this.#writeZeros(from + zeros.length, to, callback);
    });
  }

  flush(done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      const { calls, leastWeight } = this.#owner;
      const weight = Math.max(leastWeight, this.#unflushedBytes);
      const followsWrite = calls.blockedFor === 'write';
      this.#unflushedBytes = 0;
      this.#flushedTo = this.#writtenTo;
      if (this.#errorAhead !== undefined) return nextTick(callback, this.#errorAhead);
      if (this.#isFlushedAhead) return nextTick(callback, this.#owner.lostPlace());
      // In the turn of its write, a flush relies on the check that the write has made.
      const finish = (error: Error | null): void =>
        callback(error ?? (followsWrite && calls.blockedFor !== undefined ? null : this.#owner.lostPlace()));
      calls.call({ name: 'fdatasync', args: [this.#descriptor] }, finish, weight);
    });
  }

  close(): void {
    this.#closing = true;
    if (this.#calls.length === 0) this.#closeDescriptor();
  }

  #call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    this.#owner.call<T>(done, (callback) => {
      this.#calls.push(() =>
        begin((error, result) => {
          this.#calls.shift();
          const next = this.#calls[0];
          if (next !== undefined) next();
          callback(error, result);
          if (this.#closing && this.#calls.length === 0) this.#closeDescriptor();
        }),
      );
      if (this.#calls.length === 1) (this.#calls[0] as () => void)();
    });
  }

  #closeDescriptor(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#owner.close();
  }
}
