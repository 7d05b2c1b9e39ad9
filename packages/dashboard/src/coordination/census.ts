/** Finds out in which of many lines somebody waits, with one small request for most lines. */
import { inBatches } from '@quorate/client/internal';
import { childrenEver } from '@quorate/protocol/internal';
import { countHolders } from '@quorate/recipes/internal';
import type { Reader } from '../reader.js';
import { membersOf } from './lines.js';

/** The number of lines that are asked for at a time. A server answers them in a few ms. */
export const CENSUS_BATCH_SIZE = 250;

export interface Standing {
  readonly isEmpty: boolean;
  readonly hasWaiters: boolean;
  readonly createdAtMs: number;
  /** A sequential number. Each member with a lower one is a holder. */
  readonly holdersBelow: number;
}

export interface Census {
  /** The lines by their paths: those with waiters first, and then the oldest. */
  readonly standings: ReadonlyMap<string, Standing>;
  readonly wasRefused: boolean;
}

export async function takeCensus(reader: Reader, paths: readonly string[]): Promise<Census> {
  const found = await inBatches(paths, async (path) => [path, await readStanding(reader, path)] as const, CENSUS_BATCH_SIZE);
  found.sort(([, a], [, b]) => Number(b.hasWaiters) - Number(a.hasWaiters) || a.createdAtMs - b.createdAtMs);
  return { standings: new Map(found), wasRefused: reader.wasRefused };
}

async function readStanding(reader: Reader, path: string): Promise<Standing> {
  const stat = await reader.stat(path);
  if (stat === undefined) return { isEmpty: true, hasWaiters: false, createdAtMs: 0, holdersBelow: 1 };
  const { names = [], count = 0 } = (stat.numChildren > 1 ? await reader.list(path, stat) : undefined) ?? {};
  const members = membersOf(names);
  // The neighbor of a recipe's line may be any directory.
  const isEmpty = stat.numChildren === 0 || (names.length > 0 && members.length === 0);
  const hasWaiters = !isEmpty && (count > names.length || members.length > countHolders(members));
  return { isEmpty, hasWaiters, createdAtMs: stat.ctime, holdersBelow: hasWaiters ? 1 : childrenEver(stat) };
}
