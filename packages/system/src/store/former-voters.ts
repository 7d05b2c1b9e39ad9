/**
 * The note of the voters that a store's data belongs to, while no configuration records them. It
 * has either the former voters of restored or imported data, or the survivors of an abandon.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Sid } from '@quorate/server';
import { removeFile } from '../system.js';
import { DATA_MODE } from './file-modes.js';
import { sync } from './locked-directory.js';

const NOTE_FILE = 'former-voters';

/** The beginning of a note of survivors. */
const SURVIVORS = 'survivors ';

/** Notes the voters of the data that a directory is about to get. */
export function saveFormerVoters(dataDir: string, voters: readonly Sid[]): Promise<void> {
  return saveNote(dataDir, '', voters);
}

/** Notes the voters that go on after the others were abandoned. */
export function saveSurvivors(dataDir: string, voters: readonly Sid[]): Promise<void> {
  return saveNote(dataDir, SURVIVORS, voters);
}

export function readFormerVoters(dataDir: string): Sid[] {
  const note = readNote(dataDir);
  return note.startsWith(SURVIVORS) ? [] : sidsIn(note);
}

export function readSurvivors(dataDir: string): Sid[] {
  const note = readNote(dataDir);
  return note.startsWith(SURVIVORS) ? sidsIn(note) : [];
}

/** Removes a note of former voters, but not one of survivors. */
export function removeFormerVoters(dataDir: string): void {
  // Reading needs a free descriptor, even if there is no note.
  if (existsSync(join(dataDir, NOTE_FILE)) && readFormerVoters(dataDir).length > 0) removeNote(dataDir);
}

export function removeNote(dataDir: string): void {
  removeFile(join(dataDir, NOTE_FILE));
}

async function saveNote(dataDir: string, prefix: string, voters: readonly Sid[]): Promise<void> {
  if (voters.length < 2) removeNote(dataDir);
  else writeFileSync(join(dataDir, NOTE_FILE), `${prefix}${voters.join(' ')}\n`, { flush: true, mode: DATA_MODE });
  await sync(dataDir);
}

function readNote(dataDir: string): string {
  try {
    return readFileSync(join(dataDir, NOTE_FILE), 'latin1');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw error;
  }
}

function sidsIn(note: string): Sid[] {
  return (note.match(/\d+/g) ?? []).map(Number);
}
