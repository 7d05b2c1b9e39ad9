/**
 * Opens more connections than the server has file descriptors. The server must reserve enough for
 * its store, which keeps opening new files.
 */
import { connect } from '@quorate/node';
import type { ServerProcess } from '../../harness/server-process.ts';
import { CrowdProcess } from './crowd-process.ts';

export const OPEN_FILES_MAX = 200;
/** The zoo.cfg lines for this server. */
export const FEW_FILES_SETTINGS: readonly string[] = ['snapCount=200'];
/** Enough writes to cause snapshots and new log segments. */
const WRITES = 2_000;
const UNDER_WAY = 50;
const TURNED_AWAY_MS_MAX = 1_000;

/** Returns a command prefix that lowers the limit of open files. */
export function fewFiles(): readonly string[] {
  return ['sh', '-c', `ulimit -n ${OPEN_FILES_MAX}; exec "$@"`, 'sh'];
}

/** Floods a running server while a client writes, and returns the faults. */
export async function floodFewFiles({ address, port }: ServerProcess, program: string): Promise<readonly string[]> {
  await using crowd = new CrowdProcess(program);
  await using client = await connect(address);
  await client.create('/few');
  await crowd.order({ kind: 'push', port, count: 2 * OPEN_FILES_MAX, sameAddress: false, withinMs: TURNED_AWAY_MS_MAX });
  try {
    for (let write = 0; write < WRITES; write += UNDER_WAY)
      await Promise.all(Array.from({ length: UNDER_WAY }, () => client.setData('/few', String(write))));
    return [];
  } catch (error) {
    return [`with ${OPEN_FILES_MAX} open files at most, a write failed: ${(error as Error).message}`];
  }
}
