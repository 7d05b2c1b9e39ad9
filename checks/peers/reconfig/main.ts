/**
 * `npm run check reconfig` changes the members of ensembles of server processes while they serve.
 *
 *     --only turnover     3 servers grow to 5, are all replaced, and shrink to 3; Apache too
 *     --only shell        zkCli.sh gets the same answers from Apache and Quorate
 *     --only clients      kazoo reconfigures, and Curator follows
 *     --only mixed        a Quorate server follows an Apache leader through every kind of change
 *     --only move         two changes replace three Apache servers with three of Quorate
 *     --ours              turnover and shell start no Apache servers
 *     --tick 2000         the tickTime, in milliseconds
 *
 * `--only` may be repeated. `--only turnover --ours` needs no Java.
 * Exits with 1 if a part fails, and with 2 if it cannot start.
 */
import { parseArgs } from 'node:util';
import { requireApache } from '../../harness/apache.ts';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { clients } from './clients.ts';
import { mixed, move } from './mixed.ts';
import { shell } from './shell.ts';
import { turnover } from './turnover.ts';

const PARTS = { turnover, shell, clients, mixed, move };

async function main(): Promise<boolean> {
  const { values } = parseArgs({
    options: { only: { type: 'string', multiple: true }, ours: { type: 'boolean' }, tick: { type: 'string' } },
  });
  const names = Object.keys(PARTS);
  const { only = names, ours = false, tick = '2000' } = values;
  const tickTimeMs = whole('tick', tick, 50);
  for (const name of only) if (!names.includes(name)) throw new RangeError(`--only is one of ${names.join(', ')}, not "${name}"`);
  const needsJava = !ours || only.some((name) => name !== 'turnover');
  if (needsJava) requireApache();
  return inTemporaryFolder(async (folder) => {
    const setup = { program: await bundle(PROGRAM, { folder }), folder, tickTimeMs };
    let good = true;
    for (const [name, part] of Object.entries(PARTS)) {
      if (!only.includes(name)) continue;
      const begun = performance.now();
      try {
        await part(setup, ours ? ['Quorate'] : ['Quorate', 'Apache']);
        console.log(`${name}: passed (${((performance.now() - begun) / 1000).toFixed(1)} s)\n`);
      } catch (error) {
        good = false;
        console.error(`${name}: FAILED`, error);
      }
    }
    return good;
  });
}

await command(main);
