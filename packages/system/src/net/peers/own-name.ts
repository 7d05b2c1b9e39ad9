/**
 * This server's own host name. Kubernetes DNS may not know it when a pod starts, and Debian's
 * `/etc/hosts` gives it the address 127.0.1.1.
 */

import dns from 'node:dns';
import { type AddressInfo, isIP } from 'node:net';
import { pause } from '@quorate/client/internal';
import { isLocalhost } from '@quorate/connect/internal';
import type { Clock } from '@quorate/ports';
import { type Logger, silent } from '../../logging/logger.js';
import { isLoopback } from '../plain-address.js';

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

/**
 * Warns if a name has bound a port to loopback. That is no error: all peers may share a computer.
 *
 * @param bindAll the setting that binds all addresses.
 */
export function warnIfLoopback(bound: readonly AddressInfo[], host: string, log: Logger, bindAll: string): void {
  const address = bound[0]?.address;
  if (!bound.every((each) => isLoopback(each.address)) || isIP(host) !== 0 || isLocalhost(host)) return;
  const fact = `${host} resolves to the loopback address ${address} here, so no other computer can reach this one's peer port`;
  const message = `${fact}: give ${host} its network address in /etc/hosts, or set ${bindAll}`;
  if (log === silent) process.emitWarning(message);
  else log.warn({ host, address }, message);
}

function isKnown(host: string): Promise<boolean> {
  return new Promise((resolve) => dns.lookup(host, (error) => resolve(error === null)));
}
