/**
 * A create that is safe to retry (Apache Curator: `withProtection`).
 *
 * The znode's name contains a random id. After a connection loss, the client searches for a child
 * with this id before it retries.
 *
 * The search is conclusive because it begins with a sync. A request still in flight from the lost
 * connection either takes effect before the sync, or is refused because the session has moved.
 */
import { type Random, randomBelow } from '@quorate/ports';
import {
  baseNameOf,
  type CreateRequest,
  type CreateTtlRequest,
  isZooKeeperError,
  joinPath,
  parentOf,
  type Stat,
  ZooKeeperError,
} from '@quorate/protocol';
import type { CallOptions } from '../calls/arguments.js';
import { isTransient } from '../calls/expected-errors.js';
import { PromiseCall } from '../calls/promise-call.js';
import { created } from '../calls/results.js';
import type { Client } from '../client.js';
import { explainAbort } from '../connection/failure-reasons.js';
import type { Dispatch } from '../machine/dispatch.js';
import { onAbort } from '../waiting/aborts.js';
import { pause } from '../waiting/timers.js';
import { ONCE, type ProtectedSearch } from './protected-search.js';

/** The result of a create. */
export interface Created {
  readonly path: string;
  readonly stat: Stat;
}

type Request = CreateRequest | CreateTtlRequest;

/** The longest pause before another attempt, in milliseconds. The second half of it is random. */
const PAUSE_MS = 200;

export class ProtectedCreate {
  readonly #client: Client;
  readonly #dispatch: Dispatch;
  readonly #search: ProtectedSearch;
  readonly #request: Request;
  readonly #parent: string;
  /** The beginning of the znode's name, with the random id. */
  readonly #mark: string;
  /** The call of the current attempt. */
  #call: PromiseCall<Created> | undefined;
  #abandoned = false;

  /** @param request the create, whose path has no id yet. */
  constructor(client: Client, dispatch: Dispatch, search: ProtectedSearch, request: Request) {
    if (request.path === '/' && request.flags === 0) throw new ZooKeeperError('BAD_ARGUMENTS', 'the root exists already');
    this.#client = client;
    this.#dispatch = dispatch;
    this.#search = search;
    this.#parent = parentOf(request.path);
    this.#mark = `_c_${hexId(client.random)}-`;
    this.#request = { ...request, path: joinPath(this.#parent, this.#mark + baseNameOf(request.path)) };
  }

  /**
   * Creates the znode. If the signal aborts, the create is not retried, and a znode that may have
   * been created is looked for and deleted in the background.
   */
  run({ signal, retry }: CallOptions = {}): Promise<Created> {
    const outcome = this.#create({ retry });
    if (signal === undefined) return outcome;
    return new Promise((resolve, reject) => {
      const ignoreSignal = onAbort(signal, (reason) => {
        reject(explainAbort(reason, this.#client.disconnectReason));
        this.#abandon(outcome, reason);
      });
      outcome.then(resolve, reject).finally(ignoreSignal);
    });
  }

  async #create(options: CallOptions): Promise<Created> {
    for (;;) {
      this.#call = new PromiseCall(this.#request, undefined, created);
      try {
        return await this.#dispatch.submit(this.#call, options);
      } catch (error) {
        if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
        const found = await this.#find(error);
        if (found !== undefined) return found;
        if (this.#abandoned) throw error;
      }
    }
  }

  /**
   * Looks for the znode. Returns undefined if it does not exist.
   *
   * @throws ZooKeeperError SESSION_EXPIRED if the session has ended.
   * @throws ZooKeeperError CONNECTION_LOSS if the children of the parent cannot be read.
   */
  async #find(loss: ZooKeeperError): Promise<Created | undefined> {
    for (;;) {
      try {
        const name = await this.#search.find(this.#parent, this.#mark);
        if (name === undefined) return undefined;
        const path = joinPath(this.#parent, name);
        const stat = await this.#client.exists(path, ONCE);
        return stat === undefined ? undefined : { path, stat };
      } catch (error) {
        if (isZooKeeperError(error, 'NO_NODE')) return undefined;
        if (isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
        if (!isTransient(error, 'NOT_READ_ONLY')) throw unknownOutcome(loss, error);
        await this.#pause();
      }
    }
  }

  #abandon(outcome: Promise<Created>, reason: unknown): void {
    this.#abandoned = true;
    // A withdrawn call gets no outcome from the machine, and its trace would never end.
    if (this.#call !== undefined && this.#dispatch.machine.withdraw(this.#call)) return this.#call.reject(reason);
    outcome.then(
      ({ path }) => this.#delete(path),
      () => {},
    );
  }

  /**
   * Deletes the znode in the background. If that is impossible, because of its children or the ACL
   * of its parent, no caller is left to hear of it.
   */
  async #delete(path: string): Promise<void> {
    for (;;) {
      try {
        return await this.#client.delete(path);
      } catch (error) {
        if (!isTransient(error, 'NOT_READ_ONLY')) return;
        await this.#pause();
      }
    }
  }

  #pause(): Promise<void> {
    const { clock, random } = this.#client;
    return pause(clock, PAUSE_MS / 2 + randomBelow(random, PAUSE_MS / 2));
  }
}

function unknownOutcome(loss: ZooKeeperError, cause: unknown): ZooKeeperError {
  const { path, operation } = loss;
  return new ZooKeeperError('CONNECTION_LOSS', `${loss.message}, and the client could not look for the znode`, { path, operation, cause });
}

function hexId(random: Random): string {
  let id = '';
  for (let word = 0; word < 4; word++) id += random.uint32().toString(16).padStart(8, '0');
  return id;
}
