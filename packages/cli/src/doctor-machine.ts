/** The parts of `quorate doctor` for the directory of `startMachine`. */
import type { LiveExamination } from '@quorate/embedded/internal';
import type { ExaminedMachine } from '@quorate/node';
import { lastResortLines } from './doctor-last-resort.js';

const REPLACE = 'If the other replicas serve, start this one with an empty directory, and with all of them in peers.';

export function machineTitle({ name }: ExaminedMachine): string {
  return `the directory of a replica of ${name === undefined ? 'a machine' : `machine ${name}`}`;
}

export function machineLines({ snapshotVersion, entries }: ExaminedMachine): readonly string[] {
  const version = snapshotVersion === undefined ? [] : [`  version    ${snapshotVersion}, in the snapshot`];
  return [...version, `  entries    ${entries}${snapshotVersion === undefined ? '' : ' after the snapshot'}`];
}

export function machineAdvice(directory: string, { verdict, state, isInUse }: LiveExamination): string {
  const next = isInUse ? 'Its replica runs.' : 'Start its replica with startMachine.';
  if (verdict === 'OK') return `Its files are intact. ${next}`;
  if (verdict === 'CUT_TAIL') return `Nothing is lost, because the unfinished write was never acknowledged. ${next}`;
  if (verdict === 'SPARED') return `Nothing is lost, because other files hold the same data. Check the disk. ${next}`;
  const restore = `move ${directory} away, and give startMachine a backup by the option restore`;
  const lines = isInUse ? ['Its replica has the whole state in memory. Before you stop it, call replica.backup(file).'] : [];
  lines.push(`Keep a copy of ${directory}, and check the disk.`);
  if (state?.voters?.length === 1 && (state.pendingConfig?.match(/^server\./gm) ?? []).length <= 1)
    lines.push(
      'As far as it can be read, it is the only voter, so nobody can mend it.',
      `If there is no other replica, you lose the commands since your last backup: ${restore}.`,
      REPLACE,
    );
  else lines.push(state === undefined ? REPLACE : 'Start its replica. It gets the lost data from the others, and votes again after that.');
  lines.push(...lastResortLines('move the other directories away, and give each replica a copy of that one'));
  return lines.join('\n');
}
