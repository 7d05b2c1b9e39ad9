/** The option `--node`. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { whole } from '../../../checks/harness/command-line.ts';

export function isOtherNode(version: string | undefined): version is string {
  return version !== undefined && Number.parseInt(process.versions.node, 10) !== whole('node', version, 26);
}

/** Runs this bundle again on a version of Node from the npm registry. Returns true on success. */
export function runOnNode(version: string): boolean {
  const program = ['node', fileURLToPath(import.meta.url), ...process.argv.slice(2)];
  return spawnSync('npx', ['-y', '-p', `node@${version}`, ...program], { stdio: 'inherit' }).status === 0;
}
