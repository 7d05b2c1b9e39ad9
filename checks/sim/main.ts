/** `npm run sim`: simulated ensembles under bad weather. `npm run sim -- --help` tells how it is called. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { simulate } from '@quorate/testkit';
import { command, whole } from '../harness/command-line.ts';
import { explain, explainShrunk, Tally } from './report.ts';
import { runSeeds, type SeedOptions, simulationOf } from './seeds.ts';

const USAGE = `Simulates ensembles under bad weather, seed after seed, and checks every property of the servers and of what their clients see.

  npm run sim -- --seeds 1000          seeds 1 to 1000; 100 if neither this nor --minutes is given
  npm run sim -- --minutes 10          as many as are done in that time
  npm run sim -- --seed 42             one seed, twice

What is simulated, with any of the above:
  --from N          the first seed is N instead of 1
  --level zab       the protocol alone, without clients; "server" if it is not given
  --servers N       so many voters; 3 or 5, by the seed, if it is not given
  --clients N       so many clients
  --run-ms N        how long faults and work last in each seed, in virtual milliseconds
  --log-disks       the shipped store on every disk
  --faults 3,7      only the faults of these numbers strike

What is told:
  --jobs N          so many processes at a time
  --events N        the last N events of a seed that fails
  --all             heartbeats and timers among them
  --shrink          a seed that fails, made as small as possible
  --hashes          the trace of each seed as a hash, and nothing else

Exit status 1 if a seed fails, 2 if the command line makes no sense.`;

interface Options extends SeedOptions {
  readonly seeds: number;
  readonly minutes: number | undefined;
  readonly seed: number | undefined;
  readonly from: number;
  readonly jobs: number;
  readonly events: number | undefined;
  readonly all: boolean;
  readonly shrink: boolean;
  /** Prints nothing but the trace hash of each seed, for a comparison between engines. */
  readonly hashes: boolean;
}

/** A thousand and more seeds must meet every condition. */
const SEEDS_FOR_ALL_CONDITIONS = 1000;
/** Failures that are told in full; the others are named. */
const FAILURES_EXPLAINED = 3;
/** Seeds of a run that ends by the clock. */
const SEEDS_WITHOUT_END = 1_000_000_000;

/** The options of the command line; undefined if only the usage is asked for. */
function readOptions(): Options | undefined {
  const { values } = parseArgs({
    options: {
      help: { type: 'boolean', short: 'h', default: false },
      seeds: { type: 'string' },
      minutes: { type: 'string' },
      seed: { type: 'string' },
      from: { type: 'string', default: '1' },
      servers: { type: 'string' },
      level: { type: 'string', default: 'server' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      events: { type: 'string' },
      all: { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
      'run-ms': { type: 'string' },
      clients: { type: 'string' },
      'log-disks': { type: 'boolean', default: false },
      faults: { type: 'string' },
      hashes: { type: 'boolean', default: false },
    },
  });
  if (values.help) return undefined;
  const { level, minutes } = values;
  if (level !== 'server' && level !== 'zab') throw new RangeError(`--level is "server" or "zab", not "${level}"`);
  if (minutes !== undefined && values.seeds !== undefined) throw new RangeError('a run has an end by --seeds or by --minutes, not by both');
  const endless = minutes === undefined ? 100 : SEEDS_WITHOUT_END;
  return {
    seeds: maybe('seeds', values.seeds, 1) ?? endless,
    minutes: minutes === undefined ? undefined : positive('minutes', minutes),
    seed: maybe('seed', values.seed, 0),
    from: whole('from', values.from, 0),
    servers: maybe('servers', values.servers, 3),
    level,
    jobs: whole('jobs', values.jobs, 1),
    events: maybe('events', values.events, 1),
    all: values.all,
    shrink: values.shrink,
    runMs: maybe('run-ms', values['run-ms'], 1),
    clients: maybe('clients', values.clients, 1),
    logDisks: values['log-disks'],
    onlyFaults: values.faults?.split(',').map((number) => whole('faults', number, 0)),
    hashes: values.hashes,
  };
}

function maybe(name: string, text: string | undefined, low: number): number | undefined {
  return text === undefined ? undefined : whole(name, text, low);
}

function positive(name: string, text: string): number {
  const number = Number(text);
  if (!(number > 0)) throw new RangeError(`--${name} is a number above 0, not "${text}"`);
  return number;
}

/** One seed, twice: it has to do the same again. */
function runOne(seed: number, options: Options): boolean {
  const simulation = simulationOf(seed, options);
  const result = simulate(simulation);
  const repeated = simulate(simulation).traceHash === result.traceHash;
  if (result.violation !== undefined || !repeated) {
    console.log(explain(simulation, result, options));
    if (options.shrink && result.violation !== undefined) console.log(explainShrunk(simulation, result, options));
    return false;
  }
  const { traceHash, virtualMs, committed, faults, inputs } = result;
  console.log(
    `seed ${seed} holds: trace ${traceHash}, twice; ${(virtualMs / 1000).toFixed(1)} virtual s, ${faults} faults, ${committed} txns, ${inputs} inputs`,
  );
  return true;
}

async function runMany(options: Options): Promise<boolean> {
  const { seeds: count, minutes, from, jobs } = options;
  const tally = new Tally();
  const live = process.stdout.isTTY === true;
  const total = minutes === undefined ? `${count}` : `${minutes} minutes of`;
  const show = (): void => {
    if (live) process.stdout.write(`\r${tally.progress(total)}   `);
    else console.log(tally.progress(total));
  };
  const timer = setInterval(show, live ? 500 : 10_000);
  const endsAt = minutes === undefined ? Number.POSITIVE_INFINITY : performance.now() + minutes * 60_000;
  await runSeeds({
    ...{ from, count, jobs, how: options },
    goesOn: () => performance.now() < endsAt,
    onOutcome: (outcome) => {
      tally.add(outcome);
      const { failures } = tally;
      const failed = failures[failures.length - 1]?.seed === outcome.seed;
      if (!failed || failures.length > FAILURES_EXPLAINED) return;
      const simulation = simulationOf(outcome.seed, options);
      console.log(explain(simulation, outcome, options));
      if (options.shrink) console.log(explainShrunk(simulation, simulate(simulation), options));
    },
  });
  clearInterval(timer);
  if (live) process.stdout.write('\r');
  return report(tally, options, total);
}

function report(tally: Tally, { jobs, level }: Options, total: string): boolean {
  console.log(`${tally.progress(total)} | ${jobs} processes | ${tally.perCore(jobs)}`);
  console.log(
    `${Math.round(tally.virtualMs / 1000)} virtual seconds, ${tally.faults} faults, ${tally.committed} txns committed, ${tally.repeated} seeds run twice. It happened:`,
  );
  for (const line of tally.sometimes(level)) console.log(line);
  for (const { seed, violation } of tally.failures.slice(FAILURES_EXPLAINED))
    console.log(`seed ${seed} fails too: ${violation?.property ?? 'Determinism'}: ${violation?.message.split('\n')[0] ?? ''}`);
  for (const line of tally.outages()) console.log(line);
  const never = tally.never(level);
  if (never.length > 0) console.log(`${never.length} conditions were never met`);
  return tally.failures.length === 0 && (never.length === 0 || tally.seeds < SEEDS_FOR_ALL_CONDITIONS);
}

function printHashes(options: Options): void {
  const { from, seeds, level } = options;
  for (let seed = from; seed < from + seeds; seed++) console.log(`${level} ${seed} ${simulate(simulationOf(seed, options)).traceHash}`);
}

await command(async () => {
  const options = readOptions();
  if (options === undefined) console.log(USAGE);
  else if (options.hashes) printHashes(options);
  else return options.seed === undefined ? runMany(options) : runOne(options.seed, options);
  return true;
});
