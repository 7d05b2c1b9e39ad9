/**
 * Writes an exported subtree. It checks the whole file and compares it with the tree before it
 * writes anything. It deletes nothing, so it can be repeated after a failure.
 */
import { type Client, inBatches, unless } from '@quorate/client/internal';
import { type Acl, FRAME_BYTES_MAX, parentOf, pathFault, permissionsOf } from '@quorate/protocol/internal';
import type { Imported } from '../answers.js';
import { ApiError, badRequest } from '../api-error.js';
import { below } from './export-subtree.js';
import { bytesIn, isMasked, isReserved, withPartialResult, writeData } from './znodes.js';

export interface ImportOptions {
  readonly znodesMax: number;
  /** True to replace data that differs. Otherwise such a znode refuses the import. */
  readonly overwrite: boolean;
  /** True to count only. */
  readonly dryRun: boolean;
  readonly signal?: AbortSignal | undefined;
}

interface ImportedZnode {
  readonly path: string;
  readonly data: Uint8Array | null;
  /** False if the file does not tell null from empty data, so that either will do. */
  readonly isExact: boolean;
  readonly acl: readonly Acl[] | undefined;
}

/** @throws ApiError BAD_REQUEST, TOO_LARGE or CONFLICT before any write; any error of a write. */
export async function importSubtree(client: Client, top: string, subtree: unknown, options: ImportOptions): Promise<Imported> {
  const { znodesMax, overwrite, dryRun, signal } = options;
  const wanted = parseSubtree(top, subtree, znodesMax);
  const reserved = wanted.find(({ path }) => isReserved(client, path));
  if (reserved !== undefined) throw badRequest(`${reserved.path} belongs to the servers: import to another path`);
  const steps = await inBatches(wanted, async (znode) => {
    const found = await unless('NO_NODE', client.getDataOrNull(znode.path, { signal }));
    const action = found === undefined ? 'create' : hasData(znode, found.data) ? 'keep' : 'change';
    return { ...znode, action, version: found?.stat.version };
  });
  const [creates, changes] = [steps.filter(({ action }) => action === 'create'), steps.filter(({ action }) => action === 'change')];
  const masked = creates.find(({ acl }) => acl?.some(isMasked));
  if (masked !== undefined)
    throw badRequest(`the ACL of ${masked.path} lacks the hash of a digest id: write it into the file, or remove "acl" there`);
  const counts = { created: creates.length, changed: changes.length, unchanged: steps.length - creates.length - changes.length };
  if (dryRun) return counts;
  const conflict = `${changes.length} znodes have other data, first ${changes[0]?.path}: nothing was imported. Allow overwrite`;
  if (changes.length > 0 && !overwrite) throw new ApiError('CONFLICT', conflict);
  try {
    if (top !== '/' && creates[0]?.path === top) await client.ensurePath(parentOf(top), { signal });
    // The requests of a session are applied in order, so a child may follow its parent at once.
    await inBatches(creates, ({ path, data, acl }) =>
      data === null ? client.createNull(path, { acl, signal }) : client.create(path, data, { acl, signal }),
    );
    await inBatches(changes, ({ path, data, version }) => writeData(client, path, data, { version, signal }));
  } catch (error) {
    throw withPartialResult(error, 'A part may be imported already: remove the cause, and import again');
  }
  return counts;
}

function hasData({ data, isExact }: ImportedZnode, found: Uint8Array | null): boolean {
  if (found !== null && data !== null) return Buffer.compare(found, data) === 0;
  return found === data || (!isExact && data?.length === 0);
}

function parseSubtree(top: string, subtree: unknown, znodesMax: number): ImportedZnode[] {
  const { format, znodes, nullData } = Object(subtree) as Record<string, unknown>;
  if (format !== 1 || !Array.isArray(znodes))
    throw badRequest('the subtree must be an export in format 1, like {"format": 1, "znodes": [{"path": "/", "text": "blue"}]}');
  if (znodes.length > znodesMax) throw new ApiError('TOO_LARGE', `the subtree has more than ${znodesMax} znodes: import it in parts`);
  if (nullData !== undefined && !(Array.isArray(nullData) && nullData.every((path) => typeof path === 'string')))
    throw badRequest('"nullData" must be a list of paths, like ["/", "/a"]');
  const nulls = new Set(nullData);
  const seen = new Set<string>();
  return znodes.map((entry, index): ImportedZnode => {
    const where = `znodes[${index}]`;
    const { path, acl, text, base64, ...others } = Object(entry) as Record<string, unknown>;
    const refuse = (reason: string): ApiError => badRequest(`${where} ${reason}`);
    if (typeof path !== 'string' || pathFault(path) !== undefined) throw refuse('must have a "path" like "/a/b"');
    const [other] = Object.keys(others);
    if (other !== undefined) throw refuse(`has the field ${JSON.stringify(other)}: the fields are path, text, base64 and acl`);
    if (seen.has(path)) throw refuse(`repeats the path ${path}`);
    if (path !== '/' && !seen.has(parentOf(path))) throw refuse(`is ${path}, so ${parentOf(path)} must come before it`);
    seen.add(path);
    const data = bytesIn({ text, base64 }, where);
    if (data.length + Buffer.byteLength(top + path) > FRAME_BYTES_MAX)
      throw new ApiError('TOO_LARGE', `${where} has ${data.length} bytes, and a znode must have less than 1 MiB`);
    // Somebody may have written data into the file, and left the list as it was.
    const isNull = nulls.has(path) && text === undefined && base64 === undefined;
    return {
      path: below(top, path),
      data: isNull ? null : data,
      isExact: nullData !== undefined,
      acl: acl === undefined ? undefined : parseAcl(acl, where),
    };
  });
}

function parseAcl(acl: unknown, where: string): Acl[] {
  const refusal = (): ApiError =>
    badRequest(`the "acl" of ${where} must be like [{"scheme": "world", "id": "anyone", "permissions": "r"}]`);
  if (!Array.isArray(acl) || acl.length === 0) throw refusal();
  return acl.map((entry) => {
    const { scheme, id, permissions } = Object(entry) as Record<string, unknown>;
    if (typeof scheme !== 'string' || typeof id !== 'string' || typeof permissions !== 'string' || !/^[cdrwa]*$/.test(permissions))
      throw refusal();
    return { perms: permissionsOf(permissions), id: { scheme, id } };
  });
}
