/** The errors of a directory on the file system. */
import { DiskError, type DiskErrorCode } from '@quorate/ports';

const CODES: Readonly<Record<string, DiskErrorCode>> = {
  ENOENT: 'NOT_FOUND',
  EEXIST: 'EXISTS',
  ENOSPC: 'NO_SPACE',
  EDQUOT: 'NO_SPACE',
  EACCES: 'FORBIDDEN',
  EPERM: 'FORBIDDEN',
  // A file that another program keeps to itself must not count as damaged.
  EBUSY: 'FORBIDDEN',
  EROFS: 'FORBIDDEN',
};

/** Turns an error of the file system into one of the port. */
export function diskError(
  cause: NodeJS.ErrnoException,
  { file, message = cause.message }: { file?: string | undefined; message?: string } = {},
): DiskError {
  if (cause instanceof DiskError) return cause;
  return new DiskError(CODES[cause.code ?? ''] ?? 'IO', message, { cause, ...(file !== undefined && { file }) });
}

/** Returns the error for a change that somebody else has made to a directory in use. */
export function tampered(change: string): DiskError {
  return new DiskError('IO', `${change} while it was in use, so nothing more is written there. A new start takes what is there now`);
}
