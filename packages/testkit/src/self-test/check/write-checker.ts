/**
 * Checks writes: they are linearizable, happen at most once and in their client's order, and return
 * the result of their committed txn. Also checks the txns of sessions: a session never expires
 * early, and its ephemerals are deleted with it.
 */
import {
  type CreateContainerTxn,
  type CreateTtlTxn,
  type CreateTxn,
  ErrorCode,
  type ErrorTxn,
  formatZxid,
  type MultiResponse,
  OpCode,
  parentOf,
  type Stat,
  type Txn,
} from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { isCondition } from '../../check/sometimes.js';
import { type ClientHistory, type CommittedTxn, nameOf, type SentRequest, type SessionHistory } from './client-history.js';
import { describeError, describeRequest, describeTxn, isSameTxn, txnOf } from './request-model.js';
import { statFault } from './znode-history.js';

export class WriteChecker {
  readonly #history: ClientHistory;

  constructor(history: ClientHistory) {
    this.#history = history;
  }

  /** Checks a newly committed txn and applies it to the model. */
  onCommitted(committed: CommittedTxn): void {
    const { entry, header, txn } = committed;
    const index = entry.committedIndex;
    const session = this.#history.session(header.clientId);
    if (txn.type !== OpCode.error && session.closedIndex !== -1)
      this.#history.fail(
        'SessionLifetime',
        `${nameOf(session)} made a change in transaction ${formatZxid(header.zxid)} after it was closed`,
      );
    if (header.cxid !== 0) this.#checkRequest(session, committed);
    const ephemerals = txn.type === OpCode.closeSession ? this.#history.znodes.ephemeralsOf(header.clientId).size : 0;
    if (txn.type === OpCode.deleteContainer) this.#noteGone(txn.path, index - 1);
    const fault = this.#history.znodes.apply(index, header, txn);
    if (fault !== undefined) this.#history.fail('TreeModel', `transaction ${formatZxid(header.zxid)} does not fit the tree: ${fault}`);
    if (txn.type === OpCode.createSession) {
      session.createdIndex = index;
      session.timeoutMs = txn.timeOut;
      this.#history.sometimes.note(session.home === undefined ? 'session opened' : 'local session upgraded');
    } else if (txn.type === OpCode.closeSession) {
      session.closedIndex = index;
      if (ephemerals > 0) this.#history.sometimes.note('ephemeral znode gone with its session');
      if (header.cxid === 0) this.#history.sometimes.note('session expired');
      else this.#history.sometimes.note('session closed by its client');
    }
  }

  /** Checks that a client's txn comes from a request of that client, once and in order. */
  #checkRequest(session: SessionHistory, committed: CommittedTxn): void {
    const { entry, header, txn } = committed;
    const what = `request ${header.cxid} of ${nameOf(session)}, committed as ${formatZxid(header.zxid)},`;
    const sent = session.sent.get(header.cxid);
    if (sent === undefined) return this.#history.fail('Integrity', `${what} was never sent`);
    if (session.txns.has(header.cxid)) return this.#history.fail('AtMostOnce', `${what} had been committed before`);
    session.txns.set(header.cxid, entry.committedIndex);
    if (sent.connection.isReadOnly) this.#history.fail('ReadOnly', `${what} was sent to a read-only server`);
    // A request of a closed session is refused, so its connection and order do not matter.
    const isOver = session.closedIndex !== -1;
    if (header.cxid > session.lastCxid) session.lastCxid = header.cxid;
    else if (!isOver) this.#history.fail('FifoClientOrder', `${what} was overtaken by the later request ${session.lastCxid}`);
    if (txn.type !== OpCode.error && txn.type !== sent.request.type && txn.type !== OpCode.createContainer)
      this.#history.fail('Integrity', `${what} became a transaction of a different type`);
    // The txn must follow everything that any client had seen when the request was sent.
    if (entry.committedIndex <= sent.shownBefore)
      this.#history.fail(
        'Linearizability',
        `${what} is ordered before a transaction that a client had already seen when the request was sent`,
      );
    // A request from an old connection must not interleave with those from the new connection.
    if (!isOver && session.established !== undefined && session.established.ordinal > sent.connection.ordinal)
      this.#history.fail('SessionExclusivity', `${what} took effect after its session had moved to another connection`);
    this.#checkModel(what, session, sent, committed);
  }

  /** Compares the committed txn with the one that the model predicts. */
  #checkModel(what: string, session: SessionHistory, sent: SentRequest, { entry, txn }: CommittedTxn): void {
    const { znodes, rules } = this.#history;
    const expected = txnOf(sent.request, {
      znodes,
      before: entry.committedIndex - 1,
      session: session.id,
      proved: sent.proved,
      isClosed: session.closedIndex !== -1,
      isLocal: session.createdIndex === -1,
      enforcesQuotas: rules.enforcesQuotas,
    });
    if (!isSameTxn(txn, expected)) {
      const asked = describeRequest(sent.request);
      return this.#history.fail(
        'RequestModel',
        `${what} was ${asked}; its result is ${describeTxn(txn)}, but should be ${describeTxn(expected)}`,
      );
    }
    if (txn.type === OpCode.error) this.#noteRefusal(txn.err);
    else if (txn.type === OpCode.multi) this.#noteMulti(txn.txns);
  }

  #noteGone(path: string, before: number): void {
    const isContainer = this.#history.znodes.at(path, before)?.lifetime === 'container';
    this.#history.sometimes.note(isContainer ? 'container gone by itself' : 'znode gone after its TTL');
  }

  #noteMulti(ops: readonly Txn[]): void {
    const failed = ops.findIndex((op) => op.type === OpCode.error && op.err !== ErrorCode.OK);
    if (failed === -1) return;
    this.#history.sometimes.note('multi refused');
    if (failed > 0) this.#history.sometimes.note('multi refused behind its first operation');
    this.#noteRefusal((ops[failed] as ErrorTxn).err);
  }

  #noteRefusal(err: number): void {
    const condition = `refused: ${describeError(err)}`;
    if (isCondition(condition)) this.#history.sometimes.note(condition);
  }

  /**
   * Checks NoEarlyExpiry: a leader gives each session its full timeout, on its own clock. The
   * timeout restarts when the leader takes office or learns that the client is active. It does not
   * run while the leader is paused. The decision itself is checked, even if the leader is deposed
   * and never commits it.
   */
  onExpiring(id: bigint, { leader, epoch, atMs }: { readonly leader: Sid; readonly epoch: number; readonly atMs: number }): void {
    const session = this.#history.session(id);
    const created = this.#history.txns[session.createdIndex]?.entry;
    if (created === undefined) return;
    const termAtMs = this.#history.reference.established.get(epoch)?.termAtMs ?? 0;
    const createdAtMs = created.proposer === leader ? created.proposedAtMs : 0;
    const heardAtMs = session.lastHeard(leader, atMs);
    const sinceMs = Math.max(termAtMs, createdAtMs, heardAtMs);
    let silentMs = atMs - sinceMs;
    for (const [fromMs, untilMs] of this.#history.stalls.get(leader) ?? []) silentMs -= Math.max(0, untilMs - Math.max(fromMs, sinceMs));
    if (silentMs < session.timeoutMs)
      this.#history.fail(
        'NoEarlyExpiry',
        `server ${leader} expired ${nameOf(session)} after ${silentMs} ms of silence, but its timeout is ${session.timeoutMs} ms`,
      );
  }

  /** Checks the reply to a write against its committed txn. */
  onReply(sent: SentRequest): void {
    const { reply, connection, xid, request } = sent;
    const session = connection.session as SessionHistory;
    const what = `request ${xid} of ${nameOf(session)}`;
    if (reply === undefined) return;
    const index = session.txns.get(xid);
    if (index === undefined && request.type === OpCode.closeSession && session.createdIndex === -1) {
      // Closing a local session needs no txn.
      session.isOverAtHome = true;
      if (reply.err !== ErrorCode.OK)
        this.#history.fail('LocalSession', `${what} closes a local session, but failed with ${describeError(reply.err)}`);
      return;
    }
    if (index === undefined)
      return this.#history.fail('Durability', `${what} was answered with zxid ${formatZxid(reply.zxid)} although it is not committed`);
    const { header, txn } = this.#history.txns[index] as CommittedTxn;
    if (reply.zxid !== header.zxid)
      this.#history.fail(
        'WriteResult',
        `${what} was answered with zxid ${formatZxid(reply.zxid)}, but committed as ${formatZxid(header.zxid)}`,
      );
    const err = txn.type === OpCode.error ? txn.err : ErrorCode.OK;
    if (reply.err !== err)
      return this.#history.fail(
        'WriteResult',
        `${what} returned ${describeError(reply.err)}, but the committed result is ${describeError(err)}`,
      );
    this.#history.sometimes.note(err === ErrorCode.OK ? 'write acknowledged' : 'write refused');
    if (err !== ErrorCode.OK) return;
    const { response } = reply;
    if (request.type === OpCode.multi) {
      this.#checkMulti(what, response as MultiResponse, txn, index);
    } else if (isCreation(txn)) {
      const { path } = response as { readonly path: string };
      if (path !== txn.path) this.#history.fail('WriteResult', `${what} returned the path ${path}, but created ${txn.path}`);
      if (path !== (request as { readonly path: string }).path) this.#history.sometimes.note('sequential znode created');
      if (request.type !== OpCode.create) this.#checkStat(what, txn.path, index, (response as { readonly stat: Stat }).stat);
    } else if (txn.type === OpCode.setData || txn.type === OpCode.setACL) {
      this.#checkStat(what, txn.path, index, (response as { readonly stat: Stat }).stat);
    }
  }

  #checkMulti(what: string, { results }: MultiResponse, txn: Txn, index: number): void {
    if (txn.type !== OpCode.multi || results.length !== txn.txns.length)
      return this.#history.fail('WriteResult', `${what} returned ${results.length} results, which does not match its transaction`);
    for (let i = 0; i < results.length; i++) {
      const result = results[i] as MultiResponse['results'][number];
      const op = txn.txns[i] as Txn;
      if (result.type !== resultType(op))
        this.#history.fail('WriteResult', `${what}: result ${i} has type ${result.type} instead of ${resultType(op)}`);
      else if (result.type === OpCode.error && op.type === OpCode.error && result.err !== op.err)
        this.#history.fail(
          'WriteResult',
          `${what}: result ${i} is ${describeError(result.err)}, but the committed result is ${describeError(op.err)}`,
        );
      else if ((result.type === OpCode.create || result.type === OpCode.create2) && 'path' in op && result.path !== op.path)
        this.#history.fail('WriteResult', `${what}: result ${i} has the path ${result.path}, but ${op.path} was created`);
      else if ('stat' in result && 'path' in op && !isTouched(txn.txns.slice(i + 1), op.path))
        this.#checkStat(what, op.path, index, result.stat);
    }
  }

  #checkStat(what: string, path: string, index: number, stat: Stat): void {
    const znode = this.#history.znodes.at(path, index);
    const fault = znode === undefined ? 'existence' : statFault(stat, znode);
    if (fault !== undefined) this.#history.fail('WriteResult', `${what} returned a Stat that is wrong about the ${fault} of ${path}`);
  }

  /** Counts the outcomes of the writes that were never answered. */
  finish(): void {
    for (const session of this.#history.sessions.values()) {
      for (const sent of session.sent.values()) {
        if (sent.reply !== undefined || !isWrite(sent.request.type)) continue;
        const happened = session.txns.has(sent.xid);
        this.#history.sometimes.note(
          happened ? 'write with an unknown outcome that took effect' : 'write with an unknown outcome that had none',
        );
      }
    }
  }
}

/** Returns true if any of the operations changes the znode or one of its children. */
function isTouched(ops: readonly Txn[], path: string): boolean {
  return ops.some((op) => 'path' in op && op.type !== OpCode.check && (op.path === path || parentOf(op.path) === path));
}

type Creation = CreateTxn | CreateContainerTxn | CreateTtlTxn;

function isCreation(txn: Txn): txn is Creation {
  return [OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL].some((type) => type === txn.type);
}

/**
 * Returns the result type of an operation in a multi. All creates but the plain one use create2.
 */
function resultType(op: Txn): number {
  return isCreation(op) && op.type !== OpCode.create ? OpCode.create2 : op.type;
}

const WRITES: ReadonlySet<number> = new Set([
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.createTTL,
  OpCode.delete,
  OpCode.setData,
  OpCode.setACL,
  OpCode.multi,
  OpCode.closeSession,
]);

/** Returns true if requests of this type become txns. */
export function isWrite(type: number): boolean {
  return WRITES.has(type);
}
