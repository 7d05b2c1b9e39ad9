import type { Zxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { encodeMessage } from '../../../../checks/harness/encoded-message.ts';
import type { Message } from '../../src/messages.js';
import { decodeMessage } from '../../src/wire/message-codec.js';

const standing = { isNew: true, ensembleId: 'shop', currentEpoch: 3, lastZxid: (3 * 2 ** 32 + 1) as Zxid };
const question: Message = { type: 'MEND', ensembleId: '', after: 0 as Zxid, before: 0 as Zxid };
const answer: Message = { type: 'FOUND', runs: [], more: false, end: -1 as Zxid };

test.each([question, answer])('$type round-trips with and without a standing', (message) => {
  expect(decodeMessage(encodeMessage({ ...message, standing } as Message))).toEqual({ ...message, standing });
  expect(decodeMessage(encodeMessage(message))).toEqual(message);
});
