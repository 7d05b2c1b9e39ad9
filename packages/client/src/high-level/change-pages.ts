/** Reads the pages of a subtree's changes, from any server that has them. */
import {
  type ChangesPage,
  type Cursor,
  decodePage,
  hasHistory,
  isZooKeeperError,
  NO_ZXID,
  OpCode,
  type PageItem,
  type PageRefusal,
  pagePath,
  ZooKeeperError,
  type Zxid,
} from '@quorate/protocol/internal';
import { isTransient } from '../calls/expected-errors.js';
import { readableData, type ZnodeData } from '../calls/readable.js';
import { dataOrNull } from '../calls/results.js';
import { type RetryRule, WHILE_IT_LIVES } from '../calls/retries.js';
import type { Client } from '../client.js';
import { addChroot, outerPath, removeChroot } from '../connection/chroot.js';
import type { Dispatch } from '../machine/dispatch.js';
import { unlessAborted, waitFor } from '../waiting/aborts.js';
import { pause } from '../waiting/timers.js';

/** One change of a znode. `version` is that of its Stat after the change. */
export type Change =
  | { readonly type: 'CREATED' | 'CHANGED'; readonly path: string; readonly data: ZnodeData; readonly version: number }
  | { readonly type: 'DELETED'; readonly path: string };

/** The error that ends a loop of `Client.changes`. Nothing was skipped before it. */
export class ChangesError extends Error {
  override readonly name = 'ChangesError';
  /**
   * - `TOO_OLD`: no server that answers has a log that reaches back to the cursor.
   * - `OTHER_HISTORY`: the ensemble was restored or replaced since the cursor was made.
   * - `UNREADABLE`: no server can read its log, or the effect of a transaction is unknown.
   * - `UNSUPPORTED`: the server is Apache's, or an older release.
   * - `TOO_MANY_NODES`: the listing has more znodes than `nodesMax`.
   */
  readonly code: 'TOO_OLD' | 'OTHER_HISTORY' | 'UNREADABLE' | 'UNSUPPORTED' | 'TOO_MANY_NODES';

  /** @internal */
  constructor(code: ChangesError['code'], path: string, explanation: string) {
    super(`changes ${path}: ${code}, ${explanation}`);
    this.code = code;
  }
}

const LIST_AGAIN = 'begin again without the option after, and replace your copy by the listing';

const STAYS = 'a local session cannot ask another server';

const STEPS = {
  TOO_OLD: `To keep more, raise the servers' historyBytesMin. For now, ${LIST_AGAIN}`,
  OTHER_HISTORY: `They were restored or replaced: ${LIST_AGAIN}`,
  UNREADABLE: `If that stays so, ${LIST_AGAIN}`,
} as const;

/** The pause before each attempt to move the session to one server. */
const MOVE_PAUSES_MS = [0, 50, 100, 200, 400];

/** The last search of each client. Two at once would take the session from each other. */
const searches = new WeakMap<Client, Promise<unknown>>();

/** Returns false for a path of the client that leads to one of the servers' own znodes. */
export function showsChanges(chroot: string | undefined, path: string): boolean {
  return hasHistory(chroot ?? path);
}

export class ChangePages {
  /** The subtree's path, as the client sees it. */
  readonly path: string;
  /** The options of each call of the loop. */
  readonly options: { readonly signal: AbortSignal; readonly retry: RetryRule };
  readonly #client: Client;
  readonly #dispatch: Dispatch;
  /** The subtree's path on the servers. */
  readonly #root: string;

  constructor(client: Client, dispatch: Dispatch, path: string, signal: AbortSignal) {
    this.path = path;
    this.options = { signal, retry: WHILE_IT_LIVES };
    this.#client = client;
    this.#dispatch = dispatch;
    this.#root = dispatch.chroot === undefined ? path : addChroot(dispatch.chroot, path);
  }

  /** The zxid that no read of the client has been ahead of. */
  get lastZxidSeen(): Zxid {
    return this.#dispatch.machine.lastZxidSeen;
  }

  /** Returns true if the pages have the changes of this znode of the subtree. */
  shows(path: string): boolean {
    return showsChanges(this.#dispatch.chroot, path);
  }

  /** Returns the changes of an item as the client's user gets them. */
  changesOf({ changes }: PageItem): Change[] {
    const { chroot } = this.#dispatch;
    return changes.map((change) => {
      const path = chroot === undefined ? change.path : removeChroot(chroot, change.path);
      if (change.type === 'DELETED') return { type: change.type, path };
      return { type: change.type, path, data: readableData(change.data), version: change.version };
    });
  }

  /** Waits until the server has every txn that a cursor of its ensemble can name. */
  sync(): Promise<void> {
    return this.#withLeader(() => this.#client.sync('/', this.options));
  }

  /**
   * Returns the changes after a place. The page after `NOW` has only the present cursor.
   *
   * @throws ChangesError if no server has them.
   */
  async after(place: Cursor | 'NOW'): Promise<ChangesPage> {
    for (;;) {
      let page = await this.#askBesideSearches(place);
      if (place !== 'NOW' && (page.refusal === 'TOO_OLD' || page.refusal === 'UNREADABLE'))
        page = page.isSessionLocal ? { ...page, reason: `${page.reason}, and ${STAYS}` } : await this.#search(place, page);
      if (page.refusal === undefined) return page;
      const { refusal, reason } = page;
      if (refusal !== 'NO_CURSOR') throw new ChangesError(refusal, this.path, `${reason}. ${STEPS[refusal]}`);
      await this.#makeTxn();
    }
  }

  /** Asks again if the search of another loop may have led to a server that refuses. */
  async #askBesideSearches(place: Cursor | 'NOW'): Promise<ChangesPage | PageRefusal> {
    for (let awaited: Promise<unknown> | undefined; ;) {
      try {
        return await this.#ask(place);
      } catch (error) {
        const search = searches.get(this.#client);
        if (!isRefusal(error) || search === undefined || search === awaited) throw error;
        awaited = search;
        await unlessAborted(search, this.options);
      }
    }
  }

  /**
   * Tries each server once, because one that took a snapshot from its leader has lost its log. A
   * search that fails ends at the server where it began.
   */
  #search(place: Cursor, refusal: PageRefusal): Promise<ChangesPage | PageRefusal> {
    const earlier = searches.get(this.#client) ?? Promise.resolve();
    const { machine } = this.#dispatch;
    const search = async (): Promise<ChangesPage | PageRefusal> => {
      await unlessAborted(earlier, this.options);
      for (const server of machine.servers) {
        const page = await this.#askAt(server, place);
        if (page !== undefined) return page;
      }
      return refusal;
    };
    const searching = search();
    searches.set(
      this.#client,
      Promise.allSettled([earlier, searching]).then(() => {}),
    );
    return searching;
  }

  /** Returns the page of one server, if it has one. It refuses the session while it is behind. */
  async #askAt(server: number, place: Cursor): Promise<ChangesPage | undefined> {
    const { machine } = this.#dispatch;
    for (const pauseMs of MOVE_PAUSES_MS) {
      if (pauseMs > 0) await pause(this.#client.clock, pauseMs, this.options);
      await this.#client.connected(this.options);
      const hasOpened = await unlessAborted(new Promise<boolean>((resolve) => machine.moveTo(server, resolve)), this.options);
      // During an upgrade, a server may lack the grant or the feature.
      const page = await this.#ask(place).catch((error) => (isRefusal(error) ? undefined : Promise.reject(error)));
      if (page !== undefined && page.refusal === undefined) return page;
      if (!hasOpened || machine.servers.at(-1) === server) break;
    }
    return undefined;
  }

  async #ask(place: Cursor | 'NOW'): Promise<ChangesPage | PageRefusal> {
    const request = { type: OpCode.getData, path: outerPath(this.#dispatch.chroot, pagePath(this.#root, place)), watch: false } as const;
    try {
      const { data, stat } = await this.#withLeader(() => this.#dispatch.call(request, dataOrNull, this.options));
      // A real znode hides a virtual one.
      if (data !== null && stat.czxid === NO_ZXID) return decodePage(data);
    } catch (error) {
      if (isZooKeeperError(error, 'NO_AUTH')) throw noGrant(this.#root);
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    const fact = "the server is Apache's, or a release of Quorate before 0.11";
    throw new ChangesError('UNSUPPORTED', this.path, `${fact}. Upgrade it, or use SubtreeCache`);
  }

  /** Makes a txn that changes nothing. A check that fails makes one too. */
  async #makeTxn(): Promise<void> {
    try {
      await this.#withLeader(() => this.#client.multi([{ op: 'check', path: '/' }], this.options));
    } catch (error) {
      if (!isTransient(error, 'NO_NODE', 'NO_AUTH')) throw error;
    }
  }

  /** Makes a call that a read-only server refuses. It then waits for the next connection. */
  async #withLeader<T>(call: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await call();
      } catch (error) {
        if (!isZooKeeperError(error, 'NOT_READ_ONLY')) throw error;
      }
      if (this.#client.state === 'CONNECTED_READ_ONLY')
        await waitFor<unknown>(this.options.signal, (resolve) => this.#client.onState(resolve));
    }
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof ChangesError || isZooKeeperError(error, 'NO_AUTH');
}

function noGrant(root: string): ZooKeeperError {
  const option = `changeReaders: { ${JSON.stringify(root)}: [{ perms: Permission.READ, id: { scheme: 'digest', id: digestId('USER:PASSWORD') } }] }`;
  const line = `quorate.changeReaders.${root.replace(/[\\ =:]/g, '\\$&')}=digest:USER:HASH:r`;
  const step =
    `Give the option ${option} to each server, or with memory, file: and { join } to openCoordinator or openEnsemble. ` +
    `In zoo.cfg, add the line ${line} with the USER:HASH that digestId returns. Then call client.addAuth('digest', 'USER:PASSWORD')`;
  const message = `changes ${root}: NO_AUTH, the server does not grant this client the history of that subtree. ${step}`;
  return new ZooKeeperError('NO_AUTH', message, { path: root, operation: 'changes' });
}
