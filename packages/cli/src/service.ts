/** `quorate backup`, `restore` and `recover`: the commands for an ensemble inside a service. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { backupEnsemble, type InstanceAccess, recoverEnsemble, restoreEnsemble } from '@quorate/node';
import { ExitCode, type Io, UsageError } from './io.js';

const ACCESS_HELP = `HOST:PORT is the listen address of any instance. Give the same protection as the service has:

  --name NAME          the name of the service
  --secret-file FILE   its secret (default: $QUORATE_SECRET)
  --key FILE, --cert FILE, --ca FILE
                       its tls, as PEM
  --insecure-peers     neither, although HOST is another machine
`;

export const BACKUP_HELP = `quorate backup HOST:PORT FILE --name NAME [options]: saves the data of a service that uses joinEnsemble

The instance keeps serving. FILE is replaced only by a whole backup.
${ACCESS_HELP}`;

export const RECOVER_HELP = `quorate recover HOST:PORT --name NAME [options]: continues a service that has lost its majority for good

First start every instance that still has its directory. The most complete history among them then
founds a new ensemble, and the others join it. Writes that only the missing voters have are lost.
${ACCESS_HELP}`;

export const RESTORE_HELP = `quorate restore FILE --data DIR --name NAME: puts a backup into the empty dataDir of an instance

Stop all instances and empty their directories first. When they start, they found a new ensemble
with the data of the backup. One instance needs the backup, and all may get the same.
For separate servers, use quorate format --restore.
`;

export const accessOptions = {
  name: { type: 'string' },
  'secret-file': { type: 'string' },
  key: { type: 'string' },
  cert: { type: 'string' },
  ca: { type: 'string' },
  'insecure-peers': { type: 'boolean' },
} as const;

export const restoreOptions = { data: { type: 'string' }, name: { type: 'string' } } as const;

export async function backup(args: readonly string[], io: Io): Promise<ExitCode> {
  const [access, file, ...more] = accessOf(args, io);
  if (file === undefined || more.length > 0) throw new UsageError('backup takes HOST:PORT and the FILE to write');
  io.stdout.write(`${file} has the data as of txn ${await backupEnsemble(file, access)}\n`);
  return ExitCode.OK;
}

export async function restore(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: restoreOptions, allowPositionals: true });
  const [{ data: dataDir, name }, [file, ...more]] = [values, positionals];
  if (file === undefined || more.length > 0 || !dataDir || !name) throw new UsageError('restore takes FILE, --data DIR and --name NAME');
  const zxid = await restoreEnsemble(file, { name, dataDir });
  io.stdout.write(`${dataDir} has the backup of txn ${zxid}: start this instance before the others\n`);
  return ExitCode.OK;
}

export async function recover(args: readonly string[], io: Io): Promise<ExitCode> {
  const [access, ...more] = accessOf(args, io);
  if (more.length > 0) throw new UsageError(`recover takes one HOST:PORT, and finds the other instances by itself`);
  io.stderr.write('comparing the histories of the running instances\n');
  const { address, lastZxid, lostVoters } = await recoverEnsemble(access);
  io.stdout.write(`recovered: a new ensemble continues the history of ${address}, which ends at txn ${lastZxid}\n`);
  if (lostVoters.length > 0) io.stdout.write(`given up: ${lostVoters.join(', ')}. Later writes that only they had are lost\n`);
  return ExitCode.OK;
}

/** Returns the way to an instance, followed by the remaining arguments. */
function accessOf(args: readonly string[], io: Io): [InstanceAccess, ...string[]] {
  const { values, positionals } = parseArgs({ args: [...args], options: accessOptions, allowPositionals: true });
  const { name, key, cert, ca, 'secret-file': secretFile, 'insecure-peers': insecurePeers } = values;
  const [address, ...rest] = positionals;
  if (address === undefined || !name) throw new UsageError('give the HOST:PORT of an instance, and the --name of its service');
  const access = { name, address, insecurePeers, signal: io.stop };
  if (key === undefined && cert === undefined && ca === undefined) {
    const secret = secretFile === undefined ? process.env.QUORATE_SECRET || undefined : read(secretFile).trim();
    return [{ ...access, secret }, ...rest];
  }
  if (key === undefined || cert === undefined || ca === undefined || secretFile !== undefined)
    throw new UsageError('give --key, --cert and --ca together, and without --secret-file');
  return [{ ...access, tls: { key: read(key), cert: read(cert), ca: read(ca) } }, ...rest];
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${(error as Error).message}`, { cause: error });
  }
}
