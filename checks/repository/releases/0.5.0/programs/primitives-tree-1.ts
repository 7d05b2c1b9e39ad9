import { makeZxid, OPEN_ACL_UNSAFE, OpCode, type Txn } from 'quorate/protocol';
import { DataTree } from 'quorate/tree';

const tree = new DataTree();
let counter = 0;
function apply(txn: Txn): void {
  const header = { clientId: 7n, cxid: ++counter, zxid: makeZxid(1, counter), time: 0, type: txn.type };
  tree.apply(header, txn, () => {});
}

apply({ type: OpCode.create, path: '/a', data: Uint8Array.of(1), acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: 1 });
const pieces = tree.snapshot();
apply({ type: OpCode.setData, path: '/a', data: Uint8Array.of(2), version: 1 }); // too late for the snapshot

const copy = DataTree.deserialize(Buffer.concat([...pieces]));
const node = copy.find('/a');
if (node !== undefined) console.log(copy.data(node)?.join(), copy.stat(node).version); // → 1 0

export {};
