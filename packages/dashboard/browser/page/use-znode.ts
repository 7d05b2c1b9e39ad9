import type { Znode } from '../../src/answers/tree.js';
import { get, type Polled, usePoll } from './api.js';

/** Reads the Stat of a znode each second, and its data when that has changed. It sets no watch. */
export function useZnode(path: string, known?: Znode): Polled<Znode> {
  return usePoll(path, 1_000, async (last = known) => ({ ...last, ...(await get<Znode>('znode', { path, mzxid: last?.stat.mzxid })) }));
}
