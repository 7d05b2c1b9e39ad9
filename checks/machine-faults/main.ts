/**
 * `npm run check machine-faults`: a replicated machine under schedules of faults, on Zab alone and
 * through a client. Every third schedule runs during a rolling upgrade.
 *
 *     --runs 2000       the number of schedules for each of the two places; 200 by default
 *     --first N         the seed of the first schedule; 1 by default
 *     --only zab        one place, `zab` or `client`
 *     --picture FILE    writes the picture of a failed run, or else of the last one
 *
 * It also fails if a kind of event that the campaign is meant to cause has never happened.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { faultSchedules, type MachineRun, underFaults, ViolationError } from '@quorate/testkit/fast-check';
import { command, whole } from '../harness/command-line.ts';
import { ledgerOptions } from './ledger.ts';

/** The number of runs from which every kind of event is expected. */
const RUNS_FOR_COVERAGE = 20;

const EVERYWHERE = {
  'a crash of a server': /^goes down/,
  'a lost disk': /^the disk of S\d is lost/,
  'a partition': /^the network is split/,
  'a command that threw': /^gets COMMAND_FAILED/,
  'a call in doubt': /^gets \w+, in doubt/,
  'a command that had to wait for an upgrade': /^gets VERSION_PENDING/,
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
}

async function runCampaign({ through, first, runs, picture }: Campaign): Promise<boolean> {
  const kinds = Object.entries(EVENTS[through]).map(([name, pattern]) => ({ name, pattern, runs: 0 }));
  const schedules = faultSchedules({ losesDisks: true, faultsMax: 12 });
  let applied = 0;
  let run: MachineRun | undefined;
  for (let seed = first; seed < first + runs; seed++) {
    try {
      run = await underFaults(schedules, { ...ledgerOptions, through, upgrade: seed % 3 === 0, runs: 1, seed });
    } catch (error) {
      if (!(error instanceof ViolationError)) throw error;
      console.log(`${error.message}\n\nTo repeat it: npm run check machine-faults -- --only ${through} --first ${seed} --runs 1`);
      if (picture !== undefined) writeFileSync(picture, error.run.html);
      return false;
    }
    applied += run.applied;
    for (const kind of kinds) if (run.record.events.some(({ text }) => kind.pattern.test(text))) kind.runs++;
  }
  if (picture !== undefined) writeFileSync(picture, run?.html ?? '');
  console.log(`${through}: ${runs} schedules with ${applied} commands, and no violation. Runs with`);
  for (const kind of kinds) console.log(`${String(kind.runs).padStart(8)} ${kind.name}`);
  const missing = runs < RUNS_FOR_COVERAGE ? [] : kinds.filter((kind) => kind.runs === 0);
  for (const { name } of missing) console.log(`No run had ${name}.`);
  return missing.length === 0;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '200' },
      first: { type: 'string', default: '1' },
      only: { type: 'string' },
      picture: { type: 'string' },
    },
  });
  const places = (['zab', 'client'] as const).filter((place) => (values.only ?? place) === place);
  if (places.length === 0) throw new RangeError(`--only is zab or client, not "${values.only}"`);
  const settings = { runs: whole('runs', values.runs, 1), first: whole('first', values.first, 0), picture: values.picture };
  for (const through of places) if (!(await runCampaign({ ...settings, through }))) return false;
  return true;
});
