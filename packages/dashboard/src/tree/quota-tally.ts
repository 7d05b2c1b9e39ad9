/** Adds up what an import takes of each hard quota. No single request would show that. */
import { type CallOptions, type Client, type QuotaRoom, unless } from '@quorate/client/internal';
import { joinPath, limitsPathOf, QUOTA_PATH, TextMap } from '@quorate/protocol/internal';
import { ApiError } from '../api-error.js';

interface Tally {
  readonly room: QuotaRoom;
  created: number;
  createdBytes: number;
  /** The growth by replaced data so far, and its peak. Data is replaced after the last create. */
  changedBytes: number;
  changedBytesMax: number;
}

export class QuotaTally {
  readonly #client: Client;
  readonly #options: CallOptions;
  readonly #tallies = new TextMap<Tally>();

  constructor(client: Client, options: CallOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Reads the quota over a path, and those below it. A chroot or an ACL may hide the latter. */
  async read(top: string): Promise<void> {
    const client = this.#client;
    await this.#readRoom(top, '/');
    const due = client.chroot === '/' ? [top] : [];
    for (const path of due) {
      const mirror = path === '/' ? QUOTA_PATH : QUOTA_PATH + path;
      const found = await unless('NO_AUTH', unless('NO_NODE', client.getChildren(mirror, this.#options)));
      for (const name of found?.children ?? []) {
        if (joinPath(mirror, name) === limitsPathOf(path)) await this.#readRoom(path, path);
        else due.push(joinPath(path, name));
      }
    }
  }

  /** Counts a write. `formerBytes` is undefined for a new znode. */
  add(path: string, bytes: number, formerBytes: number | undefined): void {
    const [tally] = this.#tallies.upFrom(path);
    if (tally === undefined) return;
    if (formerBytes === undefined) {
      tally.created++;
      tally.createdBytes += bytes;
    } else {
      tally.changedBytes += bytes - formerBytes;
      tally.changedBytesMax = Math.max(tally.changedBytesMax, tally.changedBytes);
    }
  }

  /** Counts new znodes without data below a path. */
  addEmpty(path: string, count: number): void {
    const [tally] = this.#tallies.upFrom(path);
    if (tally !== undefined) tally.created += count;
  }

  /** @throws ApiError TOO_LARGE if the writes exceed a quota. */
  check(): void {
    for (const [path, { room, created, createdBytes, changedBytesMax }] of this.#tallies) {
      const check = (unit: string, added: number, left: number): void => {
        if (added <= left) return;
        const fact = `the import adds ${added} ${unit}, and the hard quota ${path === '/' ? 'over it' : `of ${path}`} has room for ${left}`;
        throw new ApiError('TOO_LARGE', `${fact}. Nothing was imported: raise the quota`);
      };
      check('znodes', created, Math.max(room.count, 0));
      check('bytes', createdBytes + changedBytesMax, Math.max(room.bytes, 0));
    }
  }

  /** Counts the writes below `subtree` against the quota that covers `path`. */
  async #readRoom(path: string, subtree: string): Promise<void> {
    const room = await unless('NO_AUTH', this.#client.quotaRoom(path, this.#options));
    if (room !== undefined) this.#tallies.set(subtree, { room, created: 0, createdBytes: 0, changedBytes: 0, changedBytesMax: 0 });
  }
}
