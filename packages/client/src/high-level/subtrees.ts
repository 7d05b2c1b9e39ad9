/**
 * Creates a znode with its parents, and deletes a znode with everything below it (kazoo:
 * `ensure_path` and `delete(recursive=True)`).
 */
import { isZooKeeperError, joinPath, parentOf, ZooKeeperError } from '@quorate/protocol';
import type { CallOptions, CreateOptions } from '../calls/arguments.js';
import { retryAfterNoNode, unless } from '../calls/expected-errors.js';
import type { Client } from '../client.js';

/** The number of delete requests that are under way at a time. */
const DELETIONS_MAX = 1000;

/** Creates the znode at `path` and its parents, unless they exist. */
export async function createPath(client: Client, path: string, acl: CreateOptions['acl'], options: CallOptions): Promise<void> {
  // The root of the servers is always there. The root of a client with a chroot may be missing.
  if (path === '/' && client.chroot === '/') return;
  const create = (): Promise<unknown> => unless('NODE_EXISTS', client.create(path, '', { acl, ...options, idempotent: true }));
  await (path === '/' ? create() : retryAfterNoNode(create, () => createPath(client, parentOf(path), acl, options)));
}

/**
 * Deletes a znode and everything below it. Children that others create meanwhile are deleted too.
 */
export async function deleteSubtree(client: Client, path: string, options: CallOptions): Promise<void> {
  if (path === '/' && client.chroot === '/') throw new ZooKeeperError('BAD_ARGUMENTS', 'the root cannot be deleted', { path });
  // The last path in the list is deleted next. A znode that has children stays in the list until
  // they are gone.
  const due = [path];
  for (let at = due.at(-1); at !== undefined; at = due.at(-1)) {
    if (await tryDelete(client, at, options)) {
      due.pop();
      continue;
    }
    for await (const names of pagesOf(client, at, options)) {
      const children = names.map((name) => joinPath(at, name));
      const deleted = await Promise.all(children.map((child) => tryDelete(client, child, options)));
      due.push(...children.filter((_, index) => deleted[index] === false));
    }
  }
}

/** Deletes a znode. Returns false if it has children, and true if it is gone. */
async function tryDelete(client: Client, path: string, options: CallOptions): Promise<boolean> {
  try {
    await client.delete(path, { ...options, idempotent: true });
    return true;
  } catch (error) {
    if (isZooKeeperError(error, 'NO_NODE')) return true;
    if (isZooKeeperError(error, 'NOT_EMPTY')) return false;
    throw error;
  }
}

/**
 * Reads the names of the children in groups. The members of a group are deleted at the same time.
 */
async function* pagesOf(client: Client, path: string, options: CallOptions): AsyncGenerator<string[]> {
  try {
    const { children } = await client.getChildren(path, options);
    for (let at = 0; at < children.length; at += DELETIONS_MAX) yield children.slice(at, at + DELETIONS_MAX);
  } catch (error) {
    if (isZooKeeperError(error, 'NO_NODE')) return;
    // The list is too long for a reply.
    if (!isZooKeeperError(error, 'BAD_ARGUMENTS')) throw error;
    yield* client.childrenPages(path, options);
  }
}
