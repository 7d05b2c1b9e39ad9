/**
 * The lines of the recipes that hold a path. Whatever their recipes, holders of one path see each
 * other: locks and candidates share the line in the directory, and a semaphore's leases are in a
 * line below it.
 */
import type { Client } from '@quorate/client';
import { logTo, platformWarning } from '@quorate/ports/internal';
import { joinPath } from '@quorate/protocol';
import type { ZnodeOptions } from '../parts/parents.js';
import { Line, type LineNames } from './line.js';
import type { Member } from './line-view.js';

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

/** The znode of which each client has last warned. A caller may try again and again. */
const lastWarned = new WeakMap<Client, string>();

/** Returns the line of the locks and the candidates at a path. */
export function lockLine(client: Client, path: string, options: ZnodeOptions = {}): Line<LockKind> {
  return new Line(client, path, LOCK_NAMES, { ...options, inner: leaseLine(client, path) });
}

/** Returns the same line without the permits below it, for a semaphore to look at. */
export function bareLockLine(client: Client, path: string): Line<LockKind> {
  return new Line(client, path, LOCK_NAMES);
}

/** Returns the line of the clients that have a permit of the semaphore at a path. */
export function leaseLine(client: Client, path: string, options?: ZnodeOptions): Line<'lease'> {
  return new Line(client, joinPath(path, 'leases'), { lease: ['lease-'] }, options);
}

/**
 * Warns if a request stands behind another recipe. It may never hold: a latch leads for good, and
 * a holder may be waiting for a recipe that stands further back.
 *
 * @param kind that of the member that waits.
 */
export function warnOfOtherRecipe(client: Client, path: string, kind: string, before: readonly Member<string>[]): void {
  const other = before.find((member) => !isSameRecipe(kind, member));
  if (other === undefined) return;
  const znode = joinPath(path, other.name);
  if (lastWarned.get(client) === znode) return;
  lastWarned.set(client, znode);
  const { logger } = client;
  const message =
    `a request at ${path} stands behind ${znode}, a znode of another recipe, and may never hold. ` +
    'Unless one recipe is replacing the other, give each a path of its own';
  if (logger === undefined) platformWarning(message);
  else logTo(logger, 'warn', { path, znode }, message);
}

function isSameRecipe(kind: string, other: Member<string>): boolean {
  if (kind !== 'read' && kind !== 'write') return other.kind === kind;
  // kazoo's writer has the name of its lock.
  return other.kind === 'read' || other.kind === 'write' || other.name.includes('__lock__');
}
