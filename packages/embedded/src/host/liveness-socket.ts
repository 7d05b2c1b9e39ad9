/**
 * The socket by which the host of `file:` knows that the holder of a session lives. The system
 * closes it when the process or its thread ends. Unlike a pid, it means the same in each container.
 *
 * A note beside it says which file it is, because a copy of a socket looks like a dead one. So does
 * a socket on the other side of a mount.
 */
import { readdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { ProbeEnd } from '@quorate/server/internal';
import type { OwnView } from '@quorate/system/internal';
import {
  type CloseOptions,
  connectLocal,
  fileIdOf,
  ignoringErrors,
  isSameFile,
  listenLocal,
  processExists,
  system,
  viewOf,
} from '@quorate/system/internal';
import { SocketDirectory } from '../directory/socket-directory.js';
import { isCount, isString, optional, parsed } from '../join/core/shape.js';

const FORMAT = 1;

/** The ending of a note's name. At `.json` alone, nodemon would restart a service. */
const ENDING = '.json.new';

/** The name of a socket or of its note. The first group is the name of the socket. */
const NAME = /^(s[0-9a-z]{11})(?:\.json(?:\.new)?)?$/;

interface SocketNote {
  readonly format: typeof FORMAT;
  readonly pid: number;
  /** The device and the inode of the socket. */
  readonly file: string;
  /** The mount, unless it is direct. Two computers may give one mount the same device number. */
  readonly mount?: string | undefined;
  /** The kernel and the container in which `pid` has its meaning. Written since 0.10.0. */
  readonly pids?: string | undefined;
}

const NOTE = {
  format: (value: unknown) => value === FORMAT,
  pid: isCount,
  file: isString,
  mount: optional(isString),
  pids: optional(isString),
};

/**
 * Shows that this thread lives, until the socket is closed. It does not keep the process alive, and
 * needs no turn of the event loop. With `keepsFile`, the close looks like a death to the host.
 *
 * @throws any error of the file system.
 */
export async function openLivenessSocket(directory: string, session: bigint): Promise<{ close(options?: CloseOptions): void }> {
  const sockets = new SocketDirectory(directory);
  const path = sockets.pathOf(nameOf(session));
  const probes = new Set<Socket>();
  const onProbe = (socket: Socket): void => {
    probes.add(socket.on('error', () => {}).on('close', () => probes.delete(socket)));
    socket.resume().unref();
  };
  const own = await listenLocal(path, onProbe, { keepsAlive: false }).catch((error) => {
    sockets.close();
    throw error;
  });
  const close = (options?: CloseOptions): void => {
    if (!options?.keepsFile) removeQuietly(path + ENDING);
    void own.close(options);
    for (const socket of probes) socket.destroy();
    sockets.close();
  };
  try {
    const view = viewOf(sockets.path);
    const note: SocketNote = { format: FORMAT, pid: process.pid, file: fileIdOf(path), mount: mountOf(view), pids: view.pids };
    writeFileSync(path + ENDING, JSON.stringify(note));
  } catch (error) {
    close();
    throw error;
  }
  return { close };
}

/** One connection to the socket of a session. It lasts as long as the holder lets it. */
export class LivenessProbe {
  /** The holder's pid in its own container; undefined if it has no socket. */
  readonly pid: number | undefined;
  readonly ended: Promise<ProbeEnd>;
  /** Resolves when the connection stands, or after `ended`. */
  readonly answered: Promise<unknown>;
  readonly #socket: Duplex | undefined;

  constructor(sockets: SocketDirectory, session: bigint, own: OwnView) {
    const path = sockets.pathOf(nameOf(session));
    const note = readNote(path + ENDING);
    if (note === undefined) {
      this.answered = this.ended = Promise.resolve({ wasRefused: false, isOriginal: false, mayBeBusy: false });
      return;
    }
    const socket = connectLocal(path).resume();
    let code: string | undefined;
    socket.on('error', (error: NodeJS.ErrnoException) => {
      code = error.code;
    });
    this.pid = note.pid;
    this.#socket = socket;
    this.ended = new Promise((resolve) => socket.on('close', resolve)).then(() => {
      const isPidGone = note.pids === own.pids && !processExists(note.pid);
      return {
        // Bun 1.3 reports each failure as ENOENT, so that code alone proves nothing.
        wasRefused: code === 'ECONNREFUSED' || (code === 'ENOENT' && isPidGone),
        isOriginal: isSameFile(path, note.file) && (note.mount === undefined || note.mount === mountOf(own)),
        mayBeBusy: system().refusesWhenBusy && processExists(note.pid),
        isPidGone,
      };
    });
    this.answered = Promise.race([this.ended, new Promise((resolve) => socket.on('connect', resolve))]);
  }

  cancel(): void {
    this.#socket?.destroy();
  }
}

/** Removes the sockets of all sessions but these. A holder that is killed leaves its own behind. */
export function removeLivenessSockets(sockets: SocketDirectory, open: Iterable<bigint>): void {
  const kept = new Set(Array.from(open, nameOf));
  for (const name of ignoringErrors(() => readdirSync(sockets.pathOf('.'))) ?? []) {
    const socket = NAME.exec(name)?.[1];
    if (socket !== undefined && !kept.has(socket)) removeQuietly(sockets.pathOf(name));
  }
}

function readNote(path: string): SocketNote | undefined {
  return ignoringErrors(() => parsed<SocketNote>(readFileSync(path, 'utf8'), NOTE));
}

/** A socket's name may have 12 bytes. The first byte of an id is the same for all sessions. */
function nameOf(session: bigint): string {
  return `s${BigInt.asUintN(56, session).toString(36).padStart(11, '0')}`;
}

/** Names the kernel and its mount; undefined for a local disk, which has only one side. */
function mountOf({ isDirect, mount }: OwnView): string | undefined {
  return isDirect ? undefined : mount;
}

function removeQuietly(path: string): void {
  ignoringErrors(() => unlinkSync(path));
}
