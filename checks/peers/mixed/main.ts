/**
 * `npm run check mixed` runs a Quorate server in an ensemble with two Apache ZooKeeper servers
 * (docs/decisions/servers.md#apache-peers). Its tree must match Apache's log by digest.
 * Needs Debian's zookeeper and default-jre-headless, or ZOOKEEPER_CLASSPATH, and two minutes.
 *
 *     --only greatest     our server has the greatest sid
 *     --only least        it has the least sid
 *     --only observer     it is an observer
 *     --only digestless   Apache logs neither digests nor lists of ephemerals
 *
 * Exits with 1 if a scene fails, and with 2 if the command line is invalid.
 */
import { parseArgs } from 'node:util';
import type { Sid } from '@quorate/zab';
import { requireApache } from '../../harness/apache.ts';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { chooseMixed, Ours, Theirs } from '../../harness/mixed-ensemble.ts';
import { leaderOf, type Mixed, scenes } from './scenes.ts';

interface Cast {
  readonly theirs: readonly Sid[];
  readonly ours: Sid;
  readonly votes: boolean;
  /** The Java properties of the Apache servers. */
  readonly properties?: readonly string[];
}

const CASTS: Readonly<Record<string, Cast>> = {
  greatest: { theirs: [1, 2], ours: 3, votes: true },
  least: { theirs: [2, 3], ours: 1, votes: true },
  observer: { theirs: [1, 2], ours: 3, votes: false },
  digestless: {
    theirs: [1, 2],
    ours: 3,
    votes: true,
    properties: ['zookeeper.digest.enabled=false', 'zookeeper.closeSessionTxn.enabled=false'],
  },
};

async function run(name: string, { theirs: sids, ours: sid, votes, properties }: Cast): Promise<boolean> {
  const places = await chooseMixed(sids, [sid], votes ? [] : [sid]);
  let good = true;
  await inTemporaryFolder(async (folder) => {
    const theirs = sids.map((their) => new Theirs(places, their, folder, properties));
    const mixed: Mixed = { theirs, ours: new Ours(places, sid), votes };
    try {
      for (const server of theirs) server.launch();
      await leaderOf(theirs);
      for (const scene of scenes) {
        if (!good || (scene.voters === true && !votes)) continue;
        const begun = performance.now();
        try {
          await scene.play(mixed);
          console.log(`${name}: ${scene.name} (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
        } catch (error) {
          good = false;
          console.error(`${name}: ${scene.name}: FAILED`, error);
          console.error(mixed.ours.describe());
        }
      }
    } finally {
      await mixed.ours.stop();
      for (const server of theirs) await server.stop();
    }
  });
  return good;
}

async function main(): Promise<boolean> {
  const { values } = parseArgs({ options: { only: { type: 'string' } } });
  const { only } = values;
  if (only !== undefined && !(only in CASTS)) throw new RangeError(`--only is one of ${Object.keys(CASTS).join(', ')}, not "${only}"`);
  requireApache();
  let good = true;
  for (const [name, cast] of Object.entries(CASTS)) if (only === undefined || only === name) good = (await run(name, cast)) && good;
  return good;
}

await command(main);
