/**
 * The files of a lock (docs/reference/data-formats.md). Those beside the socket are empty. A name
 * is never read half-written, and needs no free block. They begin with a dot, which sets them apart
 * from the sockets.
 */
import { randomBytes } from 'node:crypto';
import type { View } from './verdict.js';

const SOCKET = /^lock-(?:(\d{1,15})|NaN)$/;
const COMPANION = /^\.(lock-(?:\d{1,15}|NaN))\.[a-z][0-9a-z.]*$/;
const NOTE = /\.held\.(\w+)\.(\w+)\.(\w+)\.([1-9]\d{0,9})\.(\d{1,10})$/;

/** The file that exists while a holder whose lock was taken may still write. */
export const TAKEN = '.lock-taken';

export interface HolderNote extends View {
  readonly pid: number;
  /** The holder's descriptor of the directory. */
  readonly descriptor: number;
}

export function isLockName(name: string): boolean {
  return name === TAKEN || lockOf(name) !== undefined;
}

/** Returns the name of the socket to which a file belongs. */
export function lockOf(name: string): string | undefined {
  return SOCKET.test(name) ? name : COMPANION.exec(name)?.[1];
}

export function numberOf(lock: string): number {
  return Number(SOCKET.exec(lock)?.[1] ?? 0);
}

export function noteName(lock: string, { mount, folder, pids, pid, descriptor }: HolderNote): string {
  return `.${lock}.held.${mount}.${folder}.${pids}.${pid}.${descriptor}`;
}

export function parseNote(name: string): HolderNote | undefined {
  const [, mount = '', folder = '', pids = '', pid, descriptor] = NOTE.exec(name) ?? [];
  return pid === undefined ? undefined : { mount, folder, pids, pid: Number(pid), descriptor: Number(descriptor) };
}

/** Returns the name of the file that tells a holder to look for questions. */
export function askedName(lock: string): string {
  return `.${lock}.asked`;
}

export function newName(lock: string, kind: 'question' | 'scratch'): string {
  return `.${lock}.${kind}.${randomBytes(6).toString('hex')}`;
}

export function isQuestion(name: string): boolean {
  return name.includes('.question.');
}
