/**
 * Writes an exported subtree. It checks the whole file and rehearses its writes before it
 * makes any. It deletes nothing, so it can be repeated after a failure.
 */
import { createHash, type Hash } from 'node:crypto';
import { type Client, inBatches, unless } from '@quorate/client/internal';
import { parentOf } from '@quorate/protocol';
import { childrenEver } from '@quorate/protocol/internal';
import type { Imported } from '../answers/tree.js';
import { ApiError, badRequest } from '../api-error.js';
import { type Seen, writeData } from './changes.js';
import { Rehearsal, type Write } from './rehearsal.js';
import { checkSteps, raiseSequence, type Sequence } from './sequences.js';
import { type ImportedZnode, SubtreeFile } from './subtree-file.js';
import { isMasked, isReserved, withPartialResult } from './znodes.js';

export interface ImportOptions {
  readonly znodesMax: number;
  /** True to replace data that differs. Otherwise such a znode refuses the import. */
  readonly overwrite: boolean;
  /** True to count only. */
  readonly dryRun: boolean;
  /** The `plan` of a dry run. The import is refused if it would write other znodes than that. */
  readonly plan?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The differences between a file and the tree, by the positions in the file. */
interface Plan {
  readonly creates: number[];
  /** The znodes that have other data. */
  readonly changes: Map<number, Seen>;
  /** The digest of both. */
  readonly hash: Hash;
  /** The counters that are behind. Children that the import creates are not subtracted. */
  readonly behind: (Sequence & { readonly steps: number })[];
  unchanged: number;
}

/** @throws ApiError before any write if one would fail; any error of a write. */
export async function importSubtree(client: Client, top: string, subtree: unknown, options: ImportOptions): Promise<Imported> {
  const { znodesMax, overwrite, dryRun, signal } = options;
  const file = new SubtreeFile(top, subtree, znodesMax);
  await file.check(client.clock);
  await client.sync('/', { signal });
  const { creates, changes, hash, behind, unchanged } = await compare(client, file, new Rehearsal(client, top, { signal }), signal);
  const counts = { created: creates.length, changed: changes.size, unchanged };
  const plan = hash.digest('base64url');
  if (dryRun) return { ...counts, plan };
  if ((options.plan ?? plan) !== plan)
    throw new ApiError('CONFLICT', `znodes at or below ${top} have changed since the comparison: nothing was imported`);
  const [first] = changes.keys();
  if (first !== undefined && !overwrite)
    throw new ApiError(
      'CONFLICT',
      `${changes.size} znodes have other data, first ${file.znodeAt(first).path}: nothing was imported. Allow overwrite`,
    );
  const create = ({ path, data, acl, lifetime }: ImportedZnode): Promise<unknown> =>
    data === null ? client.createNull(path, { acl, ...lifetime, signal }) : client.create(path, data, { acl, ...lifetime, signal });
  const change = ({ index, path, data }: ImportedZnode): Promise<unknown> =>
    writeData(client, path, data, changes.get(index) as Seen, { signal });
  try {
    if (top !== '/' && creates[0] === 0) await client.ensurePath(parentOf(top), { signal });
    // The requests of a session are applied in order, so a child may follow its parent at once.
    for (const batch of file.batches(creates)) await Promise.all(batch.map(create));
    for (const batch of file.batches(changes.keys())) await Promise.all(batch.map(change));
    await inBatches(behind, (sequence) => raiseSequence(client, sequence, { signal }));
  } catch (error) {
    throw withPartialResult(error, 'A part may be imported already: remove the cause, and import again');
  }
  return counts;
}

async function compare(client: Client, file: SubtreeFile, rehearsal: Rehearsal, signal: AbortSignal | undefined): Promise<Plan> {
  const plan: Plan = { creates: [], changes: new Map(), hash: createHash('sha256'), behind: [], unchanged: 0 };
  for (const batch of file.batches()) {
    const reserved = batch.find(({ path }) => isReserved(client, path));
    if (reserved !== undefined) throw badRequest(`${reserved.path} belongs to the servers: import to another path`);
    const present = await Promise.all(batch.map(({ path }) => unless('NO_NODE', client.getDataOrNull(path, { signal }))));
    const writes: Write[] = [];
    const raises: Write[] = [];
    for (const [at, znode] of batch.entries()) {
      const found = present[at];
      if (found === undefined && znode.acl?.some(isMasked))
        throw badRequest(`the ACL of ${znode.path} lacks the hash of a digest id: write it into the file, or remove "acl" there`);
      if (found === undefined) plan.creates.push(znode.index);
      else if (hasData(znode, found.data)) plan.unchanged++;
      else plan.changes.set(znode.index, { version: found.stat.version, mzxid: found.stat.mzxid });
      if (found === undefined || plan.changes.has(znode.index)) {
        writes.push({ ...znode, stat: found?.stat });
        plan.hash.update(`${znode.index}:${found?.stat.mzxid},`);
      }
      const steps = znode.next - (found === undefined ? 0 : childrenEver(found.stat));
      if (steps <= 0) continue;
      plan.behind.push({ path: znode.path, next: znode.next, steps });
      raises.push({ ...znode, stat: found?.stat });
    }
    await rehearsal.add(writes);
    await Promise.all(raises.map((znode) => rehearsal.raise(znode)));
  }
  checkSteps(plan.behind);
  await rehearsal.end();
  return plan;
}

function hasData({ data, isExact }: ImportedZnode, found: Uint8Array | null): boolean {
  if (found !== null && data !== null) return Buffer.compare(found, data) === 0;
  return found === data || (!isExact && data?.length === 0);
}
