import type { Clock } from './clock.js';
import { type Answered, type Disk, DiskError, type DiskFile, type Finished } from './disk.js';
import { oneIn, type Random, randomBelow } from './random.js';

/**
 * A call that is about to be performed. A test uses it to make one of many calls fail, or to look
 * at the disk between two calls.
 */
export interface DiskCall {
  /** The number of calls before this one. */
  readonly index: number;
  readonly operation: keyof Disk | keyof DiskFile;
  readonly file: string | undefined;
}

/** The fault of a call. A short write leaves the first half of its bytes. */
export type DiskFault = 'IO' | 'NO_SPACE' | 'SHORT_WRITE';

const OPTION_NAMES = ['clock', 'capacityBytes', 'sectorBytes', 'onCall'];

export interface MemoryDiskOptions {
  /** The clock that defers the callbacks. */
  readonly clock: Pick<Clock, 'defer'>;
  /** The capacity of the disk, in bytes; no limit if absent. */
  readonly capacityBytes?: number;
  /** The size of a sector, which survives or is lost as a whole, in bytes; 512 if absent. */
  readonly sectorBytes?: number;
  /**
   * A function that sees every call before it is performed. It makes the call fail if it returns a
   * fault.
   */
  readonly onCall?: (call: DiskCall) => DiskFault | undefined;
}

/** A unit that a power loss may discard: bytes within one sector, or one directory change. */
export interface Unflushed {
  readonly file: string;
  /** The number of bytes; 1 for a name. */
  readonly length: number;
}

/**
 * A disk in memory. It keeps apart what was flushed and what was not. So a test can let the power
 * fail at any call, and choose which part of the unflushed data survives.
 */
export class MemoryDisk implements Disk {
  readonly #options: MemoryDiskOptions;
  #names = new Map<string, Content>();
  /** The names that would survive a loss of power. */
  #flushed: { names: Map<string, Content> } = { names: new Map() };
  #calls = 0;
  /** The object that has locked the disk. All objects for the same disk share this record. */
  #holder: { disk: MemoryDisk | undefined } = { disk: undefined };
  #closed = false;

  constructor(options: MemoryDiskOptions) {
    const other = Object.keys(options).find((name) => !OPTION_NAMES.includes(name));
    if (other !== undefined) throw new TypeError(`${other} is not an option of MemoryDisk: these are ${OPTION_NAMES.join(', ')}`);
    this.#options = options;
  }

  /** Returns a disk with these files, all of them flushed. */
  static of(files: ReadonlyMap<string, Uint8Array>, options: MemoryDiskOptions): MemoryDisk {
    const disk = new MemoryDisk(options);
    for (const [name, bytes] of files) disk.#names.set(name, new Content(bytes.slice()));
    disk.#flushed.names = new Map(disk.#names);
    return disk;
  }

  /** Returns the same disk for another process. Everything is there, flushed or not. */
  reopen(options: MemoryDiskOptions = this.#options): MemoryDisk {
    const disk = new MemoryDisk(options);
    disk.#names = this.#names;
    disk.#flushed = this.#flushed;
    disk.#holder = this.#holder;
    return disk;
  }

  /** Returns another disk with the same content, flushed and unflushed. */
  copy(options: MemoryDiskOptions = this.#options): MemoryDisk {
    const disk = new MemoryDisk(options);
    const copies = new Map(this.#everything().map(([, content]) => [content, content.copy()]));
    const copied = (names: Map<string, Content>): Map<string, Content> =>
      new Map(Array.from(names, ([name, content]) => [name, copies.get(content) as Content]));
    disk.#names = copied(this.#names);
    disk.#flushed = { names: copied(this.#flushed.names) };
    return disk;
  }

  /** Returns copies of the files, as a process sees them now. */
  files(): Map<string, Uint8Array> {
    return new Map(Array.from(this.#names, ([name, content]) => [name, content.live.slice()]));
  }

  // The loss of power

  /**
   * Returns everything that is not flushed: names first, then bytes in the order in which they were
   * written.
   */
  unflushed(): Unflushed[] {
    const parts: Unflushed[] = this.#unflushedNames().map((file) => ({ file, length: 1 }));
    for (const [file, content] of this.#everything()) for (const { bytes } of content.unflushed) parts.push({ file, length: bytes.length });
    return parts;
  }

  /**
   * Returns the disk as a process finds it if the power fails now. This disk stays as it is.
   *
   * @param surviving how much of each part of `unflushed()` survives, in the same order. Each part
   * survives from its beginning, up to any length.
   */
  afterPowerLoss(surviving: readonly number[], options: MemoryDiskOptions = this.#options): MemoryDisk {
    let at = 0;
    const names = new Map(this.#flushed.names);
    for (const name of this.#unflushedNames()) {
      if (surviving[at++] === 0) continue;
      const content = this.#names.get(name);
      if (content === undefined) names.delete(name);
      else names.set(name, content);
    }
    const survivors = new Map<Content, Uint8Array>();
    for (const [, content] of this.#everything()) {
      survivors.set(content, content.after(surviving.slice(at, at + content.unflushed.length)));
      at += content.unflushed.length;
    }
    return MemoryDisk.of(new Map(Array.from(names, ([name, content]) => [name, survivors.get(content) as Uint8Array])), options);
  }

  /**
   * Returns the disk as a process finds it after a loss of power. Each unflushed part survives by
   * chance: as a whole, not at all, or up to some byte.
   */
  crash(random: Random, options: MemoryDiskOptions = this.#options): MemoryDisk {
    const surviving = this.unflushed().map(({ length }) => {
      if (oneIn(random, 8)) return randomBelow(random, length + 1);
      return oneIn(random, 2) ? length : 0;
    });
    return this.afterPowerLoss(surviving, options);
  }

  /** Returns the names that were created, removed or replaced since the directory was flushed. */
  #unflushedNames(): string[] {
    const names = new Set([...this.#flushed.names.keys(), ...this.#names.keys()]);
    return [...names].filter((name) => this.#names.get(name) !== this.#flushed.names.get(name));
  }

  /** Returns every file that has a name now, or would have one after a loss of power. */
  #everything(): [string, Content][] {
    const all = new Map<Content, string>();
    for (const [name, content] of this.#flushed.names) all.set(content, name);
    for (const [name, content] of this.#names) all.set(content, name);
    return Array.from(all, ([content, name]) => [name, content]);
  }

  // Corruption

  /** Inverts one bit, both in what is flushed and in what a process reads. */
  flip(file: string, bit: number): void {
    const content = this.#names.get(file);
    if (content === undefined) throw new RangeError(`there is no file ${file}`);
    content.flip(bit);
  }

  // Disk

  lock(done: Finished): void {
    if (this.#closed)
      return this.#options.clock.defer(() => done(new DiskError('FORBIDDEN', 'this MemoryDisk is closed: make a new one by its reopen()')));
    this.#call('lock', undefined, done, () => {
      if (this.#holder.disk !== undefined) throw new DiskError('LOCKED', 'another process has this disk');
      this.#holder.disk = this;
    });
  }

  list(done: Answered<readonly string[]>): void {
    this.#call('list', undefined, done, () => [...this.#names.keys()]);
  }

  create(name: string, done: Answered<DiskFile>): void {
    this.#call('create', name, done, () => {
      if (this.#names.has(name)) throw new DiskError('EXISTS', `${name} exists`, { file: name });
      const content = new Content(new Uint8Array(0));
      this.#names.set(name, content);
      return this.#file(name, content);
    });
  }

  open(name: string, done: Answered<DiskFile>): void {
    this.#call('open', name, done, () => this.#file(name, this.#find(name)));
  }

  remove(name: string, done: Finished): void {
    this.#call('remove', name, done, () => {
      this.#find(name);
      this.#names.delete(name);
    });
  }

  flushDirectory(done: Finished): void {
    this.#call('flushDirectory', undefined, done, () => {
      this.#flushed.names = new Map(this.#names);
    });
  }

  freeBytes(done: Answered<number>): void {
    this.#call('freeBytes', undefined, done, () => this.#free());
  }

  close(): void {
    this.#closed = true;
    if (this.#holder.disk === this) this.#holder.disk = undefined;
  }

  #find(name: string): Content {
    const content = this.#names.get(name);
    if (content === undefined) throw new DiskError('NOT_FOUND', `there is no file ${name}`, { file: name });
    return content;
  }

  #free(): number {
    let used = 0;
    for (const content of this.#names.values()) used += content.length;
    return Math.max(0, (this.#options.capacityBytes ?? Number.MAX_SAFE_INTEGER) - used);
  }

  #file(name: string, content: Content): DiskFile {
    const { sectorBytes = 512 } = this.#options;
    const write = (offset: number, bytes: Uint8Array, partBytes = sectorBytes): void => {
      if (offset + bytes.length - content.length > this.#free()) throw noSpace(name);
      content.write(offset, bytes, partBytes);
    };
    return {
      size: (done) => this.#call('size', name, done, () => content.length),
      read: (offset, length, done) => this.#call('read', name, done, () => content.live.slice(offset, offset + length)),
      write: (offset, bytes, done) =>
        this.#call('write', name, done, (short) => {
          write(offset, short ? bytes.subarray(0, bytes.length >> 1) : bytes);
          if (short) throw noSpace(name);
        }),
      reserve: (length, done) =>
        this.#call('reserve', name, done, () => {
          const end = content.length;
          // These zeros are one part, because only the length shows how many of them survive.
          if (length > end) write(end, new Uint8Array(length - end), length);
        }),
      flush: (done) =>
        this.#call(
          'flush',
          name,
          done,
          () => content.flush(sectorBytes),
          () => content.failFlush(),
        ),
      close: () => {},
    };
  }

  /** Performs a call at once, and reports its result later. */
  #call<T>(
    operation: DiskCall['operation'],
    file: string | undefined,
    done: (result: T | DiskError) => void,
    act: (short: boolean) => T | void,
    fail: () => void = () => {},
  ): void {
    const fault = this.#options.onCall?.({ index: this.#calls++, operation, file });
    let result: T | DiskError;
    try {
      if (fault === 'IO' || fault === 'NO_SPACE') {
        fail();
        throw fault === 'IO'
          ? new DiskError('IO', `${operation} of ${file ?? 'the directory'} failed`, { ...(file !== undefined && { file }) })
          : noSpace(file);
      }
      result = act(fault === 'SHORT_WRITE') as T;
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      result = error;
    }
    this.#options.clock.defer(() => {
      if (!this.#closed) done(result);
    });
  }
}

function noSpace(file: string | undefined): DiskError {
  return new DiskError('NO_SPACE', 'no space is left on the disk', { ...(file !== undefined && { file }) });
}

interface Part {
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/**
 * A file: the bytes that a process reads, the bytes that would survive a loss of power, and the
 * parts by which the two differ.
 */
class Content {
  #live: Uint8Array;
  #liveLength: number;
  #flushed: Uint8Array<ArrayBuffer>;
  unflushed: Part[] = [];
  /** The number of unflushed parts that later flushes skip, because their flush failed. */
  #lost = 0;

  constructor(bytes: Uint8Array) {
    this.#live = bytes;
    this.#liveLength = bytes.length;
    this.#flushed = new Uint8Array(bytes);
  }

  copy(): Content {
    const copy = new Content(this.live.slice());
    copy.#flushed = new Uint8Array(this.#flushed);
    copy.unflushed = this.unflushed.slice();
    copy.#lost = this.#lost;
    return copy;
  }

  get length(): number {
    return this.#liveLength;
  }

  get live(): Uint8Array {
    return this.#live.subarray(0, this.#liveLength);
  }

  write(offset: number, bytes: Uint8Array, sectorBytes: number): void {
    const end = offset + bytes.length;
    if (end > this.#live.length) this.#live = grown(this.#live, Math.max(end, this.#live.length * 2));
    this.#live.set(bytes, offset);
    this.#liveLength = Math.max(this.#liveLength, end);
    for (let at = offset; at < end;) {
      const next = Math.min(end, at - (at % sectorBytes) + sectorBytes);
      this.unflushed.push({ offset: at, bytes: bytes.slice(at - offset, next - offset) });
      at = next;
    }
  }

  /**
   * Makes everything safe that was written since a flush failed, and everything else in the same
   * sectors.
   */
  flush(sectorBytes: number): void {
    const sectorOf = ({ offset }: Part): number => Math.floor(offset / sectorBytes);
    const written = new Set(this.unflushed.slice(this.#lost).map(sectorOf));
    const safe: Part[] = [];
    const lost: Part[] = [];
    for (const part of this.unflushed) (written.has(sectorOf(part)) ? safe : lost).push(part);
    this.#flushed = withParts(this.#flushed, safe);
    this.unflushed = lost;
    this.#lost = lost.length;
  }

  /**
   * Fails a flush as Linux does. The unflushed data stays readable, but later flushes succeed
   * without writing it unless it is rewritten.
   */
  failFlush(): void {
    this.#lost = this.unflushed.length;
  }

  after(surviving: readonly number[]): Uint8Array {
    const parts = this.unflushed.map(({ offset, bytes }, i) => ({ offset, bytes: bytes.subarray(0, surviving[i] as number) }));
    return withParts(
      new Uint8Array(this.#flushed),
      parts.filter(({ bytes }) => bytes.length > 0),
    );
  }

  flip(bit: number): void {
    for (const bytes of [this.#live, this.#flushed]) bytes[bit >> 3] = (bytes[bit >> 3] as number) ^ (1 << (bit & 7));
  }
}

/** Writes parts into a file, which grows once for all of them. */
function withParts(bytes: Uint8Array<ArrayBuffer>, parts: readonly Part[]): Uint8Array<ArrayBuffer> {
  const length = parts.reduce((end, part) => Math.max(end, part.offset + part.bytes.length), bytes.length);
  const result = length > bytes.length ? grown(bytes, length) : bytes;
  for (const part of parts) result.set(part.bytes, part.offset);
  return result;
}

function grown(bytes: Uint8Array, length: number): Uint8Array<ArrayBuffer> {
  const result = new Uint8Array(length);
  result.set(bytes);
  return result;
}
