/** Deletes the znode of a job or a value in one txn, so that nobody finds a part of it. */
import { type CallOptions, type Client, unless } from '@quorate/client/internal';
import { joinPath, type Zxid } from '@quorate/protocol';

/** One call that deletes a znode. It is safe to repeat: it spares a znode that was created anew. */
export class Deletion {
  readonly #path: string;
  #czxid: Zxid | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Resolves when the znode has gone.
   *
   * @param prepare gets the paths of its children. It returns all znodes that go in the same txn,
   * or undefined to be called again.
   */
  async perform(client: Client, options: CallOptions, prepare: (children: string[]) => Promise<string[] | undefined>): Promise<void> {
    await client.sync('/', options);
    for (;;) {
      const found = await unless('NO_NODE', client.getChildren(this.#path, options));
      this.#czxid ??= found?.stat.czxid;
      if (found === undefined || found.stat.czxid !== this.#czxid) return;
      const others = await prepare(found.children.map((name) => joinPath(this.#path, name)));
      if (others === undefined) continue;
      const deletes = [...others, this.#path].map((path) => ({ op: 'delete', path }) as const);
      await unless('NO_NODE', unless('NOT_EMPTY', client.multi(deletes, options)));
    }
  }
}
