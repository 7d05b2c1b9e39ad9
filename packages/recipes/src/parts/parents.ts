/** Creation of znodes and of the missing znodes above them. */
import { type CallOptions, type Client, retryAfterNoNode, unlessAborted, unlessExists } from '@quorate/client/internal';
import { type Acl, CreateMode, parentOf } from '@quorate/protocol';
import { makeDirectory } from './directories.js';
import { persevere } from './persevere.js';

/** Options of the znodes that a recipe creates. */
export interface ZnodeOptions {
  /** The ACL of the znodes that the recipe creates; `OPEN_ACL_UNSAFE` if absent. */
  readonly acl?: readonly Acl[] | undefined;
}

/**
 * Runs a call that creates a znode. If the parent of the znode is missing, creates the parent and
 * runs the call again.
 *
 * Parents are containers: the ensemble removes a container some time after its last child is gone.
 * So a recipe leaves no directories behind, and it can never rely on finding one.
 */
export function withParents<T>(client: Client, parent: string, create: () => Promise<T>, options?: CallOptions & ZnodeOptions): Promise<T> {
  return parent === '/' ? create() : retryAfterNoNode(create, () => makeZnode(client, parent, CreateMode.CONTAINER, options));
}

/** Creates a znode without data, and the missing znodes above it. Does nothing if it exists. */
export async function makeZnode(client: Client, path: string, mode: CreateMode, options?: CallOptions & ZnodeOptions): Promise<void> {
  const { acl, ...bounds } = options ?? {};
  const create = (): Promise<unknown> =>
    mode === CreateMode.CONTAINER
      ? unlessAborted(makeDirectory(client, path, acl), options)
      : client.create(path, undefined, { mode, ...options });
  const make = (): Promise<void> => persevere(client, () => unlessExists(client, path, create(), bounds), options);
  await withParents(client, parentOf(path), make, options);
}
