/**
 * Three processes with default settings, of which one has a sick disk. While the fault lasts, all
 * calls must go on, no session may expire, and no held lock may be lost. Once the disk is sound,
 * its server must serve again. The times are printed, and not judged.
 *
 *     --only NAME    the sick process; all of these by default:
 *                    leader, follower  of `quorate serve`
 *                    join, machine     each process of { join } or startMachine in turn
 *     --fault NAME   hangs, or crawls with 2 s for a flush; both by default
 *     --short        runs the cases at the same time, and by default only those of leader
 *
 * `--only` and `--fault` may be repeated.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command } from '../../harness/command-line.ts';
import { inParallel } from '../../harness/parallel.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { type Fault, FLUSH_MS, SickDisks } from '../../harness/sick-disks.ts';
import { tryInstances } from './instances.ts';
import { tryServers } from './servers.ts';
import type { Setting } from './trial.ts';

const CASES = {
  leader: (setting) => tryServers(setting, 'leader'),
  follower: (setting) => tryServers(setting, 'follower'),
  join: (setting) => tryInstances(setting, 'join'),
  machine: (setting) => tryInstances(setting, 'machine'),
} satisfies Record<string, (setting: Setting) => Promise<boolean>>;

await command(() => {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', multiple: true },
      fault: { type: 'string', multiple: true },
      short: { type: 'boolean', default: false },
    },
  });
  const only = values.only ?? (values.short ? ['leader'] : undefined);
  const names = chosen('only', only, Object.keys(CASES) as (keyof typeof CASES)[]);
  const faults = chosen('fault', values.fault, Object.keys(FLUSH_MS) as Fault[]);
  // Each instance has a listener that kills it at exit.
  process.setMaxListeners(0);
  return inTemporaryFolder(async (folder) => {
    const disks = new SickDisks(folder);
    const [cli, instance] = await Promise.all([bundle(PROGRAM, { folder }), bundle(new URL('./instance.ts', import.meta.url), { folder })]);
    const passed: boolean[] = [];
    const tasks = names.flatMap((name) =>
      faults.map((fault) => async () => {
        passed.push(await CASES[name]({ name, fault, disks, programs: { cli, instance }, folder: mkdtempSync(join(folder, name)) }));
      }),
    );
    await inParallel(values.short ? tasks.length : 1, tasks);
    console.log(`${passed.filter(Boolean).length} of ${passed.length} cases have passed.`);
    return !passed.includes(false);
  });
});
