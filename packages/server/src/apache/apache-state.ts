/**
 * Serializes a server's state in Apache ZooKeeper's format (`SerializeUtils.serializeSnapshot`,
 * `DataTree.serialize`), for snapshot files and for followers that need a snapshot.
 */
import { type Acl, JuteWriter, OPEN_ACL_UNSAFE, writeAclList } from '@quorate/protocol/internal';
import type { DataTree, NodeHandle } from '@quorate/tree';
import type { Database } from '../state/database.js';

/** The reference number of the open ACL. Other ACLs are numbered from 1. */
const OPEN_ACL = -1n;
const PIECE_BYTES = 64 * 1024;

/** Yields the state in pieces, and calls `onZnodes` with the number of znodes written so far. */
export function* apacheState({ tree, sessions }: Database, onZnodes: (count: number) => void = () => {}): Generator<Uint8Array> {
  const writer = new JuteWriter(PIECE_BYTES * 2);
  function* flush(bytesMin: number): Generator<Uint8Array> {
    if (writer.length >= bytesMin) yield writer.finish();
  }

  writer.int(sessions.size);
  for (const [id, timeoutMs] of sessions.entries()) {
    writer.long(id);
    writer.int(timeoutMs);
    yield* flush(PIECE_BYTES);
  }
  const lists = numberedLists(tree);
  writer.int(lists.size);
  for (const [acl, number] of lists) {
    writer.long(number);
    writeAclList(writer, acl);
    yield* flush(PIECE_BYTES);
  }
  let count = 0;
  for (const path of paths(tree)) {
    writeZnode(writer, tree, path, lists);
    onZnodes(++count);
    yield* flush(PIECE_BYTES);
  }
  writer.string('/');
  yield* flush(1);
}

/** Numbers all ACLs in use except the open one. The tree interns ACLs, so identity is the key. */
function numberedLists(tree: DataTree): Map<readonly Acl[], bigint> {
  const lists = new Map<readonly Acl[], bigint>();
  for (const path of paths(tree)) {
    const acl = tree.acl(tree.find(path) as NodeHandle);
    if (acl !== OPEN_ACL_UNSAFE && !lists.has(acl)) lists.set(acl, BigInt(lists.size + 1));
  }
  return lists;
}

/** Yields all paths, parents first and children in order of creation. */
function* paths(tree: DataTree): Generator<string> {
  const rest = ['/'];
  for (let path = rest.pop(); path !== undefined; path = rest.pop()) {
    yield path;
    const base = path === '/' ? '' : path;
    const names = tree.children(tree.find(path) as NodeHandle);
    for (let i = names.length - 1; i >= 0; i--) rest.push(`${base}/${names[i]}`);
  }
}

function writeZnode(writer: JuteWriter, tree: DataTree, path: string, lists: ReadonlyMap<readonly Acl[], bigint>): void {
  const node = tree.find(path) as NodeHandle;
  const stat = tree.persistedStat(node);
  writer.string(path === '/' ? '' : path);
  writer.buffer(tree.data(node));
  writer.long(lists.get(tree.acl(node)) ?? OPEN_ACL);
  writer.longNumber(stat.czxid);
  writer.longNumber(stat.mzxid);
  writer.longNumber(stat.ctime);
  writer.longNumber(stat.mtime);
  writer.int(stat.version);
  writer.int(stat.cversion);
  writer.int(stat.aversion);
  writer.long(stat.ephemeralOwner);
  writer.longNumber(stat.pzxid);
}
