/**
 * The files of a lock (docs/reference/data-formats.md). Those beside the socket are empty. A name
 * is never read half-written, and needs no free block. They begin with a dot, which sets them apart
 * from the sockets.
 *
 * A store, the directory of an instance and `local` each have a lock:
 *
 * - `lock-N`: the holder's socket.
 * - `.lock-N.held.MOUNT.FOLDER.PIDS.PID.FD`: the holder's note. It has digests of its mount, of the
 *   directory's inode and of its pid namespace, then its pid and its descriptor of the directory.
 * - `.lock-N.question.ID`, `.lock-N.asked`: a question to the holder, and the sign that there are
 *   questions.
 * - `.lock-N.scratch.ID`: a temporary file.
 * - `.lock-taken`: a silent holder is not yet shut out.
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
