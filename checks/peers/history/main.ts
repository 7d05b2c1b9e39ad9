/**
 * `npm run check history` leaves a Quorate server with writes that the running Apache servers lack,
 * and requires that none is lost (docs/decisions/servers.md#passing-history).
 *
 *     --only behind        the leader dies while its other followers are behind
 *     --only interrupted   all servers die as soon as such a follower raises its epoch
 *     --only straggler     one more server returns later; always with five voters
 *     --only lost          Apache's servers have gone back to older data; always with three voters
 *     --only observed      the same, but the Quorate server is an observer of two voters
 *     --only restarted     the Quorate server restarts while one of three voters is down
 *     --voters 3           only this number of voters; 3 and 5 by default
 *
 * Both options may be repeated. ZOOKEEPER_CLASSPATH chooses Apache's version.
 */
import { parseArgs } from 'node:util';
import { requireApache } from '../../harness/apache.ts';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command } from '../../harness/command-line.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { withEnsemble } from './ensemble.ts';
import { TRIALS } from './trials.ts';

await command(async () => {
  const { values } = parseArgs({ options: { only: { type: 'string', multiple: true }, voters: { type: 'string', multiple: true } } });
  const names = chosen('only', values.only, Object.keys(TRIALS) as (keyof typeof TRIALS)[]);
  const sizes = chosen('voters', values.voters, ['3', '5']).map(Number);
  requireApache();
  return inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    for (const name of names) {
      const { play, voters: only, ours } = TRIALS[name];
      for (const voters of only === undefined ? sizes : [only]) {
        const version = await withEnsemble(program, { voters, ours }, play);
        console.log(`${name}: no write is lost among ${voters} voters, beside Apache ${version}`);
      }
    }
    return true;
  });
});
