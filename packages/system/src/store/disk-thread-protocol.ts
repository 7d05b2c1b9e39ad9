/** The memory that a disk thread shares with its caller, and the messages that it sends. */
import type { PlacedBytes } from '@quorate/ports/internal';
import type { CallError, FileCall, Sample } from './file-call.js';

/** The most bytes that one call reads or writes. */
const DATA_BYTES_MAX = 1024 * 1024;

/** The room for the rest of a call. Only the pages that were used take up memory. */
const HEAD_BYTES_MAX = 1024 * 1024;

export interface SharedMemory {
  /** One `State`. */
  readonly state: Int32Array;
  readonly call: SharedArrayBuffer;
}

/** The caller sets IN_CALL. The thread sets FREE before it replies. */
export const State = { FREE: 0, IN_CALL: 1 } as const;

export interface Reply {
  readonly error?: CallError;
  readonly result?: unknown;
}

/** A number is the result of a call. It is much cheaper to send than an object. */
export type Message = 'ready' | 'idle' | number | Reply;

/** A write is packed as numbers. The other calls are rare, and are packed as JSON. */
const Form = { JSON: 0, WRITE: 1, WRITE_FLUSH: 2, WRITE_FLUSH_NOTE: 3 } as const;

/** A `FileCall` in shared memory: first the bytes that it reads or writes, and then the rest. */
export class SharedCall {
  readonly memory: SharedArrayBuffer;
  readonly #bytes: Buffer;
  readonly #view: DataView;
  #at = DATA_BYTES_MAX;

  constructor(memory = new SharedArrayBuffer(DATA_BYTES_MAX + HEAD_BYTES_MAX)) {
    this.memory = memory;
    this.#bytes = Buffer.from(memory);
    this.#view = new DataView(memory);
  }

  /** Packs a call. If its bytes do not fit, it becomes a short read or write. */
  pack({ name, args, bytes, flushes, note, samples = [] }: FileCall): void {
    const length = Math.min(bytes?.length ?? 0, DATA_BYTES_MAX);
    this.#at = DATA_BYTES_MAX;
    this.#putNumber(length);
    this.#putNumber(samples.length);
    for (const sample of samples) {
      this.#putNumber(sample.descriptor);
      this.#putPlaced(sample);
    }
    if (name !== 'write' || bytes === undefined) {
      this.#putNumber(Form.JSON);
      return this.#putBytes(Buffer.from(JSON.stringify([name, args])));
    }
    // `set` copies to shared memory byte by byte, unless both arrays are aligned alike.
    if (length > 0) this.#bytes.fill(bytes, 0, length);
    if (flushes !== true || length < bytes.length) this.#putNumber(Form.WRITE);
    else this.#putNumber(note === undefined ? Form.WRITE_FLUSH : Form.WRITE_FLUSH_NOTE);
    this.#putNumber(args[0] as number);
    this.#putNumber(args[1] as number);
    if (note !== undefined) this.#putPlaced(note);
  }

  /** Returns the call that was packed last. Its bytes are views of the shared memory. */
  unpack(): FileCall {
    this.#at = DATA_BYTES_MAX;
    const bytes = this.data(this.#takeNumber());
    const samples = new Array<Sample>(this.#takeNumber());
    for (let i = 0; i < samples.length; i++)
      samples[i] = { descriptor: this.#takeNumber(), offset: this.#takeNumber(), bytes: this.#takeBytes() };
    const form = this.#takeNumber();
    if (form === Form.JSON) {
      const [name, args] = JSON.parse(Buffer.from(this.#takeBytes()).toString());
      return { name, args, bytes: name === 'read' ? bytes : undefined, samples };
    }
    const args = [this.#takeNumber(), this.#takeNumber()];
    const note = form === Form.WRITE_FLUSH_NOTE ? { offset: this.#takeNumber(), bytes: this.#takeBytes() } : undefined;
    return { name: 'write', args, bytes, flushes: form !== Form.WRITE, note, samples };
  }

  /** Returns the first of the bytes that the call reads or writes. */
  data(length: number): Uint8Array {
    return new Uint8Array(this.memory, 0, length);
  }

  #putPlaced({ offset, bytes }: PlacedBytes): void {
    this.#putNumber(offset);
    this.#putBytes(bytes);
  }

  #putNumber(number: number): void {
    this.#view.setFloat64(this.#advance(Float64Array.BYTES_PER_ELEMENT), number);
  }

  #takeNumber(): number {
    return this.#view.getFloat64(this.#advance(Float64Array.BYTES_PER_ELEMENT));
  }

  #putBytes(bytes: Uint8Array): void {
    this.#putNumber(bytes.length);
    this.#bytes.set(bytes, this.#advance(bytes.length));
  }

  #takeBytes(): Uint8Array {
    const length = this.#takeNumber();
    return new Uint8Array(this.memory, this.#advance(length), length);
  }

  /** Returns the position of the next bytes, and moves past them. */
  #advance(length: number): number {
    this.#at += length;
    return this.#at - length;
  }
}
