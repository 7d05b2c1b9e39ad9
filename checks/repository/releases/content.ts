/** A client's view of a tree, used to compare two releases. */
import { createHash } from 'node:crypto';
import type { Client } from 'quorate';

/** Returns the data, ACL and Stat of each znode as text. Leaves out the ephemerals. */
export async function contentOf(client: Client): Promise<Record<string, string>> {
  const content: Record<string, string> = {};
  const paths = ['/'];
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    if (path === '/sessions' || path === '/zookeeper/config') continue;
    const { data, stat } = await client.getData(path);
    const { acl } = await client.getACL(path);
    const { children } = await client.getChildren(path);
    // The root's Stat also counts changes to the znodes that are left out.
    const numbers = path === '/' ? [] : Object.values(stat).map(String);
    const digest = createHash('sha256').update(data).digest('hex').slice(0, 16);
    content[path] = [data.length, digest, ...numbers, ...acl.map(({ perms, id }) => `${perms}:${id.scheme}:${id.id}`)].join(' ');
    paths.push(...children.map((name) => (path === '/' ? `/${name}` : `${path}/${name}`)));
  }
  return Object.fromEntries(Object.entries(content).sort(([a], [b]) => (a < b ? -1 : 1)));
}
