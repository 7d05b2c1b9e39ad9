/** What a client sees of a tree, for a comparison between two releases. */
import { createHash } from 'node:crypto';
import type { Client } from 'quorate';

/** Returns each znode with its data, ACL and Stat as text; without those that end with their session. */
export async function contentOf(client: Client): Promise<Record<string, string>> {
  const content: Record<string, string> = {};
  const paths = ['/'];
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    if (path === '/sessions' || path === '/zookeeper/config') continue;
    const { data, stat } = await client.getData(path);
    const { acl } = await client.getACL(path);
    const { children } = await client.getChildren(path);
    // The root counts the changes of what is left out.
    const numbers = path === '/' ? [] : Object.values(stat).map(String);
    const digest = createHash('sha256').update(data).digest('hex').slice(0, 16);
    content[path] = [data.length, digest, ...numbers, ...acl.map(({ perms, id }) => `${perms}:${id.scheme}:${id.id}`)].join(' ');
    paths.push(...children.map((name) => (path === '/' ? `/${name}` : `${path}/${name}`)));
  }
  return Object.fromEntries(Object.entries(content).sort(([a], [b]) => (a < b ? -1 : 1)));
}
