/** The address of an instance: `host:port`, with an IPv6 address in brackets. */
import { parseConnectString, type ServerAddress } from '@quorate/client/internal';

export function isAddress(value: unknown): value is string {
  try {
    return typeof value === 'string' && /^[^,/\s]+:\d+$/.test(value) && parseAddress(value) !== undefined;
  } catch {
    return false;
  }
}

/** @throws TypeError if the address is invalid. */
export function parseAddress(address: string): ServerAddress {
  return parseConnectString(address).servers[0] as ServerAddress;
}
