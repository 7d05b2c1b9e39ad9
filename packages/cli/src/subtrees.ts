/** `quorate export-tree` and `quorate import-tree`: a subtree of any ZooKeeper as JSON. */
import { createReadStream } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Client } from '@quorate/client';
import { Backlog, memoryLimits, realClock } from '@quorate/ports/internal';
import { pathFault } from '@quorate/protocol';
import { closeSession, openSession, REACH_HELP, type Reached, reach, reachOptions } from './given-client.js';
import { readExport } from './given-file.js';
import { givenPlace, PLACE_HELP } from './given-place.js';
import { ExitCode, type Io, UsageError, writeLines } from './io.js';
import { keepOutputPrivate } from './private-output.js';

const ZNODES_MAX = 1_000_000;
const BYTES_MAX = 128 * 2 ** 20;
/** The heap of an exported znode, without its path and its data. */
const ZNODE_BYTES = 150;

export const EXPORT_TREE_HELP = `quorate export-tree PLACE PATH [options]: writes a subtree to standard output, as JSON

${PLACE_HELP}
${REACH_HELP}
Ephemerals are left out. Sequential numbers, TTLs and ACLs are kept, with the hashes of digest ids
if the client may see them. The limits are ${ZNODES_MAX} znodes and ${BYTES_MAX / 2 ** 20} MiB.

Exit code: 0 on success, 1 on failure or if ACLs have hidden a part, 2 for invalid options.
`;

export const IMPORT_TREE_HELP = `quorate import-tree PLACE PATH FILE [options]: creates the znodes of an export at PATH

${PLACE_HELP}
FILE is the output of export-tree or of the dashboard, or - for standard input.

  --overwrite           replace data that differs; otherwise such a znode refuses the import
  --dry-run             only check and count what would be done

${REACH_HELP}
It deletes nothing, and keeps the ACLs of znodes that exist. After a failure, run it again.
`;

export const importTreeOptions = { ...reachOptions, overwrite: { type: 'boolean' }, 'dry-run': { type: 'boolean' } } as const;

export async function exportTree(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: reachOptions, allowPositionals: true });
  if (positionals.length !== 2)
    throw new UsageError('export-tree takes HOSTS and PATH, like 127.0.0.1:2181 /config, or another PLACE and PATH');
  const [where, path] = positionals as [string, string];
  checkPath(path);
  keepOutputPrivate(io);
  const { exportSubtree, exportText } = await import('./dashboard-parts.js');
  const held = new Backlog(realClock);
  using _release = { [Symbol.dispose]: () => held.add(-held.bytes) };
  const onRead = (bytes: number): void => {
    held.add(ZNODE_BYTES + bytes);
    if (held.isFull())
      throw new Error(
        `${path} is too large for the memory of this process: export its parts, or raise --max-old-space-size in NODE_OPTIONS`,
      );
  };
  const options = { znodesMax: ZNODES_MAX, bytesMax: BYTES_MAX, keepsDigests: true, signal: io.stop, onRead };
  await using reached = await reach(givenPlace(where, { values, io, bareName: 'host' }), values, io);
  const subtree = await withClient(reached, io, (client) => {
    const read = (outer: Client) => exportSubtree(client, path, { ...options, outer });
    return client.chroot === '/'
      ? read(client)
      : withClient({ ...reached, connector: { ...reached.connector, chroot: undefined } }, io, read);
  });
  for (const piece of exportText(subtree)) {
    // A pipe would otherwise keep the whole text in the heap.
    const error = await new Promise<Error | null | undefined>((resolve) => writeLines(io.stdout, piece, resolve));
    if (error) throw new Error(`the export is incomplete: ${error.message}`, { cause: error });
  }
  const { ephemerals, hidesTtls, unreadable } = subtree;
  if (hidesTtls) io.stderr.write('these servers do not tell which znodes have a TTL, so an import will ask for them\n');
  if (ephemerals !== undefined) io.stderr.write(`ephemerals that were left out: ${ephemerals}\n`);
  if (unreadable === undefined) return ExitCode.OK;
  io.stderr.write(`quorate: ACLs have hidden ${unreadable.length} of the znodes, which "unreadable" lists: log in to export them\n`);
  return ExitCode.FAILED;
}

export async function importTree(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: importTreeOptions, allowPositionals: true });
  if (positionals.length !== 3) throw new UsageError('import-tree takes PLACE, PATH and FILE, like 127.0.0.1:2181 /config config.json');
  const [where, path, file] = positionals as [string, string, string];
  const { overwrite = false, 'dry-run': dryRun = false } = values;
  checkPath(path);
  const { importSubtree, parseExport } = await import('./dashboard-parts.js');
  const [input, name] = file === '-' ? [io.stdin, 'the input'] : [createReadStream(file), file];
  const subtree = parseExport(await readExport(input, name, memoryLimits()), name);
  const options = { znodesMax: ZNODES_MAX, overwrite, dryRun, signal: io.stop };
  await using reached = await reach(givenPlace(where, { values, io, bareName: 'host' }), values, io);
  const { created, changed, unchanged } = await withClient(reached, io, (client) => importSubtree(client, path, subtree, options));
  io.stdout.write(`${dryRun ? 'nothing was written; it would be: ' : ''}${created} created, ${changed} changed, ${unchanged} unchanged\n`);
  if (changed > 0 && !overwrite) throw new Error(`${changed} znodes have other data, so the import needs --overwrite`);
  return ExitCode.OK;
}

function checkPath(path: string): void {
  const fault = pathFault(path);
  if (fault !== undefined) throw new UsageError(`PATH must be that of a znode, like /config: ${fault}`);
}

async function withClient<T>(reached: Reached, io: Io, work: (client: Client) => Promise<T>): Promise<T> {
  const client = await openSession(reached, io);
  try {
    await client.sync('/', { signal: io.stop });
    return await work(client);
  } finally {
    await closeSession(client);
  }
}
