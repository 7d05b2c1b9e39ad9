/**
 * Checks reads. Each read returns the committed state at the zxid of its reply. A session never
 * goes back to an earlier state. A read after a sync is at least as new as anything that any client
 * had seen when the sync was sent.
 */

import {
  ErrorCode,
  formatZxid,
  type GetEphemeralsRequest,
  type MultiReadRequest,
  type MultiReadResponse,
  OpCode,
  Permission,
  type ReadResult,
  type ReplyMessage,
  type Request,
  type Response,
  type Stat,
} from '@quorate/protocol';
import { isEqual } from '../../check/difference.js';
import { mayDo, withoutDigests } from './acl-model.js';
import { type ClientHistory, nameOf, type SentRequest, type SessionHistory } from './client-history.js';
import { quotaOfStats } from './quota-model.js';
import { describeError, describeRequest } from './request-model.js';
import { statFault, type Znode } from './znode-history.js';

/** A read of one path, alone or within a multiRead. */
type PathRead = Pick<Extract<Request, { readonly path: string }>, 'type' | 'path'>;

export class ReadChecker {
  readonly #history: ClientHistory;

  constructor(history: ClientHistory) {
    this.#history = history;
  }

  /**
   * Checks the zxid of any reply, and returns its index in the committed log, or −1. Replies to
   * ping, auth and setWatches reveal nothing of the tree, and clients ignore their zxids. So a
   * client may later see an earlier state at a server without a leader.
   */
  onShown(session: SessionHistory, { xid, zxid }: ReplyMessage): number {
    const entry = this.#history.reference.find(zxid);
    if (entry === undefined || entry.committedIndex < 0) {
      this.#history.fail('CommitConsistency', `${nameOf(session)} saw transaction ${formatZxid(zxid)}, which is not committed`);
      return -1;
    }
    const index = entry.committedIndex;
    if (xid <= 0) return index;
    if (index < session.shown)
      this.#history.fail(
        'SingleSystemImage',
        `${nameOf(session)} went back in time: it saw the state at ${formatZxid(entry.zxid)} after a later one`,
      );
    else session.shown = index;
    if (index > this.#history.shown) this.#history.shown = index;
    return index;
  }

  /** Checks the reply to a sync from a server whose state is at `index`. */
  onSync(sent: SentRequest, index: number): void {
    this.#history.sometimes.note('sync and read checked');
    if (sent.connection.unanswered.some(({ request }) => request.type === OpCode.sync))
      this.#history.sometimes.note('sync answered while a later one waited');
    if (index < sent.shownBefore)
      this.#history.fail(
        'SyncFreshness',
        `${nameOf(sent.connection.session)}: sync ${sent.xid} completed with ${index} transactions applied, but a client had seen ${sent.shownBefore} before it was sent`,
        21,
      );
  }

  /** Checks the reply to a read from a server whose state is at `index`. */
  onReply(sent: SentRequest, index: number): void {
    const { request, reply } = sent;
    if (reply === undefined) return;
    this.#history.sometimes.note('read checked');
    const expected = 'path' in request ? this.#errorOf(sent, request, index) : ErrorCode.OK;
    if (reply.err !== expected)
      return this.#reportWrongRead(sent, index, `${describeError(reply.err)} instead of ${describeError(expected)}`);
    if (expected === ErrorCode.NO_AUTH) this.#history.sometimes.note('read refused: NO_AUTH');
    if (expected !== ErrorCode.OK) return;
    const response = reply.response as Response;
    if (response.type === OpCode.multiRead) this.#checkMultiRead(sent, index, response);
    else if ('path' in request) this.#checkBody(sent, index, { path: request.path, response });
    else this.#checkSessionQuery(sent, index, response);
  }

  /** Returns the expected error code of a read. For getACL, the ADMIN permission suffices too. */
  #errorOf({ proved }: SentRequest, { type, path }: PathRead, index: number): number {
    const znode = this.#history.znodes.at(path, index);
    if (znode === undefined) return ErrorCode.NO_NODE;
    const perms = type === OpCode.getACL ? Permission.READ | Permission.ADMIN : Permission.READ;
    return mayDo(znode.acl, perms, proved) ? ErrorCode.OK : ErrorCode.NO_AUTH;
  }

  /** Checks each result of a multiRead against the same state. */
  #checkMultiRead(sent: SentRequest, index: number, { results }: MultiReadResponse): void {
    const { ops } = sent.request as MultiReadRequest;
    if (results.length !== ops.length) return this.#reportWrongRead(sent, index, `${results.length} results instead of ${ops.length}`);
    for (const [place, op] of ops.entries()) {
      const result = results[place] as ReadResult;
      const expected = this.#errorOf(sent, op, index);
      if ('err' in result) {
        if (result.err !== expected)
          this.#reportWrongRead(sent, index, `${describeError(result.err)} instead of ${describeError(expected)} for ${op.path}`);
      } else if (expected !== ErrorCode.OK || result.type !== op.type) {
        this.#reportWrongRead(
          sent,
          index,
          `a result of type ${result.type} for ${op.path}; expected type ${op.type} with ${describeError(expected)}`,
        );
      } else {
        this.#checkBody(sent, index, { path: op.path, response: result });
      }
    }
  }

  /** Checks the reply to whoAmI or getEphemerals. */
  #checkSessionQuery(sent: SentRequest, index: number, response: Response): void {
    const { request, proved, connection } = sent;
    if (response.type === OpCode.whoAmI) {
      const users = proved.map((id) => id.slice(0, id.indexOf(':')));
      const shown = response.clientInfo.map(({ scheme, id }) => (scheme === 'digest' ? id : `${scheme}:${id}`));
      this.#checkSameItems(sent, index, 'ids', shown, users);
    } else if (response.type === OpCode.getEphemerals) {
      const { prefixPath } = request as GetEphemeralsRequest;
      const own = this.#history.znodes.ephemeralsAt(connection.session?.id ?? 0n, index);
      const expected = own.filter((path) => path.startsWith(prefixPath));
      this.#checkSameItems(sent, index, 'ephemerals', response.ephemerals, expected);
    }
  }

  #checkSameItems(sent: SentRequest, index: number, what: string, found: readonly string[], expected: readonly string[]): void {
    const [shown, right] = [found.toSorted().join(' '), expected.toSorted().join(' ')];
    if (shown !== right) this.#reportWrongRead(sent, index, `the ${what} [${shown}] instead of [${right}]`);
  }

  #checkBody(sent: SentRequest, index: number, shown: { readonly path: string; readonly response: Response }): void {
    const { path, response } = shown;
    const znode = this.#history.znodes.at(path, index) as Znode;
    if (quotaOfStats(path) !== undefined) this.#history.sometimes.note('stats of a quota read');
    if ('stat' in response) {
      const fault = statFault(response.stat as Stat, znode);
      if (fault !== undefined) this.#reportWrongRead(sent, index, `the wrong ${fault}`);
    }
    if (response.type === OpCode.getData) {
      if (!isEqual(response.data, znode.data)) this.#reportWrongRead(sent, index, 'the wrong data');
    } else if (response.type === OpCode.getChildren || response.type === OpCode.getChildren2) {
      this.#checkSameItems(sent, index, 'children', response.children, this.#history.znodes.childrenAt(path, index));
    } else if (response.type === OpCode.getAllChildrenNumber) {
      const right = this.#history.znodes.usageAt(path, index).count - 1;
      if (response.totalNumber !== right) this.#reportWrongRead(sent, index, `${response.totalNumber} descendants instead of ${right}`);
    } else if (response.type === OpCode.getACL) {
      const isMasked = !mayDo(znode.acl, Permission.ADMIN, sent.proved);
      if (isMasked && znode.acl.some(({ id }) => id.scheme === 'digest')) this.#history.sometimes.note('digests masked');
      if (!isEqual(response.acl, isMasked ? withoutDigests(znode.acl) : znode.acl)) this.#reportWrongRead(sent, index, 'the wrong ACL');
    }
  }

  #reportWrongRead({ connection, xid, request }: SentRequest, index: number, shown: string): void {
    const what = describeRequest(request);
    this.#history.fail(
      'SequentialRead',
      `${nameOf(connection.session)}: request ${xid} (${what}) read the state after ${index} transactions and returned ${shown}`,
    );
  }
}
