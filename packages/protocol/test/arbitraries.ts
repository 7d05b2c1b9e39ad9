/** Values of every kind that the protocol carries, for properties. */
import * as fc from 'fast-check';
import { bytes, int32, int64, nullableBytes, ordinaryZxid, requestsOf, text, zxid } from '../../../checks/harness/arbitraries.ts';
import {
  type Acl,
  type ClientMessage,
  type ConnectRequest,
  type ConnectResponse,
  type EventMessage,
  OpCode,
  type OpResult,
  type ReadResult,
  type ReplyMessage,
  type Response,
  type Stat,
  type Txn,
  type TxnDigest,
  type TxnHeader,
} from '../src/index.js';

export { bytes, int32, int64, nullableBytes, ordinaryZxid, text, zxid };

/** The settings of property tests. */
export const run = { numRuns: 400 };

export const time = fc.oneof(fc.constant(0), fc.maxSafeInteger());

export const stat: fc.Arbitrary<Stat> = fc.record({
  czxid: zxid,
  mzxid: zxid,
  ctime: time,
  mtime: time,
  version: int32,
  cversion: int32,
  aversion: int32,
  ephemeralOwner: int64,
  dataLength: int32,
  numChildren: int32,
  pzxid: zxid,
});

export const acl: fc.Arbitrary<Acl> = fc.record({ perms: int32, id: fc.record({ scheme: text, id: text }) });
const acls = fc.array(acl, { maxLength: 4 });
const texts = fc.array(text, { maxLength: 5 });

// The codec must carry invalid paths and ACLs too, so that the server can reject them.
export const { request, setData, setAcl, check } = requestsOf(text, acls);

const createResponse = fc.record({ type: fc.constant(OpCode.create), path: text });
const create2Response = fc.record({ type: fc.constant(OpCode.create2), path: text, stat });

export const opResult: fc.Arbitrary<OpResult> = fc.oneof(
  createResponse,
  create2Response,
  fc.record({ type: fc.constant(OpCode.delete) }),
  fc.record({ type: fc.constant(OpCode.setData), stat }),
  fc.record({ type: fc.constant(OpCode.check) }),
  fc.record({ type: fc.constant(OpCode.error), err: int32 }),
);

const getDataResponse = fc.record({ type: fc.constant(OpCode.getData), data: nullableBytes, stat });
const getChildrenResponse = fc.record({ type: fc.constant(OpCode.getChildren), children: texts });
const readResult: fc.Arbitrary<ReadResult> = fc.oneof(
  getDataResponse,
  getChildrenResponse,
  fc.record({ type: fc.constant(OpCode.error), err: int32 }),
);

export const response: fc.Arbitrary<Response> = fc.oneof(
  createResponse,
  fc.record({ type: fc.constantFrom(OpCode.create2, OpCode.createContainer, OpCode.createTTL), path: text, stat }),
  fc.record({ type: fc.constantFrom(OpCode.exists, OpCode.setData, OpCode.setACL), stat }),
  getDataResponse,
  fc.record({ type: fc.constant(OpCode.reconfig), data: nullableBytes, stat }),
  fc.record({ type: fc.constant(OpCode.getACL), acl: acls, stat }),
  getChildrenResponse,
  fc.record({ type: fc.constant(OpCode.getChildren2), children: texts, stat }),
  fc.record({ type: fc.constant(OpCode.sync), path: text }),
  fc.record({ type: fc.constant(OpCode.addWatch) }),
  fc.record({ type: fc.constant(OpCode.multi), results: fc.array(opResult, { maxLength: 5 }) }),
  fc.record({ type: fc.constant(OpCode.multiRead), results: fc.array(readResult, { maxLength: 5 }) }),
  fc.record({ type: fc.constant(OpCode.getEphemerals), ephemerals: texts }),
  fc.record({ type: fc.constant(OpCode.getAllChildrenNumber), totalNumber: int32 }),
  fc.record({ type: fc.constant(OpCode.getChildrenPage), children: texts, czxid: zxid, hasMore: fc.boolean() }),
  fc.record({ type: fc.constant(OpCode.whoAmI), clientInfo: fc.array(fc.record({ scheme: text, id: text }), { maxLength: 3 }) }),
);

const partTxn: fc.Arbitrary<Txn> = fc.oneof(
  fc.record({
    type: fc.constantFrom(OpCode.create, OpCode.create2),
    path: text,
    data: nullableBytes,
    acl: acls,
    ephemeral: fc.boolean(),
    parentCVersion: int32,
  }),
  fc.record({ type: fc.constant(OpCode.createContainer), path: text, data: nullableBytes, acl: acls, parentCVersion: int32 }),
  fc.record({ type: fc.constant(OpCode.createTTL), path: text, data: nullableBytes, acl: acls, parentCVersion: int32, ttl: time }),
  fc.record({ type: fc.constantFrom(OpCode.delete, OpCode.deleteContainer), path: text }),
  setData,
  check,
  fc.record({ type: fc.constant(OpCode.error), err: int32 }),
);

export const txn: fc.Arbitrary<Txn> = fc.oneof(
  { weight: 5, arbitrary: partTxn },
  { weight: 1, arbitrary: setAcl },
  { weight: 1, arbitrary: fc.record({ type: fc.constant(OpCode.createSession), timeOut: int32 }) },
  {
    weight: 1,
    arbitrary: fc.record({
      type: fc.constant(OpCode.closeSession),
      paths: fc.option(
        fc.array(
          text.map((path) => `/${path}`),
          { maxLength: 5 },
        ),
      ),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant(OpCode.multi), txns: fc.array(partTxn, { maxLength: 5 }) }) },
);

/** A header and the body that it belongs to. */
export const headedTxn: fc.Arbitrary<{ header: TxnHeader; txn: Txn }> = fc
  .tuple(fc.record({ clientId: int64, cxid: int32, zxid, time }), txn)
  .map(([header, body]) => ({ header: { ...header, type: body.type }, txn: body }));

export const txnDigest: fc.Arbitrary<TxnDigest> = fc.record({
  version: int32,
  high: fc.nat({ max: 0xffff_ffff }),
  low: fc.nat({ max: 0xffff_ffff }),
});

export const connectRequest: fc.Arbitrary<ConnectRequest> = fc.record({
  kind: fc.constant('connect'),
  protocolVersion: int32,
  lastZxidSeen: zxid,
  timeOut: int32,
  sessionId: int64,
  passwd: bytes,
  readOnly: fc.boolean(),
});

export const connectResponse: fc.Arbitrary<ConnectResponse> = fc.record({
  kind: fc.constant('connected'),
  protocolVersion: int32,
  timeOut: int32,
  sessionId: int64,
  passwd: bytes,
  readOnly: fc.boolean(),
});

export const requestMessage: fc.Arbitrary<Exclude<ClientMessage, { kind: 'connect' | 'malformed' }>> = fc.record({
  kind: fc.constant('request'),
  xid: int32,
  request,
});

export const event: fc.Arbitrary<EventMessage> = fc.record({ kind: fc.constant('event'), type: int32, state: int32, path: text, zxid });

/** A reply with a body and an ordinary xid. */
export const reply: fc.Arbitrary<ReplyMessage & { response: Response }> = fc.record({
  kind: fc.constant('reply'),
  xid: fc.integer({ min: 0, max: 2 ** 31 - 1 }),
  zxid,
  err: fc.constant(0),
  response,
});
