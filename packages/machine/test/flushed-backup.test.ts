/** A loss of power leaves the old backup or the new one, and the new one once it is reported. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { realClock } from '@quorate/ports';
import { vi } from 'vitest';
import { test } from '../../../checks/harness/fixtures.ts';
import { tryEveryFault } from '../../../checks/harness/power/trial.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { writeBackup } from '../src/operating/backup-file.js';

// The larger backup is flushed on the way, just before its checksum.
test.runIf(IS_POSIX).for([100, 8 * 1024 * 1024])('a backup of %i bytes is flushed', { timeout: 180_000 }, async (bytes, { folder }) => {
  vi.spyOn(realClock, 'wallNow').mockReturnValue(1);
  const write = (directory: string) =>
    writeBackup(join(directory, 'backup'), { clock: realClock, signal: undefined, snapshot: () => [new Uint8Array(bytes).fill(7)] });
  await write(folder);
  const versions = [Buffer.from('older'), readFileSync(join(folder, 'backup'))] as const;
  writeFileSync(join(folder, 'backup'), versions[0]);
  await tryEveryFault({
    template: folder,
    stateOf: (image) => ({ version: versions.findIndex((version) => image.get('backup')?.equals(version)) }),
    run: (trial) => {
      trial.beginFaults();
      return trial.change([{ version: 1 }], () => write(trial.folder));
    },
  });
});
