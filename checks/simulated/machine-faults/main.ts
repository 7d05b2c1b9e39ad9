/**
 * `npm run check machine-faults`: a replicated machine under schedules of faults, on Zab alone and
 * through a client. The seed also chooses a rolling update, slow commands and tight limits.
 *
 *     --runs 2000       the number of schedules for each of the two places; 200 by default
 *     --first N         the seed of the first schedule; 1 by default
 *     --only zab        one place, `zab` or `client`
 *     --sick            one disk hangs or crawls for good, and the other replicas must go on
 *     --sound           the machines of the examples, the manual and the releases instead
 *     --picture FILE    writes the picture of a failed run, or else of the last one
 *     --no-shrink       reports a failed run as it is
 *
 * It also fails if a kind of event that the campaign is meant to cause has never happened.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { MachineRun } from '@quorate/testkit/fast-check';
import { command, whole } from '../../harness/command-line.ts';
import { runSeed } from './seeds.ts';
import { runSickSeed } from './sick-seeds.ts';
import { trySoundMachines } from './sound-machines.ts';

/** The number of runs from which every kind of event is expected, and every rare kind. */
const RUNS_FOR_COVERAGE = 20;
const RUNS_FOR_RARE_COVERAGE = 200;

const RARE = {
  'a handler that was removed': /^removes its handler/,
  'a live replica that counted as gone': /^warns: .* counted as gone/,
  'a handler that was aborted': /, after an abort$/,
  'a command that had to wait for effects': /^gets BUSY/,
  'a timer that a migration has converted': /^applies .* from the timer of migrate/,
  'a monitor that a migration has converted': /^applies .* from the monitor of migrate/,
  'a list of over 10,000 links': /^build returns "list"/,
  'a command that came before format 2': /^gets COMMAND_FAILED: .*needs format 2/,
};

const EVERYWHERE = {
  'a crash of a server': /^goes down/,
  'a lost disk': /^the disk of S\d is lost/,
  'a partition': /^the network is split/,
  'a command that threw': /^gets COMMAND_FAILED/,
  'a call in doubt': /^gets \w+, in doubt/,
  'a command that had to wait for a version or a format': /^gets VERSION_PENDING/,
  'a cycle in the state': /^build returns "ring"/,
  'an argument that needs format 2': /^swap returns (RegExp|Float64Array)/,
  'a timer that fired': /^applies .* from the timer/,
  'a monitor that fired': /^applies .* from the monitor/,
  'an effect that was tried again': /^handles .*, attempt 2$/,
  ...RARE,
};

/** The texts in the record of a run that show each kind of event. */
const EVENTS = {
  zab: { ...EVERYWHERE, 'a restored snapshot': /^loads snapshot/, 'a snapshot from the leader': /^has snapshot \S+ on disk/ },
  client: {
    ...EVERYWHERE,
    'a crash of a replica': /^dies/,
    'an expired session': /^commits \S+ closeSession/,
    'a written snapshot': /^commits \S+ multi \S+\/snapshots\//,
    'a restored snapshot': /^getData \S+ \S+\/snapshots\//,
    'a trimmed log': /^commits \S+ multi \S+\/entry-\d+ \S+\/entry-\d+/,
  },
};

interface Campaign {
  readonly through: keyof typeof EVENTS;
  readonly first: number;
  readonly runs: number;
  readonly picture: string | undefined;
  readonly shrinks: boolean;
  readonly sick: boolean;
}

async function runCampaign({ through, first, runs, picture, shrinks, sick }: Campaign): Promise<boolean> {
  const kinds = Object.entries(EVENTS[through]).map(([name, pattern]) => ({ name, pattern, runs: 0 }));
  const succeeded = new Map<string, number>();
  let applied = 0;
  let run: MachineRun | undefined;
  for (let seed = first; seed < first + runs; seed++) {
    const outcome = await (sick ? runSickSeed : runSeed)(through, seed);
    run = outcome.run;
    if (outcome.violation !== undefined) {
      const failure = shrinks ? await outcome.shrink() : undefined;
      console.log(failure?.message ?? `"${outcome.violation.property}" was violated: ${outcome.violation.message}`);
      console.log(`\nTo repeat it: npm run check machine-faults -- --only ${through} --first ${seed} --runs 1${sick ? ' --sick' : ''}`);
      if (picture !== undefined) writeFileSync(picture, (failure?.run ?? run).html);
      return false;
    }
    for (const [name, counts] of Object.entries(run.commands)) succeeded.set(name, (succeeded.get(name) ?? 0) + counts.succeeded);
    applied += run.applied;
    for (const kind of kinds) if (run.record.events.some(({ text }) => kind.pattern.test(text))) kind.runs++;
  }
  if (picture !== undefined) writeFileSync(picture, run?.html ?? '');
  console.log(`${through}: ${runs} schedules with ${applied} commands, and no violation.`);
  // The kinds of events are those of the mixed faults.
  if (sick) return true;
  console.log('Runs with');
  for (const kind of kinds) console.log(`${String(kind.runs).padStart(8)} ${kind.name}`);
  console.log(`Successes: ${[...succeeded].map(([name, count]) => `${count} ${name}`).join(', ')}`);
  const unseen = kinds
    .filter((kind) => kind.runs === 0 && (runs >= RUNS_FOR_RARE_COVERAGE || !(kind.name in RARE)))
    .map(({ name }) => name);
  const untested = [...succeeded].filter(([, count]) => count === 0).map(([name]) => `a success of ${name}`);
  const missing = runs < RUNS_FOR_COVERAGE ? [] : [...unseen, ...untested];
  for (const name of missing) console.log(`No run had ${name}.`);
  return missing.length === 0;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '200' },
      first: { type: 'string', default: '1' },
      only: { type: 'string' },
      sick: { type: 'boolean', default: false },
      sound: { type: 'boolean', default: false },
      picture: { type: 'string' },
      'no-shrink': { type: 'boolean', default: false },
    },
  });
  const places = (['zab', 'client'] as const).filter((place) => (values.only ?? place) === place);
  if (places.length === 0) throw new RangeError(`--only is zab or client, not "${values.only}"`);
  const settings = {
    runs: whole('runs', values.runs, 1),
    first: whole('first', values.first, 0),
    picture: values.picture,
    sick: values.sick,
    shrinks: !values['no-shrink'],
  };
  for (const through of places)
    if (values.sound) await trySoundMachines(through, settings);
    else if (!(await runCampaign({ ...settings, through }))) return false;
  return true;
});
