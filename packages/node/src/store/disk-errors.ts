/** The errors of a directory on the file system. */
import { DiskError, type DiskErrorCode } from '@quorate/ports';

/** Turns an error of the file system into one of the port. */
export function diskError(
  cause: NodeJS.ErrnoException,
  { file, message = cause.message }: { file?: string | undefined; message?: string } = {},
): DiskError {
  if (cause instanceof DiskError) return cause;
  return new DiskError(codeOf(cause.code), message, { cause, ...(file !== undefined && { file }) });
}

/** Returns the error for a change that somebody else has made to a directory in use. */
export function tampered(change: string): DiskError {
  return new DiskError('IO', `${change} while it was in use, so nothing more is written there. A new start takes what is there now`);
}

function codeOf(code: string | undefined): DiskErrorCode {
  switch (code) {
    case 'ENOENT':
      return 'NOT_FOUND';
    case 'EEXIST':
      return 'EXISTS';
    case 'ENOSPC':
    case 'EDQUOT':
      return 'NO_SPACE';
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return 'FORBIDDEN';
    default:
      return 'IO';
  }
}
