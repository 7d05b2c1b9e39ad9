/** Reads the pages of a subtree's changes, from any server that has them. */
import {
  type ChangesPage,
  type Cursor,
  hasHistory,
  isZooKeeperError,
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
import { waitFor } from '../waiting/aborts.js';
import type { Detour } from './detour.js';
import { pageOf } from './side-session.js';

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
   * - `UNREADABLE`: no server can read its log, or the effect of a transaction is unknown. That
   *   is so if Apache's leader has made it, or if it has ended a session with megabytes of
   *   ephemerals.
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

const STEPS = {
  TOO_OLD: `No other server has answered with the page. A server loses its log by a restore, by a snapshot from its leader, or beyond historyBytesMin. If all are up, ${LIST_AGAIN}`,
  OTHER_HISTORY: `They were restored or replaced: ${LIST_AGAIN}`,
  UNREADABLE: `If that stays so, ${LIST_AGAIN}`,
} as const;

/** Returns false for a path of the client that leads to one of the servers' own znodes. */
export function showsChanges(chroot: string | undefined, path: string): boolean {
  return hasHistory(chroot ?? path);
}

/** The client of a loop. */
export interface Reader {
  readonly client: Client;
  readonly dispatch: Dispatch;
  readonly detour: Detour;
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
  readonly #detour: Detour;

  constructor({ client, dispatch, detour }: Reader, path: string, signal: AbortSignal) {
    this.path = path;
    this.options = { signal, retry: WHILE_IT_LIVES };
    this.#client = client;
    this.#dispatch = dispatch;
    this.#detour = detour;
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
   * Returns the present cursor.
   *
   * @throws ChangesError if the server can give none.
   */
  async now(): Promise<Cursor> {
    for (let hasWritten = false; ; hasWritten = true) {
      const page = await this.#ask('NOW');
      if (page.refusal === undefined) return page.end;
      // A txn of Apache's may only be left over from an earlier leader.
      if (page.refusal === 'UNREADABLE' && hasWritten)
        throw new ChangesError(page.refusal, this.path, `${page.reason}: let a server of Quorate lead`);
      await this.#makeTxn();
    }
  }

  /**
   * Returns the changes after a cursor. If the client's own server lacks them, it tries each other.
   *
   * @throws ChangesError if no server has them.
   */
  async after(cursor: Cursor): Promise<ChangesPage> {
    const page = await this.#ask(cursor);
    if (page.refusal === undefined) return page;
    const code = page.refusal === 'NO_CURSOR' ? 'UNREADABLE' : page.refusal;
    const found = code === 'OTHER_HISTORY' ? undefined : await this.#askOthers(cursor);
    if (found === undefined) throw new ChangesError(code, this.path, `${page.reason}. ${STEPS[code]}`);
    return found;
  }

  async #askOthers(cursor: Cursor): Promise<ChangesPage | undefined> {
    const page = await this.#detour.search(this.#dispatch.machine.otherServers, pagePath(this.#root, cursor), this.options.signal);
    // The other server may be ahead of the client's own. This also fails if the client has ended,
    // and ends its connection if a restore has come meanwhile.
    await this.sync();
    return page;
  }

  async #ask(place: Cursor | 'NOW'): Promise<ChangesPage | PageRefusal> {
    const request = { type: OpCode.getData, path: outerPath(this.#dispatch.chroot, pagePath(this.#root, place)), watch: false } as const;
    try {
      const page = pageOf(await this.#withLeader(() => this.#dispatch.call(request, dataOrNull, this.options)));
      if (page !== undefined) return page;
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

function noGrant(root: string): ZooKeeperError {
  const option = `changeReaders: { ${JSON.stringify(root)}: [{ perms: Permission.READ, id: { scheme: 'digest', id: digestId('USER:PASSWORD') } }] }`;
  const line = `quorate.changeReaders.${root.replace(/[\\ =:]/g, '\\$&')}=digest:USER:HASH:r`;
  const step =
    `Give the option ${option} to each server, or with memory, file: and { join } to openCoordinator or openEnsemble. ` +
    `In zoo.cfg, add the line ${line} with the USER:HASH that digestId returns. Then call client.addAuth('digest', 'USER:PASSWORD')`;
  const message = `changes ${root}: NO_AUTH, the server does not grant this client the history of that subtree. ${step}`;
  return new ZooKeeperError('NO_AUTH', message, { path: root, operation: 'changes' });
}
