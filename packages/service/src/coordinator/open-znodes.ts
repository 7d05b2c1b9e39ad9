/**
 * Finds znodes that are more open than the option `acl`. A znode keeps the ACL with which it was
 * created, so an `acl` that a later release adds would protect none of the earlier ones.
 *
 * The coordinator does not change those ACLs itself, because that could lock out running instances.
 */
import { allChildren, type Client, inBatches, unless } from '@quorate/client/internal';
import { type Acl, hasDigestHash, joinPath, Permission, permissionLetters } from '@quorate/protocol/internal';
import { RecipeError } from '@quorate/recipes/internal';

/** The folders whose children count. The folders do not, because an operator may have made them. */
const FOLDERS = ['values', 'queues', 'limiters', 'jobs', 'machines', 'leaders', 'locks', 'partitions'];

/** The number of ACLs that are read at a time. */
const READS_MAX = 500;

/** The rights that the creator of a znode needs to use it. */
const USE = Permission.ALL & ~Permission.ADMIN;

interface Protection {
  readonly root: string;
  readonly acl: readonly Acl[];
  readonly signal: AbortSignal;
}

/** @throws RecipeError CONFLICT if a znode gives `world` a right that `acl` does not. */
export async function refuseOpenZnodes(client: Client, { root, acl, signal }: Protection): Promise<void> {
  const intended = rightsOfWorld(acl);
  const check = async (path: string): Promise<void> => {
    const found = await ifReadable(client.getACL(path, { signal }));
    const excess = rightsOfWorld(found?.acl ?? []) & ~intended;
    if (excess === 0) return;
    const fact = `${path} gives every client the rights ${permissionLetters(excess)}, which the option acl does not, because a znode keeps the ACL with which it was created`;
    const step = `Stop the instances that lack that option, and run this with the place and the login of the service: ${commandFor(root, acl)}`;
    throw new RecipeError('CONFLICT', `${fact}. ${step}`);
  };
  // A server that lags may not show yet what that command has done.
  await client.sync(root, { signal });
  for (const folder of FOLDERS.map((name) => joinPath(root, name))) {
    const names = (await ifReadable(allChildren(client, folder, { signal }))) ?? [];
    await inBatches(names, (name) => check(joinPath(folder, name)), READS_MAX);
  }
}

/**
 * Returns the ACL for a coordinator without the option: that of the folder `locks`, which every
 * coordinator creates, if it is closed. Otherwise a script would create open znodes in a protected
 * service, and that service would be refused at some later restart.
 */
export async function inheritedAcl(client: Client, root: string, signal: AbortSignal): Promise<readonly Acl[] | undefined> {
  const { acl } = (await ifReadable(client.getACL(joinPath(root, 'locks'), { signal }))) ?? {};
  return acl !== undefined && rightsOfWorld(acl) !== Permission.ALL && acl.every(isCopyable) ? acl : undefined;
}

/** Returns false for a masked digest, and for an id that could not use what it creates. */
function isCopyable({ id, perms }: Acl): boolean {
  if (id.scheme === 'digest' && !hasDigestHash(id.id)) return false;
  return (perms & Permission.CREATE) === 0 || (perms & USE) === USE;
}

function ifReadable<T>(read: Promise<T>): Promise<T | undefined> {
  return unless('NO_AUTH', unless('NO_NODE', read));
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
