import { decodeTxn, encodeTxn, makeZxid, OPEN_ACL_UNSAFE, OpCode, type Txn } from 'quorate/protocol';
import { DataTree, type Zxid } from 'quorate/tree';

function payloadOf(zxid: Zxid, txn: Txn): Uint8Array {
  return encodeTxn({ type: txn.type, clientId: 7n, cxid: 0, zxid, time: Date.now() }, txn);
}

const tree = new DataTree();
function deliver(payload: Uint8Array): void {
  const { header, txn } = decodeTxn(payload);
  tree.apply(header, txn);
}

const znode = { path: '/a', data: Uint8Array.of(1), acl: OPEN_ACL_UNSAFE, ephemeral: false };
deliver(payloadOf(makeZxid(1, 1), { type: OpCode.create, ...znode, parentCVersion: 1 }));
const pieces = tree.snapshot(); // the next change is too late for it
deliver(payloadOf(makeZxid(1, 2), { type: OpCode.setData, path: '/a', data: Uint8Array.of(2), version: 1 }));

const copy = DataTree.deserialize(Buffer.concat([...pieces]));
const node = copy.find('/a');
if (node !== undefined) console.log(copy.data(node)?.join(), copy.stat(node).version); // → 1 0

export {};
