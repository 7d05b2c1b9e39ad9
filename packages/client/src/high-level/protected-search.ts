/** The search for the znodes of protected creates whose outcome is unknown. */
import type { Client } from '../client.js';

/** The beginning of a protected znode's name, with its random id. */
const MARK = /^_c_[0-9a-f]{32}-/;

/** Options for the search. An interrupted search restarts from its sync instead of retrying. */
export const ONCE = { retry: false } as const;

/** The names of the protected children of a znode, by their marks. */
type Names = ReadonlyMap<string, string>;

/**
 * The searches of one client. One listing of a parent answers all creates that wait for it.
 *
 * Invariant: a create only uses a listing whose sync was sent after it has asked. An earlier one
 * could lack its znode.
 */
export class ProtectedSearch {
  readonly #client: Pick<Client, 'sync' | 'getChildren'>;
  /** The last listing of each parent that is under way, or waits for the one before it. */
  readonly #listings = new Map<string, { readonly names: Promise<Names>; hasBegun: boolean }>();

  constructor(client: Pick<Client, 'sync' | 'getChildren'>) {
    this.#client = client;
  }

  /**
   * Returns the name of the child that begins with `mark`, if there is one.
   *
   * @throws the error of the sync or of the listing.
   */
  async find(parent: string, mark: string): Promise<string | undefined> {
    const last = this.#listings.get(parent);
    const names = await (last?.hasBegun === false ? last.names : this.#listAfter(last?.names, parent));
    return names.get(mark);
  }

  #listAfter(earlier: Promise<Names> | undefined, parent: string): Promise<Names> {
    const list = async (): Promise<Names> => {
      listing.hasBegun = true;
      try {
        await this.#client.sync(parent, ONCE);
        return byMark((await this.#client.getChildren(parent, ONCE)).children);
      } finally {
        if (this.#listings.get(parent) === listing) this.#listings.delete(parent);
      }
    };
    const listing = { names: Promise.resolve(earlier).then(list, list), hasBegun: false };
    this.#listings.set(parent, listing);
    return listing.names;
  }
}

function byMark(children: readonly string[]): Names {
  const names = new Map<string, string>();
  for (const name of children) {
    const mark = MARK.exec(name)?.[0];
    if (mark !== undefined) names.set(mark, name);
  }
  return names;
}
