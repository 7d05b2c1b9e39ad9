/**
 * Creates a znode with its parents, and deletes a znode with everything below it (kazoo:
 * `ensure_path` and `delete(recursive=True)`).
 */
import { isZooKeeperError, joinPath, parentOf, TextSet, ZooKeeperError } from '@quorate/protocol/internal';
import type { CallOptions, CreateOptions } from '../calls/arguments.js';
import { retryAfterNoNode, unless } from '../calls/expected-errors.js';
import { pathBatches } from '../calls/path-batches.js';
import type { Client } from '../client.js';

/** The number of delete requests that are under way at a time. */
const DELETIONS_MAX = 1000;

/** Creates the znode at `path` and its parents, unless they exist. */
export async function createPath(client: Client, path: string, acl: CreateOptions['acl'], options: CallOptions): Promise<void> {
  // The root of the servers is always there. The root of a client with a chroot may be missing.
  if (path === '/' && client.chroot === '/') return;
  const create = (): Promise<unknown> =>
    unlessExists(client, path, client.create(path, '', { acl, ...options, idempotent: true }), options);
  await (path === '/' ? create() : retryAfterNoNode(create, () => createPath(client, parentOf(path), acl, options)));
}

/**
 * Waits for the create of a znode, and ignores its refusal if the znode exists. A server checks the
 * ACL of the parent first, so it answers NO_AUTH also for a znode that is there.
 */
export async function unlessExists(client: Client, path: string, create: Promise<unknown>, options?: CallOptions): Promise<void> {
  try {
    await unless('NODE_EXISTS', create);
  } catch (error) {
    if (!isZooKeeperError(error, 'NO_AUTH')) throw error;
    // Only a znode that exists has an ACL, by which it can refuse to be read.
    const isMissing = client.exists(path, options).then((stat) => stat === undefined);
    if (await unless('NO_AUTH', isMissing)) throw error;
  }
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
    for await (const children of batchesOf(client, at, options)) {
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

/** Reads the paths of the children in batches. Those of a batch are deleted at the same time. */
async function* batchesOf(client: Client, path: string, options: CallOptions): AsyncGenerator<string[]> {
  try {
    for await (const names of pagesOf(client, path, options)) yield* pathBatches(client, pathsOf(path, names), DELETIONS_MAX);
  } catch (error) {
    if (!isZooKeeperError(error, 'NO_NODE')) throw error;
  }
}

function* pathsOf(parent: string, names: readonly string[]): Generator<string> {
  for (const name of names) yield joinPath(parent, name);
}

/** Returns the names of the children, also if one reply has no room for them. */
export async function allChildren(client: Client, path: string, options?: CallOptions): Promise<string[]> {
  const pages: string[][] = [];
  for await (const page of pagesOf(client, path, options)) pages.push(page);
  // A name may come in two pages if the list changes meanwhile.
  return pages.length > 1 ? [...new TextSet(pages.flat())] : (pages[0] ?? []);
}

async function* pagesOf(client: Client, path: string, options: CallOptions | undefined): AsyncGenerator<string[]> {
  // BAD_ARGUMENTS says that the list is too long for a reply.
  const whole = await unless('BAD_ARGUMENTS', client.getChildren(path, options));
  if (whole === undefined) yield* client.childrenPages(path, options);
  else yield whole.children;
}
