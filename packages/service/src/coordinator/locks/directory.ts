/** The requests to the servers that concern one lock. */
import { type Client, unless } from '@quorate/client/internal';
import { CreateMode, isZooKeeperError, joinPath, parentOf, type Zxid } from '@quorate/protocol';
import { persevere } from '@quorate/recipes';
import type { Context } from '../context.js';
import { quoted, speltName, znodeName } from '../names.js';
import { type Entry, entryPrefix, type LockMode, lineOf, parseEntry } from './entries.js';

/** The number of characters of a name that its directory stores, if it does not spell it out. */
const STORED_LENGTH_MAX = 10_000;

/** An entry of this instance. */
export interface OwnEntry extends Entry {
  /** The client whose session owns the znode. */
  readonly client: Client;
  readonly path: string;
  readonly czxid: Zxid;
}

export class Directory {
  readonly path: string;
  readonly #context: Context;
  readonly #name: string;
  readonly #data: string;

  constructor(context: Context, parent: string, name: string) {
    const znode = znodeName(name);
    this.path = joinPath(parent, znode);
    this.#context = context;
    this.#name = name;
    this.#data = speltName(znode) === undefined ? JSON.stringify(name.slice(0, STORED_LENGTH_MAX)) : '';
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
    return { ...(parseEntry(path.slice(this.path.length + 1)) as Entry), client, path, czxid: stat.czxid };
  }

  async list(client: Client): Promise<Entry[]> {
    return lineOf((await unless('NO_NODE', client.getChildren(this.path, { retry: false })))?.children ?? []);
  }

  /** Sets the `mtime` of an entry, which tells since when it holds the lock. */
  stamp({ client, path }: OwnEntry): void {
    this.#inBackground(client, () => unless('NO_NODE', client.setData(path, '')));
  }

  /** Deletes an entry in the background. */
  leave({ client, path }: OwnEntry): void {
    let attempts = 0;
    this.#inBackground(client, async () => {
      attempts++;
      await unless('NO_NODE', client.delete(path));
      // A removal that was sent behind the first attempt may have come too early.
      if (attempts > 1) this.remove(client);
    });
  }

  /** Deletes the directory in the background, if it is empty. */
  remove(client: Client): void {
    this.#inBackground(client, () => unless('NOT_EMPTY', unless('NO_NODE', client.delete(this.path))));
  }

  /** Repeats a call until it is answered, or the session has ended. */
  #inBackground(client: Client, call: () => Promise<unknown>): void {
    unless('SESSION_EXPIRED', persevere(client, call)).catch((err) =>
      this.#context.logger.error({ err, path: this.path }, `the znodes of the lock ${quoted(this.#name)} could not be changed`),
    );
  }
}
