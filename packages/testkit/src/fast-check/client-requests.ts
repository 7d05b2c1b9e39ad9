/** Arbitraries of paths, ACLs and requests. The tests of the client protocol use them too. */
import {
  type Acl,
  type MultiOp,
  type MultiReadOp,
  makeZxid,
  OpCode,
  Permission,
  pathFault,
  type Request,
  type Zxid,
} from '@quorate/protocol';
import * as fc from 'fast-check';
import { unicodeText } from './unicode-text.js';

/** Returns an arbitrary of valid paths. Most are made of a few names, so that they collide. */
export function paths(): fc.Arbitrary<string> {
  const anyName = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 8 }).filter((name) => pathFault(`/${name}`) === undefined);
  const name = fc.oneof({ weight: 3, arbitrary: fc.constantFrom('a', 'b', 'c') }, anyName);
  return fc.array(name, { maxLength: 4 }).map((names) => `/${names.join('/')}`);
}

/** Returns an arbitrary of valid access control lists, of the schemes world, ip and digest. */
export function acls(): fc.Arbitrary<Acl[]> {
  const id = fc.oneof(
    fc.constant({ scheme: 'world', id: 'anyone' }),
    fc.record({ scheme: fc.constant('ip'), id: fc.ipV4() }),
    fc.record({ scheme: fc.constant('digest'), id: fc.stringMatching(/^[a-z]{1,8}:[A-Za-z0-9]{27}=$/) }),
  );
  return fc.array(fc.record({ perms: fc.nat(Permission.ALL), id }), { minLength: 1, maxLength: 4 });
}

/**
 * Returns an arbitrary of client requests, as the codec decodes them. Paths and ACLs are valid.
 * Versions and flags are any 32-bit integers.
 */
export function requests(): fc.Arbitrary<Request> {
  return requestsOf(paths(), acls()).request;
}

export const int32 = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });
export const int64 = fc.oneof(fc.constant(0n), fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }));
export const bytes = fc.uint8Array({ maxLength: 200 });
export const nullableBytes = fc.option(bytes, { nil: null });
export const text = fc.oneof(fc.string({ maxLength: 40 }), unicodeText({ maxLength: 40 }));
export const ordinaryZxid = fc
  .tuple(fc.integer({ min: 0, max: 2 ** 21 - 1 }), fc.integer({ min: 0, max: 2 ** 32 - 1 }))
  .map(([epoch, counter]) => makeZxid(epoch, counter));
export const zxid: fc.Arbitrary<Zxid> = fc.oneof(
  { weight: 8, arbitrary: ordinaryZxid },
  { weight: 1, arbitrary: fc.constantFrom(-1 as Zxid, -(2 ** 63) as Zxid, 0 as Zxid) },
);

/** Returns an arbitrary of requests, and one for each request that is shaped like its txn. */
export function requestsOf(path: fc.Arbitrary<string>, acl: fc.Arbitrary<Acl[]>) {
  const watched = fc.array(path, { maxLength: 5 });
  const watches = { relativeZxid: zxid, dataWatches: watched, existWatches: watched, childWatches: watched };
  const read = { path, watch: fc.boolean() };
  const znode = { path, data: nullableBytes, acl, flags: int32 };
  const create = fc.record({ type: fc.constantFrom(OpCode.create, OpCode.create2, OpCode.createContainer), ...znode });
  const createTtl = fc.record({ type: fc.constant(OpCode.createTTL), ...znode, ttl: fc.maxSafeInteger() });
  const deleteRequest = fc.record({ type: fc.constant(OpCode.delete), path, version: int32 });
  const setData = fc.record({ type: fc.constant(OpCode.setData), path, data: nullableBytes, version: int32 });
  const setAcl = fc.record({ type: fc.constant(OpCode.setACL), path, acl, version: int32 });
  const check = fc.record({ type: fc.constant(OpCode.check), path, version: int32 });

  const multiOp: fc.Arbitrary<MultiOp> = fc.oneof(create, createTtl, deleteRequest, setData, check);
  const multiReadOp: fc.Arbitrary<MultiReadOp> = fc.record({ type: fc.constantFrom(OpCode.getData, OpCode.getChildren), ...read });

  const request: fc.Arbitrary<Request> = fc.oneof(
    create,
    createTtl,
    deleteRequest,
    fc.record({ type: fc.constantFrom(OpCode.exists, OpCode.getData, OpCode.getChildren, OpCode.getChildren2), ...read }),
    setData,
    fc.record({ type: fc.constant(OpCode.getACL), path }),
    setAcl,
    fc.record({ type: fc.constant(OpCode.sync), path }),
    check,
    fc.record({ type: fc.constant(OpCode.multi), ops: fc.array(multiOp, { maxLength: 5 }) }),
    fc.record({ type: fc.constant(OpCode.multiRead), ops: fc.array(multiReadOp, { maxLength: 5 }) }),
    fc.record({ type: fc.constant(OpCode.getEphemerals), prefixPath: path }),
    fc.record({ type: fc.constant(OpCode.getAllChildrenNumber), path }),
    fc.record({ type: fc.constant(OpCode.getChildrenPage), path, after: text, czxid: zxid, childrenMax: int32 }),
    fc.record({ type: fc.constant(OpCode.whoAmI) }),
    fc.record({ type: fc.constant(OpCode.ping) }),
    fc.record({ type: fc.constant(OpCode.auth), authType: int32, scheme: text, auth: bytes }),
    fc.record({ type: fc.constant(OpCode.sasl), token: bytes }),
    fc.record({ type: fc.constant(OpCode.setWatches), ...watches }),
    fc.record({ type: fc.constant(OpCode.setWatches2), ...watches, persistentWatches: watched, persistentRecursiveWatches: watched }),
    fc.record({ type: fc.constant(OpCode.addWatch), path, mode: int32 }),
    fc.record({ type: fc.constantFrom(OpCode.checkWatches, OpCode.removeWatches), path, watcherType: int32 }),
    fc.record({
      type: fc.constant(OpCode.reconfig),
      joiningServers: fc.option(text),
      leavingServers: fc.option(text),
      newMembers: fc.option(text),
      curConfigId: int64,
    }),
    fc.record({ type: fc.constant(OpCode.closeSession) }),
  );

  return { request, setData, setAcl, check };
}
