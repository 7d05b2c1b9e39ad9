/** A configuration that programs follow, and whose versions are kept. */
import { type CallOptions, type Client, type Operation, retryAfterNoNode, type StandardSchema } from '@quorate/client/internal';
import { CreateMode, checkOptions, checkWhole, isZooKeeperError, joinPath } from '@quorate/protocol/internal';
import { makeZnode, type ZnodeOptions } from '../parts/parents.js';
import { catchUp, readNewest } from '../parts/persevere.js';
import { isRecipeError, RecipeError } from '../parts/recipe-error.js';
import { childrenOf, deleteIfExists, statOf } from '../parts/znodes.js';
import { Cell, type Changer, type Content, versionAfter } from './cell.js';
import { decodeValue, encodeValue } from './schema.js';
import { parseValue, type SharedValueOptions, type VersionedValue } from './shared-value.js';

/** The number of versions that are kept, unless the options give another. */
export const VERSIONS_KEPT = 100;

/** Options of a configuration. */
export interface VersionedConfigOptions<T, Input = T> extends SharedValueOptions<T, Input> {
  /**
   * The number of versions that are kept for `history`, `read` and `rollBack`, including the
   * newest; 100 if absent.
   */
  readonly versionsKept?: number | undefined;
}

/** Options of `publish`. */
export interface PublishOptions extends CallOptions {
  /** The version that must be the newest one so far, 0 for none. If absent, it does not matter. */
  readonly after?: number | undefined;
}

/** Options of `follow`. */
export interface FollowOptions extends CallOptions {
  /**
   * A function that is called with the error if the schema rejects a version. The loop then does
   * not get that version. If absent, such a version ends the loop with its error.
   */
  readonly onInvalid?: ((error: RecipeError) => void) | undefined;
}

/** A version that is kept. */
export interface ConfigVersion {
  readonly version: number;
  /** The time of publication by the wall clock of the ensemble, in milliseconds since 1970. */
  readonly publishedAtMs: number;
}

/**
 * A configuration, kept as JSON in one znode, with its versions below it in `history`. Each version
 * is published exactly once, by one txn. The version numbers only grow, even if an earlier version
 * is published again. No client sees an older version after a newer one, unless the servers go
 * back to an earlier state.
 *
 * A caller publishes inputs of the schema, and reads its outputs, `T`.
 *
 * @example
 * const config = new VersionedConfig(client, '/config/mail', { schema });
 * await config.publish({ host: 'mail.example', retries: 3 });
 * for await (const { version, value } of config.follow()) apply(value);
 */
export class VersionedConfig<T, Input = T> implements AsyncDisposable {
  readonly #client: Client;
  readonly #cell: Cell;
  readonly #historyPath: string;
  readonly #options: ZnodeOptions;
  readonly #schema: StandardSchema<unknown, T> | undefined;
  readonly #versionsKept: number;

  /**
   * @param path the path of the znode. The first version creates it.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: VersionedConfigOptions<T, Input> = {}) {
    checkOptions('VersionedConfig', options, ['acl', 'schema', 'versionsKept']);
    const { acl, schema, versionsKept = VERSIONS_KEPT } = options;
    checkWhole('versionsKept', versionsKept, 1);
    this.#client = client;
    this.#options = { acl };
    this.#cell = new Cell(client, path, this.#options);
    this.#historyPath = joinPath(path, 'history');
    this.#schema = schema;
    this.#versionsKept = versionsKept;
  }

  get path(): string {
    return this.#cell.path;
  }

  /**
   * Returns the newest version; undefined if there is none yet. It is no older than what was
   * published before the call.
   *
   * @throws RecipeError INVALID_DATA if the schema rejects the version.
   */
  async get(options?: CallOptions): Promise<VersionedValue<T> | undefined> {
    return parseValue(this.path, await this.#cell.read(options), this.#schema);
  }

  /**
   * Publishes a version.
   *
   * @returns the number of the new version.
   * @throws RecipeError INVALID_DATA, RecipeError CONFLICT if `after` is not the newest version, or
   * the signal's reason: nothing was published.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the outcome is unknown.
   */
  async publish(value: Input, { after, ...options }: PublishOptions = {}): Promise<number> {
    const data = await encodeValue(this.path, value, this.#schema);
    let isNext = true;
    const change: Changer = async ({ version }) => {
      isNext = after === undefined || after === version;
      return isNext ? { data, alongside: await this.#historyOperations(data, versionAfter(version), options) } : undefined;
    };
    // The directory is missing before the first version, and after somebody else has tidied up.
    const makeHistory = (): Promise<void> =>
      makeZnode(this.#client, this.#historyPath, CreateMode.PERSISTENT, { ...this.#options, ...options });
    const newest = await retryAfterNoNode(() => this.#cell.update(change, options), makeHistory);
    if (isNext) return newest;
    throw new RecipeError('CONFLICT', `version ${newest} of ${this.path} is the newest, not ${after}: read it and decide again`);
  }

  /**
   * Publishes an earlier version again, as a new one.
   *
   * @returns the number of the new version.
   * @throws RecipeError NOT_KEPT if the earlier version is not kept any more.
   * @throws RecipeError INVALID_DATA if the schema does not accept it any more.
   * @throws as `publish`.
   */
  async rollBack(version: number, options: CallOptions = {}): Promise<number> {
    const input = await decodeValue<Input>(this.#pathOf(version), await this.#readData(version, options), undefined);
    return this.publish(input, options);
  }

  /**
   * Returns a version that is kept.
   *
   * @throws RecipeError NOT_KEPT if the version is not kept.
   * @throws RecipeError INVALID_DATA if the schema rejects it.
   */
  async read(version: number, options?: CallOptions): Promise<VersionedValue<T>> {
    return { value: await decodeValue(this.#pathOf(version), await this.#readData(version, options), this.#schema), version };
  }

  async #readData(version: number, options: CallOptions | undefined): Promise<Uint8Array> {
    const path = this.#pathOf(version);
    try {
      return (await readNewest(this.#client, path, options)).data;
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE')) throw error;
      throw new RecipeError('NOT_KEPT', `version ${version} of ${this.path} is not kept: history() lists those that are`, { cause: error });
    }
  }

  /** Returns the versions that are kept, the oldest first. */
  async history(options?: CallOptions): Promise<ConfigVersion[]> {
    await catchUp(this.#client, this.path, options);
    const versions = await this.#listVersions(options);
    const stats = versions.map((version) => statOf(this.#client, this.#pathOf(version), options));
    return (await Promise.all(stats)).flatMap((stat, index) =>
      stat === undefined ? [] : [{ version: versions[index] as number, publishedAtMs: stat.ctime }],
    );
  }

  /**
   * Yields the newest version, if there is one, and again whenever there is a newer one. A loop
   * that lags behind gets the newest version and none in between; `read` returns those.
   *
   * @throws RecipeError INVALID_DATA if the schema rejects a version and there is no `onInvalid`.
   * @throws ZooKeeperError SESSION_EXPIRED if the session ends.
   * @throws the signal's reason.
   */
  follow({ onInvalid, ...options }: FollowOptions = {}): AsyncGenerator<VersionedValue<T>, void, undefined> {
    const parse = (content: Content): Promise<VersionedValue<T> | undefined> =>
      parseValue(this.path, content, this.#schema).catch((error) => {
        if (onInvalid === undefined || !isRecipeError(error, 'INVALID_DATA')) throw error;
        onInvalid(error);
        return undefined;
      });
    return this.#cell.follow(parse, options);
  }

  /**
   * Removes the znodes that this object has left besides the configuration. The next version
   * creates them again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#cell.dispose();
  }

  /**
   * Returns the operations that add a version to the history and remove the oldest one if it is too
   * old then. They are performed in the txn that writes the new version. If another client
   * publishes meanwhile, that txn is refused, so the history cannot have changed.
   */
  async #historyOperations(data: string, version: number, options: CallOptions): Promise<Operation[]> {
    const old = (await this.#listVersions(options)).filter((kept) => kept <= version - this.#versionsKept);
    // If fewer versions are kept than before, more of them may be too old than fit into one txn.
    // All but the last one were too old before this version, so they can be deleted now.
    for (const kept of old.slice(0, -1)) await deleteIfExists(this.#client, this.#pathOf(kept), options);
    return [
      { op: 'create', path: this.#pathOf(version), data, ...this.#options },
      ...old.slice(-1).map((kept) => ({ op: 'delete', path: this.#pathOf(kept) }) as const),
    ];
  }

  async #listVersions(options: CallOptions | undefined): Promise<number[]> {
    const { names } = await childrenOf(this.#client, this.#historyPath, options);
    return names
      .filter((name) => /^\d{10}$/.test(name))
      .map(Number)
      .sort((a, b) => a - b);
  }

  #pathOf(version: number): string {
    return joinPath(this.#historyPath, String(version).padStart(10, '0'));
  }
}
