/**
 * Requests of all sizes up to the server's limits: long names, long ACLs, large multis, many
 * children of one znode, many ephemerals of one session, and many watches.
 */
import type { Random } from '@quorate/ports';
import { type Acl, CreateMode, type MultiOp, OPEN_ACL_UNSAFE, OpCode, Permission, type Request } from '@quorate/protocol';
import { magnitude, pick } from '../../world/random-streams.js';

const NAME_BYTES_MAX = 256 * 1024;
const ACL_ENTRIES_MAX = 4_000;
const OPS_MAX = 2_000;
const WATCHES_MAX = 500;
/** The most children that a multi leaves behind. They slow down every later getChildren. */
const CHILDREN_LEFT_MAX = 250;

const EPHEMERAL = { acl: OPEN_ACL_UNSAFE, flags: CreateMode.EPHEMERAL, data: null };

/** Returns requests under `directory` that are large in one respect. `id` makes names unique. */
export function largeRequests(random: Random, directory: string, id: string): readonly Request[] {
  return pick(random, [longName, longAcl, manyOperations, manyWatches])(random, `${directory}/${id}`);
}

/** Creates a znode with a long name. It is ephemeral, so that it goes away again. */
function longName(random: Random, path: string): Request[] {
  return [{ type: OpCode.create, path: path + 'x'.repeat(magnitude(random, NAME_BYTES_MAX)), ...EPHEMERAL }];
}

/** Creates a znode with a long ACL that still permits everything. */
function longAcl(random: Random, path: string): Request[] {
  const entries = Array.from({ length: magnitude(random, ACL_ENTRIES_MAX) }, (_, index): Acl => {
    return { perms: Permission.READ, id: { scheme: 'digest', id: `${index}:hash` } };
  });
  return [{ type: OpCode.create, path, ...EPHEMERAL, acl: [...OPEN_ACL_UNSAFE, ...entries] }];
}

/** Creates many ephemerals and deletes most of them again, in one txn. */
function manyOperations(random: Random, path: string): Request[] {
  const count = 1 + magnitude(random, OPS_MAX / 2);
  const left = magnitude(random, Math.min(count, CHILDREN_LEFT_MAX));
  const paths = Array.from({ length: count }, (_, index) => `${path}-${index}`);
  const ops: MultiOp[] = [
    ...paths.map((one): MultiOp => ({ type: OpCode.create, path: one, ...EPHEMERAL })),
    ...paths.slice(left).map((one): MultiOp => ({ type: OpCode.delete, path: one, version: 0 })),
  ];
  return [{ type: OpCode.multi, ops }];
}

/** Sets many watches, all of which the client must register again after a reconnect. */
function manyWatches(random: Random, path: string): Request[] {
  const count = 1 + magnitude(random, WATCHES_MAX);
  return Array.from({ length: count }, (_, index) => ({ type: OpCode.exists, path: `${path}-${index}`, watch: true }));
}
