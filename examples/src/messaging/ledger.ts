/**
 * Each consumer appends the messages that it handles to its own file. An auditor compares the files
 * with what was published.
 */
import { appendFileSync, closeSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import type { Message } from './broker.ts';

/** One handling of a message. */
interface Entry {
  /** The fencing token of the partition's owner at that time. */
  readonly token: number;
  readonly key: string;
  /** The number of the message within its key, from 1. */
  readonly number: number;
  readonly id: string;
}

export class Ledger {
  readonly #file: string;

  constructor(folder: string, consumer: string) {
    this.#file = join(folder, `${consumer}.txt`);
  }

  /** Writes synchronously, so the file is accurate even if the process is killed. */
  write({ key, body, id }: Message, token: number): void {
    appendFileSync(this.#file, `${token} ${key} ${body} ${id}\n`);
  }
}

export interface Audit {
  /** The number of distinct messages handled. */
  readonly messages: number;
  /** The number of times that a message was handled again. */
  readonly duplicates: number;
  /** The number of published messages that were never handled. */
  readonly missing: number;
  /** The number of messages handled after a later message with the same key. */
  readonly outOfOrder: number;
}

/** Reads the ledgers in a folder incrementally. */
export class Auditor {
  readonly #folder: string;
  readonly #files = new Map<string, number>();
  readonly #entries: Entry[] = [];
  readonly #ids = new Set<string>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Reads the new lines, and returns the number of distinct messages handled so far. */
  poll(): number {
    for (const name of readdirSync(this.#folder)) {
      const file = openSync(join(this.#folder, name), 'r');
      const from = this.#files.get(name) ?? 0;
      const bytes = Buffer.alloc(fstatSync(file).size - from);
      readSync(file, bytes, { position: from });
      closeSync(file);
      // The last line may be half written.
      const end = bytes.lastIndexOf('\n') + 1;
      this.#files.set(name, from + end);
      for (const line of bytes.toString('utf8', 0, end).split('\n').slice(0, -1)) this.#add(line);
    }
    return this.#ids.size;
  }

  /** @param published how many messages of each key were published. */
  finish(published: ReadonlyMap<string, number>): Audit {
    this.poll();
    // Tokens order the owners of a partition. The sort is stable, so each owner's order is kept.
    this.#entries.sort((a, b) => a.token - b.token);
    const seen = new Set<string>();
    const last = new Map<string, number>();
    let outOfOrder = 0;
    for (const { id, key, number } of this.#entries) {
      if (seen.has(id)) continue;
      seen.add(id);
      if (number <= (last.get(key) ?? 0)) outOfOrder++;
      last.set(key, number);
    }
    const all = [...published.values()].reduce((sum, count) => sum + count, 0);
    return { messages: seen.size, duplicates: this.#entries.length - seen.size, missing: all - seen.size, outOfOrder };
  }

  #add(line: string): void {
    const [token = '', key = '', number = '', id = ''] = line.split(' ');
    this.#entries.push({ token: Number(token), key, number: Number(number), id });
    this.#ids.add(id);
  }
}
