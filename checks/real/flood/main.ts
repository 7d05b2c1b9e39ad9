/**
 * `npm run check flood` floods a server process with connections. Some are mute, some send one byte
 * at a time, some never read, some send as fast as they can, and many share one address.
 * Well-behaved clients must not notice. A second server must keep working with fewer file
 * descriptors than connections.
 *
 *     --connections 10000   the size of the flood
 *     --mutants             removes a defence at a time; the check must then fail
 *
 * Exits with 1 if a well-behaved client waits too long or loses its session, a bad connection is
 * not closed in time, or the server uses too much memory. Exits with 2 if the command line is
 * invalid. Needs all of 127.0.0.0/8 as loopback (Linux), and two open files per connection.
 *
 * Of the well-behaved calls, 99 % must take less than a third of the session timeout.
 */
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { type EnsembleOptions, foundEnsemble, PROGRAM } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { tryMutants } from '../../harness/try-servers.ts';
import { FEW_FILES_SETTINGS, fewFiles, floodFewFiles } from './few-files.ts';
import { type FloodResult, flood, LOYAL_COUNT, PER_ADDRESS_MAX } from './flood.ts';
import { MUTANTS } from './mutants.ts';

const START_MS_MAX = 20_000;
const MEGABYTE = 1024 * 1024;

interface Programs {
  readonly server: string;
  readonly crowd: string;
}

async function run({ server: program, crowd }: Programs, connections: number): Promise<FloodResult> {
  const settings = [`maxCnxns=${connections + LOYAL_COUNT}`];
  const result = await withServer({ program, settings, perAddressMax: PER_ADDRESS_MAX }, (server) => flood({ server, crowd, connections }));
  if (result.faults.length > 0) return result;
  const faults = await withServer({ program, settings: FEW_FILES_SETTINGS, launcher: fewFiles }, (server) => floodFewFiles(server, crowd));
  return { ...result, faults };
}

async function withServer<T>(
  options: Omit<EnsembleOptions, 'folder' | 'servers'>,
  task: (server: ServerProcess) => Promise<T>,
): Promise<T> {
  return inTemporaryFolder(async (folder) => {
    const [server] = await foundEnsemble({ ...options, folder, servers: 1 });
    if (server === undefined) throw new RangeError('an ensemble has a server');
    try {
      await server.start(START_MS_MAX);
      return await task(server);
    } finally {
      await server.kill();
    }
  });
}

function report({ gatheredMs, fates, calm, flooded, memory, bytesMax, faults }: FloodResult): boolean {
  console.log(`gathered in ${seconds(gatheredMs)}`);
  for (const { kind, count, open, longestMs, kept, answers } of fates) {
    const session = kind === 'deaf' ? `, ${kept} sessions kept` : '';
    const asked = kind === 'hasty' ? `, ${answers} answers` : '';
    console.log(`${kind}: ${count}, ${open} still connected, the others cut off after at most ${seconds(longestMs)}${session}${asked}`);
  }
  for (const [name, { count, p50, p99, longest }] of Object.entries({ before: calm, meanwhile: flooded }))
    console.log(`${LOYAL_COUNT} clients ${name}: ${count} requests, median ${ms(p50)}, 99 % ${ms(p99)}, longest ${ms(longest)}`);
  const { before, most, after } = memory;
  console.log(`memory: ${megabytes(before)} before, ${megabytes(most)} at most of ${megabytes(bytesMax)}, ${megabytes(after)} after`);
  for (const fault of faults) console.log(`WRONG: ${fault}`);
  return faults.length === 0;
}

const seconds = (timeMs: number): string => `${(timeMs / 1000).toFixed(1)} s`;
const ms = (timeMs: number): string => `${timeMs.toFixed(1)} ms`;
const megabytes = (bytes: number): string => `${Math.round(bytes / MEGABYTE)} MiB`;

await command(async () => {
  const { values } = parseArgs({
    options: { connections: { type: 'string', default: '10000' }, mutants: { type: 'boolean', default: false } },
  });
  const connections = whole('connections', values.connections, 500);
  return inTemporaryFolder(async (folder) => {
    const crowd = await bundle(new URL('./crowd.ts', import.meta.url), { folder });
    if (values.mutants) return tryMutants(folder, MUTANTS, (server) => run({ server, crowd }, connections));
    return report(await run({ server: await bundle(PROGRAM, { folder }), crowd }, connections));
  });
});
