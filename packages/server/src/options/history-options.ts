/** The options for readers of changes. */
import type { ChosenOptions } from './chosen-options.js';

/** @inline */
export type HistoryOptions = Pick<ChosenOptions, 'changeReaders' | 'historyBytesMin'>;

export const HISTORY_BYTES_MAX = 2 ** 32;
const DEFAULT_HISTORY_BYTES = 256 * 1024 * 1024;

export function historyBytesOf({ changeReaders = {}, historyBytesMin }: HistoryOptions): number {
  return historyBytesMin ?? (Object.keys(changeReaders).length > 0 ? DEFAULT_HISTORY_BYTES : 0);
}
