/**
 * `npm run check crash` kills one, a quorum or all of three server processes with SIGKILL under
 * load. The servers use files and TLS, and must recover without help.
 *
 *     --rounds 1000   the number of rounds
 *     --seed 1        the seed for the choice of victims and moments
 *     --trace         checks the order of system calls instead; needs Linux and strace
 *     --mutants       injects bugs, which must all be found; also works with --trace
 *
 * Exits with 1 if an acknowledged write is lost, a value of 0 B to 900 kB reads wrongly, a counter
 * decreases, a session expires, a server does not recover, or the trees differ. Exits with 2 if the
 * command line is invalid.
 */
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { Authority } from '../../harness/certificates.ts';
import { command, whole } from '../../harness/command-line.ts';
import { foundEnsemble, PROGRAM } from '../../harness/quorate.ts';
import { tryMutants } from '../../harness/try-servers.ts';
import { FLUSH_MUTANTS, MUTANTS } from './mutants.ts';
import { type RoundsOptions, type RoundsResult, runRounds } from './rounds.ts';
import { traceWrites } from './trace.ts';

const SERVERS = 3;
const TICK_TIME_MS = 200;
const ROUNDS_PER_LINE = 50;
const FAULTS_SHOWN = 10;
const SETTINGS: readonly string[] = [
  `tickTime=${TICK_TIME_MS}`,
  // A busy machine must not make the ensemble lose its leader.
  ...['initLimit=50', 'syncLimit=20'],
  'maxSessionTimeout=60000',
  // Take snapshots often.
  'snapCount=2000',
];

type Plan = Omit<RoundsOptions, 'servers'>;

async function crash(program: string, plan: Plan): Promise<RoundsResult> {
  return inTemporaryFolder(async (folder) => {
    const authority = await Authority.found('the ensemble');
    const tls = () => authority.issue('127.0.0.1');
    const servers = await foundEnsemble({ program, folder, servers: SERVERS, settings: SETTINGS, tls });
    try {
      return await runRounds({ ...plan, servers });
    } finally {
      await Promise.all(servers.map((server) => server.kill()));
    }
  });
}

async function tryServers(program: string, plan: Plan): Promise<boolean> {
  const result = await crash(program, plan);
  const { rounds, acknowledged, unknown, ledgerWrites, restartsMs, faults, hash } = result;
  const times = restartsMs.toSorted((a, b) => a - b);
  const at = (share: number): string => `${Math.round(times[Math.floor(share * (times.length - 1))] ?? 0)}`;
  console.log(`seed ${plan.seed}: ${rounds} rounds, ${acknowledged} writes acknowledged, ${unknown} unknown`);
  console.log(`${ledgerWrites} further writes had values from 0 B to 900 kB`);
  console.log(`${times.length} restarts until served: median ${at(0.5)} ms, 99 % ${at(0.99)} ms, longest ${at(1)} ms`);
  if (hash !== undefined) console.log(`all trees: ${hash}`);
  for (const fault of faults) console.log(`WRONG in round ${rounds + 1}: ${fault}`);
  return faults.length === 0;
}

async function tryTrace(program: string): Promise<boolean> {
  const { modes, writes, faults } = await inTemporaryFolder((folder) => traceWrites(program, folder));
  console.log(`${modes.join(', ')}: ${writes} writes followed, ${faults.length} wrong`);
  for (const fault of faults.slice(0, FAULTS_SHOWN)) console.log(`WRONG: ${fault}`);
  return faults.length === 0;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      rounds: { type: 'string', default: '1000' },
      seed: { type: 'string', default: '1' },
      trace: { type: 'boolean', default: false },
      mutants: { type: 'boolean', default: false },
    },
  });
  const plan: Plan = {
    rounds: whole('rounds', values.rounds, 1),
    seed: whole('seed', values.seed, 0),
    onRound: (round) => {
      if (round % ROUNDS_PER_LINE === 0) console.log(`${round} rounds`);
    },
  };
  return inTemporaryFolder(async (folder) => {
    const { trace, mutants } = values;
    if (mutants && trace) return tryMutants(folder, FLUSH_MUTANTS, (program) => inTemporaryFolder((home) => traceWrites(program, home)));
    if (mutants) return tryMutants(folder, MUTANTS, (program) => crash(program, plan));
    const program = await bundle(PROGRAM, { folder });
    return trace ? tryTrace(program) : tryServers(program, plan);
  });
});
