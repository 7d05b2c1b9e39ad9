/**
 * Folders that are made once, and that all processes share. Each is named by a digest of all that
 * it is made of, so none can be stale.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './workspace.mjs';

const CACHE = join(ROOT, 'node_modules/.cache/builds');

/** The time after its last use at which a folder is removed. */
const KEPT_MS = 24 * 3_600_000;

/**
 * Returns the path of the folder that is made of these files and texts.
 * @param {readonly string[]} files
 * @param {readonly string[]} [texts]
 */
export function folderOf(files, texts = []) {
  const hash = createHash('sha1').update(JSON.stringify(texts));
  for (const file of files) hash.update(`\0${file}\0`).update(readFileSync(file));
  return join(CACHE, hash.digest('hex'));
}

/** Returns true if a folder has been made, and notes its use. @param {string} folder */
export function isMade(folder) {
  if (!existsSync(folder)) return false;
  utimesSync(folder, new Date(), new Date());
  return true;
}

/**
 * Makes a folder unless it is there. It appears whole or not at all, also if several processes
 * make it at once.
 * @param {string} folder
 * @param {(draft: string) => Promise<boolean>} fill returns false to discard the draft.
 */
export async function makeOnce(folder, fill) {
  if (isMade(folder)) return;
  mkdirSync(CACHE, { recursive: true });
  removeUnused();
  const draft = mkdtempSync(join(CACHE, 'draft-'));
  try {
    if (await fill(draft)) renameSync(draft, folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

function removeUnused() {
  for (const name of readdirSync(CACHE)) {
    const usedAtMs = statSync(join(CACHE, name), { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - usedAtMs > KEPT_MS) rmSync(join(CACHE, name), { recursive: true, force: true });
  }
}
