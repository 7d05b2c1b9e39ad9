/**
 * The options for readers of changes, as the directory of `file:` keeps them.
 *
 * Any process may become the host, also a script or a command that knows nothing of these options.
 * If each host applied its own, a grant would come and go, and such a host would delete the kept
 * log. So a process that has an option saves it here, and a host obeys only this file.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { checkChosenOption, type HistoryOptions } from '@quorate/server/internal';
import { DiskCalls, ignoringErrors, type Logger, move, sync } from '@quorate/system/internal';

/** It has JSON, but not that ending, at which nodemon would restart a service. */
const HISTORY_FILE = 'history.options';

const NAMES = ['changeReaders', 'historyBytesMin'] as const;

/**
 * Returns those of the options that are set; undefined if none is.
 *
 * @throws TypeError if one is invalid.
 */
export function checkedHistory(options: HistoryOptions): HistoryOptions | undefined {
  const given = NAMES.filter((name) => options[name] !== undefined);
  for (const name of given) checkChosenOption(name, options[name]);
  return given.length === 0 ? undefined : Object.fromEntries(given.map((name) => [name, options[name]]));
}

/** @throws Error if the file is damaged; any error of the file system, unless it is missing. */
export function readHistory(directory: string): HistoryOptions {
  const path = join(directory, HISTORY_FILE);
  try {
    const text = readFileSync(path, 'utf8');
    // An error of the parser would quote the text, which may have the hash of a password.
    const options = ignoringErrors(() => checkedHistory(JSON.parse(text)));
    if (options !== undefined) return options;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return {};
    throw error;
  }
  throw new Error(`${path} is damaged: delete it, and then open the directory with changeReaders and historyBytesMin`);
}

/** Replaces the options that are given, and keeps the other. The host reads them at a handshake. */
export async function saveHistory(directory: string, given: HistoryOptions, log: Logger): Promise<void> {
  const before = readHistory(directory);
  const text = JSON.stringify({ ...before, ...given });
  const after: HistoryOptions = JSON.parse(text);
  if (isDeepStrictEqual(after, before)) return;
  const path = join(directory, HISTORY_FILE);
  // Several processes may save at once.
  const draft = `${path}.${randomUUID()}`;
  await new DiskCalls().writeFile(draft, [Buffer.from(`${text}\n`)], 0o600);
  await move(draft, path);
  await sync(directory);
  for (const option of NAMES.filter((name) => before[name] !== undefined && !isDeepStrictEqual(before[name], after[name])))
    log.warn({ directory, option }, `this process has replaced the ${option} of all processes: give each the same value, or none`);
}
