/** A value that several clients read, follow and change. */

import type { CallOptions, Client, StandardSchema } from '@quorate/client';
import { checkOptions } from '@quorate/protocol/internal';
import type { ZnodeOptions } from '../parts/parents.js';
import { Cell, type Content } from './cell.js';
import { decodeInput, decodeValue, encodeInput, encodeValue, keepUnknown, type ValueSchema } from './schema.js';

/** Options of a shared value. */
export interface SharedValueOptions<T, Input = T> extends ZnodeOptions {
  /**
   * The schema of the value. It is checked whenever the value is written or read. If absent, the
   * value may be anything that JSON can represent.
   */
  readonly schema?: ValueSchema<T, Input> | undefined;
}

/** A value and its version. */
export interface VersionedValue<T> {
  readonly value: T;
  /** The number of changes so far, so the first value has 1. */
  readonly version: number;
}

/**
 * A value, kept as JSON in one znode. Every change is made exactly once, even if the connection is
 * lost. Only if the session ends during a change is it unknown whether it was made.
 *
 * A caller writes inputs of the schema, which are stored as they are, and reads its outputs, `T`.
 *
 * @example
 * const schema = z.object({ perSecond: z.number() });
 * await using limits = new SharedValue(client, '/limits', { schema });
 * await limits.update((now) => ({ perSecond: (now?.perSecond ?? 50) * 2 }));
 * for await (const { value } of limits.follow()) apply(value);
 */
export class SharedValue<T, Input = T> implements AsyncDisposable {
  readonly #cell: Cell;
  readonly #schema: StandardSchema<unknown, T> | undefined;

  /**
   * @param path the path of the znode. The first change creates it.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: SharedValueOptions<T, Input> = {}) {
    this.#cell = new Cell(client, path, { acl: options.acl });
    checkOptions('SharedValue', options, ['acl', 'schema']);
    this.#schema = options.schema;
  }

  get path(): string {
    return this.#cell.path;
  }

  /**
   * Returns the value, with every change that was made before the call; undefined if there is none
   * yet.
   *
   * @throws RecipeError INVALID_DATA if the schema rejects the value.
   */
  async get(options?: CallOptions): Promise<VersionedValue<T> | undefined> {
    return parseValue(this.path, await this.#cell.read(options), this.#schema);
  }

  /**
   * Replaces the value.
   *
   * @returns the new version.
   * @throws RecipeError INVALID_DATA, or the signal's reason: nothing was done.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the outcome is unknown.
   */
  async set(value: Input, options?: CallOptions): Promise<number> {
    const data = await encodeValue(this.path, value, this.#schema);
    return this.#cell.update(() => ({ data }), options);
  }

  /**
   * Replaces the value if it has the given version. The version 0 stands for no value.
   *
   * @returns true if the value was replaced.
   * @throws as `set`.
   */
  async compareAndSet(version: number, value: Input, options?: CallOptions): Promise<boolean> {
    const data = await encodeValue(this.path, value, this.#schema);
    let matches = false;
    await this.#cell.update((content) => {
      matches = content.version === version;
      return matches ? { data } : undefined;
    }, options);
    return matches;
  }

  /**
   * Replaces the value by the result of a function. The function is called again whenever another
   * client was faster.
   *
   * The function gets and returns an input of the schema. If the schema only checks values or fills
   * in defaults, it gets the value that `get` returns. If the schema transforms, it gets the value
   * as it was written. Stored fields that the schema does not know are kept.
   *
   * @returns the output of the schema for the new value, and the new version.
   * @throws the error of the function: nothing was done.
   * @throws as `set`.
   */
  async update(
    change: (value: ([T] extends [Input] ? T : Input) | undefined) => Input | Promise<Input>,
    options?: CallOptions,
  ): Promise<VersionedValue<T>> {
    const { output, version } = await this.rewrite(change as (value: unknown) => unknown, options);
    return { value: output, version };
  }

  /** @internal Works like `update`, and also returns the JSON that it has stored. */
  async rewrite(change: (value: unknown) => unknown, options?: CallOptions): Promise<{ output: T; text: string; version: number }> {
    let written!: { readonly output: T; readonly text: string };
    const version = await this.#cell.update(async ({ data }) => {
      const old = data.length === 0 ? undefined : await decodeInput(this.path, data, this.#schema);
      written = await encodeInput(this.path, await keepUnknown(this.path, data, await change(old), this.#schema), this.#schema);
      return { data: written.text };
    }, options);
    return { ...written, version };
  }

  /**
   * Yields the value, if there is one, and again after each change, in the order of the changes. A
   * loop that lags behind gets the newest value and nothing in between.
   *
   * @throws RecipeError INVALID_DATA if the schema rejects a value.
   * @throws ZooKeeperError SESSION_EXPIRED if the session ends.
   * @throws the signal's reason.
   */
  follow(options?: CallOptions): AsyncGenerator<VersionedValue<T>, void, undefined> {
    return this.#cell.follow((content) => parseValue(this.path, content, this.#schema), options);
  }

  /**
   * Removes the znodes that this object has left besides the value. The next change creates them
   * again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#cell.dispose();
  }
}

/** Returns the value in the content of a cell; undefined before its first change. */
export async function parseValue<T>(
  path: string,
  { data, version }: Content,
  schema: StandardSchema<unknown, T> | undefined,
): Promise<VersionedValue<T> | undefined> {
  if (data.length === 0) return undefined;
  return { value: await decodeValue(path, data, schema), version };
}
