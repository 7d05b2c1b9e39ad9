/** Other versions of Node, from the npm registry. */
import { readFileSync } from 'node:fs';
import { runTool } from '../../scripts/run-tool.mjs';

/** Returns the path of a Node. `name` is a version, `newest`, or `oldest` for that of `engines`. */
export function fetchNode(name: string): string {
  const version = { oldest: oldestVersion(), newest: 'latest' }[name] ?? name;
  return runTool('.', 'npx', ['-y', '-p', `node@${version}`, 'node', '-p', 'process.execPath']).trim();
}

function oldestVersion(): string {
  const { engines } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  // To npm, a version without all three numbers means the newest that matches.
  const [major, minor = 0, patch = 0] = engines.node.replace('>=', '').split('.');
  return `${major}.${minor}.${patch}`;
}
