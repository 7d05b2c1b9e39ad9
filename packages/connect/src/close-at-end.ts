import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/**
 * Makes sure that a socket emits 'close' when its peer has gone. On Bun 1.3, a write to such a peer
 * neither fails nor ends, so the socket emits 'end' and then waits for that write for ever.
 * Elsewhere a peer that has only ended its side still gets what was written.
 */
export function closeAtEnd(socket: Duplex): void {
  if (!process.versions.bun?.startsWith('1.3.') || !(socket instanceof Socket)) return;
  socket.once('end', () => {
    if (!socket.allowHalfOpen) socket.destroy();
  });
}
