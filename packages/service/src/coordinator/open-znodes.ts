/**
 * Finds znodes that are more open than the option `acl`. A znode keeps the ACL with which it was
 * created, so an `acl` that a later release adds would protect none of the earlier ones.
 *
 * The coordinator does not change those ACLs itself, because that could lock out running instances.
 */
import { allChildren, type Client, inBatches, unless } from '@quorate/client/internal';
import { type Acl, joinPath, Permission, permissionLetters } from '@quorate/protocol/internal';
import { RecipeError } from '@quorate/recipes/internal';

/** The folders whose children count. The folders do not, because an operator may have made them. */
const FOLDERS = ['values', 'queues', 'limiters', 'jobs', 'machines', 'leaders', 'locks', 'partitions'];

/** The number of ACLs that are read at a time. */
const READS_MAX = 500;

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
 * Refuses a coordinator without `acl` in a service that has one. It would create open znodes there,
 * and the service would be refused at some later restart. The ACL cannot be guessed for it, because
 * a wrong one locks out other instances.
 *
 * Only a folder that was closed from its creation on counts. If an operator closes one under a
 * running service, the refusal would strike that service at some later restart.
 *
 * @throws RecipeError CONFLICT
 */
export async function refuseMissingAcl(client: Client, root: string, signal: AbortSignal): Promise<void> {
  const path = joinPath(root, 'locks');
  const found = await ifReadable(client.getACL(path, { signal }));
  if (found === undefined || found.stat.aversion !== 0 || rightsOfWorld(found.acl) === Permission.ALL) return;
  const fact = `${path} was created with an ACL, but this coordinator has no option acl, so its znodes would be open to every client`;
  const step =
    'Give it the acl and the login of the service. With another login, both need an acl that lists both ids. Give OPEN_ACL_UNSAFE only if no instance has an acl';
  throw new RecipeError('CONFLICT', `${fact}. ${step}`);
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
