/**
 * Stops an only voter that another ensemble lists as its member. It has probably lost its store,
 * and founded an ensemble by an order that every start repeats. The file `initialize` and
 * `abandonVoters` act once, so after those its operator wants this ensemble, and not the other.
 */
import { join } from 'node:path';
import { RESTORE_EPOCHS_MIN, type Sid, type StoredImage } from '@quorate/server/internal';
import { type NoteName, readNote, removeNote, saveNote } from '../../store/notes.js';
import { isStandalone, type ServerConfig } from '../config/server-config.js';
import { hasInitializeFile, INITIALIZE_FILE } from './founding.js';

const ORDERED: NoteName = 'founded-by-order';
const SPLIT: NoteName = 'split-found';

/**
 * Checks a store at its start.
 *
 * @returns true if the server goes on although another ensemble lists it.
 * @throws Error if a split has stopped it. It would take writes again until the next call.
 */
export async function checkSplit({ mark, damage, acceptedEpoch }: StoredImage, config: ServerConfig): Promise<boolean> {
  const { dataDir, abandonVoters = false } = config;
  const isOrdered = hasInitializeFile(config) || (abandonVoters && mark !== undefined);
  // No call reaches a server with its own transport, whose host guards against forks.
  if (dataDir === undefined || config.transport !== undefined) return isOrdered;
  const isNew = damage === undefined && (mark === undefined || mark.isPending === true);
  if (isOrdered || (isNew && !isStandalone(config))) await saveNote(dataDir, ORDERED, `${isOrdered}\n`);
  // The note may have outlived its store.
  if (isOrdered || isNew) removeNote(dataDir, SPLIT);
  if (readNote(dataDir, SPLIT) !== undefined) throw splitError(config, 'another ensemble has called, which lists this server');
  const note = readNote(dataDir, ORDERED);
  // A store without the note may have abandoned voters, if it has skipped epochs.
  return note === undefined ? acceptedEpoch >= RESTORE_EPOCHS_MIN : note.trim() === 'true';
}

/** Keeps the server from starting again on this store. */
export async function noteSplit({ dataDir }: ServerConfig): Promise<void> {
  if (dataDir !== undefined) await saveNote(dataDir, SPLIT);
}

export function calledError(config: ServerConfig, caller: Sid): Error {
  return splitError(config, `server ${caller} belongs to another ensemble that lists this server`);
}

function splitError({ dataDir }: ServerConfig, cause: string): Error {
  const order = dataDir === undefined ? 'stop their servers' : `stop their servers, and create the file ${join(dataDir, INITIALIZE_FILE)}`;
  return new Error(
    `${cause}. This server is the only voter of its own, and takes no more writes, because the others would never get them. ` +
      `If it has lost its data, keep ${dataDir ?? 'its store'}, which has the writes that it took alone, and start it on its former data, ` +
      `or on a new directory with only myid, to join the others. Only if the other ensemble is obsolete, ${order}`,
  );
}
