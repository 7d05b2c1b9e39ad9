/**
 * The lines of the recipes that hold a path. Whatever their recipes, holders of one path see each
 * other: locks and candidates share the line in the directory, and a semaphore's leases are in a
 * line below it.
 */
import type { Client } from '@quorate/client';
import { joinPath } from '@quorate/protocol';
import type { ZnodeOptions } from '../parts/parents.js';
import { Line, type LineNames } from './line.js';

export type LockKind = 'lock' | 'latch' | 'read' | 'write';

/**
 * For each kind the names of Curator, of ZooKeeper's recipe, and of kazoo. Curator names the znode
 * of a selector like that of a lock, and kazoo does so with that of a writer.
 */
const LOCK_NAMES: LineNames<LockKind> = {
  lock: ['lock-', '__lock__'],
  latch: ['latch-'],
  read: ['__READ__', 'read-', '__rlock__'],
  write: ['__WRIT__', 'write-'],
};

/** Returns the line of the locks and the candidates at a path. */
export function lockLine(client: Client, path: string, options: ZnodeOptions = {}): Line<LockKind> {
  return new Line(client, path, LOCK_NAMES, { ...options, inner: leaseLine(client, path) });
}

/** Returns the line of the clients that have a permit of the semaphore at a path. */
export function leaseLine(client: Client, path: string, options?: ZnodeOptions): Line<'lease'> {
  return new Line(client, joinPath(path, 'leases'), { lease: ['lease-'] }, options);
}
