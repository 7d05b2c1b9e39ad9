/**
 * A file that names a committed txn, so that a server knows after a restart what it must not give
 * up. It is never flushed, and may be old, torn or missing: that only hides a loss. It has the zxid
 * and a checksum of that txn, and is rewritten once in a tick and at a stop.
 */
import { constants, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32, encodeUtf8, type Zxid } from '@quorate/protocol/internal';
import type { KnownCommit } from '@quorate/zab/internal';
import type { DiskCalls } from './disk-calls.js';
import { DATA_MODE } from './file-modes.js';

/** At the ending `.json` alone, nodemon would restart a service. */
const FILE = 'servedcommit.json.new';

/** All notes have this length, so that each overwrites the last without truncating the file. */
const NOTE_BYTES = 96;

export class CommitNote {
  /** Resolves when no note is being written. It never rejects. */
  written = Promise.resolve();
  readonly #path: string;
  readonly #calls: DiskCalls;
  #last: string | undefined;
  /** The note that waits for an earlier write. A newer one replaces it. */
  #next: string | undefined;

  /** @param calls makes the writes, because a service may keep Node's thread pool full. */
  constructor(dataDir: string, calls: DiskCalls) {
    this.#calls = calls;
    this.#path = join(dataDir, FILE);
  }

  read(): KnownCommit | undefined {
    try {
      const text = readFileSync(this.#path, 'latin1');
      const { zxid, checksum } = JSON.parse(text) as { zxid: Zxid; checksum?: number };
      return text === textOf({ zxid, checksum }) ? { zxid, checksum } : undefined;
    } catch {
      return undefined;
    }
  }

  write(commit: KnownCommit | undefined): void {
    const text = commit && textOf(commit);
    if (text === undefined || text === this.#last) return;
    if (this.#next === undefined) this.written = this.written.then(() => this.#writeNext());
    this.#last = text;
    this.#next = text;
  }

  async #writeNext(): Promise<void> {
    const text = this.#next as string;
    this.#next = undefined;
    const calls = this.#calls;
    try {
      const descriptor = await calls.promise('open', [this.#path, constants.O_WRONLY | constants.O_CREAT, DATA_MODE]);
      await calls.promise('write', [descriptor, 0], encodeUtf8(text)).finally(() => calls.promise('close', [descriptor]));
    } catch {
      // The store reports a disk that fails. The next tick tries again.
      this.#last = undefined;
    }
  }
}

function textOf({ zxid, checksum }: KnownCommit): string {
  const crc = crc32(encodeUtf8(`${zxid} ${checksum}`));
  return `${JSON.stringify({ zxid, checksum, crc }).padEnd(NOTE_BYTES - 1)}\n`;
}
