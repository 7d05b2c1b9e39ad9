/**
 * The note of the voters that a store's data belongs to, while no configuration records them. It
 * has either the former voters of restored or imported data, or the survivors of an abandon.
 *
 * A note of former voters stays until the server first serves. A note of survivors stays until a
 * configuration is recorded, or, without `reconfigEnabled`, until the first start after the
 * founding.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Sid } from '@quorate/server';
import { sync } from './locked-directory.js';
import { readNote, removeNote, saveNote } from './notes.js';

const NOTE = 'former-voters';

/** The beginning of a note of survivors. */
const SURVIVORS = 'survivors ';

/** Notes the voters of the data that a directory is about to get. */
export function saveFormerVoters(dataDir: string, voters: readonly Sid[]): Promise<void> {
  return saveVoters(dataDir, '', voters);
}

/** Notes the voters that go on after the others were abandoned. */
export function saveSurvivors(dataDir: string, voters: readonly Sid[]): Promise<void> {
  return saveVoters(dataDir, SURVIVORS, voters);
}

export function readFormerVoters(dataDir: string): Sid[] {
  const note = readNote(dataDir, NOTE) ?? '';
  return note.startsWith(SURVIVORS) ? [] : sidsIn(note);
}

export function readSurvivors(dataDir: string): Sid[] {
  const note = readNote(dataDir, NOTE) ?? '';
  return note.startsWith(SURVIVORS) ? sidsIn(note) : [];
}

/** Removes a note of former voters, but not one of survivors. */
export function removeFormerVoters(dataDir: string): void {
  // Reading needs a free descriptor, even if there is no note.
  if (existsSync(join(dataDir, NOTE)) && readFormerVoters(dataDir).length > 0) removeVotersNote(dataDir);
}

export function removeVotersNote(dataDir: string): void {
  removeNote(dataDir, NOTE);
}

async function saveVoters(dataDir: string, prefix: string, voters: readonly Sid[]): Promise<void> {
  if (voters.length > 1) return await saveNote(dataDir, NOTE, `${prefix}${voters.join(' ')}\n`);
  removeVotersNote(dataDir);
  await sync(dataDir);
}

function sidsIn(note: string): Sid[] {
  return (note.match(/\d+/g) ?? []).map(Number);
}
