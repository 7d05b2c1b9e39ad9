/**
 * Reaches a Unix socket whose path is too long for `sun_path`, which libuv would cut off. For the
 * moment of the call, a symbolic link in a private temporary folder leads to its directory.
 * That folder lies in `TMPDIR`, or in `/tmp` if `TMPDIR` is too long itself.
 */
import { once } from 'node:events';
import { mkdtempSync, rmdirSync, symlinkSync, unlinkSync } from 'node:fs';
import { type Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { ignoringErrors } from '../../ignoring-errors.js';

/** The limit of macOS. That of Linux is 4 bytes higher. */
const PATH_BYTES_MAX = 103;

const FOLDER_PREFIX = 'quorate-';
const LINK = 'd';

interface ShortPath {
  readonly path: string;
  remove(): void;
}

export async function bindUnix(server: Server, path: string): Promise<void> {
  const short = shorten(path);
  try {
    // Workers of node:cluster would share the socket.
    await once(server.listen({ path: short.path, exclusive: true }), 'listening');
  } finally {
    short.remove();
  }
}

export function connectUnix(path: string): Socket {
  const socket = new Socket();
  try {
    const short = shorten(path);
    // Deno hands the path to the system only later.
    return socket.once('connect', short.remove).once('error', short.remove).once('close', short.remove).connect(short.path);
  } catch (error) {
    return socket.destroy(error as Error);
  }
}

/** @throws Error ENAMETOOLONG. The cause's ENOENT would look like a missing socket. */
function shorten(path: string): ShortPath {
  if (fits(path)) return { path, remove() {} };
  // `mkdtempSync` adds six characters to the prefix.
  const parent = fits(join(tmpdir(), `${FOLDER_PREFIX}XXXXXX`, LINK, basename(path))) ? tmpdir() : '/tmp';
  let folder: string | undefined;
  const remove = (): void => {
    const made = folder;
    if (made === undefined) return;
    folder = undefined;
    ignoringErrors(() => unlinkSync(join(made, LINK)));
    ignoringErrors(() => rmdirSync(made));
  };
  try {
    folder = mkdtempSync(join(parent, FOLDER_PREFIX));
    symlinkSync(resolve(dirname(path)), join(folder, LINK));
    return { path: join(folder, LINK, basename(path)), remove };
  } catch (cause) {
    remove();
    const { code, message: reason } = cause as NodeJS.ErrnoException;
    // Node's permission model allows a symbolic link only with the rights for all files.
    const advice = code === 'ERR_ACCESS_DENIED' ? 'choose a shorter path' : 'set TMPDIR to a short folder that this user can write to';
    const message = `${path} is too long for a socket, and no link to it can be made (${reason}): ${advice}`;
    throw Object.assign(new Error(message, { cause }), { code: 'ENAMETOOLONG' });
  }
}

function fits(path: string): boolean {
  return Buffer.byteLength(path) <= PATH_BYTES_MAX;
}
