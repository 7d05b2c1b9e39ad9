/** Many commands on a large state. Memory and disk must depend on the state alone. */
import assert from 'node:assert/strict';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { bundle } from '../../harness/bundle.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { Remote } from '../../harness/remote.ts';
import type { Table } from './table.ts';

const MB = 1_000_000;
const STAGES = 10;
const SIDS = [1, 2, 3];

/** The size of an encoded entry of the table. The bounds allow for two copies, and the log. */
const ENTRY_BYTES = 20;
const memoryBound = (entries: number): number => 100 * MB + 16 * entries * ENTRY_BYTES;
const diskBound = (entries: number): number => 200 * MB + 9 * entries * ENTRY_BYTES;

export async function stayBounded(
  folder: string,
  { entries, commands }: Readonly<Record<'entries' | 'commands', number>>,
): Promise<string> {
  const program = await bundle(new URL('./table.ts', import.meta.url), { folder });
  const peers = Object.fromEntries((await freePorts(3)).map((port, at) => [at + 1, `127.0.0.1:${port}`]));
  const dataDir = (sid: number): string => join(folder, `table-${sid}`);
  const tables = new Map<number, Remote<Table>>();
  const start = (sid: number): Promise<void> => {
    const table = new Remote<Table>(program);
    tables.set(sid, table);
    return table.call('open', { sid, peers, dataDir: dataDir(sid) });
  };
  const longest = { pauseMs: 0, busyMs: 0 };

  async function measure(title: string, written: number): Promise<void> {
    const all = await Promise.all([...tables.values()].map((table) => table.call('measure')));
    const most = (name: keyof (typeof all)[0]): number => Math.max(...all.map((each) => each[name]));
    const diskBytes = Math.max(...SIDS.map((sid) => sizeOf(dataDir(sid))));
    for (const name of ['pauseMs', 'busyMs'] as const) longest[name] = Math.max(longest[name], most(name));
    const sizes = { memory: most('memoryBytes'), resident: most('rss'), disk: diskBytes };
    const text = Object.entries(sizes).map(([name, bytes]) => `${name} ${Math.round(bytes / MB)} MB`);
    console.log(`${title}: ${text.join(', ')}, pause ${Math.round(most('pauseMs'))} ms (${Math.round(most('busyMs'))} ms busy)`);
    for (const each of all) assert.deepEqual([each.entries, each.commands], [Math.min(entries, written), written]);
    assert(most('memoryBytes') < memoryBound(entries), 'the memory is not bounded by the state');
    assert(diskBytes < diskBound(entries), 'the disk is not bounded by the state');
  }

  try {
    await Promise.all(SIDS.map(start));
    const boundary = (part: number): number => Math.round((commands * part) / STAGES / SIDS.length);
    for (let part = 0; part < STAGES * SIDS.length; part += SIDS.length) {
      await Promise.all(
        [...tables.values()].map((table, at) => table.call('write', boundary(part + at), boundary(part + at + 1), entries)),
      );
      await measure(`${boundary(part + SIDS.length)} commands`, boundary(part + SIDS.length));
    }
    await Promise.all([1, 2].map((sid) => tables.get(sid)?.kill()));
    await start(1);
    rmSync(dataDir(2), { recursive: true });
    await start(2);
    await measure('after a restart and a wiped disk', commands);
  } finally {
    await Promise.all([...tables.values()].map((table) => table.kill()));
  }
  const pause = `${Math.round(longest.pauseMs)} ms, and its longest work ${Math.round(longest.busyMs)} ms`;
  return `${entries} entries, ${commands} commands: the longest pause of an event loop was ${pause}`;
}

function sizeOf(directory: string): number {
  return readdirSync(directory).reduce((sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0), 0);
}
