/**
 * Keeps clients from using up the file descriptors of the process. A server stops if it cannot open
 * a file of its store, and merely connecting must not be able to cause that.
 */
import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { ignoringErrors } from '../../ignoring-errors.js';

/**
 * The descriptors reserved for the store, the peers and the rest of the process: 256 or a quarter
 * of the limit, whichever is less.
 */
const RESERVED_MAX = 256;
const RESERVED_SHARE = 1 / 4;

/** Returns the limit on open files, or Infinity if it is unknown. Only Linux reports it. */
export function openFilesMax(): number {
  const limits = ignoringErrors(() => readFileSync('/proc/self/limits', 'latin1')) ?? '';
  return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Returns how many of `filesMax` descriptors clients may use. */
export function openForClients(filesMax: number): number {
  return filesMax - Math.min(RESERVED_MAX, filesMax * RESERVED_SHARE);
}

/**
 * Returns true if the socket's descriptor is `numbers` or higher. The system assigns the lowest
 * free descriptor, so at least that many are then in use.
 */
export function isBeyond(socket: Socket, numbers: number): boolean {
  // Node has no public API for the descriptor. If it is missing, no limit applies.
  const { _handle: handle } = socket as { readonly _handle?: { readonly fd?: number } | null };
  return (handle?.fd ?? -1) >= numbers;
}
