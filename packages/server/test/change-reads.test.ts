/** The answers of a server in states that no client of an `Ensemble` can aim at. */
import { VirtualClock } from '@quorate/ports';
import { decodePage, ErrorCode, makeZxid, pagePath, READ_ACL_UNSAFE } from '@quorate/protocol/internal';
import { expect, test, vi } from 'vitest';
import type { ChangeReaders } from '../src/access/change-readers.js';
import type { PendingRequest } from '../src/messages/pending-request.ts';
import { ChangeReads } from '../src/requests/change-reads.ts';
import { Database } from '../src/state/database.ts';

const CURSOR = { before: makeZxid(1, 1), zxid: makeZxid(1, 2), time: 7 };

/** Returns the answer of a server that has lost its leader since it took the request. */
function answerOf(path: string, readers: ChangeReaders) {
  const changeReaders = () => readers;
  const clock = new VirtualClock();
  const deliveredLog = vi.fn();
  const status = { state: 'LOOKING', leader: undefined, epoch: 1, serving: false, votes: true } as const;
  const reads = new ChangeReads({ host: { database: new Database(), status }, clock, deliveredLog, changeReaders, onFailure: vi.fn() });
  const pending = { port: { isClosed: false, synced() {} }, authIds: [] } as unknown as PendingRequest;
  reads.begin(pending, path, 10_000);
  clock.advance(0);
  expect(deliveredLog).not.toHaveBeenCalled();
  const { err, response } = reads.answer(pending);
  return response === undefined ? err : decodePage((response as { data: Uint8Array }).data);
}

test('a server without a leader does not read its log, which may be replaced', () => {
  expect(answerOf(pagePath('/a', CURSOR), { '/': READ_ACL_UNSAFE })).toEqual({ items: [], end: CURSOR, hasMore: true });
  expect(answerOf(pagePath('/a', 'NOW'), { '/': READ_ACL_UNSAFE })).toMatchObject({ refusal: 'NO_CURSOR' });
});

test('an empty ACL, which the constructor of Server does not refuse, grants nothing', () => {
  expect(answerOf(pagePath('/a', CURSOR), { '/': [] })).toBe(ErrorCode.NO_AUTH);
});
