/**
 * Keeps the directory of a service out of Git. Tools that read a whole project, such as Tailwind,
 * obey the same file, and would fail at the sockets.
 *
 * Only a folder without foreign files is ignored. So if a project has files in the directory, its
 * parts are ignored instead.
 */
import { type Dirent, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { ignoringErrors } from '../ignoring-errors.js';
import { removeFile, system } from '../system.js';
import { isLockName } from './lock/lock-names.js';

const FILE = '.gitignore';

/** The text by which the file is recognized as ours. */
const TEXT = '# Written by Quorate, and removed if this folder gets other files.\n*\n';

/** Ours too. A directory that has had a backup of lost writes may have it. */
const STORED_TEXT = '# Written by Quorate. This folder has had a backup of lost writes.\n*\n';

/** The folders of a directory (docs/reference/data-formats.md). */
const PARTS = /^(?:local|store|(?:restoring|recovering)-store|(?:damaged-store|outdated-store|lost-writes)-.+)$/;

/** The files that are neither sockets nor those of a store, and those that a system adds. */
const FILES =
  /^(?:instance\.(?:json|terms)|history\.options(?:\.[0-9a-f-]{36})?|backup|former-voters|abandon-voters-spent|founded-by-order|split-found|imported-from-apache|(?:silent|s[0-9a-z]{11})\.json|\.gitignore|\.DS_Store|desktop\.ini|lost\+found)(?:\.new)?$/;

/** The names of the sockets besides the locks. On Windows they are plain files. */
const SOCKETS = /^(?:clients|reports|guest|s[0-9a-z]{11})$/;

/** Never throws: a directory that cannot be written fails with a better error elsewhere. */
export function ignoreInGit(directory: string): void {
  const entries = entriesOf(directory);
  const parts = entries.filter((entry) => entry.isDirectory() && PARTS.test(entry.name));
  const ownParts = parts.filter(({ name }) => hasOnlyOwnFiles(join(directory, name)));
  // A project may still be empty.
  const isProject = ignoringErrors(() => join(process.cwd(), sep).startsWith(join(resolve(directory), sep)));
  if (setIgnored(directory, !isProject && entries.every((entry) => ownParts.includes(entry) || isOwnFile(entry)))) return;
  for (const part of parts) setIgnored(join(directory, part.name), ownParts.includes(part));
}

export function hasOnlyOwnFiles(folder: string): boolean {
  return entriesOf(folder).every(isOwnFile);
}

function isOwnFile(entry: Dirent): boolean {
  if (entry.isDirectory()) return entry.name === 'lost+found';
  if (!system().hasSocketFiles && SOCKETS.test(entry.name)) return true;
  if (isLostWrites(entry.name)) return true;
  return entry.isSocket() || isStoreFile(entry.name) || isLockName(entry.name) || FILES.test(entry.name);
}

function entriesOf(folder: string): Dirent[] {
  return ignoringErrors(() => readdirSync(folder, { withFileTypes: true })) ?? [];
}

/** Returns true if the folder has our file afterwards. A user's file is left as it is. */
function setIgnored(folder: string, isIgnored: boolean): boolean {
  const path = join(folder, FILE);
  try {
    const found = entriesOf(folder).some(({ name }) => name === FILE) ? readFileSync(path, 'utf8') : undefined;
    // A crash or a full disk may have left the file empty.
    if (isIgnored && !found) writeFileSync(path, TEXT);
    const isOurs = found === TEXT || found === STORED_TEXT;
    if (!isIgnored && isOurs) removeFile(path);
    return isIgnored && (!found || isOurs);
  } catch {
    return false;
  }
}

/** Recognises the names of packages/log/src/file-names.ts. A guest does not load that package. */
export function isStoreFile(name: string): boolean {
  return /^(?:manifest-[ab]|(?:segment|snapshot)-\d{10})$/.test(name);
}

/** Recognises a folder of lost writes, or the backup that 0.10.0 saved, whole or being written. */
export function isLostWrites(name: string): boolean {
  return /^lost-writes-0x[0-9a-f]+(?:-[0-9a-f]{8}|(?:-\d+)?\.backup)(?:\.\d+\.partial)?$/.test(name);
}
