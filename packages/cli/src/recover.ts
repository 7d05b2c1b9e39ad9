/** `quorate recover`: goes on after a loss, with the data that is left. */
import { parseArgs } from 'node:util';
import { type DirectoryPlace, fileWord, offerRecovery, type RecoveryOffer, recoverFile } from '@quorate/embedded/internal';
import { type InstanceAccess, recoverEnsemble } from '@quorate/node';
import { refuseMachineDirectory, shellWord } from '@quorate/system/internal';
import { asOwnerOf } from './as-owner.js';
import { ACCESS_HELP, accessOptions, existingDirectory, givenPlace } from './given-place.js';
import { ExitCode, type Io, UsageError } from './io.js';
import { lossText } from './loss-text.js';

export const RECOVER_HELP = `quorate recover file:DIR [--dry-run]: goes on with the readable part of a damaged store

Stop the service first. It says what is lost, and keeps the original in DIR.

  --dry-run             only say what would be kept and lost

quorate recover HOST:PORT --name NAME [options]: continues a service that has lost its majority for good

HOST:PORT is the listen address of any instance. First start every instance that still has its
directory. The most complete history among them then founds a new ensemble, and the others join it.
Writes that only the missing voters have are lost. So are those after the damage in a damaged store,
unless another store has them: keep a copy of each damaged directory.

${ACCESS_HELP}`;

export const recoverOptions = { ...accessOptions, 'dry-run': { type: 'boolean' } } as const;

const FOR_SERVERS =
  'Separate servers mend each other. If their majority is lost for good, quorate serve --abandon-voters goes on, and may lose writes: ' +
  'follow "Permanent loss of quorum" in docs/operating/recovery.md';

export async function recover(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: recoverOptions, allowPositionals: true });
  const [where, ...more] = positionals;
  if (where === undefined || more.length > 0) throw new UsageError('recover takes file:DIR, or the HOST:PORT of one instance');
  const { 'dry-run': isDryRun = false } = values;
  const place = givenPlace(where, { values, io, bareName: 'directory' });
  if (place.kind === 'servers') throw new UsageError(`give the HOST:PORT of an instance, and the --name of its service. ${FOR_SERVERS}`);
  if (place.kind === 'directory') await recoverDirectory(await existingDirectory(place.directory), isDryRun, io);
  else if (isDryRun)
    throw new UsageError(`--dry-run is for file:. For an instance, quorate doctor ${where} --name NAME says what it lacks`);
  else await recoverInstances(place.access, io);
  return ExitCode.OK;
}

async function recoverInstances(access: InstanceAccess, io: Io): Promise<void> {
  io.stderr.write('comparing the histories of the running instances\n');
  const { address, lastZxid, lostVoters } = await recoverEnsemble(access);
  io.stdout.write(`recovered: a new ensemble continues the history of ${address}, which ends at txn ${lastZxid}\n`);
  if (lostVoters.length > 0) io.stdout.write(`given up: ${lostVoters.join(', ')}. Later writes that only they had are lost\n`);
}

async function recoverDirectory({ kind, directory }: DirectoryPlace, isDryRun: boolean, io: Io): Promise<void> {
  if (kind === 'instance')
    throw new UsageError(
      `${directory} belongs to an instance, which the others mend when it starts. If their majority is lost for good, ` +
        'you may lose writes. Then start all instances that have data, and run: quorate recover HOST:PORT --name NAME',
    );
  if (kind === 'server') await refuseMachineDirectory(directory);
  if (kind !== 'file')
    throw new UsageError(`${directory} is not the directory of file:. quorate doctor ${shellWord(directory)} says what to do`);
  const print = (offer: RecoveryOffer): void => void io.stdout.write(offerText(offer));
  if (isDryRun) {
    const offer = await offerRecovery(directory);
    if (offer !== undefined)
      return void io.stdout.write(`${offerText(offer)}nothing was changed. To do it: quorate recover ${fileWord(directory)}\n`);
  } else {
    using _owner = asOwnerOf(directory);
    if (await recoverFile(directory, print)) return void io.stdout.write('recovered: start the service\n');
  }
  io.stdout.write(`${directory} is not damaged, and stays as it is\n`);
}

function offerText(offer: RecoveryOffer): string {
  return `${lossText(offer)}original   ${offer.original}\n`;
}
