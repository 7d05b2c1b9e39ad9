/** Makes requests from the arguments of calls, and checks these. */
import {
  type Acl,
  AddWatchMode,
  type AddWatchRequest,
  type CheckRequest,
  CreateMode,
  type CreateRequest,
  type CreateTtlRequest,
  checkString,
  type DeleteRequest,
  encodeClientMessage,
  type GetChildrenPageRequest,
  type GetEphemeralsRequest,
  OPEN_ACL_UNSAFE,
  OpCode,
  opCodeName,
  type Request,
  type SetAclRequest,
  type SetDataRequest,
  UTF8_BYTES_PER_UNIT_MAX,
  type WatcherRequest,
  WatcherType,
  ZooKeeperError,
  type Zxid,
} from '@quorate/protocol/internal';
import {
  type CreateOptions,
  checkAcl,
  checkMode,
  checkPath,
  checkVersion,
  checkWatcherType,
  type Data,
  ownBytes,
  type Takes,
  takes,
} from './arguments.js';
import { copyId } from './digest-ids.js';

const ANY_VERSION = -1;
const NO_DATA = new Uint8Array(0);

/** The number of children in a page of `childrenPages`. */
const PAGE_CHILDREN_MAX = 1000;

export function createRequest(path: string, data: Data | undefined, options: CreateOptions | undefined): CreateRequest | CreateTtlRequest {
  const { mode = CreateMode.PERSISTENT, acl = OPEN_ACL_UNSAFE, ttlMs } = options ?? {};
  checkMode(mode, ttlMs);
  checkPath(path, mode);
  if (acl !== OPEN_ACL_UNSAFE) checkAcl(acl);
  const request: CreateRequest = {
    type: mode === CreateMode.CONTAINER ? OpCode.createContainer : OpCode.create2,
    path,
    data: data === undefined ? NO_DATA : ownBytes('data', data),
    acl: acl === OPEN_ACL_UNSAFE ? acl : copyAcl(acl),
    flags: mode,
  };
  return ttlMs === undefined ? request : { ...request, type: OpCode.createTTL, ttl: ttlMs };
}

export function deleteRequest(path: string, version: number = ANY_VERSION): DeleteRequest {
  checkPath(path);
  checkVersion(version);
  return { type: OpCode.delete, path, version };
}

export function setDataRequest(path: string, data: Data, version: number = ANY_VERSION): SetDataRequest {
  checkPath(path);
  checkVersion(version);
  return { type: OpCode.setData, path, data: ownBytes('data', data), version };
}

export function setAclRequest(path: string, acl: readonly Acl[], version: number = ANY_VERSION): SetAclRequest {
  checkPath(path);
  checkVersion(version);
  checkAcl(acl);
  return { type: OpCode.setACL, path, acl: copyAcl(acl), version };
}

export function checkRequest(path: string, version: number = ANY_VERSION): CheckRequest {
  checkPath(path);
  checkVersion(version);
  return { type: OpCode.check, path, version };
}

export function getEphemeralsRequest(prefixPath: string): GetEphemeralsRequest {
  checkString('prefix', prefixPath);
  // With a chroot, any other prefix would also match paths outside of the chroot.
  if (!prefixPath.startsWith('/'))
    throw new ZooKeeperError('BAD_ARGUMENTS', `${JSON.stringify(prefixPath)}: a prefix must start with /`, { path: prefixPath });
  return { type: OpCode.getEphemerals, prefixPath };
}

export function getChildrenPageRequest(path: string, after: string, czxid: Zxid, childrenMax = PAGE_CHILDREN_MAX): GetChildrenPageRequest {
  checkPath(path);
  return { type: OpCode.getChildrenPage, path, after, czxid, childrenMax };
}

export function addWatchRequest(path: string, recursive: boolean): AddWatchRequest {
  checkPath(path);
  return { type: OpCode.addWatch, path, mode: recursive ? AddWatchMode.persistentRecursive : AddWatchMode.persistent };
}

export function removeWatchesRequest(path: string, watcherType: WatcherType = WatcherType.any): WatcherRequest {
  checkPath(path);
  checkWatcherType(watcherType);
  return { type: OpCode.removeWatches, path, watcherType };
}

export function checkWatchesRequest(path: string, watcherType?: WatcherType): WatcherRequest {
  return { ...removeWatchesRequest(path, watcherType), type: OpCode.checkWatches };
}

/** Returns the names of the options that the call of a request takes. */
export function takenBy(request: Request): Takes {
  return taken.get(request.type) ?? takes(operationOf(request));
}

const create = takes('create', 'mode', 'ttlMs', 'acl', 'protected', 'parents');

const taken: ReadonlyMap<number, Takes> = new Map([
  [OpCode.create2, create],
  [OpCode.createContainer, create],
  [OpCode.createTTL, create],
  [OpCode.delete, takes('delete', 'version')],
  [OpCode.setData, takes('setData', 'version')],
  [OpCode.setACL, takes('setACL', 'version')],
  [OpCode.multi, takes('multi')],
  [OpCode.exists, takes('exists', 'watch')],
  [OpCode.getData, takes('getData', 'watch')],
  [OpCode.getChildren2, takes('getChildren', 'watch')],
  [OpCode.addWatch, takes('addWatch', 'recursive', 'catchUp', 'watch')],
  [OpCode.removeWatches, takes('removeWatches', 'type', 'local')],
  [OpCode.checkWatches, takes('checkWatches', 'type')],
]);

/** Returns ZooKeeper's word for an operation, the same for each of its opcodes. */
export function operationOf(request: Request): string {
  const name = opCodeName(request.type) ?? String(request.type);
  return name.startsWith('create') ? 'create' : name.replace(/2$/, '');
}

/** Returns a copy of an ACL, so that later changes of the original do not matter. */
export function copyAcl(acl: readonly Acl[]): Acl[] {
  return acl.map(({ perms, id }) => ({ perms, id: copyId(id) }));
}

/**
 * Checks that a request fits into a frame. A server would end the connection over a longer one.
 *
 * @throws ZooKeeperError BAD_ARGUMENTS if the request is too long.
 */
export function checkSize(request: Request, bytesMax: number): void {
  if (requestBytesAtMost(request) <= bytesMax) return;
  // The estimate is generous. The exact length is computed only if the request is near the limit or
  // above it.
  const bytes = encodeClientMessage({ kind: 'request', xid: 1, request }).length - 4;
  if (bytes <= bytesMax) return;
  throw new ZooKeeperError(
    'BAD_ARGUMENTS',
    `a request must not be longer than ${bytesMax} bytes (jute.maxbuffer), and this one has ${bytes}`,
    {
      path: 'path' in request ? request.path : undefined,
    },
  );
}

/** Returns an upper limit for the length of the encoded request, in bytes. */
export function requestBytesAtMost(request: Request): number {
  switch (request.type) {
    case OpCode.multi:
      return request.ops.reduce((sum, op) => sum + requestBytesAtMost(op), 32);
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      return fixedBytes(request.path) + (request.data?.length ?? 0) + aclBytesAtMost(request.acl);
    case OpCode.multiRead:
      return request.ops.reduce((sum, op) => sum + fixedBytes(op.path), 32);
    case OpCode.getEphemerals:
      return fixedBytes(request.prefixPath);
    case OpCode.setData:
      return fixedBytes(request.path) + (request.data?.length ?? 0);
    case OpCode.setACL:
      return fixedBytes(request.path) + aclBytesAtMost(request.acl);
    case OpCode.auth:
      return fixedBytes(request.scheme) + request.auth.length;
    case OpCode.sasl:
      return fixedBytes('') + request.token.length;
    case OpCode.reconfig:
      return fixedBytes([request.joiningServers, request.leavingServers, request.newMembers].join(''));
    case OpCode.ping:
    case OpCode.whoAmI:
    case OpCode.closeSession:
    case OpCode.setWatches:
    case OpCode.setWatches2:
      // These requests either have no body or are not made by application calls.
      return 32;
    default:
      return fixedBytes(request.path);
  }
}

/**
 * Returns an upper limit for the length of the headers, of all numbers that a request can have, and
 * of one string.
 */
function fixedBytes(text: string): number {
  return 64 + text.length * UTF8_BYTES_PER_UNIT_MAX;
}

function aclBytesAtMost(acl: readonly Acl[]): number {
  let bytes = 4;
  for (const { id } of acl) bytes += 12 + (id.scheme.length + id.id.length) * UTF8_BYTES_PER_UNIT_MAX;
  return bytes;
}
