/**
 * A server refuses a watch with QUOTA_EXCEEDED if its heap has no room for it. Unlike a quota's
 * refusal, that passes when other clients leave, so replicas and callers wait.
 */
import { type Client, pause } from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';
import { isZooKeeperError } from '@quorate/protocol';

const PAUSE_MS = 1_000;

/** The connections about which a warning was logged. */
const warned = new WeakSet<AbortSignal>();

export class RefusedWatchError extends Error {
  constructor(cause: unknown) {
    super('the server has no room for more watches: raise its --max-old-space-size, or let its clients watch less', { cause });
  }

  /** Warns once for each connection, and waits until the next attempt is due. */
  wait(client: Client, signal: AbortSignal): Promise<void> {
    if (!warned.has(client.connectionSignal))
      logTo(client.logger, 'warn', { err: this.cause }, `machines and queues wait, because ${this.message}`);
    warned.add(client.connectionSignal);
    return pause(client.clock, PAUSE_MS, { signal });
  }
}

/** Throws the error of a read that was to set a watch. */
export function throwWatchError(error: unknown): never {
  throw isZooKeeperError(error, 'QUOTA_EXCEEDED') ? new RefusedWatchError(error) : error;
}
