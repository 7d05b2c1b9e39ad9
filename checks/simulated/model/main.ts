/**
 * `npm run check model` explores every interleaving of small ensembles of the shipped core
 * (docs/internals/model-checking.md). By default it runs all scopes, in two processes.
 *
 *     --short     all scopes but the five largest
 *     --servers 3 --txns 2 --crashes 1 --elections 2 [--timeouts 0] [--cuts 0]
 *     --from start --servers 2 --dfs --max-states 5000000 [--every-order]
 *     --change 1,2:1,3 --txns 3              voters 1 and 2 become 1 and 3, by the third txn
 *     --wipes N                              up to N restarts with an empty store
 *     --damaged N                            up to N unreadable entries on the initial disks
 *     --hand-overs N                         up to N requests to a leader to hand over
 *     --beats N                              up to N heartbeats, at which a new epoch can begin
 *     --epoch-txns N                         the counter of an epoch runs out after N txns
 *     --mutants [--only ZK-4646,ZK-4643]     injects known bugs, which must all be found
 *
 * Exits with 1 if a property fails, a scope is not exhausted, or a bug is not found. Exits with 2
 * if the command line is invalid.
 *
 * A scope that begins at `start` with three servers and a crash is already too large.
 */
import { parseArgs } from 'node:util';
import type { Scope } from '../../../packages/testkit/src/self-test/model/scope.ts';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { inParallel } from '../../harness/parallel.ts';
import { checkMutants } from './mutants.ts';
import { line, scopeName } from './report.ts';
import { CHILD, type ModelTask, runModel } from './run.ts';

const NONE = { timeouts: 0, cuts: 0, wipes: 0, beats: 0, handOvers: 0 };
const BASE: Scope = { ...NONE, servers: 3, txns: 1, crashes: 1, elections: 2, from: 'elected', orders: 'one' };

/** The scopes of `--short`. */
const SHORT_SCOPES: readonly Scope[] = [
  { ...BASE, crashes: 1, elections: 1, wipes: 1, beats: 1 },
  { ...BASE, txns: 2, crashes: 0, elections: 1, epochTxnsMax: 1 },
  { ...BASE, crashes: 0, elections: 1, handOvers: 1 },
  { ...BASE, crashes: 0, elections: 1, damaged: 2 },
  { ...BASE, txns: 3, elections: 1, from: 'discovered', change: { from: [1, 2], to: [1, 3] } },
  { ...BASE, servers: 2, txns: 4, elections: 3, from: 'discovered', change: { from: [1], to: [2] } },
  { ...BASE, servers: 2, txns: 2, timeouts: 1, elections: 2, damaged: 2 },
  { ...BASE, servers: 2, txns: 1, timeouts: 1, elections: 4, orders: 'all' },
  { ...BASE, servers: 2, txns: 2, elections: 4, from: 'start' },
  { ...BASE, servers: 2, txns: 2, elections: 4, orders: 'all' },
];

/** The default scopes. */
const SCOPES: readonly Scope[] = [
  BASE,
  { ...BASE, txns: 2, crashes: 0 },
  { ...BASE, crashes: 0, from: 'start' },
  { ...BASE, servers: 2, txns: 1, timeouts: 1, elections: 3, from: 'start' },
  { ...BASE, servers: 2, txns: 2, crashes: 2, elections: 4, orders: 'all' },
  ...SHORT_SCOPES,
];

/** The events that the scopes together must reach, so that no property holds vacuously. */
const MUST_HAPPEN = [
  ...['OPEN', 'FOLLOWERINFO', 'LEADERINFO', 'ACKEPOCH', 'DIFF', 'TRUNC', 'SNAP', 'PROPOSAL', 'COMMIT', 'NEWLEADER', 'ACK', 'UPTODATE'],
  ...[
    'HANDOVER',
    'OBSERVERINFO',
    'notify',
    'elect',
    'complete',
    'answer',
    'propose',
    'crash',
    'restart',
    'close',
    'wipe',
    'beat',
    'handOver',
    'vote given back',
    'store mended',
    'MEND',
    'FOUND',
  ],
  ...['timer election', 'timer finalize', 'timer init', 'timer mend', 'timer tick'],
];

/** The options that have a default, and so do not show that the user has chosen a scope. */
const HOW = new Set(['dfs', 'short', 'mutants', 'only', 'max-states', 'every-order']);

const JOBS = 2;
const STATES_MAX = 50_000_000;

interface Options {
  readonly tasks: readonly ModelTask[];
  readonly mutants: readonly string[] | undefined;
}

function changeOf(text: string): NonNullable<Scope['change']> {
  if (!/^\d(?:,\d)*:\d(?:,\d)*$/.test(text)) throw new RangeError(`--change lists the old and new voters like 1,2:1,3, not "${text}"`);
  const [from = [], to = []] = text.split(':').map((list) => list.split(',').map(Number));
  return { from, to };
}

/** @throws RangeError if the change could never happen within its scope. */
function checkChange({ change, txns, servers }: Scope): void {
  if (change === undefined) return;
  if (txns < 3) throw new RangeError(`--change is the third txn, so --txns must be at least 3, not ${txns}`);
  const stranger = [...change.from, ...change.to].find((sid) => sid < 1 || sid > servers);
  if (stranger !== undefined) throw new RangeError(`--change may name the servers 1 to ${servers}, not ${stranger}`);
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      servers: { type: 'string' },
      txns: { type: 'string' },
      crashes: { type: 'string' },
      timeouts: { type: 'string' },
      cuts: { type: 'string' },
      elections: { type: 'string' },
      wipes: { type: 'string' },
      damaged: { type: 'string' },
      beats: { type: 'string' },
      'hand-overs': { type: 'string' },
      'epoch-txns': { type: 'string' },
      change: { type: 'string' },
      from: { type: 'string' },
      'every-order': { type: 'boolean', default: false },
      dfs: { type: 'boolean', default: false },
      short: { type: 'boolean', default: false },
      'max-states': { type: 'string', default: String(STATES_MAX) },
      mutants: { type: 'boolean', default: false },
      only: { type: 'string', multiple: true, default: [] },
    },
  });
  const number = (name: keyof typeof values, otherwise: number, low: number): number => whole(name, String(values[name] ?? otherwise), low);
  const from = values.from ?? BASE.from;
  if (from !== 'start' && from !== 'elected' && from !== 'discovered')
    throw new RangeError(`--from is "start", "elected" or "discovered", not "${from}"`);
  const scope: Scope = {
    servers: number('servers', BASE.servers, 2),
    txns: number('txns', BASE.txns, 0),
    crashes: number('crashes', BASE.crashes, 0),
    timeouts: number('timeouts', BASE.timeouts, 0),
    cuts: number('cuts', BASE.cuts, 0),
    elections: number('elections', BASE.elections, 1),
    wipes: number('wipes', BASE.wipes, 0),
    damaged: number('damaged', 0, 0),
    beats: number('beats', BASE.beats, 0),
    handOvers: number('hand-overs', BASE.handOvers, 0),
    ...(values['epoch-txns'] !== undefined && { epochTxnsMax: number('epoch-txns', 1, 1) }),
    ...(values.change !== undefined && { change: changeOf(values.change) }),
    from,
    orders: values['every-order'] ? 'all' : 'one',
  };
  checkChange(scope);
  const named = values['every-order'] || Object.keys(values).some((name) => !HOW.has(name));
  const order = values.dfs ? 'depth' : 'breadth';
  const statesMax = number('max-states', STATES_MAX, 1);
  return {
    tasks: (named ? [scope] : values.short ? SHORT_SCOPES : SCOPES).map((one) => ({ scope: one, order, statesMax })),
    mutants: values.mutants ? values.only.flatMap((list) => list.split(',')) : undefined,
  };
}

/** Returns true if every scope was exhausted and every property held. */
async function checkScopes(tasks: readonly ModelTask[], folder: string): Promise<boolean> {
  const program = await bundle(CHILD, { folder });
  const live = process.stdout.isTTY === true;
  const happened = new Set<string>();
  let clean = true;
  const check = async (task: ModelTask): Promise<void> => {
    const { scope } = task;
    const outcome = await runModel(program, task, (progress) => {
      if (live) process.stdout.write(`\r${scopeName(scope)}: ${progress.states} states, depth ${progress.depth}   `);
    });
    if (live) process.stdout.write('\r');
    console.log(line(scope, outcome));
    for (const step of outcome.violation?.trace ?? []) console.log(`  ${step}`);
    for (const [kind] of outcome.happened) happened.add(kind);
    if (outcome.violation !== undefined || !outcome.exhausted) clean = false;
  };
  const startedAt = performance.now();
  await inParallel(
    JOBS,
    tasks.map((task) => () => check(task)),
  );
  console.log(`${tasks.length} scopes in ${Math.round((performance.now() - startedAt) / 1000)} s on ${JOBS} processes`);
  // `--short` omits the only scope that waits for a better vote: three servers from the start.
  const expected = tasks.length < SCOPES.length ? MUST_HAPPEN.filter((kind) => kind !== 'timer finalize') : MUST_HAPPEN;
  const never = expected.filter((kind) => !happened.has(kind));
  if (tasks.length === 1 || never.length === 0) return clean;
  console.log(`never happened: ${never.join(', ')}`);
  return false;
}

await command(async () => {
  const { tasks, mutants } = readOptions();
  return inTemporaryFolder((folder) =>
    mutants === undefined ? checkScopes(tasks, folder) : checkMutants(mutants, { folder, jobs: JOBS }),
  );
});
