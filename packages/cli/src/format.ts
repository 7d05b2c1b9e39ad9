/** `quorate format`: prepares a directory for a new ensemble. */
import { parseArgs } from 'node:util';
import { hasStore } from '@quorate/embedded/internal';
import { ensureFormatted, formatStoreWith, readBackup } from '@quorate/system/internal';
import { asOwnerOf } from './as-owner.js';
import { checkDataDirectory } from './given-directory.js';
import { ExitCode, type Io, UsageError } from './io.js';

export const FORMAT_HELP = `quorate format --data DIR --name NAME [--restore FILE]: prepares an existing, empty directory for a new ensemble

Formatting names the ensemble. It is optional: a new ensemble starts by itself once all voters are
reachable and none has ever belonged to an ensemble. Formatting a member's replacement disk is
harmless, because the server copies the data of the others. A store that already has this name is
left unchanged, so a script may format at every start, unless zoo.cfg lists no other voter.

With --restore the ensemble starts from a backup of any place (quorate backup, or GET
/commands/snapshot on an admin port with --admin-unrestricted). First stop the servers and clients
of the old ensemble. Then restore the file on at least one voter. If each zoo.cfg names only its own
server, start the voter with the lowest sid first, and the others with --join. The new ensemble
lacks all writes since the backup.
`;

export const formatOptions = { data: { type: 'string' }, name: { type: 'string' }, restore: { type: 'string' } } as const;

export async function format(args: readonly string[], io: Io): Promise<ExitCode> {
  const { data, name, restore } = parseArgs({ args: [...args], options: formatOptions }).values;
  if (data === undefined || data === '' || name === undefined || name === '')
    throw new UsageError('format takes --data DIR and --name NAME');
  checkDataDirectory(data);
  // The owner of the directory may be unable to read the backup.
  const backup = restore === undefined ? undefined : readBackup(restore);
  // A repeated command creates no file, and the files may be root's.
  using _owner = backup === undefined && hasStore(data) ? undefined : asOwnerOf(data);
  if (backup === undefined && !(await ensureFormatted(data, name))) {
    io.stdout.write(`${data} is a store of the ensemble ${name} already, and stays as it is\n`);
    return ExitCode.OK;
  }
  const fullName = backup === undefined ? name : await formatStoreWith(data, name, backup);
  io.stdout.write(`${data} is the store of a voter of the new ensemble ${fullName}\n`);
  return ExitCode.OK;
}
