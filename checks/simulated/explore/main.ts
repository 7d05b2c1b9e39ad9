/**
 * `npm run check explore` runs all seeded campaigns on new seeds, and gives each the same time.
 *
 *     --minutes 60           the time after which no seed begins, without the set-up; 10 if absent
 *     --jobs N               the number of processes; one for each core if absent
 *     --only NAME            only a campaign such as sim/zab, or all of a check; may be repeated
 *     --from N               the first seed of each campaign; a random one if absent
 *     --only NAME --seed N   replays one seed, however long that takes
 *     --mutant ID            injects a bug of `npm run check mutants`
 *
 * It goes on after a failure, and also reports if it is interrupted. The exit status is 1 if a seed
 * has failed, crashed or hung, or if a campaign has not run although the time was enough for all.
 */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { command, positive, whole } from '../../harness/command-line.ts';
import { StaleMutants } from '../../harness/patch.ts';
import { mutantOf } from '../mutants/catalogue.ts';
import { bundleReleases } from '../sound-worlds/builds.ts';
import { bundleWorker } from './bundle-worker.ts';
import { select } from './campaign.ts';
import { Exploration } from './exploration.ts';
import { Player } from './player.ts';

/** The range of a first seed: above the fixed seeds, and within the 32 bits that generators use. */
const NEW_SEEDS = [1_000_000, 2_000_000_000] as const;

await command(async () => {
  const { values } = parseArgs({
    options: {
      minutes: { type: 'string', default: '10' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      only: { type: 'string', multiple: true },
      from: { type: 'string', default: String(randomInt(...NEW_SEEDS)) },
      seed: { type: 'string' },
      mutant: { type: 'string' },
    },
  });
  const minutes = positive('minutes', values.minutes);
  const jobs = whole('jobs', values.jobs, 1);
  const from = values.seed === undefined ? whole('from', values.from, 0) : whole('seed', values.seed, 0);
  const mutant = values.mutant === undefined ? undefined : mutantOf(values.mutant);

  return inTemporaryFolder(async (folder) => {
    const program = await bundleWorker(new URL('./worker.ts', import.meta.url), { folder, mutant });
    if (values.only?.includes('sound-worlds') ?? true) process.env.QUORATE_RELEASE_BUNDLES = JSON.stringify(await bundleReleases(folder));
    const players = Array.from({ length: jobs }, () => new Player(program));
    try {
      const selected = select(await (players[0] as Player).list(), values.only);
      const campaigns = values.seed === undefined ? selected : selected.map(({ name }) => ({ name, seedsMax: 1 }));
      const exploration = new Exploration({
        campaigns,
        from,
        durationMs: values.seed === undefined ? minutes * 60_000 : Infinity,
        cores: Math.min(jobs, availableParallelism()),
        mutantId: mutant?.id,
        now: () => performance.now(),
        print: console.log,
      });
      console.log(`Each campaign begins at seed ${from}.`);
      process.on('exit', () => {
        exploration.report();
        if (!exploration.holds) process.exitCode = 1;
      });
      await Promise.all(players.map((player) => exploration.run(player)));
      return exploration.holds;
    } finally {
      await Promise.all(players.map((player) => player.stop()));
    }
  });
}, StaleMutants);
