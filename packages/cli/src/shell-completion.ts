import type { Client } from '@quorate/client';
import { commands } from './shell-commands.js';

/**
 * Completes the last word of a line: a command name if it is the first word, otherwise a path.
 * Returns the candidates and the text that they replace.
 */
export async function complete(client: Pick<Client, 'getChildren'>, line: string): Promise<[string[], string]> {
  const last = /\S*$/.exec(line)?.[0] ?? '';
  if (last === line) {
    const names = [...commands.keys(), 'help', 'history', 'quit', 'exit'];
    return [names.filter((name) => name.startsWith(line)).map((name) => `${name} `), line];
  }
  if (!last.startsWith('/')) return [[], last];
  const parent = last.slice(0, last.lastIndexOf('/')) || '/';
  const { children } = await client.getChildren(parent);
  const paths = children.sort().map((child) => (parent === '/' ? `/${child}` : `${parent}/${child}`));
  return [paths.filter((path) => path.startsWith(last)), last];
}
