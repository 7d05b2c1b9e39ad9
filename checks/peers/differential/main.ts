/**
 * `npm run check differential` sends the same random histories of several sessions to Apache
 * ZooKeeper 3.8 and to Quorate over TCP. Replies, events, their order and closed connections must
 * match, except as docs/reference/compatibility.md lists. Finally Apache's log is replayed on our
 * tree, which must have the logged digest after each txn. Needs Debian's zookeeper and
 * default-jre-headless.
 *
 *     --runs 100            the number of histories
 *     --servers 3           three servers on each side; sessions move between them
 *     --servers 3 --alone   three Quorate servers against one Apache server
 *     --model               a model instead of Apache: no Java, ports or real time
 *     --seed N [--path P]   repeats a run, or with the path only its counter-example
 *     --steps 60            the most steps in a history
 *     --shrinks 500         the most runs for shrinking a history that differs
 *
 * Exits with 1 if a history differs, or if 500 or more runs miss a required outcome. Exits with 2
 * if the command line is invalid.
 */
import { parseArgs } from 'node:util';
import { VirtualClock } from 'quorate';
import { type StartedApache, startApache } from '../../harness/apache.ts';
import { readLogs } from '../../harness/apache-log.ts';
import { command, whole } from '../../harness/command-line.ts';
import { replay } from '../../harness/replay.ts';
import type { Started, Way } from '../../harness/way.ts';
import { columns } from './columns.ts';
import { type DifferentialOptions, differential } from './differential.ts';
import { startHeartbeat } from './heartbeat.ts';
import { KNOWN } from './known-differences.ts';
import { startModel } from './model.ts';
import { startOurs, startVirtual } from './ours.ts';
import { emptyCells, report } from './report.ts';

/** A run with this many histories must reach every required outcome. */
const RUNS_FOR_ALL_CELLS = 500;

interface Options extends Pick<DifferentialOptions, 'runs' | 'stepsMax' | 'shrinksMax' | 'seed' | 'path'> {
  readonly servers: number;
  /** True if Apache runs standalone, however many servers Quorate has. */
  readonly alone: boolean;
  readonly model: boolean;
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '100' },
      steps: { type: 'string', default: '60' },
      servers: { type: 'string', default: '1' },
      model: { type: 'boolean', default: false },
      alone: { type: 'boolean', default: false },
      shrinks: { type: 'string', default: '500' },
      seed: { type: 'string' },
      path: { type: 'string' },
    },
  });
  return {
    runs: whole('runs', values.runs, 1),
    stepsMax: whole('steps', values.steps, 1),
    servers: whole('servers', values.servers, 1),
    model: values.model,
    alone: values.alone,
    shrinksMax: whole('shrinks', values.shrinks, 0),
    seed: values.seed === undefined ? undefined : whole('seed', values.seed, -0x8000_0000),
    path: values.path,
  };
}

interface Contestants {
  readonly theirs: Started;
  readonly ours: Started;
  /** The folder of Apache's txn log. The model has none. */
  readonly logFolder?: string;
}

async function start({ servers, alone, model }: Options): Promise<Contestants> {
  if (!model) {
    const apache = await startAwake(alone ? 1 : servers);
    const theirs = { ...apache, ways: Array.from({ length: servers }, (_, i) => apache.ways[i % apache.ways.length] as Way) };
    return { theirs, ours: await startOurs(servers), logFolder: apache.logFolder };
  }
  const clock = new VirtualClock();
  return { theirs: startModel(servers, clock), ours: await startVirtual(servers, clock) };
}

/** Starts Apache servers. In an ensemble each gets a heartbeat (see heartbeat.ts). */
async function startAwake(servers: number): Promise<StartedApache> {
  const apache = await startApache(servers);
  if (servers === 1) return apache;
  const heartbeats = await Promise.all(apache.ways.map(startHeartbeat));
  return {
    ...apache,
    close() {
      for (const heartbeat of heartbeats) heartbeat.stop();
      return apache.close();
    },
  };
}

async function run(options: Options): Promise<boolean> {
  const { theirs, ours, logFolder } = await start(options);
  const started = performance.now();
  let shown = started;
  try {
    const { seed, tally, found } = await differential({
      ...{ ...options, theirs: theirs.ways, ours: ours.ways },
      // The model has no known differences.
      known: options.model ? [] : KNOWN,
      onHistory({ histories, steps }) {
        if (performance.now() < shown + 10_000) return;
        shown = performance.now();
        console.log(`${histories} of ${options.runs} histories, ${steps} steps`);
      },
    });
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    console.log(`seed ${seed}: ${tally.histories} histories, ${tally.steps} steps in ${seconds} s`);
    if (tally.lateHistories > 0) console.log(`${tally.lateHistories} histories differed after a late answer, and matched when repeated`);
    for (const line of report(tally)) console.log(line);
    if (found === undefined) {
      if (logFolder !== undefined) await replayLog(logFolder);
      return checkCells(emptyCells(tally), options.runs);
    }
    const again = `--steps ${options.stepsMax} --servers ${options.servers}${options.model ? ' --model' : ''}${options.alone ? ' --alone' : ''} --seed ${seed} --path ${found.path}`;
    console.log(`\nA history differs. To repeat it: npm run check differential -- ${again}\n`);
    if (!found.again.differs) console.log('It was run once more, and did not differ.');
    for (const line of columns(found.outcome.laps, options.model ? 'model' : undefined)) console.log(line);
    return false;
  } finally {
    await ours.close();
    await theirs.close();
  }
}

async function replayLog(folder: string): Promise<void> {
  const { compared } = replay(await readLogs(folder));
  console.log(`replayed ${compared} txns of Apache's log on our tree: all digests match`);
}

function checkCells(empty: readonly string[], runs: number): boolean {
  if (empty.length > 0) console.log(`never met: ${empty.join('; ')}`);
  return empty.length === 0 || runs < RUNS_FOR_ALL_CELLS;
}

await command(async () => run(readOptions()));
