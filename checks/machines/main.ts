/**
 * Replicated state machines as real processes.
 *
 *     --only NAME    faults, upgrade, trimming or size; all by default. It may be repeated
 *     --place NAME   a place of places.ts, for faults and upgrade; all by default
 *     --rounds N     the number of times that each fault happens (5)
 *     --schedules N  the number of simulated schedules in trimming (100)
 *     --entries N    the size of the state in size (1,000,000)
 *     --commands N   the number of commands in size (10,000,000)
 */
import { parseArgs } from 'node:util';
import { startApache } from '../harness/apache.ts';
import { bundle, inTemporaryFolder } from '../harness/bundle.ts';
import { command, whole } from '../harness/command-line.ts';
import { surviveFaults } from './faults.ts';
import { PLACES, type PlaceName } from './places.ts';
import { stayBounded } from './size.ts';
import { trimUnderFaults } from './trimming.ts';
import { upgrade } from './upgrade.ts';

/** @throws RangeError if a name is unknown. */
function chosen<Name extends string>(option: string, given: readonly string[] | undefined, all: readonly Name[]): readonly Name[] {
  const unknown = given?.find((name) => !all.includes(name as Name));
  if (unknown !== undefined) throw new RangeError(`--${option} must be one of ${all.join(', ')}, not "${unknown}"`);
  return all.filter((name) => given?.includes(name) ?? true);
}

await command(() => {
  const { values } = parseArgs({
    options: {
      only: { type: 'string', multiple: true },
      place: { type: 'string', multiple: true },
      rounds: { type: 'string', default: '5' },
      schedules: { type: 'string', default: '100' },
      entries: { type: 'string', default: '1000000' },
      commands: { type: 'string', default: '10000000' },
    },
  });
  const checks = chosen('only', values.only, ['faults', 'upgrade', 'trimming', 'size']);
  const places = chosen('place', values.place, Object.keys(PLACES) as PlaceName[]);
  const rounds = whole('rounds', values.rounds, 1);
  const schedules = whole('schedules', values.schedules, 1);
  const size = { entries: whole('entries', values.entries, 1), commands: whole('commands', values.commands, 1) };
  return inTemporaryFolder(async (folder) => {
    const program = await bundle(new URL('./teller.ts', import.meta.url), { folder });
    for (const place of places) {
      if (!checks.includes('faults') && !checks.includes('upgrade')) break;
      const apache = place === 'apache' ? await startApache(3) : undefined;
      const setting = { program, folder, place, servers: apache?.processes };
      try {
        if (checks.includes('faults')) console.log(`${place}, ${await surviveFaults(setting, rounds)}`);
        if (checks.includes('upgrade')) console.log(`${place}, ${await upgrade(setting)}`);
      } finally {
        await apache?.close();
      }
    }
    if (checks.includes('trimming')) console.log(await trimUnderFaults(schedules));
    if (checks.includes('size')) console.log(await stayBounded(folder, size));
    return true;
  });
});
