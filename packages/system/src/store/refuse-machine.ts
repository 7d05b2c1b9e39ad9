import { hasMachineHistory, machineOfMark } from '@quorate/machine/internal';
import type { StoredImage } from '@quorate/server';
import { readStore } from './read-store.js';

/** @throws RangeError if a tool for znodes was given the store of a machine. */
export function refuseMachine(image: StoredImage, directory: string): void {
  if (hasMachineHistory(image) !== true) return;
  throw new RangeError(
    `${directory} belongs to a replica of ${machineOfMark(image.mark) ?? 'a machine'}, which startMachine runs, and has no znodes. ` +
      "Only the machine's code can read its state: use replica.backup(file), or readMachine of quorate/node. " +
      'quorate doctor checks its files',
  );
}

/** Does the same for a directory that has a store. */
export async function refuseMachineDirectory(directory: string): Promise<void> {
  refuseMachine((await readStore(directory)).image, directory);
}
