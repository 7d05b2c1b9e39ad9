import { makeZxid, OpCode, Xid, type Zxid } from '@quorate/protocol/internal';
import type { Message, Notification } from '@quorate/zab';
import { expect, test } from 'vitest';
import { describeClientMessage, describeServerMessage } from '../src/trace/describe-client-event.js';
import { describeMessage, describeNotification } from '../src/trace/describe-message.js';

const NONE = -1 as Zxid;
const zxid = makeZxid(1, 2);
const standing = { isNew: true, ensembleId: '', currentEpoch: 0, lastZxid: zxid };

test.each<[string, Message]>([
  ['link probe', { type: 'SYNC', tag: 2 ** 31 - 1 }],
  ['SYNC 7', { type: 'SYNC', tag: 7 }],
  ['founding request', { type: 'MEND', ensembleId: '', after: zxid, before: zxid, standing }],
  ['MEND above 0x100000002, below 0x100000002', { type: 'MEND', ensembleId: '', after: zxid, before: zxid }],
  ['founding reply: can be a founder', { type: 'FOUND', runs: [], more: false, end: NONE, standing }],
  ['FOUND nothing, end unknown', { type: 'FOUND', runs: [], more: false, end: NONE }],
  ['ACKEPOCH already promised, lastZxid 0x100000002', { type: 'ACKEPOCH', currentEpoch: -1, lastZxid: zxid }],
  ['ACKEPOCH currentEpoch 0 lastZxid 0x100000002', { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: zxid }],
  ['ACK 0x100000000 of NEWLEADER', { type: 'ACK', zxid: makeZxid(1, 0) }],
  ['ACK 0x100000002', { type: 'ACK', zxid }],
])('a message between servers reads "%s"', (text, message) => {
  expect(describeMessage(message)).toBe(text);
});

test.each<[string, Omit<Notification, 'electionEpoch'>]>([
  ['slow disk notice', { state: 'OBSERVING', vote: { leader: 1, zxid: NONE, peerEpoch: -1 } }],
  ['LOOKING round 3 votes for nobody', { state: 'LOOKING', vote: { leader: 1, zxid: NONE, peerEpoch: -1 } }],
  ['OBSERVING round 3 votes S2 (0x100000002, epoch 1)', { state: 'OBSERVING', vote: { leader: 2, zxid, peerEpoch: 1 } }],
])('a notification of server 1 reads "%s"', (text, notification) => {
  expect(describeNotification(1, { ...notification, electionEpoch: 3 })).toBe(text);
});

test("a client's messages show no reserved xid or zxid", () => {
  expect(describeClientMessage({ kind: 'request', xid: Xid.ping, request: { type: OpCode.ping } })).toBe('ping');
  expect(describeServerMessage({ kind: 'reply', xid: Xid.auth, zxid: NONE, err: 0, response: undefined })).toBe('reply to auth');
  expect(describeServerMessage({ kind: 'reply', xid: 4, zxid, err: 0, response: undefined })).toBe('reply #4 0x100000002');
});
