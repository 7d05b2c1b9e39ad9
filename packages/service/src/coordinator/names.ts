/** The znode for a name, which may be any string. */
import { createHash } from 'node:crypto';
import { joinPath } from '@quorate/protocol';
import { isWellFormed } from '@quorate/protocol/internal';

/** The length of the longest name of a znode that spells its name out. */
const SPELT_LENGTH_MAX = 512;

/** The number of characters of a name that a message shows. */
const SHOWN_LENGTH_MAX = 200;

/** Returns a name percent-encoded. If that is impossible or too long, returns `#` and its hash. */
export function znodeName(name: string): string {
  if (name.length <= SPELT_LENGTH_MAX && isWellFormed(name) && !/^\.{0,2}$/.test(name)) {
    const spelt = encodeURIComponent(name);
    if (spelt.length <= SPELT_LENGTH_MAX) return spelt;
  }
  return `#${createHash('sha256').update(name, 'utf16le').digest('hex')}`;
}

/** Returns the path for a name in a folder of the coordinator, such as `jobs`. */
export function namedPath(root: string, folder: string, name: string): string {
  return joinPath(joinPath(root, folder), znodeName(name));
}

/** Returns a name as a message shows it: in quotes, on one line, and not too long. */
export function quoted(name: string): string {
  return JSON.stringify(name.length > SHOWN_LENGTH_MAX ? `${name.slice(0, SHOWN_LENGTH_MAX)}…` : name);
}
