/** Tells TLS from plain connections on one port (ZooKeeper: `UnifiedServerSocket`). */

import type { Socket } from 'node:net';
import { nextTick } from '@quorate/ports/internal';

/**
 * The first byte of a TLS connection. ZooKeeper's clients and learners start with 0, its elections
 * with 0 or 0xff, and a four-letter word with a letter.
 */
export const TLS_HANDSHAKE = 0x16;

export interface FirstByteOptions {
  /** The time after which a silent socket is closed. */
  readonly timeoutMs: number;
  readonly onTimeout?: () => void;
}

/** Peeks at the first byte of a socket without consuming it. */
export function onFirstByte(socket: Socket, { timeoutMs, onTimeout }: FirstByteOptions, decide: (byte: number) => void): void {
  const timer = setTimeout(() => {
    onTimeout?.();
    socket.destroy();
  }, timeoutMs);
  // Errors need no handling, because 'close' follows.
  socket.on('error', () => {});
  socket.once('close', () => clearTimeout(timer));
  const onReadable = (): void => {
    const chunk: Buffer | null = socket.read();
    if (chunk === null) return;
    clearTimeout(timer);
    socket.off('readable', onReadable);
    socket.unshift(chunk);
    // The stream notices only in the next tick that nobody waits for 'readable' any more.
    nextTick(() => socket.destroyed || decide(chunk[0] as number));
  };
  socket.on('readable', onReadable);
}
