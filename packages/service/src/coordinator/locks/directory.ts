/** The requests to the servers that concern one lock. */
import { type Client, type Operation, unless } from '@quorate/client/internal';
import { assert, CreateMode, isZooKeeperError, joinPath, NO_ZXID, parentOf, type Zxid } from '@quorate/protocol';
import { entryPrefix, firstEntry, isHash, type LockEntry, type LockMode, lineOf, parseEntry, persevere } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { quoted, znodeName } from '../names.js';

/** The number of characters of a name that its directory stores, if it does not spell it out. */
const STORED_LENGTH_MAX = 10_000;

/** An entry of this instance. */
export interface OwnEntry extends LockEntry {
  /** The client whose session owns the znode. */
  readonly client: Client;
  readonly path: string;
  readonly czxid: Zxid;
}

export class LockDirectory {
  readonly path: string;
  readonly #context: Context;
  readonly #name: string;
  readonly #data: string;
  readonly #leaving: Set<string>;

  /** @param leaving the entries that this instance has given up, and that may still exist. */
  constructor(context: Context, parent: string, name: string, leaving: Set<string>) {
    const znode = znodeName(name);
    this.path = joinPath(parent, znode);
    this.#context = context;
    this.#name = name;
    this.#leaving = leaving;
    this.#data = isHash(znode) ? JSON.stringify(name.slice(0, STORED_LENGTH_MAX)) : '';
  }

  /** True if the directory has no data, so that many claims fit into one multi. */
  get isSmall(): boolean {
    return this.#data === '';
  }

  /**
   * Returns the operations that create the directory with its first entry, and that entry.
   *
   * @param serial a number that this session uses only once.
   */
  planClaim(client: Client, mode: LockMode, serial: number): { entry: OwnEntry; operations: Operation[] } {
    const { acl, instance } = this.#context;
    const znode = firstEntry(`${client.sessionId.toString(16)}-${serial}`, mode, instance);
    assert(!this.#leaving.has(znode), 'a claim has a name that no pending deletion can hit');
    const path = `${this.path}/${znode}`;
    return {
      entry: { znode, mode, host: instance.host, pid: instance.pid, sequence: 0, client, path, czxid: NO_ZXID },
      operations: [
        { op: 'create', path: this.path, mode: CreateMode.CONTAINER, acl },
        { op: 'create', path, mode: CreateMode.EPHEMERAL, acl },
      ],
    };
  }

  /**
   * Creates the directory unless it exists. It is a container, so the ensemble removes it if its
   * last user dies. The ensemble spares a container that has never had a child, so it gets one.
   */
  async make(client: Client): Promise<void> {
    const { path } = this;
    const { acl } = this.#context;
    const child = joinPath(path, 'first-child');
    try {
      await client.multi([
        { op: 'create', path, data: this.#data, mode: CreateMode.CONTAINER, acl },
        { op: 'create', path: child, acl },
        { op: 'delete', path: child },
      ]);
    } catch (error) {
      if (isZooKeeperError(error, 'NO_NODE')) await client.ensurePath(parentOf(path), { acl });
      else if (!isZooKeeperError(error, 'NODE_EXISTS')) throw error;
    }
  }

  /** Creates an entry. Returns undefined if the directory does not exist. */
  async enter(client: Client, mode: LockMode): Promise<OwnEntry | undefined> {
    const { acl, instance } = this.#context;
    const options = { mode: CreateMode.EPHEMERAL_SEQUENTIAL, protected: true, acl };
    const created = await unless('NO_NODE', client.create(joinPath(this.path, entryPrefix(mode, instance)), '', options));
    if (created === undefined) return undefined;
    const { path, stat } = created;
    return { ...(parseEntry(path.slice(this.path.length + 1)) as LockEntry), client, path, czxid: stat.czxid };
  }

  /** Returns the line without the entries that this instance has given up. */
  async list(client: Client): Promise<LockEntry[]> {
    const listing = await unless('NO_NODE', client.getChildren(this.path, { retry: false }));
    return lineOf(listing?.children.filter((znode) => !this.#leaving.has(znode)) ?? []);
  }

  /** Sets the `mtime` of an entry, which tells since when it holds the lock. */
  touch({ client, path }: OwnEntry): void {
    void this.#inBackground(client, () => unless('NO_NODE', client.setData(path, '')));
  }

  /** Deletes an entry in the background. */
  leave(entry: OwnEntry): void {
    const { client, path } = entry;
    let attempts = 0;
    this.beginLeaving(entry);
    void this.#inBackground(client, async () => {
      attempts++;
      await unless('NO_NODE', client.delete(path));
      // A removal that was sent behind the first attempt may have come too early.
      if (attempts > 1) this.remove(client);
    }).then(() => this.endLeaving(entry));
  }

  /** Hides an entry from listings until `endLeaving`, so that nobody here waits for it. */
  beginLeaving({ znode }: OwnEntry): void {
    this.#leaving.add(znode);
  }

  endLeaving({ znode }: OwnEntry): void {
    this.#leaving.delete(znode);
  }

  /** Deletes the directory in the background, if it is empty. */
  remove(client: Client): void {
    void this.#inBackground(client, () => unless('NOT_EMPTY', unless('NO_NODE', client.delete(this.path))));
  }

  /** Repeats a call until it is answered, or the session has ended. Never rejects. */
  #inBackground(client: Client, call: () => Promise<unknown>): Promise<unknown> {
    return unless('SESSION_EXPIRED', persevere(client, call)).catch((err) =>
      this.#context.logger.error({ err, path: this.path }, `the znodes of the lock ${quoted(this.#name)} could not be changed`),
    );
  }
}
