/** The changes of txns that an ensemble of the tests cannot make. */
import { encodeTxn, makeZxid, markApacheTxn, OpCode, type Txn } from '@quorate/protocol/internal';
import { expect, test } from 'vitest';
import { ChangeScan, pageAfter } from '../src/requests/change-scan.ts';

const WRITE: Txn = { type: OpCode.setData, path: '/a', data: null, version: 1 };
const at = (counter: number) => makeZxid(1, counter);
const cursorAt = (counter: number) => ({ before: at(counter - 1), zxid: at(counter), time: 7 });
const txnAt = (counter: number, txn: Txn) => encodeTxn({ clientId: 1n, cxid: 1, zxid: at(counter), time: 7, type: txn.type }, txn);

test.each([
  ["of Apache's leader", markApacheTxn(txnAt(4, WRITE)), "a leader of Apache's"],
  ['that does not list the ephemerals of its session', txnAt(4, { type: OpCode.closeSession, paths: null }), 'too many ephemerals'],
])('a txn %s ends the page before it, and then refuses the next', (_, unknown, reason) => {
  const payloads = [txnAt(2, WRITE), txnAt(3, WRITE), unknown, txnAt(5, WRITE)];
  const pageFrom = (counter: number) =>
    new ChangeScan('/a', cursorAt(counter)).take([{ zxid: at(counter), payloads: payloads.slice(counter - 2) }], at(5));
  expect(pageFrom(2)).toMatchObject({ items: [{ cursor: cursorAt(3) }], end: cursorAt(3), hasMore: true });
  expect(pageFrom(3)).toEqual({ refusal: 'UNREADABLE', reason: expect.stringContaining(reason) });
  // A new listing has a cursor after it.
  expect(pageFrom(4)).toMatchObject({ items: [{ cursor: cursorAt(5) }], hasMore: false });
});

test("under Apache's leader, a listing is refused at its start", () => {
  expect(pageAfter({ before: at(1), payload: markApacheTxn(txnAt(2, WRITE)) })).toMatchObject({ refusal: 'UNREADABLE' });
  expect(pageAfter({ before: at(1), payload: txnAt(2, WRITE) })).toMatchObject({ end: cursorAt(2) });
});
