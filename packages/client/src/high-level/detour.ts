/**
 * Reads the pages of changes that the client's own server lacks, by a second session.
 *
 * Moving the client's own session would hold up its other calls, and could cost its locks if the
 * other server is frozen. The loops of a client share the session and take turns, because a server
 * limits the connections from one address.
 */
import type { ChangesPage } from '@quorate/protocol/internal';
import type { Client } from '../client.js';
import { throwIfAborted, unlessAborted } from '../waiting/aborts.js';
import { type Connect, SideSession } from './side-session.js';

/** How often a loop that waits lets a server be silent. Once may be the fault of a connection. */
const SILENCES_MAX = 2;

export class Detour {
  readonly #owner: Client;
  readonly #connect: Connect;
  /** Settles when every search so far has ended. */
  #searches: Promise<unknown> = Promise.resolve();
  /** The session that has had the last page. */
  #kept: SideSession | undefined;
  /** The number of times that each server has been given up as silent. */
  readonly #silences = new Map<number, number>();

  constructor(owner: Client, connect: Connect) {
    this.#owner = owner;
    this.#connect = connect;
  }

  /**
   * Returns the page from the first of these servers that has it.
   *
   * @throws the signal's reason.
   */
  search(servers: readonly number[], path: string, signal: AbortSignal): Promise<ChangesPage | undefined> {
    const before = new Map(this.#silences);
    const search = this.#searches.then(() => {
      const others = servers.filter((server) => (this.#silences.get(server) ?? 0) - (before.get(server) ?? 0) < SILENCES_MAX);
      return this.#find(others, path, signal);
    });
    this.#searches = Promise.allSettled([search]).then(() => {});
    return unlessAborted(search, { signal });
  }

  async #find(servers: readonly number[], path: string, signal: AbortSignal): Promise<ChangesPage | undefined> {
    throwIfAborted(signal);
    const known = await this.#kept?.read(path);
    if (known !== undefined) return known;
    for (const server of servers) {
      throwIfAborted(signal);
      const session = new SideSession(this.#owner, server, this.#connect);
      const page = await session.read(path);
      if (session.wasSilent) this.#silences.set(server, (this.#silences.get(server) ?? 0) + 1);
      await (page === undefined ? session : this.#kept)?.close();
      if (page === undefined) continue;
      this.#kept = session;
      return page;
    }
    return undefined;
  }
}
