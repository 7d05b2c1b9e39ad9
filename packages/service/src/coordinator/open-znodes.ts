/**
 * Finds znodes that are more open than the option `acl`. A znode keeps the ACL with which it was
 * created, so an `acl` that a later release adds would protect none of the earlier ones.
 *
 * The coordinator does not change those ACLs itself, because that could lock out running instances.
 * The exception is a znode in a closed folder, as a script without `acl` leaves it. Its creator has
 * rights on that folder, and keeps them. A refusal would strike only at some later restart.
 */
import { allChildren, type Client, inBatches, unless } from '@quorate/client/internal';
import type { WarningLogger } from '@quorate/ports/internal';
import { type Acl, hasDigestHash, joinPath, Permission, permissionLetters } from '@quorate/protocol/internal';
import { RecipeError } from '@quorate/recipes/internal';

/** The folders whose children count. The folders do not, because an operator may have made them. */
const FOLDERS = ['values', 'queues', 'limiters', 'jobs', 'machines', 'leaders', 'locks', 'partitions'];

/** The number of ACLs that are read at a time. */
const READS_MAX = 500;

/** The number of children of one znode that are closed at a time. */
const WRITES_MAX = 32;

interface Protection {
  readonly root: string;
  readonly acl: readonly Acl[];
  readonly logger: WarningLogger;
  readonly signal: AbortSignal;
}

/**
 * Closes the open znodes in closed folders. Then creates the missing folders, so that no program
 * without `acl` creates an open one.
 *
 * @throws RecipeError CONFLICT if another znode gives `world` a right that `acl` does not.
 */
export async function protectZnodes(client: Client, { root, acl, logger, signal }: Protection): Promise<void> {
  const intended = rightsOfWorld(acl);
  const aclOf = (path: string) => ifAllowed(client.getACL(path, { signal }));
  // A server that lags may not show yet what the command of the error has done.
  await client.sync(root, { signal });
  const folders = FOLDERS.map((name) => joinPath(root, name));
  for (const folder of folders) {
    const paths = await pathsIn(client, folder, signal);
    const found = await inBatches(paths, async (path) => ({ path, ...(await aclOf(path)) }), READS_MAX);
    const open = found.filter((znode) => (rightsOfWorld(znode.acl ?? []) & ~intended) !== 0);
    if (open.length === 0) continue;
    const ofFolder = (await aclOf(folder))?.acl;
    const isClosed = ofFolder?.every((entry) => isClosedAndWhole(entry, intended)) === true;
    for (const { path, acl: own = [], stat } of open) {
      const hasDefault = rightsOfWorld(own) === Permission.ALL && stat?.aversion === 0;
      if (!isClosed || !hasDefault) throw refusal(path, rightsOfWorld(own) & ~intended, { root, acl });
      await setAclBelow(client, path, [...acl, ...ofFolder], signal);
      const step = 'give that option to the program that has created it, and replace any secret in it';
      logger.warn({ path }, `${path} was open to every client, and now has the ACL of its folder and of the option acl: ${step}`);
    }
  }
  for (const folder of folders) await ifAllowed(client.ensurePath(folder, { acl, signal }));
}

/** Returns true if an entry of a folder's ACL can be copied, and lets its id go on as before. */
function isClosedAndWhole({ id, perms }: Acl, intended: number): boolean {
  if (id.scheme === 'world') return (perms & ~intended) === 0;
  return perms === Permission.ALL && (id.scheme !== 'digest' || hasDigestHash(id.id));
}

/** Children come first, so that the next start finishes what a crash has left. */
async function setAclBelow(client: Client, path: string, acl: readonly Acl[], signal: AbortSignal): Promise<void> {
  await inBatches(await pathsIn(client, path, signal), (child) => setAclBelow(client, child, acl, signal), WRITES_MAX);
  await ifAllowed(client.setACL(path, acl, { signal }));
}

async function pathsIn(client: Client, parent: string, signal: AbortSignal): Promise<string[]> {
  const names = (await ifAllowed(allChildren(client, parent, { signal }))) ?? [];
  return names.map((name) => joinPath(parent, name));
}

function refusal(path: string, excess: number, { root, acl }: Pick<Protection, 'root' | 'acl'>): RecipeError {
  const fact = `${path} gives every client the rights ${permissionLetters(excess)}, which the option acl does not, because a znode keeps the ACL with which it was created`;
  const step = `Stop the instances that lack that option, and run this with the place and the login of the service: ${commandFor(root, acl)}`;
  return new RecipeError('CONFLICT', `${fact}. ${step}`);
}

function ifAllowed<T>(call: Promise<T>): Promise<T | undefined> {
  return unless('NO_AUTH', unless('NO_NODE', call));
}

function rightsOfWorld(acl: readonly Acl[]): number {
  return acl.reduce((rights, { id, perms }) => (id.scheme === 'world' ? rights | perms : rights), 0);
}

function commandFor(root: string, acl: readonly Acl[]): string {
  const entries = acl.filter(({ perms }) => perms !== 0).map(({ id, perms }) => `${id.scheme}:${id.id}:${permissionLetters(perms)}`);
  return `npx quorate shell PLACE --auth USER:PASSWORD setAcl -R ${shellWord(root)} ${shellWord(entries.join(','))}`;
}

function shellWord(text: string): string {
  return /^[\w/:,.+=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
