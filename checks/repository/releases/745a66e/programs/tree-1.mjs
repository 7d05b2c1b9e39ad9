import { makeZxid, OPEN_ACL_UNSAFE, OpCode } from '@quorate/protocol';
import { DataTree } from '@quorate/tree';

const tree = new DataTree();
const header = { clientId: 1n, cxid: 1, zxid: makeZxid(1, 1), time: 0, type: OpCode.create };
const txn = { type: OpCode.create, path: '/a', data: Uint8Array.of(1), acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: 1 };
tree.apply(header, txn, (type, path) => console.log(type, path)); // → created /a
console.log(tree.stat(tree.find('/a')).dataLength); // → 1
const copy = DataTree.deserialize(tree.serialize());
console.log(copy.data(copy.find('/a'))?.[0]); // → 1

export {};
