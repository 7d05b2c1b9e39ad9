/** Estimates the work of a read before it is done, as the bytes that it has to look at. */

import { OpCode, type Request } from '@quorate/protocol';
import type { DataTree } from '@quorate/tree';
import { LIFETIME_PATH } from './virtual-znodes.js';

/** The work of an entry of a list, apart from its text. */
const ENTRY_BYTES = 32;

/** The limit on the work of the reads that wait for one connection's writes. */
export const READ_COST_MAX = 4 * 1024 * 1024;

/**
 * Returns 0 for a request whose work is in proportion to its own size. It may stop counting at
 * `READ_COST_MAX`.
 */
export function readCost(tree: DataTree, request: Request): number {
  if (request.type === OpCode.getData) {
    const node = tree.find(request.path);
    if (node !== undefined) return tree.dataLength(node);
    // Any other virtual znode describes the whole server.
    return request.path.startsWith('/zookeeper/') && !request.path.startsWith(LIFETIME_PATH) ? READ_COST_MAX : 0;
  }
  if (request.type === OpCode.getChildren || request.type === OpCode.getChildren2 || request.type === OpCode.getChildrenPage) {
    const node = tree.find(request.path);
    const cost = node === undefined ? 0 : tree.childCount(node) * ENTRY_BYTES;
    return node === undefined || cost >= READ_COST_MAX ? cost : cost + tree.namesBytes(node);
  }
  if (request.type === OpCode.getACL) {
    const node = tree.find(request.path);
    return node === undefined ? 0 : tree.acl(node).reduce((sum, { id }) => sum + ENTRY_BYTES + id.id.length, 0);
  }
  if (request.type === OpCode.multiRead) return request.ops.reduce((sum, op) => (sum < READ_COST_MAX ? sum + readCost(tree, op) : sum), 0);
  return request.type === OpCode.getAllChildrenNumber || request.type === OpCode.getEphemerals ? tree.approximateDataSize : 0;
}
