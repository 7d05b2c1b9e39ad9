/** Detects the first moment at which an ensemble accepts a write, by polling every server. */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdSession } from './etcd.js';
import type { Protocol } from './order.js';
import { setData } from './requests.js';
import { call, dial, exchange, HANDSHAKE } from './session.js';

const PAUSE_MS = 10;
/** The time after which another attempt starts beside one that has no answer yet. */
const SILENCE_MS = 100;
/** Leaves room for a start with ten million znodes. */
const GIVE_UP_MS = 300_000;

/**
 * Calls `begin`, and returns the time until a new session's first write has succeeded.
 *
 * @throws Error if that takes over five minutes.
 */
export async function msUntilWrite(protocol: Protocol, ports: readonly number[], begin: () => void): Promise<number> {
  const sockets: Socket[] = [];
  let tookMs: number | undefined;
  const start = performance.now();
  begin();
  const poll = async (port: number): Promise<number> => {
    while (tookMs === undefined) {
      if (performance.now() - start > GIVE_UP_MS) throw new Error(`nothing was written within ${GIVE_UP_MS} ms`);
      const socket = dial(port).on('error', () => {});
      sockets.push(socket);
      const attempt = write(protocol, socket).then(() => {
        tookMs ??= performance.now() - start;
      });
      await Promise.race([attempt.catch(() => sleep(PAUSE_MS)), sleep(SILENCE_MS)]);
    }
    return tookMs;
  };
  try {
    return await Promise.race(ports.map(poll));
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

async function write(protocol: Protocol, socket: Socket): Promise<void> {
  if (protocol === 'etcd') return new EtcdSession(socket, 'write').run(1, undefined, 1);
  await exchange(socket, HANDSHAKE);
  await call(socket, setData('/'));
}
