/**
 * `npm run check silence` takes one of three server processes away without closing a connection,
 * while twelve coordinators hold a lock each, and six clients are idle. The leader and each
 * follower are silenced, frozen, and cut off from their peers. All timeouts are the usual ones.
 *
 *     --moments 10      the moments between two heartbeats at which each fault begins
 *     --sync-limit 5    the servers' syncLimit; the image has 2
 *     --only frozen     one of silenced, frozen, cut-off; may be repeated
 *     --short           one moment and one follower
 *
 * The promise needs an election and a new connection to fit into a margin of the lease. A trial is
 * repeated once if the computer has stalled the clients and the sound servers for that long before
 * each loss.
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
      const first = await runTrial(site, trial);
      // Further runs would let a fault pass that costs a lock only in some of them.
      if (first.isSpoiled) console.log(`${victim} ${fault} is repeated: ${first.problems.join('; ')}`);
      const { problems } = first.isSpoiled ? await runTrial(site, trial) : first;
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
    const plan = { program, folder, syncLimit, moments, victims };
    const counts = await Promise.all(faults.map((fault) => tryFault(fault, plan)));
    const wrong = counts.reduce((sum, count) => sum + count);
    console.log(`${wrong} of ${faults.length * victims.length * moments} trials went wrong`);
    return wrong === 0;
  });
});
