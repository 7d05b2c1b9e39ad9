import { makeZxid, OPEN_ACL_UNSAFE, OpCode } from '@quorate/protocol';
import { DataTree } from '@quorate/tree';

const tree = new DataTree();
const znode = { path: '/leader', data: Uint8Array.of(42), acl: OPEN_ACL_UNSAFE, ephemeral: true };
tree.apply(
  { type: OpCode.create, clientId: 7n, cxid: 1, zxid: makeZxid(1, 1), time: 0 },
  { type: OpCode.create, ...znode, parentCVersion: 1 },
  (change, path) => console.log(change, path), // → created /leader
);

const node = tree.find('/leader');
if (node !== undefined) console.log(`held by ${tree.stat(node).ephemeralOwner}`); // → held by 7

tree.apply(
  { type: OpCode.closeSession, clientId: 7n, cxid: 2, zxid: makeZxid(1, 2), time: 0 },
  { type: OpCode.closeSession, paths: null },
  (change, path) => console.log(change, path), // → deleted /leader
);

export {};
