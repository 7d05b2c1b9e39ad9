/** All that a client can see of a server, to be compared with another server's. */
import { createHash } from 'node:crypto';
import type { Client } from '@quorate/client';

/** Names the servers, which are others after each move. */
const CONFIG = '/zookeeper/config';
const AT_ONCE = 200;

/** By path: the data, the ACL and the Stat of a znode, as one text. */
export type View = ReadonlyMap<string, string>;

export async function viewOf(client: Client): Promise<View> {
  const view = new Map<string, string>();
  const rest = ['/'];
  while (rest.length > 0) {
    await Promise.all(
      rest.splice(0, AT_ONCE).map(async (path) => {
        const [{ data, stat }, { acl }, { children }] = await Promise.all([
          client.getData(path),
          client.getACL(path),
          client.getChildren(path),
        ]);
        for (const name of children) rest.push(`${path === '/' ? '' : path}/${name}`);
        if (path === CONFIG) return;
        const hash = createHash('sha1').update(data).digest('hex');
        view.set(path, JSON.stringify([stat, acl, data.length < 100 ? data.toString() : hash], texts));
      }),
    );
  }
  view.set('(descendants of the root)', String(await client.getAllChildrenNumber('/')));
  return view;
}

function texts(_: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}

/** Returns what differs, a line for each znode; some of them if there are many. */
export function differences(before: View, after: View): string[] {
  const lines: string[] = [];
  for (const path of new Set([...before.keys(), ...after.keys()]))
    if (before.get(path) !== after.get(path)) lines.push(`${path.slice(0, 100)}:\n    ${before.get(path)}\n    ${after.get(path)}`);
  return lines.length <= 5 ? lines : [...lines.slice(0, 5), `and ${lines.length - 5} more`];
}
