/** The errors of a directory on the file system. */
import { DiskError, diskCodeOf } from '@quorate/ports/internal';

/** Turns an error of the file system into one of the port. */
export function diskError(
  cause: NodeJS.ErrnoException,
  { file, message = cause.message }: { file?: string | undefined; message?: string } = {},
): DiskError {
  if (cause instanceof DiskError) return cause;
  return new DiskError(diskCodeOf(cause) ?? 'IO', message, { cause, ...(file !== undefined && { file }) });
}

/** Returns the error for a change that somebody else has made to a directory in use. */
export function tampered(change: string): DiskError {
  return new DiskError('IO', `${change} while it was in use, so nothing more is written there. A new start takes what is there now`);
}
