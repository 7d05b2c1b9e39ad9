/**
 * The directories that the recipes of one client create, and their removal.
 *
 * They are containers, so the ensemble removes them once they are empty. That is not enough, for
 * two reasons (ZooKeeper: `ContainerManager`):
 * - A container that has never had a child stays for ever. So the txn that creates a directory
 *   also creates and deletes a child.
 * - The ensemble removes only 10,000 containers a minute. So a client that creates many directories
 *   removes its older ones itself. It spares the newest, which may soon be used again.
 */
import { type Client, isMultiError } from '@quorate/client/internal';
import { type Acl, CreateMode, joinPath, type Zxid } from '@quorate/protocol';
import { persevere } from './persevere.js';

/** The number of its newest directories that a client leaves to the ensemble. */
const SPARED_MAX = 256;

/** The number of directories that a client remembers. The ensemble removes any others. */
const REMEMBERED_MAX = 100_000;

/** The number of old directories that are examined for each new one, because some are in use. */
const EXAMINED = 2;

/** The number of new directories in a row that show a client which uses each name once. */
const STREAK_MIN = 8;

const directoriesByClient = new WeakMap<Client, Directories>();

/**
 * Creates a directory that goes away when it is empty, even if the caller never uses it.
 *
 * @throws any error of a create.
 */
export function makeDirectory(client: Client, path: string, acl: readonly Acl[] | undefined): Promise<void> {
  const directories = directoriesByClient.get(client) ?? new Directories(client);
  directoriesByClient.set(client, directories);
  return directories.make(path, acl);
}

/** Returns true if the client keeps using new directories, and has not created this one. */
export function isProbablyMissing(client: Client, path: string): boolean {
  return directoriesByClient.get(client)?.isProbablyMissing(path) === true;
}

class Directories {
  readonly #client: Client;
  /** The czxid of each remembered directory by its path, the oldest first. */
  readonly #made = new Map<string, Zxid>();
  /** The number of directories that were created since the last attempt that has failed. */
  #streak = 0;

  constructor(client: Client) {
    this.#client = client;
  }

  isProbablyMissing(path: string): boolean {
    return this.#streak >= STREAK_MIN && !this.#made.has(path);
  }

  async make(path: string, acl: readonly Acl[] | undefined): Promise<void> {
    try {
      await persevere(this.#client, () => this.#create(path, acl));
    } catch (error) {
      this.#streak = 0;
      throw error;
    }
    this.#streak++;
    // If this fails, the directories are left to the ensemble.
    this.#remember(path).catch(() => {});
  }

  async #create(path: string, acl: readonly Acl[] | undefined): Promise<void> {
    const mode = CreateMode.CONTAINER;
    const child = joinPath(path, 'first-child');
    try {
      await this.#client.multi([
        { op: 'create', path, mode, acl },
        { op: 'create', path: child, acl },
        { op: 'delete', path: child },
      ]);
    } catch (error) {
      // The ACL or a quota may forbid the child.
      if (!isMultiError(error) || error.index === 0) throw error;
      await this.#client.create(path, undefined, { mode, acl });
    }
  }

  async #remember(path: string): Promise<void> {
    const stat = await this.#client.exists(path);
    if (stat !== undefined) this.#made.set(path, stat.czxid);
    const removals: Promise<void>[] = [];
    for (const [old, czxid] of this.#made) {
      if (this.#made.size <= SPARED_MAX || removals.length === EXAMINED) break;
      this.#made.delete(old);
      removals.push(this.#removeIfEmpty(old, czxid));
    }
    await Promise.all(removals);
  }

  async #removeIfEmpty(path: string, czxid: Zxid): Promise<void> {
    const stat = await this.#client.exists(path);
    // Somebody may have created another znode at the path, which is meant to stay.
    if (stat?.czxid !== czxid) return;
    if (stat.numChildren === 0) await this.#client.delete(path, { version: stat.version });
    else if (this.#made.size < REMEMBERED_MAX) this.#made.set(path, czxid);
  }
}
