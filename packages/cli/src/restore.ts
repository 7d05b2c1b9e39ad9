/** `quorate restore`: puts a backup into the directory of a service. */
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { fileWord, restoreDirectory } from '@quorate/embedded/internal';
import { formatZxid } from '@quorate/protocol';
import { readBackup, shellWord, system } from '@quorate/system/internal';
import { asOwnerOf, ownerOf } from './as-owner.js';
import { checkDirectory } from './given-directory.js';
import { givenPlace } from './given-place.js';
import { ExitCode, type Io, UsageError } from './io.js';

export const RESTORE_HELP = `quorate restore FILE PLACE [--name NAME]: puts a backup of any place into a directory without data

Stop the service first. Data that the directory has is never replaced. The service will lack all
writes since the backup.

  file:DIR, DIR         for a service on file:
  DIR --name NAME       for an instance of the service NAME. Move the data of all instances away
                        first. One needs the backup, and all may get the same
  --data DIR            the same as DIR

For separate servers, use quorate format --restore.
`;

export const restoreOptions = { data: { type: 'string' }, name: { type: 'string' } } as const;

/**
 * Runs the command. For `file:`, it creates the directory if its parent exists, and a service that
 * starts meanwhile waits for its end.
 */
export async function restore(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: restoreOptions, allowPositionals: true });
  const { data, name } = values;
  const [file, where, ...more] = data === undefined ? positionals : [...positionals, data];
  if (!file || !where || more.length > 0 || name === '')
    throw new UsageError('restore takes FILE, and file:DIR, or the DIR of an instance with --name NAME');
  const directory = data === undefined || /^file:/i.test(data) ? targetOf(where, { file, name }, io) : data;
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) throw new UsageError(`there is no file ${file}: name the backup first`);
  const backup = readBackup(file);
  checkPlace(directory, name);
  {
    using _owner = asOwnerOf(directory);
    await restoreDirectory(backup, directory, name);
  }
  const next = name === undefined ? `start the service on ${fileWord(directory)}` : 'start this instance before the others';
  io.stdout.write(`${directory} has the backup of txn ${formatZxid(backup.zxid)}: ${next}\n`);
  if (system().hasModes && ownerOf(directory).uid === 0)
    io.stdout.write(`it belongs to root. If the service runs as another user: chown -R USER: ${shellWord(directory)}\n`);
  return ExitCode.OK;
}

function targetOf(where: string, { file, name }: { readonly file: string; readonly name: string | undefined }, io: Io): string {
  const place = givenPlace(where, { values: {}, io, bareName: 'directory' });
  if (place.kind !== 'directory')
    throw new UsageError(
      `a backup founds a new ensemble, and cannot go into a running one. All writes since the backup will be lost. ` +
        `Stop all servers at ${where}, and move their data away, except myid. Then run\n` +
        `  for separate servers:  quorate format --data DIR --name NAME --restore ${shellWord(file)}\n` +
        `  for an instance:       quorate restore ${shellWord(file)} DIR --name NAME`,
    );
  if (place.isFile && name !== undefined) throw new UsageError(`--name is for an instance, and file: has no name: leave out one of them`);
  return place.directory;
}

/** A missing parent is a mistyped path, or a volume that is not mounted. */
function checkPlace(directory: string, name: string | undefined): void {
  if (existsSync(directory)) checkDirectory(directory, 'name the directory of the service');
  else if (name === undefined) checkDirectory(dirname(resolve(directory)), 'check the path, or make that directory first');
  if (existsSync(join(directory, 'myid')))
    throw new UsageError(
      `${directory} has a myid, so it is a separate server's. Run: quorate format --data DIR --name NAME --restore FILE`,
    );
}
