/**
 * The small files beside a store, by which one start of a server informs the next. A release
 * ignores those that it does not know (docs/reference/data-formats.md).
 *
 * - `former-voters`: the voters of restored or imported data, or `survivors` and those that have
 *   abandoned the others.
 * - `abandon-voters-spent`: the voters of the last start, if it had `--abandon-voters`.
 * - `founded-by-order`: `true` after `initialize` or `--abandon-voters`, and otherwise `false`.
 *   Without the file, a store counts as `true` from epoch 256, because abandoning voters skips that
 *   many.
 * - `split-found`: empty. A split has stopped the server.
 * - `imported-from-apache`: the JSON of an `ImportRecord`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFile } from '../system.js';
import { DATA_MODE } from './file-modes.js';
import { sync } from './locked-directory.js';

export type NoteName = 'former-voters' | 'abandon-voters-spent' | 'founded-by-order' | 'split-found' | 'imported-from-apache';

/** Returns the text of a note; undefined if there is none. */
export function readNote(dataDir: string, name: NoteName): string | undefined {
  try {
    return readFileSync(join(dataDir, name), 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Writes a note before it returns, and resolves when the note is durable. */
export async function saveNote(dataDir: string, name: NoteName, text = ''): Promise<void> {
  if (readNote(dataDir, name) === text) return;
  writeFileSync(join(dataDir, name), text, { flush: true, mode: DATA_MODE });
  await sync(dataDir);
}

export function removeNote(dataDir: string, name: NoteName): void {
  removeFile(join(dataDir, name));
}
