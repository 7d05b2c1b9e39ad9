/**
 * Lets the servers judge the writes of an import before any is made. Only they know their schemes,
 * their limits and the rights of this client. Each trial is a request that cannot succeed, and its
 * error tells whether the write would have.
 *
 * An audit log shows the trials. The client needs the right to create children under each ACL of
 * the file. With a chroot, only the quota over its path is checked.
 */
import { type CallOptions, type Client, isMultiError, type MultiError, type Operation, unless } from '@quorate/client/internal';
import { type Acl, type ErrorName, isZooKeeperError, joinPath, OPEN_ACL_UNSAFE, parentOf, type Stat } from '@quorate/protocol/internal';
import { ApiError } from '../api-error.js';
import { QuotaTally } from './quota-tally.js';
import { DROP_SEQUENCE, stepAt } from './sequences.js';
import { shortKey } from './short-key.js';
import type { ImportedZnode } from './subtree-file.js';
import { withPartialResult } from './znodes.js';

/** Two contradictory version checks. They end each multi, so that it never commits. */
export const FAILING_CHECKS: readonly Operation[] = [0, 1].map((version) => ({ op: 'check', path: '/', version }));

/** An offset to a znode's version, so large that the version check is sure to fail. */
const VERSION_OFFSET = 2 ** 30;

const ADVICE: Partial<Record<ErrorName, string>> = {
  INVALID_ACL: 'correct its "acl". Schemes are in lower case, like "world" with the id "anyone", and "auth" needs a login',
  NO_AUTH: 'log in as a user who may write there',
  NO_CHILDREN_FOR_EPHEMERALS: 'its parent is an ephemeral, so import to another path',
  NO_NODE: 'create the parent of the chroot, or try again',
  QUOTA_EXCEEDED: 'raise the quota',
  UNIMPLEMENTED: 'it has a TTL, so start the servers with zookeeper.extendedTypesEnabled=true',
};

export interface Write extends Pick<ImportedZnode, 'path' | 'data' | 'acl'>, Partial<Pick<ImportedZnode, 'lifetime'>> {
  /** The Stat of a znode whose data is replaced; undefined for a new znode. */
  readonly stat?: Stat | undefined;
}

export class Rehearsal {
  readonly #client: Client;
  readonly #top: string;
  readonly #options: CallOptions;
  readonly #quotas: QuotaTally;
  /** For each ACL, and for each new or tried parent: true if this client may create children. */
  readonly #acls = new Map<string, Promise<boolean>>([['', Promise.resolve(true)]]);
  readonly #parents = new Map<string, Promise<boolean>>();
  /** The first new path. Its parent exists, so every ACL is tried there. */
  #freePath: string | undefined;
  #ttlTrial: Promise<boolean> | undefined;
  #largest: { readonly write: Write; readonly bytes: number } | undefined;

  constructor(client: Client, top: string, options: CallOptions) {
    this.#client = client;
    this.#top = top;
    this.#options = options;
    this.#quotas = new QuotaTally(client, options);
  }

  /** Tries the next writes of the file. @throws ApiError if one would fail. */
  async add(writes: readonly Write[]): Promise<void> {
    const [first] = writes;
    if (first === undefined) return;
    if (this.#largest === undefined) await this.#begin(first.path === this.#top && first.stat === undefined);
    await Promise.all(writes.map((write) => this.#try(write)));
  }

  /** Tries to raise a znode's counter, after its write. @throws ApiError if that would fail. */
  async raise({ path, acl, stat }: Write): Promise<void> {
    const parent = stat === undefined ? (this.#freePath as string) : path;
    const setUp: Operation = stat === undefined ? { op: 'create', path: parent, acl } : { op: 'check', path };
    const attempt = (): Promise<boolean> => this.#ask(path, setUp, ...stepAt(parent));
    if (await (stat === undefined ? cached(this.#acls, `raise ${JSON.stringify(acl)}`, attempt) : attempt())) return;
    const fact = `the sequential numbers below ${path} would go back, unless this client may create and delete children there`;
    throw new ApiError('FORBIDDEN', `${fact}. Nothing was imported. ${DROP_SEQUENCE}. Otherwise log in`);
  }

  /** Checks what depends on all writes. @throws ApiError if one would fail. */
  async end(): Promise<void> {
    if (this.#largest === undefined) return;
    this.#quotas.check();
    const { path, stat } = this.#largest.write;
    const version = (Math.abs(stat?.version ?? 0) + VERSION_OFFSET) % (2 * VERSION_OFFSET);
    const padding = new Uint8Array(payloadBytes(this.#largest.write));
    await this.#client.setData(path, padding, { ...this.#options, version }).catch((error) => {
      if (isZooKeeperError(error) && ['NO_NODE', 'BAD_VERSION', 'QUOTA_EXCEEDED'].includes(error.code)) return;
      // A server closes the connection of a request that is too long.
      throw withPartialResult(error, `Nothing was imported: check that ${path} and its ACL fit into jute.maxbuffer`);
    });
  }

  /** Reads the quotas, and tries the first missing parent. Further ones lie below an open ACL. */
  async #begin(isTopNew: boolean): Promise<void> {
    const names = this.#top.split('/').filter(Boolean);
    let [path, depth] = isTopNew ? ['/', 0] : [this.#top, names.length];
    while (depth < names.length && (await this.#exists(path))) path = joinPath(path, names[depth++] as string);
    await this.#quotas.read(path);
    if (depth === names.length) return;
    await this.#try({ path, data: null, acl: undefined });
    this.#parents.set(shortKey(parentOf(this.#top)), Promise.resolve(true));
    this.#quotas.addEmpty(path, names.length - depth - 1);
  }

  async #exists(path: string): Promise<boolean> {
    return (await unless('NO_AUTH', this.#client.exists(path, this.#options).then(Boolean))) ?? true;
  }

  async #try(write: Write): Promise<void> {
    const { path, data, acl, stat, lifetime } = write;
    const bytes = Buffer.byteLength(path) + payloadBytes(write);
    if (bytes > (this.#largest?.bytes ?? 0)) this.#largest = { write, bytes };
    this.#quotas.add(path, data?.length ?? 0, stat?.dataLength);
    if (stat !== undefined) return void (await this.#ask(path, { op: 'setData', path, data: '' }));
    this.#freePath ??= path;
    const parent = path === '/' ? '' : parentOf(path);
    const mayCreate = cached(this.#parents, parent, () => this.#ask(path, { op: 'create', path }));
    const free = this.#freePath;
    const mayHaveChildren = cached(this.#acls, JSON.stringify(acl) ?? '', () =>
      this.#ask(path, { op: 'create', path: free, acl }, { op: 'create', path: joinPath(free, 'child') }),
    );
    this.#parents.set(shortKey(path), mayHaveChildren);
    if (lifetime?.ttlMs !== undefined) this.#ttlTrial ??= this.#ask(path, { op: 'create', path: free, ...lifetime });
    const [isAllowed] = await Promise.all([mayCreate, mayHaveChildren, this.#ttlTrial]);
    if (isAllowed) return;
    const fact = `the "acl" of ${parent} does not let this client create ${path}`;
    throw new ApiError('FORBIDDEN', `${fact}. Nothing was imported: log in, or add the permission c there`);
  }

  /** Returns false if an ACL forbids a later operation. @throws ApiError if the first one fails. */
  async #ask(path: string, ...operations: readonly Operation[]): Promise<boolean> {
    const error: unknown = await this.#client.multi([...operations, ...FAILING_CHECKS], this.#options).catch((error) => error);
    if (!isMultiError(error)) throw withPartialResult(error, `Nothing was imported, because ${path} could not be tried`);
    if (error.index === 0) throw refusalOf(path, error);
    return error.index >= operations.length || error.code !== 'NO_AUTH';
  }
}

function refusalOf(path: string, error: MultiError): ApiError {
  const { code } = ApiError.from(error) as ApiError;
  return new ApiError(code, `the servers refuse ${path} with ${error.code}. Nothing was imported: ${ADVICE[error.code] ?? 'try again'}`);
}

/** Returns the length of data with which a `setData` is as long as the request of a write. */
function payloadBytes({ data, acl = OPEN_ACL_UNSAFE, stat }: Write): number {
  return (data?.length ?? 0) + (stat === undefined ? aclBytes(acl) : 0);
}

/** Returns the size on the wire: a count, and for each entry its permissions and two strings. */
function aclBytes(acl: readonly Acl[]): number {
  return acl.reduce((bytes, { id }) => bytes + 12 + Buffer.byteLength(id.scheme + id.id), 4);
}

function cached<T>(known: Map<string, T>, text: string, make: () => T): T {
  const key = shortKey(text);
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}
