/**
 * A stream to a peer over TCP, TLS or WebSocket. The small messages of one event loop turn go out
 * in one system call.
 *
 * A peer that stops reading costs at most `PEER_OUTBOX_BYTES_MAX`. Zab's heartbeats detect a
 * vanished peer, and TCP keep-alive covers connections that stay idle for longer.
 */

import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { closeAtEnd } from '@quorate/connect/internal';
import { macrotask, nextTick } from '@quorate/ports/internal';
import { LENT_BYTES_MIN } from '@quorate/protocol/internal';
import type { ByteChannel, ByteChannelHandler } from '@quorate/zab';
import { type Logger, silent } from '../../logging/logger.js';
import { KEEP_ALIVE_MS, LINGER_MS, PEER_OUTBOX_BYTES_MAX, PEER_ROOM_BYTES } from '../limits.js';

/** The size from which bytes are worth a system call of their own. */
const GATHERED_BYTES_MAX = 32 * 1024;

/** Disables Nagle's algorithm and enables keep-alive. Returns the socket. */
export function tuned(socket: Socket): Socket {
  return socket.setNoDelay(true).setKeepAlive(true, KEEP_ALIVE_MS);
}

export class PeerSocket implements ByteChannel {
  #socket: Duplex | undefined;
  #handler: ByteChannelHandler | undefined;
  /** The bytes that wait for the end of this turn, or for a socket. */
  #gathered: Uint8Array[] | undefined;
  #gatheredBytes = 0;
  #waitingForRoom: (() => void)[] = [];
  /** True once either end has closed the stream. */
  #closed = false;
  readonly #open: Set<PeerSocket> | undefined;
  readonly #log: Logger;

  /** @param open the set that holds this stream until it is fully closed. */
  constructor(open?: Set<PeerSocket>, log = silent) {
    this.#log = log;
    this.#open = open?.add(this);
  }

  /** Sets the handler for incoming bytes. */
  handle(handler: ByteChannelHandler): void {
    this.#handler = handler;
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Attaches a connected socket and writes the buffered bytes. */
  carry(socket: Duplex): void {
    this.#socket = socket;
    socket.on('data', (chunk) => this.receive(chunk));
    // Errors need no handling, because 'close' follows.
    socket.on('error', () => {});
    socket.once('close', () => this.#finishClose());
    closeAtEnd(socket);
    this.#flush();
    if (this.#closed) this.#linger(socket);
    else this.#notifyRoom();
  }

  /** Passes incoming bytes to the handler. The caller may reuse their array afterwards. */
  receive(bytes: Uint8Array): void {
    if (!this.#closed) this.#handler?.onBytes(bytes);
  }

  send(bytes: Uint8Array): void {
    if (this.#closed || bytes.length === 0) return;
    const wereFew = this.#gatheredBytes < GATHERED_BYTES_MAX;
    this.#gather(bytes);
    // The other pieces of the same packet follow within this tick.
    if (wereFew && this.#gatheredBytes >= GATHERED_BYTES_MAX) nextTick(this.#flush);
    if (this.#waitingBytes > PEER_OUTBOX_BYTES_MAX) this.#cutOff();
  }

  #cutOff(): void {
    if (this.#socket?.destroyed === false)
      this.#log.warn(
        { address: (this.#socket as Partial<Socket>).remoteAddress, unsentBytes: this.#waitingBytes },
        'a peer was cut off because it reads too slowly. It catches up when it reconnects: check its link and its CPU',
      );
    this.destroy();
  }

  awaitRoom(ready: () => void): void {
    if (this.#closed) return;
    this.#waitingForRoom.push(ready);
    nextTick(() => this.#notifyRoom());
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#waitingForRoom = [];
    if (this.#socket !== undefined) this.#linger(this.#socket);
  }

  /** Closes the stream immediately. Notifies the handler unless `close` was called before. */
  destroy(): void {
    if (this.#socket === undefined) nextTick(() => this.#finishClose());
    else this.#socket.destroy();
  }

  /** Closes the stream immediately, without notifying the handler. */
  abandon(): void {
    this.close();
    this.destroy();
  }

  /** Closes a stream for which no socket could be connected. */
  giveUp(): void {
    this.#finishClose();
  }

  get #waitingBytes(): number {
    return this.#gatheredBytes + (this.#socket?.writableLength ?? 0);
  }

  #gather(bytes: Uint8Array): void {
    this.#gatheredBytes += bytes.length;
    if (this.#gathered === undefined) {
      this.#gathered = [bytes];
      // A macrotask runs after all ready sockets are read, so all that they cause shares a write.
      macrotask(this.#flush);
    } else {
      this.#gathered.push(bytes);
    }
  }

  readonly #flush = (): void => {
    const socket = this.#socket;
    const gathered = this.#gathered;
    if (socket === undefined || gathered === undefined) return;
    // A callback costs a tick. A few bytes alone leave room, so nobody comes to wait for them.
    const mayEndWait = this.#waitingBytes >= GATHERED_BYTES_MAX;
    this.#gathered = undefined;
    this.#gatheredBytes = 0;
    if (socket.writable) writeAll(socket, gathered, mayEndWait ? this.#notifyRoom : undefined);
  };

  readonly #notifyRoom = (): void => {
    if (this.#closed || this.#socket === undefined || this.#waitingBytes >= PEER_ROOM_BYTES) return;
    const waiting = this.#waitingForRoom;
    this.#waitingForRoom = [];
    for (const ready of waiting) if (!this.#closed) ready();
  };

  /**
   * Lets pending output drain while discarding the input. Closing a socket with unread input resets
   * the connection, which can lose what we have sent.
   */
  #linger(socket: Duplex): void {
    this.#flush();
    socket.end();
    socket.resume();
    const timer = setTimeout(() => socket.destroy(), LINGER_MS);
    timer.unref();
    socket.once('close', () => clearTimeout(timer));
  }

  #finishClose(): void {
    const handler = this.#handler;
    const wasClosed = this.#closed;
    this.#closed = true;
    this.#handler = undefined;
    this.#waitingForRoom = [];
    this.#open?.delete(this);
    if (!wasClosed) handler?.onClose();
  }
}

/** Writes at least one piece, and calls back after the last. */
function writeAll(socket: Duplex, pieces: readonly Uint8Array[], onWritten: (() => void) | undefined): void {
  // A corked socket needs one system call for all writes. Other streams send each by itself.
  const writes = pieces.length === 1 ? pieces : joinSmall(pieces, socket instanceof Socket ? LENT_BYTES_MIN : GATHERED_BYTES_MAX);
  if (writes.length === 1) return void socket.write(writes[0], onWritten);
  socket.cork();
  for (let index = 0; index < writes.length; index++) socket.write(writes[index], index === writes.length - 1 ? onWritten : undefined);
  socket.uncork();
}

/** Joins neighbours of less than `largeBytes` each, until they have `GATHERED_BYTES_MAX`. */
function joinSmall(pieces: readonly Uint8Array[], largeBytes: number): Uint8Array[] {
  const joined: Uint8Array[] = [];
  let first = 0;
  let bytes = 0;
  for (let end = 1; end <= pieces.length; end++) {
    const piece = pieces[end - 1] as Uint8Array;
    const next = pieces.at(end);
    bytes += piece.length;
    if (next !== undefined && Math.max(piece.length, next.length) < largeBytes && bytes < GATHERED_BYTES_MAX) continue;
    joined.push(end - first === 1 ? piece : Buffer.concat(pieces.slice(first, end), bytes));
    first = end;
    bytes = 0;
  }
  return joined;
}
