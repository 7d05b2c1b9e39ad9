/**
 * The operations and the results of `Client.multi`, which performs several writes as one
 * transaction.
 */
import {
  checkNames,
  ErrorCode,
  type ErrorName,
  errorName,
  isZooKeeperError,
  type MultiOp,
  type MultiRequest,
  type MultiResponse,
  OpCode,
  type OpResult,
  parentOf,
  type Request,
  type Response,
  type Stat,
  unreachable,
  ZooKeeperError,
  type Zxid,
} from '@quorate/protocol/internal';
import type { CreateOptions, Data } from './arguments.js';
import { readableStat } from './readable.js';
import { checkRequest, createRequest, deleteRequest, setDataRequest } from './requests.js';

/** The key of the zxid in results. It is registered: a client may come from the other build. */
const ZXID = Symbol.for('quorate.multi.zxid');

/** An operation of a multi. Versions are as in `Client.delete` and `Client.setData`. */
export type Operation =
  | ({ readonly op: 'create'; readonly path: string; readonly data?: Data | undefined } & CreateOptions)
  | { readonly op: 'delete'; readonly path: string; readonly version?: number | undefined }
  | { readonly op: 'setData'; readonly path: string; readonly data: Data; readonly version?: number | undefined }
  /** Makes the multi fail unless the znode exists and has the version. */
  | { readonly op: 'check'; readonly path: string; readonly version?: number | undefined };

/** The result of an operation of a multi. */
export type OperationResult =
  | { readonly op: 'create'; readonly path: string }
  | { readonly op: 'delete' }
  | { readonly op: 'setData'; readonly stat: Stat }
  | { readonly op: 'check' };

/** The results in the order of the operations. Each has the type that belongs to its operation. */
export type MultiResults<Operations extends readonly Operation[]> = {
  -readonly [Index in keyof Operations]: Extract<OperationResult, { readonly op: Operations[Index]['op'] }>;
};

/**
 * The error of a multi that was refused because of one operation. No operation was performed.
 * `code` and `path` are those of the operation that failed.
 */
export class MultiError extends ZooKeeperError {
  /** The index of the operation that failed, from 0. */
  readonly index: number;
  /**
   * The code of each operation: OK for those before the one that failed (they were undone), its own
   * code, and RUNTIME_INCONSISTENCY for those after it.
   */
  readonly results: readonly ErrorName[];

  /** @param chroot the root of the client, for the message. */
  constructor(index: number, results: readonly ErrorName[], op: MultiOp | undefined, chroot = '/') {
    const code = results[index] ?? 'SYSTEM_ERROR';
    const hint = code === 'NO_NODE' && op !== undefined ? missingOf(op, chroot) : '';
    super(code, `multi, operation ${index}${op === undefined ? '' : ` on ${op.path}`}: ${code}${hint}`, {
      path: op?.path,
      operation: 'multi',
    });
    this.index = index;
    this.results = results;
  }
}

/** Returns true for a `MultiError` of any copy of this package. */
export function isMultiError(error: unknown): error is MultiError {
  return isZooKeeperError(error) && 'index' in error;
}

/** Returns the end of the message for NO_NODE. A create misses its parent. */
function missingOf(op: MultiOp, chroot: string): string {
  const isCreate = 'flags' in op;
  const missing = isCreate ? parentOf(op.path) : op.path;
  if (chroot !== '/' && missing === '/') return `, the chroot ${chroot} does not exist: create it first`;
  const hints = [isCreate && `the parent ${missing} does not exist`, chroot !== '/' && `below the chroot ${chroot}`].filter(Boolean);
  return hints.length === 0 ? '' : `, ${hints.join(' ')}`;
}

export function multiRequest(operations: readonly Operation[]): MultiRequest {
  if (!Array.isArray(operations)) throw new TypeError('operations must be an array');
  return { type: OpCode.multi, ops: eachOf(operations, requestOf) };
}

/**
 * Calls `make` for each operation and returns the results. If one fails, the error names its index.
 *
 * @throws ZooKeeperError or TypeError of `make`.
 */
export function eachOf<Op extends { readonly path: string }, T>(operations: readonly Op[], make: (operation: Op) => T): T[] {
  const made: T[] = [];
  // The loop also visits holes of the array, which `map` would skip.
  for (const operation of operations) {
    const index = made.length;
    try {
      made.push(make(operation));
    } catch (error) {
      const { message } = error as Error;
      if (error instanceof ZooKeeperError) throw new ZooKeeperError(error.code, `operation ${index}: ${message}`, { path: operation.path });
      throw new TypeError(`operation ${index}: ${message}`);
    }
  }
  return made;
}

/**
 * Returns the results of all operations.
 *
 * @throws MultiError if the multi was refused.
 */
export function multiResults(body: Response | undefined, request: Request, chroot: string): OperationResult[] {
  const { results } = body as MultiResponse;
  const failed = results.findIndex((result) => result.type === OpCode.error && result.err !== ErrorCode.OK);
  if (failed !== -1) throw new MultiError(failed, results.map(codeOf), (request as MultiRequest).ops[failed], chroot);
  const shown = results.map(resultOf);
  const created = results.find((result) => result.type === OpCode.create2);
  return created === undefined ? shown : Object.defineProperty(shown, ZXID, { value: created.stat.czxid });
}

/**
 * Returns the zxid of a multi that has created a container. A server answers that operation with a
 * Stat (ZooKeeper: `FinalRequestProcessor`).
 */
export function zxidOfMulti(results: readonly OperationResult[]): Zxid | undefined {
  return (results as { readonly [ZXID]?: Zxid })[ZXID];
}

/** The names of the fields that each operation takes. */
const operationFields: Readonly<Record<Operation['op'], readonly string[]>> = {
  create: ['op', 'path', 'data', 'mode', 'ttlMs', 'acl'],
  delete: ['op', 'path', 'version'],
  setData: ['op', 'path', 'data', 'version'],
  check: ['op', 'path', 'version'],
};

function requestOf(operation: Operation): MultiOp {
  const request = requestOfKnown(operation);
  checkNames(`the operation ${operation.op}`, operation, operationFields[operation.op]);
  return request;
}

function requestOfKnown(operation: Operation): MultiOp {
  switch (operation?.op) {
    case 'create':
      if ('protected' in operation)
        throw new TypeError(
          'a create of a multi cannot be protected: after a lost connection, the client could find out if it was done, but not the results',
        );
      // Within a multi Apache ZooKeeper accepts create2, but answers it without the Stat (3.8.0).
      // So create2 would gain nothing.
      return withoutStat(createRequest(operation.path, operation.data, operation));
    case 'delete':
      return deleteRequest(operation.path, operation.version);
    case 'setData':
      return setDataRequest(operation.path, operation.data, operation.version);
    case 'check':
      return checkRequest(operation.path, operation.version);
    default:
      throw new TypeError("op must be 'create', 'delete', 'setData' or 'check'");
  }
}

function withoutStat(request: MultiOp): MultiOp {
  return request.type === OpCode.create2 ? { ...request, type: OpCode.create } : request;
}

function codeOf(result: OpResult): ErrorName {
  return result.type === OpCode.error ? (errorName(result.err) ?? 'SYSTEM_ERROR') : 'OK';
}

function resultOf(result: OpResult): OperationResult {
  switch (result.type) {
    case OpCode.create:
    case OpCode.create2:
      return { op: 'create', path: result.path };
    case OpCode.delete:
      return { op: 'delete' };
    case OpCode.setData:
      return { op: 'setData', stat: readableStat(result.stat) };
    case OpCode.check:
      return { op: 'check' };
    case OpCode.error:
      throw new ZooKeeperError('MARSHALLING_ERROR', 'a multi was answered by results that do not belong to its operations', {
        operation: 'multi',
      });
    default:
      return unreachable(result);
  }
}
