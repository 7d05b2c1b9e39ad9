/**
 * Goes past the limits of a coordinator with a heap of 256 MB. Each must end in a clear refusal,
 * after which a restarted process finds all that was accepted.
 *
 *     --only NAME     a part, and may be repeated. A queue: tiny, usual, longest, several, flood,
 *                     tasksMax, bytesMax, deferred, errors, failedMax, concurrency, ids, caller,
 *                     too-small, too-many, join. A full queue in a container, and its rollback:
 *                     small-256, small-512, small-1024, busy-usual, busy-failed, busy-margin,
 *                     busy-many, busy-large, busy-separate. The same without a
 *                     rollback: busy-kills. Data of a release, which is built: upgrade, reminders,
 *                     reminders-0.6, room-of-0.6, overfilled. Other states: keys, rate, value,
 *                     own-machine. Numbers of things: jobs, values, sessions, queues, limiters,
 *                     machines, locks, permits
 *     --heap N        another heap in MB. A smaller one is full sooner
 *     --container N   the container of the busy parts in MiB; 512 by default
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command, whole } from '../../harness/command-line.ts';
import { releasedProgram } from '../../harness/released.ts';
import { PARTS } from './parts.ts';
import { Site } from './site.ts';

const PROGRAM = new URL('./instance.ts', import.meta.url);

await command(async () => {
  const { only, heap, container } = parseArgs({
    options: {
      only: { type: 'string', multiple: true },
      heap: { type: 'string', default: '256' },
      container: { type: 'string', default: '512' },
    },
  }).values;
  const names = chosen('only', only, Object.keys(PARTS));
  const heapMib = whole('heap', heap, 96);
  const containerMib = whole('container', container, 256);
  const failed: string[] = [];
  await inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    const released: Record<string, Promise<string>> = {};
    const programOf = async (release: string | undefined): Promise<string> =>
      release === undefined ? program : (released[release] ??= releasedProgram(release, PROGRAM, join(folder, release)));
    for (const name of names) {
      console.log(name);
      const beganMs = performance.now();
      await using site = new Site({ programOf, folder, heapMib, containerMib });
      await PARTS[name]?.(site).catch((error) => {
        failed.push(name);
        console.log(`  FAILED: ${error.message}`);
      });
      console.log(`  ${Math.round((performance.now() - beganMs) / 1_000)} s`);
    }
  });
  if (failed.length > 0) console.log(`failed: ${failed.join(', ')}`);
  return failed.length === 0;
});
