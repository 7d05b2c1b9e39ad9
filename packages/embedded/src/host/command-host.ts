/**
 * Runs the server of `file:` for a command while the service is stopped. It gives way as soon as a
 * process of the service stands by, so no service depends on a terminal. Sessions survive that.
 */
import type { Socket } from 'node:net';
import { listenLocal, listenUnix, silent } from '@quorate/system/internal';
import { type HostLock, takeHostLock } from '../directory/host-lock.js';
import { hostFile } from './file-host.js';
import { refusingUnmarked } from './local-greeting.js';

export interface CommandHost {
  /** Resolves when the directory is free again, with the error if the server has failed. */
  readonly ended: Promise<Error | undefined>;
  stop(): void;
}

/**
 * Resolves when the socket for clients is open; with undefined if another process is the host.
 *
 * @throws any error of `hostFile`.
 */
export async function hostForCommand(directory: string, signal: AbortSignal): Promise<CommandHost | undefined> {
  const lock = await takeHostLock(directory);
  if (lock === undefined) return undefined;
  return new Promise((resolve, reject) => {
    const ended: CommandHost['ended'] = serve(directory, lock, signal, (stop) => resolve({ ended, stop })).catch((error: Error) => {
      reject(error);
      return error;
    });
  });
}

async function serve(directory: string, lock: HostLock, signal: AbortSignal, onOpen: (stop: () => void) => void): CommandHost['ended'] {
  await using held = lock;
  const { clients, reports, guest } = held.sockets;
  const server = await hostFile(directory, silent, signal);
  await using _server = { [Symbol.asyncDispose]: () => server.close() };
  await using _listener = await listenUnix(refusingUnmarked(server, directory, silent), clients);
  await using _reporter = await listen(guest, (socket) => socket.end(`${JSON.stringify({ isServing: true })}\n`, () => socket.destroy()));
  let end!: (error?: Error) => void;
  const ended = new Promise<Error | undefined>((resolve) => (end = resolve));
  await using _standbys = await listen(reports, (socket) => {
    socket.destroy();
    end();
  });
  void server.ended.then(end);
  onOpen(() => end());
  return await ended;
}

async function listen(path: string, onSocket: (socket: Socket) => void): Promise<AsyncDisposable> {
  const own = await listenLocal(path, (socket) => onSocket(socket.on('error', () => {})));
  return { [Symbol.asyncDispose]: () => own.close() };
}
