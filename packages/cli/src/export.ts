/** `quorate export`: makes a data directory for Apache ZooKeeper from a store. */
import { parseArgs } from 'node:util';
import { exportApache } from '@quorate/node';
import { formatZxid } from '@quorate/protocol';
import { checkDirectory } from './given-directory.js';
import { ExitCode, type Io, UsageError } from './io.js';
import { ProgressLine } from './progress.js';

export const EXPORT_HELP = `quorate export --data DIR APACHE-DIR [options]: writes a data directory for Apache ZooKeeper

DIR is the store of a stopped server, and is not modified. APACHE-DIR must be empty or absent.
Use it as dataDir in zoo.cfg. For an ensemble, copy one export to all servers, add a myid file to
each, and list all servers in zoo.cfg.

  --data DIR           the store
  --progress           show progress even if stderr is not a terminal
  --json               print the summary as JSON

Exit code: 0 on success, 1 on failure, 2 for invalid options.
`;

export const exportOptions = { data: { type: 'string' }, progress: { type: 'boolean' }, json: { type: 'boolean' } } as const;

/** Runs the export. Ignores `io.stop`, because a half-written directory is useless. */
export async function exportDirectory(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: exportOptions, allowPositionals: true });
  const [directory, ...more] = positionals;
  const { data: dataDir } = values;
  if (dataDir === undefined) throw new UsageError('nothing to export: give --data DIR, the store of a server that is stopped');
  if (directory === undefined || more.length > 0)
    throw new UsageError('export takes one directory to write, which is empty or not there yet');
  checkDirectory(dataDir, 'give the store of a server that is stopped by --data DIR');
  const line = new ProgressLine(io, values.progress);
  const exported = await exportApache({ dataDir, directory, onProgress: line.onProgress }).finally(() => line.end());
  const { snapshot, lastZxid, currentEpoch, znodes, sessions, voters } = exported;
  if (voters.length > 1)
    io.stderr.write(
      `this ensemble has the voters ${voters.join(', ')}, and the export does not name them: ` +
        "list all of Apache's servers in every zoo.cfg, or each server will run alone\n",
    );
  if (values.json === true) io.stdout.write(`${JSON.stringify({ ...exported, lastZxid: formatZxid(lastZxid) })}\n`);
  else io.stdout.write(`${znodes} znodes, ${sessions} sessions; last txn ${formatZxid(lastZxid)}, epoch ${currentEpoch}\n${snapshot}\n`);
  return ExitCode.OK;
}
