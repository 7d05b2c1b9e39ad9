/** Captures a client's view of a tree, to compare two servers. */
import { createHash } from 'node:crypto';
import type { Client } from '@quorate/client';

/** This znode lists the servers, so it changes with each move. */
const CONFIG = '/zookeeper/config';
const AT_ONCE = 200;

/** The data, ACL and Stat of each znode as text, by path. */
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

/** Describes the first five znodes that differ. */
export function differences(before: View, after: View): string[] {
  const lines: string[] = [];
  for (const path of new Set([...before.keys(), ...after.keys()]))
    if (before.get(path) !== after.get(path)) lines.push(`${path.slice(0, 100)}:\n    ${before.get(path)}\n    ${after.get(path)}`);
  return lines.length <= 5 ? lines : [...lines.slice(0, 5), `and ${lines.length - 5} more`];
}
