/**
 * Keeps our threads within Node's permission model (https://nodejs.org/api/permissions.html).
 *
 * Node restricts no thread that has options of its own. Nor can the threads take the restrictions,
 * because these forbid every flush. So the process must itself have each permission that a thread
 * will use. The threads run no code of the user.
 */
import { join } from 'node:path';
import { DiskError } from '@quorate/ports';

const FLAGS = { worker: '--allow-worker', net: '--allow-net', addon: '--allow-addons' } as const;

export type Scope = keyof typeof FLAGS;

/**
 * Checks that this process may read and write everything in a directory.
 *
 * @param others what the directory's server needs besides.
 * @throws DiskError FORBIDDEN, with the missing flags.
 */
export function checkPermissions(directory: string, others: readonly Scope[] = []): void {
  const { permission } = process as Partial<NodeJS.Process>;
  if (permission === undefined) return;
  const files = join(directory, '*');
  const missing = [
    ...['read', 'write'].filter((use) => !permission.has(`fs.${use}`, files)).map((use) => `--allow-fs-${use}="${files}"`),
    ...others.filter((scope) => !isAllowed(scope)).map((scope) => FLAGS[scope]),
  ];
  if (missing.length > 0)
    throw new DiskError('FORBIDDEN', `Node's permission model forbids a server in ${directory}: start Node with ${missing.join(' ')}`);
}

function isAllowed(scope: Scope): boolean {
  // A Node that lacks a flag does not restrict its scope.
  return process.permission.has(scope) || !process.allowedNodeEnvironmentFlags.has(FLAGS[scope]);
}
