import { closeSync, fdatasync, fdatasyncSync, openSync, write, writeSync } from 'node:fs';

const FILE_BYTES = 1024 * 1024;
/** About the size of a record with a setData of 100 bytes. */
const RECORD = Buffer.alloc(200, 1);

/** A preallocated file that is written and flushed like a segment, with nothing else to do. */
export class BareLog {
  readonly #descriptor: number;
  #offset = 0;

  constructor(path: string) {
    this.#descriptor = openSync(path, 'wx');
    writeSync(this.#descriptor, Buffer.alloc(FILE_BYTES));
    fdatasyncSync(this.#descriptor);
  }

  append(): void {
    writeSync(this.#descriptor, RECORD, 0, RECORD.length, this.#advance());
    fdatasyncSync(this.#descriptor);
  }

  appendInPool(): Promise<void> {
    return new Promise((resolve, reject) => {
      write(this.#descriptor, RECORD, 0, RECORD.length, this.#advance(), (error) => {
        if (error) reject(error);
        else fdatasync(this.#descriptor, (failure) => (failure ? reject(failure) : resolve()));
      });
    });
  }

  [Symbol.dispose](): void {
    closeSync(this.#descriptor);
  }

  #advance(): number {
    this.#offset = (this.#offset + RECORD.length) % (FILE_BYTES - RECORD.length);
    return this.#offset;
  }
}
