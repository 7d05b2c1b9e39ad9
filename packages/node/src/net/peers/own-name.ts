/** Waits for this server's own host name, which Kubernetes DNS may not know when a pod starts. */

import dns from 'node:dns';
import { isIP } from 'node:net';
import { pause } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';

/** How long a server waits for its own name, in milliseconds. */
const WAIT_MS_MAX = 60_000;
const PAUSE_MS = 500;

/**
 * Waits until the name resolves. Gives up after a minute; binding the port then reports the error.
 */
export async function ownNameKnown(host: string, clock: Clock): Promise<void> {
  if (host === '*' || isIP(host) !== 0) return;
  const giveUpAtMs = clock.now() + WAIT_MS_MAX;
  for (let tries = 0; clock.now() < giveUpAtMs; tries++) {
    if (await isKnown(host)) return;
    if (tries === 0) process.emitWarning(`waiting for ${host}, the name of this server, to resolve`);
    await pause(clock, PAUSE_MS);
  }
}

function isKnown(host: string): Promise<boolean> {
  return new Promise((resolve) => dns.lookup(host, (error) => resolve(error === null)));
}
