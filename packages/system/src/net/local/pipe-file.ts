/**
 * The plain file that stands for a socket on Windows. It leads to a named pipe.
 *
 * Every user can list the pipes, open one for reading, and take the name of one that has ended. So
 * each side begins with a password from this file, and says nothing else until it has heard the
 * other's. The passwords serve one pipe. A program that takes its name later learns a useless one.
 *
 * The file has one line: `quorate-pipe`, the random part of the pipe's name, the caller's password,
 * the owner's password, the owner's pid, and the id of the file itself. A copy has another id.
 *
 * A pipe has Node's default rights, so only its creator and administrators may write to it. A
 * caller takes the owner for dead if the pipe is missing, the password is wrong, or no process has
 * the pid.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { closeSync, openSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { ignoringErrors } from '../../ignoring-errors.js';
import { fileIdOf } from '../../system.js';

/** Later releases may add lines. The file cannot name a pipe of another program or computer. */
const LINE = /^quorate-pipe ([\da-f]{32}) ([\da-f]{32}) ([\da-f]{32}) ([1-9]\d{0,9}) (\S+)\n/;

export interface Pipe {
  readonly id: string;
  readonly callerPassword: string;
  readonly ownerPassword: string;
  /** The process that listens. */
  readonly pid: number;
}

export function newPipe(): Pipe {
  const random = (): string => randomBytes(16).toString('hex');
  return { id: random(), callerPassword: random(), ownerPassword: random(), pid: process.pid };
}

export function nameOf({ id }: Pipe): string {
  return `\\\\.\\pipe\\quorate-${id}`;
}

/**
 * Creates the file, and returns its `fileIdOf`. Until it is whole, it looks like a Unix socket that
 * is bound and does not listen yet.
 *
 * @throws the error of the file system, with the code EEXIST if the path exists.
 */
export function writePipeFile(path: string, { id, callerPassword, ownerPassword, pid }: Pipe): string {
  const descriptor = openSync(path, 'wx');
  try {
    const fileId = fileIdOf(descriptor);
    writeFileSync(descriptor, `quorate-pipe ${id} ${callerPassword} ${ownerPassword} ${pid} ${fileId}\n`);
    return fileId;
  } catch (error) {
    ignoringErrors(() => unlinkSync(path));
    throw error;
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Returns undefined for any other file, and for a copy, which would lead to the original's server.
 *
 * @throws the error of the file system.
 */
export function readPipeFile(path: string): Pipe | undefined {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const [, id = '', callerPassword = '', ownerPassword = '', pid, fileId] = LINE.exec(readFileSync(descriptor, 'latin1')) ?? [];
    return fileId === fileIdOf(descriptor) ? { id, callerPassword, ownerPassword, pid: Number(pid) } : undefined;
  } catch (error) {
    // Windows cannot open a Unix socket, such as one of WSL. A missing right would be EPERM.
    if (['EACCES', 'EISDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Reads a password, and leaves what follows it. Never calls back if the connection ends first. */
export function hearPassword(socket: Socket, password: string, done: (isRight: boolean) => void): void {
  socket.on('readable', function onReadable() {
    const heard: Buffer | null = socket.read(password.length);
    if (heard?.length !== password.length) return;
    socket.off('readable', onReadable);
    done(timingSafeEqual(heard, Buffer.from(password)));
  });
}
