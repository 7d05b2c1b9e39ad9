/**
 * The calling side of a local socket on Windows (pipe-file.ts). It has the events and the errors of
 * a Unix socket, and passes no byte on before the owner has sent its password.
 */
import { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { realClock, type Timer } from '@quorate/ports';
import { onceClosed } from '@quorate/ports/internal';
import { processExists } from '../../system.js';
import { hearPassword, nameOf, type Pipe, readPipeFile } from './pipe-file.js';

/** The time between two looks for the owner's process, while the pipe is silent. */
const LOOK_MS = 100;

/** The looks for which the pipe of an ended process may be its own: Windows closes handles last. */
const ENDING_LOOKS_MAX = 20;

/** The code of the error if this process may not write to the pipe of a living owner. */
export const FOREIGN_PIPE = 'FOREIGN_PIPE';

export class PipeConnection extends Duplex {
  readonly #path: string;
  readonly #socket = new Socket();
  #isAnnounced = false;
  #isProven = false;
  /** The write that waits for the owner's password. */
  #heldBack: (() => void) | undefined;
  #timer: Timer | undefined;

  constructor(path: string) {
    super({ allowHalfOpen: false });
    this.#path = path;
    onceClosed(() => (this.destroyed ? undefined : readPipeFile(path)))
      .then((pipe) => (pipe === undefined || this.destroyed ? this.#refuse() : this.#dial(pipe)))
      .catch((error: Error) => this.destroy(error));
  }

  override _read(): void {
    if (this.#isProven) this.#socket.resume();
  }

  override _write(bytes: Buffer, _encoding: string, done: (error?: Error | null) => void): void {
    if (this.#isProven) this.#socket.write(bytes, done);
    else this.#heldBack = () => this.#socket.write(bytes, done);
  }

  override _final(done: () => void): void {
    this.#socket.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#timer?.cancel();
    this.#socket.destroy();
    done(error);
  }

  #dial(pipe: Pipe): void {
    const socket = this.#socket;
    socket.on('error', (error) => (this.#isProven ? this.destroy(error) : this.#onFailure(pipe, error)));
    socket.on('end', () => (this.#isProven ? this.push(null) : this.#onFailure(pipe, this.#error('ECONNRESET'))));
    socket.connect(nameOf(pipe), () => {
      // Whoever can read the file knows the passwords, so they count only while the owner lives.
      if (!processExists(pipe.pid)) return void socket.resume();
      // Without the right to write, `open_named_pipe` of libuv opens a pipe only for reading.
      if (!socket.writable) return this.#onFailure(pipe, this.#error('EPERM'));
      socket.write(pipe.callerPassword);
      hearPassword(socket, pipe.ownerPassword, (isRight) => (isRight ? this.#onProof() : this.#refuse()));
    });
    this.#lookLater(pipe, ENDING_LOOKS_MAX);
  }

  /** Tells an owner whose event loop is blocked from a program that has taken a dead one's name. */
  #lookLater(pipe: Pipe, looksLeft: number): void {
    this.#timer = realClock.setTimer(LOOK_MS, () => {
      const isAlive = processExists(pipe.pid);
      if (!isAlive && looksLeft === 0) return this.#refuse();
      this.#lookLater(pipe, isAlive ? looksLeft : looksLeft - 1);
      if (isAlive) this.#announce();
    });
  }

  #onProof(): void {
    this.#isProven = true;
    this.#timer?.cancel();
    this.#socket.on('data', (bytes) => this.push(bytes) || this.#socket.pause());
    this.#heldBack?.();
    this.#heldBack = undefined;
    this.#announce();
  }

  #announce(): void {
    if (this.#isAnnounced) return;
    this.#isAnnounced = true;
    this.emit('connect');
  }

  #onFailure({ pid }: Pipe, error: NodeJS.ErrnoException): void {
    if (error.code === 'ENOENT' || !processExists(pid)) return this.#refuse();
    if (error.code !== 'EPERM') return void this.destroy(error);
    const message = `${this.#path} belongs to process ${pid}, which runs as another user or as an administrator: run all processes in the same way`;
    this.destroy(Object.assign(new TypeError(message), { code: FOREIGN_PIPE }));
  }

  #refuse(): void {
    this.destroy(this.#error('ECONNREFUSED'));
  }

  #error(code: string): Error {
    return Object.assign(new Error(`connect ${code} ${this.#path}`), { code });
  }
}
