/** The listening side of a local socket on Windows (pipe-file.ts). */
import { once } from 'node:events';
import { unlinkSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { onceClosed } from '@quorate/ports/internal';
import { ignoringErrors } from '../../ignoring-errors.js';
import { isSameFile } from '../../system.js';
import { closeServer, track } from '../listen-port.js';
import type { OwnSocket } from './own-socket.js';
import { hearPassword, nameOf, newPipe, readPipeFile, writePipeFile } from './pipe-file.js';

/** The limit on connections that have not sent the password. The oldest makes room. */
export const STRANGERS_MAX = 128;

/** @throws the error of the operating system, with the code EADDRINUSE if the path exists. */
export async function listenOnPipe(path: string, onSocket: (socket: Socket) => void, keepsAlive: boolean): Promise<OwnSocket> {
  const pipe = newPipe();
  const strangers = new Set<Socket>();
  const server = createServer((socket) => {
    const [oldest = socket] = strangers;
    if (strangers.size === STRANGERS_MAX) strangers.delete(oldest.destroy());
    track(strangers, socket.unref()).on('error', () => {});
    hearPassword(socket, pipe.callerPassword, (isRight) => {
      if (!isRight) return void socket.destroy();
      socket.write(pipe.ownerPassword, (error) => {
        strangers.delete(socket);
        if (!error && !socket.destroyed) onSocket(socket.ref());
      });
    });
  });
  // A failed accept must not end the process.
  server.on('error', () => {});
  if (!keepsAlive) server.unref();
  // Workers of node:cluster would share the pipe.
  await once(server.listen({ path: nameOf(pipe), exclusive: true }), 'listening');
  const fileId = await onceClosed(() => writePipeFile(path, pipe)).catch(async (error: NodeJS.ErrnoException) => {
    await closeServer(server, strangers);
    throw error.code === 'EEXIST' ? Object.assign(error, { code: 'EADDRINUSE' }) : error;
  });
  // FAT gives the id of a deleted file to the next one. A file that a scanner holds is not lost.
  const isAt = (where = path): boolean => isSameFile(where, fileId) && (ignoringErrors(() => readPipeFile(where)?.id === pipe.id) ?? true);
  return {
    isAt,
    close({ keepsFile } = {}) {
      // If this fails, the next owner of the directory removes the file.
      if (!keepsFile && isAt()) ignoringErrors(() => unlinkSync(path));
      return closeServer(server, strangers);
    },
  };
}
