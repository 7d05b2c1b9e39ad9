/** Shows a folder a second time, through a FUSE file system. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../harness/until.ts';

export const MOUNTS = {
  bindfs: ['bindfs'],
  mergerfs: ['mergerfs'],
  // These caches outlast the check.
  cached: ['bindfs', '-o', 'attr_timeout=600,entry_timeout=600,negative_timeout=600'],
} as const;

export type MountKind = keyof typeof MOUNTS;

export interface Mount extends Disposable {
  readonly below: string;
  readonly above: string;
}

/** Returns the reason instead if this system cannot mount. */
export async function mount(kind: MountKind, folder: string): Promise<Mount | string> {
  const [below, above] = [join(folder, 'below'), join(folder, 'above')];
  for (const each of [below, above]) mkdirSync(each, { recursive: true });
  const [program, ...options] = MOUNTS[kind];
  const daemon = spawn(program, ['-f', ...options, below, above]);
  let [output, hasEnded] = ['', false];
  daemon.stderr.on('data', (text) => (output += text));
  daemon.on('error', ({ message }) => (output += message)).on('close', () => (hasEnded = true));
  const unmount = (): void => {
    process.off('exit', unmount);
    spawnSync('fusermount', ['-uz', above]);
    daemon.kill('SIGKILL');
  };
  process.prependListener('exit', unmount);
  await until(`${program} has mounted`, () => hasEnded || statSync(above).dev !== statSync(below).dev);
  return hasEnded ? output.trim() : { below, above, [Symbol.dispose]: unmount };
}
