/**
 * Predicts the txn that the leader must create from a request, its session and the tree before it.
 * This is needed because a reply can match its txn while the txn itself is wrong. The model shares
 * no code with the server.
 *
 * It covers only what the workload does: the only invalid paths end with a slash, and permissions
 * follow `acl-model.ts`. `ZnodeHistory` checks the deletion of ephemerals, containers and TTL
 * znodes.
 */

import {
  CreateMode,
  type CreateRequest,
  type CreateTtlRequest,
  type DeleteRequest,
  ErrorCode,
  errorName,
  type MultiOp,
  type MultiRequest,
  OpCode,
  opCodeName,
  Permission,
  parentOf,
  type Request,
  type SetAclRequest,
  type SetDataRequest,
  type Txn,
} from '@quorate/protocol/internal';
import { isEqual } from '../../check/difference.js';
import { aclOf, mayDo } from './acl-model.js';
import type { ProvedIds } from './identities.js';
import { isRefused, limitsPathOf, quotaOver, statsPathOf, type Usage } from './quota-model.js';
import type { Znode, ZnodeHistory } from './znode-history.js';

/** The sender of a request, and the state in which the leader handles it. */
export interface RequestContext {
  readonly znodes: ZnodeHistory;
  /** The index of the preceding txn in the committed log. */
  readonly before: number;
  readonly session: bigint;
  /** The ids that the connection had authenticated as when it sent the request. */
  readonly proved: ProvedIds;
  /** True if an earlier txn closed the session. */
  readonly isClosed: boolean;
  /** True for a local session, which cannot own ephemerals. */
  readonly isLocal: boolean;
  /** True if the hard limits of quotas are enforced. */
  readonly enforcesQuotas: boolean;
}

type TxnOrError = Txn | number;
type DraftZnode = Pick<Znode, 'data' | 'acl' | 'version' | 'cversion' | 'aversion' | 'childCount' | 'ephemeralOwner'>;

const BUILT_IN: ReadonlySet<string> = new Set(['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config']);

/** Returns the txn that must be committed for a request. */
export function txnOf(request: Request, context: RequestContext): Txn {
  // Every request is refused once its session is closed (ZOOKEEPER-1208).
  if (context.isClosed) return refusal(ErrorCode.SESSION_EXPIRED);
  const tree = new DraftTree(context);
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.delete:
    case OpCode.setData:
      return txnOrRefusal(opOutcome(request, tree));
    case OpCode.setACL:
      return txnOrRefusal(setAclOutcome(request, tree));
    case OpCode.multi:
      return multiTxn(request, tree);
    case OpCode.closeSession:
      return { type: OpCode.closeSession, paths: [] };
    default:
      return refusal(ErrorCode.UNIMPLEMENTED);
  }
}

/** Returns true if a committed txn matches the predicted one. */
export function isSameTxn(txn: Txn, expected: Txn): boolean {
  // `ZnodeHistory` checks the paths of a closeSession.
  return expected.type === OpCode.closeSession ? txn.type === expected.type : isEqual(txn, expected);
}

/** Returns the name of an error code, or "OK". */
export function describeError(err: number): string {
  return err === ErrorCode.OK ? 'OK' : (errorName(err) ?? `error ${err}`);
}

export function describeRequest(request: Request): string {
  if (request.type === OpCode.multi) return `multi [${request.ops.map(describeRequest).join(', ')}]`;
  const path = 'path' in request ? ` ${request.path}` : '';
  const version = 'version' in request ? ` if version ${request.version}` : '';
  const flags = 'flags' in request ? ` with flags ${request.flags}` : '';
  return `${opCodeName(request.type) ?? request.type}${path}${version}${flags}`;
}

export function describeTxn(txn: Txn): string {
  switch (txn.type) {
    case OpCode.error:
      return describeError(txn.err);
    case OpCode.multi:
      return `multi [${txn.txns.map(describeTxn).join(', ')}]`;
    case OpCode.create:
    case OpCode.create2:
      return `${opCodeName(txn.type)} ${txn.path}${txn.ephemeral ? ' ephemeral' : ''} as child ${txn.parentCVersion}`;
    default: {
      const path = 'path' in txn ? ` ${txn.path}` : '';
      const version = 'version' in txn ? ` to version ${txn.version}` : '';
      return `${opCodeName(txn.type) ?? txn.type}${path}${version}`;
    }
  }
}

/**
 * Returns the txn of a multi, which is all or nothing. If an operation fails, those before it
 * report OK and those after it report RUNTIME_INCONSISTENCY.
 */
function multiTxn({ ops }: MultiRequest, tree: DraftTree): Txn {
  const outcomes: Txn[] = [];
  for (const op of ops) {
    const outcome = opOutcome(op, tree);
    if (typeof outcome === 'number') {
      const failed = outcomes.length;
      const codes = ops.map((_, i) => (i < failed ? ErrorCode.OK : i === failed ? outcome : ErrorCode.RUNTIME_INCONSISTENCY));
      return { type: OpCode.multi, txns: codes.map(refusal) };
    }
    outcomes.push(outcome);
  }
  return { type: OpCode.multi, txns: outcomes };
}

function opOutcome(op: MultiOp, tree: DraftTree): TxnOrError {
  switch (op.type) {
    case OpCode.delete:
      return deleteOutcome(op, tree);
    case OpCode.setData:
      return setDataOutcome(op, tree);
    case OpCode.check: {
      const znode = tree.find(op.path);
      if (znode === undefined) return ErrorCode.NO_NODE;
      if (!tree.permits(znode, Permission.READ)) return ErrorCode.NO_AUTH;
      if (op.version !== -1 && op.version !== znode.version) return ErrorCode.BAD_VERSION;
      return { type: OpCode.check, path: op.path, version: next(znode.version) };
    }
    default:
      return createOutcome(op, tree);
  }
}

function createOutcome(request: CreateRequest | CreateTtlRequest, tree: DraftTree): TxnOrError {
  const { path: asked, data, flags } = request;
  if (!isModeOf(request)) return ErrorCode.BAD_ARGUMENTS;
  const ephemeral = flags === CreateMode.EPHEMERAL || flags === CreateMode.EPHEMERAL_SEQUENTIAL;
  if (ephemeral && tree.context.isLocal) return ErrorCode.EPHEMERAL_ON_LOCAL_SESSION;
  const acl = aclOf(request.acl, tree.context.proved);
  if (acl === undefined) return ErrorCode.INVALID_ACL;
  const parent = tree.find(parentOf(asked));
  if (parent === undefined) return ErrorCode.NO_NODE;
  if (!tree.permits(parent, Permission.CREATE)) return ErrorCode.NO_AUTH;
  // The suffix counts all children ever created, not the current ones (ZOOKEEPER-3249).
  const path = NUMBERED.has(flags) ? asked + tenDigits(parent.cversion) : asked;
  if (path !== '/' && path.endsWith('/')) return ErrorCode.BAD_ARGUMENTS;
  if (tree.find(path) !== undefined) return ErrorCode.NODE_EXISTS;
  if (parent.ephemeralOwner !== 0n) return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
  const change = { count: 1, bytes: lengthOf(data) };
  if (tree.isRefused(path, change)) return ErrorCode.QUOTA_EXCEEDED;
  tree.addUsage(path, change);
  const parentCVersion = next(parent.cversion);
  tree.set(parentOf(path), { ...parent, cversion: parentCVersion, childCount: parent.childCount + 1 });
  tree.set(path, { data, acl, version: 0, cversion: 0, aversion: 0, childCount: 0, ephemeralOwner: ephemeral ? tree.context.session : 0n });
  if (request.type === OpCode.createTTL) return { type: OpCode.createTTL, path, data, acl, parentCVersion, ttl: request.ttl };
  // create and create2 can make containers too.
  if (request.type === OpCode.createContainer || flags === CreateMode.CONTAINER)
    return { type: OpCode.createContainer, path, data, acl, parentCVersion };
  return { type: request.type, path, data, acl, ephemeral, parentCVersion };
}

/** Returns true if the create mode fits the opcode. TTL modes and createTTL require each other. */
function isModeOf(request: CreateRequest | CreateTtlRequest): boolean {
  const hasTtl = request.flags === CreateMode.PERSISTENT_WITH_TTL || request.flags === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL;
  if (request.type === OpCode.createTTL) return hasTtl && request.ttl > 0;
  if (request.type === OpCode.createContainer) return request.flags === CreateMode.CONTAINER;
  return !hasTtl;
}

const NUMBERED: ReadonlySet<number> = new Set([
  CreateMode.PERSISTENT_SEQUENTIAL,
  CreateMode.EPHEMERAL_SEQUENTIAL,
  CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
]);

/**
 * Formats like Java's `%010d`. After an overflow, the minus sign replaces a leading zero or becomes
 * an eleventh character.
 */
function tenDigits(number: number): string {
  const digits = String(Math.abs(number));
  return number < 0 ? `-${'0'.repeat(Math.max(0, 9 - digits.length))}${digits}` : `${'0'.repeat(10 - digits.length)}${digits}`;
}

function deleteOutcome({ path, version }: DeleteRequest, tree: DraftTree): TxnOrError {
  if (BUILT_IN.has(path)) return ErrorCode.BAD_ARGUMENTS;
  const parent = tree.find(parentOf(path));
  if (parent === undefined) return ErrorCode.NO_NODE;
  if (!tree.permits(parent, Permission.DELETE)) return ErrorCode.NO_AUTH;
  const znode = tree.find(path);
  if (znode === undefined) return ErrorCode.NO_NODE;
  if (version !== -1 && version !== znode.version) return ErrorCode.BAD_VERSION;
  if (znode.childCount > 0) return ErrorCode.NOT_EMPTY;
  tree.addUsage(path, { count: -1, bytes: -lengthOf(znode.data) });
  tree.set(parentOf(path), { ...parent, childCount: parent.childCount - 1 });
  tree.set(path, undefined);
  return { type: OpCode.delete, path };
}

function setDataOutcome({ path, data, version }: SetDataRequest, tree: DraftTree): TxnOrError {
  const znode = tree.find(path);
  if (znode === undefined) return ErrorCode.NO_NODE;
  if (!tree.permits(znode, Permission.WRITE)) return ErrorCode.NO_AUTH;
  const change = { count: 0, bytes: lengthOf(data) - lengthOf(znode.data) };
  if (tree.isRefused(path, change)) return ErrorCode.QUOTA_EXCEEDED;
  if (version !== -1 && version !== znode.version) return ErrorCode.BAD_VERSION;
  tree.addUsage(path, change);
  tree.set(path, { ...znode, data, version: next(znode.version) });
  return { type: OpCode.setData, path, data, version: next(znode.version) };
}

function setAclOutcome({ path, acl: asked, version }: SetAclRequest, tree: DraftTree): TxnOrError {
  const acl = aclOf(asked, tree.context.proved);
  if (acl === undefined) return ErrorCode.INVALID_ACL;
  const znode = tree.find(path);
  if (znode === undefined) return ErrorCode.NO_NODE;
  if (!tree.permits(znode, Permission.ADMIN)) return ErrorCode.NO_AUTH;
  if (version !== -1 && version !== znode.aversion) return ErrorCode.BAD_VERSION;
  return { type: OpCode.setACL, path, acl, version: next(znode.aversion) };
}

/** The tree before a request, plus the changes by the earlier operations of a multi. */
class DraftTree {
  readonly context: RequestContext;
  readonly #drafts = new Map<string, DraftZnode | undefined>();
  /** The change of usage by the earlier operations, per quota. */
  readonly #changes = new Map<string, Usage>();

  constructor(context: RequestContext) {
    this.context = context;
  }

  /** Returns true if a change at this path would exceed an enforced quota. */
  isRefused(path: string, change: Usage): boolean {
    const { enforcesQuotas, znodes, before } = this.context;
    const quota = quotaOver(path);
    const limits = enforcesQuotas ? this.find(limitsPathOf(quota)) : undefined;
    if (limits === undefined || this.find(statsPathOf(quota)) === undefined) return false;
    return isRefused(limits.data, sum(znodes.usageAt(quota, before), this.#changes.get(quota)), change);
  }

  /** Records a change of usage for the following operations. */
  addUsage(path: string, change: Usage): void {
    const quota = quotaOver(path);
    this.#changes.set(quota, sum(change, this.#changes.get(quota)));
  }

  permits(znode: DraftZnode, permission: number): boolean {
    return mayDo(znode.acl, permission, this.context.proved);
  }

  find(path: string): DraftZnode | undefined {
    return this.#drafts.has(path) ? this.#drafts.get(path) : this.context.znodes.at(path, this.context.before);
  }

  set(path: string, draft: DraftZnode | undefined): void {
    this.#drafts.set(path, draft);
  }
}

function sum(a: Usage, b: Usage | undefined): Usage {
  return b === undefined ? a : { count: a.count + b.count, bytes: a.bytes + b.bytes };
}

function lengthOf(data: Uint8Array | null): number {
  return data?.length ?? 0;
}

function txnOrRefusal(outcome: TxnOrError): Txn {
  return typeof outcome === 'number' ? refusal(outcome) : outcome;
}

function refusal(err: number): Txn {
  return { type: OpCode.error, err };
}

/** Increments a version, wrapping at 32 bits. */
function next(version: number): number {
  return (version + 1) | 0;
}
