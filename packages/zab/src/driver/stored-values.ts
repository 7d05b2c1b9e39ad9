/**
 * Checks of what a store reads back. Databases return null for what is absent, which is accepted.
 * They also return numbers and bytes as text, on which Zab would compute wrong results in silence.
 */
import { checkBoolean, checkObject, checkString, checkWhole, formatZxid, refuse, type Zxid } from '@quorate/protocol/internal';
import { lastZxidOf, type Run } from '../log.js';
import type { Mark, Snapshot, StoredImage } from '../storage.js';
import { checkBytes } from './arguments.js';

/** @throws TypeError that names the first wrong field. */
export function checkedImage(result: unknown): StoredImage {
  checkObject('the result', result);
  const image = withoutNulls(result as StoredImage);
  const { acceptedEpoch, currentEpoch, snapshot, runs, mark } = image;
  checkWhole('acceptedEpoch', acceptedEpoch, 0);
  checkWhole('currentEpoch', currentEpoch, 0);
  if (snapshot !== undefined) checkSnapshot(snapshot);
  checkedRuns(runs, snapshot?.zxid ?? (0 as Zxid));
  return { ...image, acceptedEpoch, currentEpoch, snapshot, runs, mark: mark === undefined ? undefined : checkedMark(mark) };
}

/** @throws TypeError unless the result has runs above `after`, oldest first. */
export function checkedRuns(result: unknown, after: Zxid): readonly Run[] {
  checkArray('the runs', result);
  const runs = result as readonly Run[];
  let last = after;
  for (const run of runs) {
    checkWhole('the zxid of a run', run.zxid, 0);
    checkArray('the payloads of a run', run.payloads);
    for (const payload of run.payloads) checkBytes('a payload', payload);
    if (run.zxid <= last) throw new TypeError(`a run must begin above ${formatZxid(last)}, but begins at ${formatZxid(run.zxid)}`);
    last = lastZxidOf(run);
  }
  return runs;
}

function checkSnapshot({ zxid, pieces }: Snapshot): void {
  checkWhole('snapshot.zxid', zxid, 0);
  checkArray('snapshot.pieces', pieces);
  for (const piece of pieces) checkBytes('each piece of a snapshot', piece);
}

function checkedMark(stored: Mark): Mark {
  checkObject('mark', stored);
  const mark = withoutNulls(stored);
  const { ensembleId, voters = [], begins = 0, isPending = false } = mark;
  checkString('mark.ensembleId', ensembleId);
  checkArray('mark.voters', voters);
  for (const sid of voters) checkWhole('each of mark.voters', sid, 0);
  checkWhole('mark.begins', begins, 0);
  checkBoolean('mark.isPending', isPending);
  return mark;
}

function checkArray(name: string, value: unknown): void {
  if (!Array.isArray(value)) refuse(name, 'an array', value);
}

function withoutNulls<T extends object>(record: T): T {
  if (!Object.values(record).includes(null)) return record;
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== null)) as T;
}
