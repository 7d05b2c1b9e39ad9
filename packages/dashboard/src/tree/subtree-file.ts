/** The znodes of an import. Their data are decoded anew for each pass, a few at a time. */
import { asStored, type CreateOptions } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { type Acl, CreateMode, FRAME_BYTES_MAX, isTtl, parentOf, pathFault, permissionsOf } from '@quorate/protocol/internal';
import { ApiError, badRequest } from '../api-error.js';
import { mayBeBound, refuseBound } from './bound-znodes.js';
import { SequencesInNames } from './sequences.js';
import { shortKey } from './short-key.js';
import { below, bytesIn } from './znodes.js';

/** The number of znodes, and their size, at which a batch is full. */
const BATCH_ZNODES_MAX = 32;
const BATCH_BYTES_MAX = 2 * 2 ** 20;
/** The heap of an entry of an ACL, without its id. */
const ACL_ENTRY_BYTES = 200;

export interface ImportedZnode {
  /** The position in the file. */
  readonly index: number;
  readonly path: string;
  readonly pathInFile: string;
  readonly data: Uint8Array | null;
  /** False if the file does not tell null from empty data, so that either will do. */
  readonly isExact: boolean;
  readonly acl: readonly Acl[] | undefined;
  /** The options of `create` for a container or a znode with a TTL. */
  readonly lifetime: Pick<CreateOptions, 'mode' | 'ttlMs'> | undefined;
  /** The next sequential number of its children; 0 if the file gives none. */
  readonly next: number;
}

export class SubtreeFile {
  readonly #top: string;
  readonly #znodes: readonly unknown[];
  readonly #sequences: readonly unknown[];
  readonly #inNames: SequencesInNames | undefined;
  readonly #lifetimes: readonly unknown[];
  readonly #nullData: readonly unknown[] | undefined;
  /** The positions of the znodes that `nullData` lists, once the file is checked. */
  readonly #nulls = new Set<number | undefined>();
  /** The entries of `sequences` and `lifetimes` by position, once the file is checked. */
  readonly #nextAt = new Map<number | undefined, number>();
  readonly #lifetimeAt = new Map<number | undefined, ImportedZnode['lifetime']>();

  constructor(top: string, subtree: unknown, znodesMax: number) {
    const { format, znodes, nullData, sequences, lifetimes = [], hidesTtls } = Object(subtree) as Record<string, unknown>;
    if (format !== 1 || !Array.isArray(znodes))
      throw badRequest('the subtree must be an export in format 1, like {"format": 1, "znodes": [{"path": "/", "text": "blue"}]}');
    if (znodes.length > znodesMax) throw new ApiError('TOO_LARGE', `the subtree has more than ${znodesMax} znodes: import it in parts`);
    if (nullData !== undefined && !Array.isArray(nullData)) throw badNullData();
    if (sequences !== undefined && !Array.isArray(sequences)) throw badSequences();
    if (!Array.isArray(lifetimes)) throw badLifetimes();
    if (hidesTtls)
      throw badRequest(
        'the servers of this export allow a TTL, and do not tell which znodes have one, so those would never expire. Nothing was imported: list them under "lifetimes", like {"path": "/a", "ttlMs": 60000}, or make sure that there are none. Then remove "hidesTtls" from the file',
      );
    this.#sequences = sequences ?? [];
    this.#inNames = sequences === undefined ? new SequencesInNames() : undefined;
    this.#lifetimes = lifetimes;
    this.#top = top;
    this.#znodes = znodes;
    this.#nullData = nullData;
  }

  /** Checks the whole file in short turns. @throws ApiError BAD_REQUEST or TOO_LARGE. */
  async check(clock: Clock): Promise<void> {
    const letOthersRun = (): Promise<void> => new Promise((resolve) => clock.defer(resolve));
    const positions = new Map<string, number>();
    const suspects: number[] = [];
    for (const batch of this.batches()) {
      for (const { index, pathInFile: path } of batch) {
        const key = shortKey(path);
        if (positions.has(key)) throw badRequest(`znodes[${index}] repeats the path ${path}`);
        const parent = path === '/' ? undefined : positions.get(shortKey(parentOf(path)));
        if (path !== '/' && parent === undefined) throw badRequest(`znodes[${index}] is ${path}, so ${parentOf(path)} must come before it`);
        positions.set(key, index);
        if (parent !== undefined) this.#inNames?.addChild(parent, path);
        if (mayBeBound(path)) suspects.push(index);
      }
      await letOthersRun();
    }
    const forEach = async <T>(list: readonly T[], take: (item: T) => void): Promise<void> => {
      for (const [index, item] of list.entries()) {
        take(item);
        if (index % BATCH_ZNODES_MAX === 0) await letOthersRun();
      }
    };
    const positionOf = (path: unknown, refusal: () => ApiError): number | undefined => {
      if (typeof path !== 'string') throw refusal();
      return positions.get(shortKey(path));
    };
    await forEach(this.#nullData ?? [], (path) => this.#nulls.add(positionOf(path, badNullData)));
    await forEach(this.#sequences, (item) => this.#nextAt.set(positionOf(fieldsOf(item).path, badSequences), nextIn(item)));
    await forEach(this.#lifetimes, (item) => this.#lifetimeAt.set(positionOf(fieldsOf(item).path, badLifetimes), lifetimeIn(item)));
    const find = (path: string): ImportedZnode | undefined => {
      const index = positions.get(shortKey(path));
      return index === undefined ? undefined : this.znodeAt(index);
    };
    await forEach(suspects, (index) => refuseBound(this.znodeAt(index), find));
  }

  /** Yields the znodes at these positions; all when absent. */
  *batches(positions: Iterable<number> = this.#znodes.keys()): Generator<readonly ImportedZnode[]> {
    let [batch, bytes] = [[] as ImportedZnode[], 0];
    for (const index of positions) {
      const znode = this.znodeAt(index);
      bytes += znode.path.length + (znode.data?.length ?? 0);
      for (const { id } of znode.acl ?? []) bytes += ACL_ENTRY_BYTES + id.id.length;
      if (batch.push(znode) < BATCH_ZNODES_MAX && bytes < BATCH_BYTES_MAX) continue;
      yield batch;
      [batch, bytes] = [[], 0];
    }
    yield batch;
  }

  znodeAt(index: number): ImportedZnode {
    const where = `znodes[${index}]`;
    const { path, acl, text, base64, ...others } = fieldsOf(this.#znodes[index]);
    if (typeof path !== 'string' || pathFault(path) !== undefined) throw badRequest(`${where} must have a "path" like "/a/b"`);
    const [other] = Object.keys(others);
    if (other !== undefined) throw badRequest(`${where} has the field ${JSON.stringify(other)}: the fields are path, text, base64 and acl`);
    const data = bytesIn({ text, base64 }, where);
    if (data.length + Buffer.byteLength(this.#top + path) > FRAME_BYTES_MAX)
      throw new ApiError('TOO_LARGE', `${where} has ${data.length} bytes, and a znode must have less than 1 MiB`);
    // Somebody may have written data into the file, and left the list as it was.
    const isNull = this.#nulls.has(index) && text === undefined && base64 === undefined;
    return {
      index,
      path: below(this.#top, path),
      pathInFile: path,
      data: isNull ? null : data,
      isExact: this.#nullData !== undefined,
      acl: acl === undefined ? undefined : asStored(parseAcl(acl, where)),
      lifetime: this.#lifetimeAt.get(index),
      next: this.#nextAt.get(index) ?? this.#inNames?.nextAt(index) ?? 0,
    };
  }
}

function badNullData(): ApiError {
  return badRequest('"nullData" must be a list of paths, like ["/", "/a"]');
}

function nextIn(sequence: unknown): number {
  const { next } = fieldsOf(sequence);
  if (typeof next !== 'number' || !Number.isInteger(next) || next < 0) throw badSequences();
  return next;
}

function badSequences(): ApiError {
  return badRequest('"sequences" must be a list like [{"path": "/a", "next": 10}]');
}

function lifetimeIn(lifetime: unknown): ImportedZnode['lifetime'] {
  const { isContainer, ttlMs } = fieldsOf(lifetime);
  if (isContainer === true && ttlMs === undefined) return { mode: CreateMode.CONTAINER };
  if (isContainer !== undefined || typeof ttlMs !== 'number' || !isTtl(ttlMs)) throw badLifetimes();
  return { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs };
}

function badLifetimes(): ApiError {
  return badRequest('"lifetimes" must be a list like [{"path": "/a", "ttlMs": 60000}, {"path": "/b", "isContainer": true}]');
}

/** Returns no fields for a string, which would have one for each character. */
function fieldsOf(value: unknown): Record<string, unknown> {
  return typeof value === 'object' ? Object(value) : {};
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
