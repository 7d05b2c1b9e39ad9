/** The text `file:DIRECTORY`, as `openCoordinator` and the commands take it. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ignoringErrors, system } from '@quorate/system/internal';

/**
 * Returns the absolute path. Only `file:///…` is a URL, in which `%20` means a blank.
 *
 * @throws TypeError that says what would be right.
 */
export function directoryOf(text: string): string {
  const path = text.slice('file:'.length).trim();
  if (/^file:\/\/(?:localhost)?\/./i.test(text)) return resolve(pathOfUrl(text));
  // On Windows, a program that puts `file://` before a path writes `file://C:\data`.
  if (!system().hasPosixShell && /^\/\/?[a-z]:[/\\]/i.test(path)) return resolve(path.replace(/^\/+/, ''));
  // `file://./data` is no valid URL, but it is common and has only one meaning.
  if (/^\/\/\.\.?\//.test(path)) return resolve(path.slice('//'.length));
  if (path === '' || path.startsWith('//') || path.includes('\0'))
    throw new TypeError(`'${text}' names no directory: write 'file:./coordination' or 'file:/var/lib/coordination'`);
  if (/^~(?:[/\\]|$)/.test(path)) throw new TypeError(`'${text}': only a shell knows ~, so write the whole path of the directory`);
  const absolute = ignoringErrors(() => resolve(path));
  if (absolute === undefined)
    throw new TypeError(`'${text}' starts at a working directory that is gone: write the whole path of the directory`);
  return absolute;
}

function pathOfUrl(text: string): string {
  const path = /[?#]/.test(text) ? undefined : ignoringErrors(() => fileURLToPath(text));
  if (path !== undefined) return path;
  throw new TypeError(`'${text}' is not the URL of a directory: write the plain path, as in 'file:/var/lib/coordination'`);
}
