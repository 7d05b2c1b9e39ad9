/** The address of an instance: `host:port`, with an IPv6 address in brackets. */
import { parseConnectString, type ServerAddress } from '@quorate/client/internal';
import { ignoringErrors } from '../../ignoring-errors.js';

export function isAddress(value: unknown): value is string {
  return typeof value === 'string' && /^[^,/\s]+:\d+$/.test(value) && ignoringErrors(() => parseAddress(value)) !== undefined;
}

/** @throws TypeError if the address is invalid. */
export function parseAddress(address: string): ServerAddress {
  return parseConnectString(address).servers[0] as ServerAddress;
}
