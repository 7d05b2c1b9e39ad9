/**
 * `npm run check silence` takes one of three server processes away without closing a connection,
 * while twelve coordinators hold a lock each, and six clients are idle. The leader and each
 * follower are silenced, frozen, and cut off from their peers. All timeouts are the usual ones.
 *
 *     --moments 10      the moments between two heartbeats at which each fault begins
 *     --sync-limit 5    the servers' syncLimit; the image has 2
 *     --only frozen     one of silenced, frozen, cut-off; may be repeated
 *     --short           one moment and one follower, for a busy computer: a trial may be repeated
 *
 * Exits with 1 if a lock or a session is lost, or if the doctor takes a cut-off server for one that
 * is down. Exits with 2 if the command line is invalid.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command, whole } from '../../harness/command-line.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { FAULTS, type Fault, Site, type SiteOptions } from './site.ts';
import { runTrial, VICTIMS, type Victim } from './trial.ts';

interface Plan extends SiteOptions {
  readonly moments: number;
  /** True to repeat a failed trial once. Overload can use up the margin of a lease. */
  readonly mayRepeat: boolean;
  readonly victims: readonly Victim[];
}

/** Tries one fault on an ensemble of its own. Returns the number of trials that went wrong. */
async function tryFault(fault: Fault, plan: Plan): Promise<number> {
  await using site = await Site.found({ ...plan, folder: join(plan.folder, fault) });
  await site.start();
  let wrong = 0;
  for (let moment = 0; moment < plan.moments; moment++)
    for (const victim of plan.victims) {
      const trial = { fault, victim, phase: moment / plan.moments };
      let problems = await runTrial(site, trial);
      if (problems.length > 0 && plan.mayRepeat) {
        console.log(`${victim} ${fault} is repeated: ${problems.join('; ')}`);
        problems = await runTrial(site, trial);
      }
      console.log(`${victim} ${fault}, moment ${moment}: ${problems.length === 0 ? 'nothing lost' : `WRONG: ${problems.join('; ')}`}`);
      if (problems.length > 0) wrong++;
    }
  return wrong;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      moments: { type: 'string', default: '10' },
      'sync-limit': { type: 'string', default: '5' },
      only: { type: 'string', multiple: true },
      short: { type: 'boolean', default: false },
    },
  });
  const faults = chosen('only', values.only, FAULTS);
  const syncLimit = whole('sync-limit', values['sync-limit'], 1);
  const moments = values.short ? 1 : whole('moments', values.moments, 1);
  const victims = values.short ? VICTIMS.slice(0, 2) : VICTIMS;
  return inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    const plan = { program, folder, syncLimit, moments, victims, mayRepeat: values.short };
    const counts = await Promise.all(faults.map((fault) => tryFault(fault, plan)));
    const wrong = counts.reduce((sum, count) => sum + count);
    console.log(`${wrong} of ${faults.length * victims.length * moments} trials went wrong`);
    return wrong === 0;
  });
});
