/** Connects to a lock, to learn whether something listens on it. */
import { accessSync, closeSync, constants, openSync } from 'node:fs';
import { connectLocal } from '../../net/local/local-socket.js';
import { system } from '../../system.js';
import type { Connection } from './verdict.js';

/** Connects once. An error that does not say that nothing listens counts as an acceptance. */
export async function probe(path: string): Promise<Connection> {
  let code = await errorOf(path);
  if (code !== undefined && (await hidesCauses())) code = code === 'ENOENT' ? hiddenCause(path) : undefined;
  if (code === 'ENOENT') return 'missing';
  return ['ECONNREFUSED', 'ENOTSOCK', 'ENOTSUP'].includes(code ?? '') ? 'refused' : 'accepted';
}

/**
 * Returns true if the runtime reports ENOENT for each connection that fails, even to the root
 * directory, as Bun 1.3 does. Its ECONNREFUSED then means that a listener has accepted the
 * connection and closed it at once, as a living holder does.
 */
async function hidesCauses(): Promise<boolean> {
  return process.versions.bun !== undefined && system().hasSocketFiles && (await errorOf('/')) === 'ENOENT';
}

/**
 * Returns the likely code of a failed connection, which needs the right to write (unix(7)). `open`
 * checks that as `connect` does, while `access` ignores the effective user and capabilities. But
 * macOS refuses to open a socket before it looks at any right.
 */
function hiddenCause(path: string): string | undefined {
  try {
    if (system().isLinux) closeSync(openSync(path, constants.O_WRONLY | constants.O_NONBLOCK));
    else accessSync(path, constants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // These say only that the path is a socket or a folder.
    if (code !== 'ENXIO' && code !== 'EISDIR') return code;
  }
  return 'ECONNREFUSED';
}

/** Returns the code with which a connection fails; undefined if it succeeds. */
function errorOf(path: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connectLocal(path);
    socket.once('connect', () => {
      socket.destroy();
      resolve(undefined);
    });
    socket.once('error', ({ code = '' }: NodeJS.ErrnoException) => resolve(code));
  });
}
