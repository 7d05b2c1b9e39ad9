import { existsSync, mkdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/**
 * Creates a directory and its parents, unless they exist. No umask lets others write to them.
 *
 * @throws the error of the file system. Node's recursive `mkdir` reports ENOENT in place of some
 * errors, such as EROFS and EDQUOT, so those are found by creating one directory at a time.
 */
export function makeDirectory(path: string, mode = 0o775): void {
  try {
    mkdirSync(path, { recursive: true, mode });
  } catch (error) {
    const missing = missingDirectories(resolve(path));
    if (codeOf(error) !== 'ENOENT' || missing.length === 0) throw withAdvice(error);
    try {
      for (const directory of missing) mkdirSync(directory, { mode });
    } catch (deeper) {
      // A symbolic link that leads nowhere exists, so the first error is the better one.
      throw codeOf(deeper) === 'EEXIST' ? error : withAdvice(deeper);
    }
  }
}

/** Returns the directories on the way to an absolute path that do not exist, the highest first. */
function missingDirectories(path: string): string[] {
  return existsSync(path) || path === dirname(path) ? [] : [...missingDirectories(dirname(path)), path];
}

function withAdvice(error: unknown): unknown {
  if (codeOf(error) === 'EROFS') (error as Error).message += '. Mount a writable volume there, or choose another directory';
  return error;
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
