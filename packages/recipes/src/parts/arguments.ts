/** Checks of the arguments that only recipes take. */

import { type Data, ownBytes } from '@quorate/client/internal';
import { encodeUtf8, refuse } from '@quorate/protocol/internal';

/** @throws TypeError for anything but the name of one component of a path. */
export function checkComponent(name: string, value: string): void {
  if (typeof value === 'string' && value.length > 0 && !value.includes('/')) return;
  refuse(name, 'a string without "/" and not empty', value);
}

/**
 * Returns a private copy of the data: the caller may go on using its buffer while the recipe still
 * has to send it.
 *
 * @throws TypeError for anything but a string or bytes.
 */
export function ownData(name: string, data: Data): Data {
  return typeof data === 'string' ? data : ownBytes(name, data);
}

export function bytesOf(data: Data): Uint8Array {
  return typeof data === 'string' ? encodeUtf8(data) : data;
}
