/** Reads the state of a machine from its files, without a replica. */
import { stat } from 'node:fs/promises';
import { describeDamage } from '@quorate/log';
import {
  checkMachine,
  hasMachineHistory,
  historyOf,
  isMachineError,
  type Machine,
  type MachineContents,
  MachineError,
  type MachineHistory,
  readMachineBackup,
  replay,
} from '@quorate/machine/internal';
import { realClock } from '@quorate/ports';
import { checkOption } from '@quorate/protocol/internal';
import { shellWord } from '../logging/shell-word.js';
import { readStore } from '../store/read-store.js';

/**
 * Reads the state in a backup, or in the `dataDir` of a replica. It changes and locks nothing, and
 * handles no effect. The last commands of a directory may never have been acknowledged. It may also
 * lack the newest.
 *
 * @throws TypeError if an argument is invalid.
 * @throws MachineError WRONG_MACHINE, WRONG_VERSION, or FAILED if the files cannot be read.
 *
 * @example
 * const { state } = await readMachine(bank, 'bank.backup');
 */
export async function readMachine<State>(machine: Machine<State>, path: string): Promise<MachineContents<State>> {
  checkMachine(machine);
  checkOption(typeof path === 'string' && path !== '', 'the path', "that of a backup or of a replica's dataDir", path);
  try {
    const isDirectory = (await stat(path)).isDirectory();
    const history = isDirectory ? await directoryHistory(path) : { snapshot: (await readMachineBackup(path)).pieces, entries: [] };
    return await replay(machine, history, realClock);
  } catch (cause) {
    throw isMachineError(cause) ? cause : new MachineError('FAILED', `${path} cannot be read: ${(cause as Error).message}`, { cause });
  }
}

async function directoryHistory(directory: string): Promise<MachineHistory> {
  const { image, damage } = await readStore(directory);
  if (damage !== undefined)
    throw new MachineError(
      'FAILED',
      `${directory} is damaged, ${describeDamage(damage)}: quorate doctor ${shellWord(directory)} says what to do`,
    );
  if (hasMachineHistory(image) !== true)
    throw new MachineError('WRONG_MACHINE', `${directory} has no data of a machine: name the dataDir of a replica that has served`);
  return historyOf(image);
}
