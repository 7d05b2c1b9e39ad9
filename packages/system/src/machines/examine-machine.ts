/** Examines what the store of a machine holds. */
import { examineMachine, hasMachineHistory, isMachineError, machineOfMark } from '@quorate/machine/internal';
import { formatConfig } from '@quorate/protocol/internal';
import type { StoredImage } from '@quorate/server';
import type { ExaminedContents } from '../store/examined-state.js';

/**
 * The directory of a machine, as far as it can be examined without the machine's code. The doctor
 * verifies the checksums and the form of the snapshot and the log, and runs no command. Its JSON
 * has this as the field `machine`.
 */
export interface ExaminedMachine {
  /** The name of the machine; undefined if the store has no vote yet. */
  readonly name: string | undefined;
  /** The version of the machine in the snapshot; undefined if there is none. */
  readonly snapshotVersion?: number | undefined;
  /** The number of entries in the log after the snapshot. */
  readonly entries?: number;
}

/**
 * Returns undefined if the store is no machine's. `contents` is an error if intact bytes make no
 * sense.
 *
 * @throws MachineError WRONG_VERSION if a newer release has written them.
 */
export function examineMachineStore(
  image: StoredImage,
): { readonly machine: ExaminedMachine; readonly contents: ExaminedContents | Error } | undefined {
  const name = machineOfMark(image.mark);
  if (!(hasMachineHistory(image) ?? name !== undefined)) return undefined;
  try {
    const { snapshotVersion, entries, lastZxid, config, pendingConfig } = examineMachine(image);
    const contents: ExaminedContents = {
      lastZxid,
      voters: config?.voters ?? image.mark?.voters,
      znodes: 0,
      sessions: 0,
      digest: '',
      ...(config !== undefined && { config: formatConfig(config) }),
      ...(pendingConfig !== undefined && { pendingConfig: formatConfig(pendingConfig) }),
    };
    return { machine: { name, snapshotVersion, entries }, contents };
  } catch (error) {
    if (!isMachineError(error, 'WRONG_MACHINE')) throw error;
    return { machine: { name }, contents: error };
  }
}
