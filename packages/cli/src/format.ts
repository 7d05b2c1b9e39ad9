/** `quorate format`: prepares a directory for a new ensemble. */
import { parseArgs } from 'node:util';
import { ensureFormatted, formatStore } from '@quorate/node';
import { checkDataDirectory } from './given-directory.js';
import { ExitCode, type Io, UsageError } from './io.js';

export const FORMAT_HELP = `quorate format --data DIR --name NAME [--restore FILE]: prepares an empty directory, which exists, for a new ensemble

It gives the ensemble a name, and with --restore something to begin with. Neither is needed: a new ensemble begins by itself when all of
its voters are reached and none of them has ever been part of one. So preparing a new disk does no harm to an ensemble that exists: its
server is given everything by the others. A store that has this name already stays as it is, so a script may format at each start.

With --restore the ensemble begins with what a backup holds: GET /commands/snapshot of an admin port of a server with
--admin-unrestricted. Give the file to one voter at least, and end the servers and the clients of the ensemble that was backed up first.
`;

export const formatOptions = { data: { type: 'string' }, name: { type: 'string' }, restore: { type: 'string' } } as const;

export async function format(args: readonly string[], io: Io): Promise<ExitCode> {
  const { data, name, restore } = parseArgs({ args: [...args], options: formatOptions }).values;
  if (data === undefined || data === '' || name === undefined || name === '')
    throw new UsageError('format takes --data DIR and --name NAME');
  checkDataDirectory(data);
  if (restore === undefined && !(await ensureFormatted(data, name))) {
    io.stdout.write(`${data} is a store of the ensemble ${name} already, and stays as it is\n`);
    return ExitCode.OK;
  }
  const fullName = restore === undefined ? name : await formatStore(data, name, restore);
  io.stdout.write(`${data} is the store of a voter of the new ensemble ${fullName}\n`);
  return ExitCode.OK;
}
