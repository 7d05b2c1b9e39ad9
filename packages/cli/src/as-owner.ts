/** Lets root write to the directory of a service as that service's user. */
import { existsSync, readdirSync, type Stats, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from './io.js';

/**
 * Takes on the user and group of a directory until disposal, if this process is root's. So even a
 * command that is killed leaves no file that the service cannot use. Modules that load meanwhile
 * may be out of that user's reach.
 *
 * @throws UsageError if that user cannot reach the directory by this path.
 */
export function asOwnerOf(directory: string): Disposable {
  const { path, uid, gid } = ownerOf(resolve(directory));
  if (process.geteuid?.() !== 0 || uid === 0) return { [Symbol.dispose]() {} };
  const ownGid = process.getegid?.() ?? 0;
  const leave = (): void => {
    process.seteuid?.(0);
    process.setegid?.(ownGid);
  };
  try {
    process.setegid?.(gid);
    process.seteuid?.(uid);
    readdirSync(path);
  } catch (cause) {
    leave();
    const advice = 'run this command as that user, where the service runs';
    throw new UsageError(`${path} belongs to user ${uid}, and root cannot act for it (${(cause as Error).message}): ${advice}`, { cause });
  }
  return { [Symbol.dispose]: leave };
}

/** Returns the owner of the service's own folders, or else that of the nearest directory. */
export function ownerOf(directory: string): Pick<Stats, 'uid' | 'gid'> & { readonly path: string } {
  const paths = [join(directory, 'store'), join(directory, 'local'), directory];
  for (let path = directory; path !== dirname(path); path = dirname(path)) paths.push(dirname(path));
  const path = paths.find((candidate) => existsSync(candidate)) ?? directory;
  const { uid, gid } = statSync(path);
  return { path, uid, gid };
}
