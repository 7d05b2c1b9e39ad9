/** Parses the numbers and ports in command-line arguments. */
import type { HttpPort } from '@quorate/node';
import { UsageError } from './io.js';

/** @throws UsageError for anything but digits, with a minus sign only if `isSigned`. */
export function numberOf(name: string, text: string, { isSigned = false } = {}): number {
  if (!(isSigned ? /^-?\d+$/ : /^\d+$/).test(text)) throw new UsageError(`${name} takes a whole number, not ${JSON.stringify(text)}`);
  return Number(text);
}

/**
 * Reads a port, or an address and a port.
 *
 * @throws UsageError for anything else.
 */
export function addressOf(name: string, text: string): HttpPort {
  const at = text.lastIndexOf(':');
  if (at === -1) return { port: numberOf(name, text) };
  const host = text.slice(0, at).replace(/^\[(.*)\]$/, '$1');
  if (host === '') throw new UsageError(`${name} takes a port, or HOST:PORT, not ${JSON.stringify(text)}`);
  return { host, port: numberOf(name, text.slice(at + 1)) };
}
