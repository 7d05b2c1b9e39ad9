/** Creates root directories for `chroot`, so that a process seems to have its own machine. */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readdirSync, readlinkSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const PATH = '/usr/local/bin:/node-js/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The directories that a root shares with the host. */
const SYSTEM = ['bin', 'dev', 'lib', 'lib32', 'lib64', 'node-js', 'proc', 'sbin', 'usr'];

/** Creates a root with only the host's programs and a copy of its /etc. */
export function makeRoot(root: string): void {
  for (const folder of ['dev', 'etc', 'home', 'node-js', 'proc', 'root', 'run', 'tmp', 'usr', 'var/lib', 'var/tmp'])
    mkdirSync(join(root, folder), { recursive: true });
  for (const folder of ['/dev', '/proc', '/usr']) run('mount', '--rbind', folder, join(root, folder));
  run('mount', '-t', 'tmpfs', 'local', join(root, 'usr/local'));
  mkdirSync(join(root, 'usr/local/bin'));
  run('mount', '--rbind', dirname(dirname(process.execPath)), join(root, 'node-js'));
  for (const folder of ['bin', 'lib', 'lib32', 'lib64', 'sbin'].filter((name) => existsSync(`/${name}`))) {
    if (lstatSync(`/${folder}`).isSymbolicLink()) symlinkSync(readlinkSync(`/${folder}`), join(root, folder));
    else {
      mkdirSync(join(root, folder));
      run('mount', '--rbind', `/${folder}`, join(root, folder));
    }
  }
  // Ignore errors, because some files in /etc may be unreadable.
  spawnSync('cp', ['--archive', '/etc/.', join(root, 'etc')], { stdio: 'ignore' });
}

/** Copies what has been written in one root to another. */
export function copyContent(from: string, to: string): void {
  const written = readdirSync(from).filter((name) => !SYSTEM.includes(name));
  run('cp', '--archive', ...written.map((name) => join(from, name)), to);
}

export function run(program: string, ...args: readonly string[]): void {
  const { status, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stderr}`);
}
