/** An open file of a `FileDisk`. */
import type { Answered, DiskError, DurableWrite, Finished, LogFile } from '@quorate/ports/internal';
import { borrowing, copyOfBytes } from '@quorate/protocol/internal';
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
  call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void;
  /** Makes a call that writes, if the file may be changed. */
  write(call: FileCall<'write'>, weight: number, callback: Callback<number>): void;
  onWritten(offset: number, bytes: Uint8Array): void;
  lostPlace(): DiskError | null;
  /** Returns true if the disk is closed, so that results are no longer needed. */
  isClosed(): boolean;
  close(): void;
}

/** A file that runs one call at a time, so that calls take effect in order. */
export class OrderedFile implements LogFile {
  readonly #descriptor: number;
  readonly #owner: FileOwner;
  #isBusy = false;
  /** The calls that wait for the one under way. */
  readonly #waiting: (() => void)[] = [];
  #unflushedBytes = 0;
  /** The size that the file is known to have. A read within it begins at once. */
  #leastBytes = 0;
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

  readInto(offset: number, bytes: Uint8Array, done: Answered<Uint8Array>): void {
    this.#call<Uint8Array>(done, (callback) => this.#readInto(bytes, 0, offset, callback));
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
    this.#call<undefined>(done as Answered<undefined>, (callback) =>
      this.#write({ offset, bytes }, false, (error) => {
        if (!error) this.#owner.onWritten(offset, bytes);
        callback(error);
      }),
    );
  }

  writeDurably(write: DurableWrite, done: Answered<boolean>): void {
    // A user's disk that has replaced these methods must see each call, and may keep the bytes.
    if (Object.hasOwn(this, 'write') || Object.hasOwn(this, 'flush'))
      return this.write(write.offset, copyOfBytes(write.bytes), (error) =>
        error ? done(error) : this.flush((failure) => done(failure ?? false)),
      );
    this.#call<boolean>(done, (callback) =>
      this.#write(write, true, (error, isNoted) => {
        if (error) return callback(error);
        const last = (isNoted && write.note) || write;
        this.#owner.onWritten(last.offset, last.bytes);
        this.#unflushedBytes = 0;
        callback(this.#owner.lostPlace(), isNoted);
      }),
    );
  }

  /** Writes all bytes, continuing after short writes. Reports true if it has written a note too. */
  #write({ offset, bytes, note }: DurableWrite, flushes: boolean, callback: Callback<boolean>): void {
    const weight = Math.max(this.#owner.leastWeight, bytes.length + (flushes ? this.#unflushedBytes : 0));
    this.#owner.write({ name: 'write', args: [this.#descriptor, offset], bytes, flushes, note }, weight, (error, count = 0) => {
      if (error) return callback(error);
      this.#unflushedBytes += count;
      if (count >= bytes.length) return callback(null, count - bytes.length === note?.bytes.length);
      // The rest gets no note: it may begin with zeros, which would not reveal an overwritten file.
      this.#write({ offset: offset + count, bytes: bytes.subarray(count) }, flushes, callback);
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

  /** Some mounts lack this call. If the disk has failed instead, the next write says so. */
  resize(length: number, done: Answered<boolean>): void {
    this.#call<boolean>(done, (callback) =>
      this.#owner.calls.call({ name: 'ftruncate', args: [this.#descriptor, length] }, (error) => callback(null, !error)),
    );
  }

  /**
   * Allocates space by writing zeros, so that later flushes need not update the file's length or
   * extents.
   */
  #writeZeros(from: number, to: number, callback: Callback<undefined>): void {
    if (from >= to || this.#owner.isClosed()) return callback(null);
    const zeros = ZEROS.subarray(0, Math.min(ZEROS_BYTES, to - from));
    this.#write({ offset: from, bytes: zeros }, false, (error) => {
      if (error) return callback(error);
      this.#writeZeros(from + zeros.length, to, callback);
    });
  }

  flush(done: Finished): void {
    this.#call<undefined>(done as Answered<undefined>, (callback) => {
      const { calls, leastWeight } = this.#owner;
      const weight = Math.max(leastWeight, this.#unflushedBytes);
      this.#unflushedBytes = 0;
      calls.call({ name: 'fdatasync', args: [this.#descriptor] }, (error) => callback(error ?? this.#owner.lostPlace()), weight);
    });
  }

  close(): void {
    this.#closing = true;
    if (!this.#isBusy) this.#closeDescriptor();
  }

  #call<T>(done: (result: T | DiskError) => void, begin: (callback: Callback<T>) => void): void {
    this.#owner.call<T>(done, (callback) => {
      if (this.#isBusy) this.#waiting.push(() => this.#begin(begin, callback));
      else this.#begin(begin, callback);
    });
  }

  #begin<T>(begin: (callback: Callback<T>) => void, callback: Callback<T>): void {
    this.#isBusy = true;
    begin((error, result) => {
      this.#isBusy = false;
      this.#waiting.shift()?.();
      callback(error, result);
      if (this.#closing && !this.#isBusy) this.#closeDescriptor();
    });
  }

  #closeDescriptor(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#owner.close();
  }
}
