/** Reads sizes and times of the files of a store while its server runs. */
import { readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerConfig } from '../config/server-config.js';

const isSnapshot = (name: string): boolean => name.startsWith('snapshot');

/** Returns the sizes of the snapshots and of the log, in bytes. */
export function sizesOf(config: ServerConfig): { readonly snapshots: number; readonly log: number } {
  const sizes = { snapshots: 0, log: 0 };
  for (const [name, { size }] of filesOf(config))
    if (!name.startsWith('lost-writes-')) sizes[isSnapshot(name) ? 'snapshots' : 'log'] += size;
  return sizes;
}

/** Returns when the newest snapshot was written, by the wall clock; undefined if there is none. */
export function snapshotTimeOf(config: ServerConfig): number | undefined {
  const times = [...filesOf(config)].filter(([name]) => isSnapshot(name)).map(([, { mtimeMs }]) => mtimeMs);
  return times.length === 0 ? undefined : Math.max(...times);
}

/** Yields the files of a store; none if the store is in memory. */
function* filesOf({ dataDir }: ServerConfig): Generator<readonly [name: string, stat: Stats]> {
  if (dataDir === undefined) return;
  for (const { name } of readdirSync(dataDir, { withFileTypes: true }).filter((entry) => !entry.isSocket())) {
    const stat = statSync(join(dataDir, name), { throwIfNoEntry: false });
    if (stat?.isFile() === true) yield [name, stat];
  }
}
