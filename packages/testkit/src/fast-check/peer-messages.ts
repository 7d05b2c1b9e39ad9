/** Arbitraries of the messages between servers. The tests of Zab's codecs use them too. */

import { formatConfig, makeZxid, refuseUnknown, SID_MAX, type Zxid } from '@quorate/protocol/internal';
import type { Message, Notification, Run } from '@quorate/zab';
import * as fc from 'fast-check';
import { unicodeText } from './unicode-text.js';

const epoch = fc.integer({ min: 0, max: 2 ** 21 - 1 });
const counter = fc.oneof(fc.integer({ min: 0, max: 100 }), fc.integer({ min: 0, max: 2 ** 32 - 1 }));
const zxid = fc.tuple(epoch, counter).map(([e, c]) => makeZxid(e, c));
const sid = fc.integer({ min: 1, max: SID_MAX });
const whole = fc.oneof(fc.nat(), fc.maxSafeInteger());
const bytes = fc.uint8Array({ maxLength: 60 });
const ensembleId = fc.oneof(fc.constant(''), fc.string({ maxLength: 30 }), unicodeText({ maxLength: 30 }));

const transactions: fc.Arbitrary<Run> = fc
  .record({ zxid, payloads: fc.array(bytes, { minLength: 1, maxLength: 6 }) })
  .filter(({ zxid: first, payloads }) => first % 2 ** 32 > 0 && (first % 2 ** 32) + payloads.length - 1 < 2 ** 32);

/** The messages between a leader and a learner. */
export const message: fc.Arbitrary<Message> = fc.oneof(
  fc.record({ type: fc.constantFrom('FOLLOWERINFO' as const, 'OBSERVERINFO' as const), acceptedEpoch: epoch, ensembleId }),
  fc.record({ type: fc.constant('LEADERINFO' as const), epoch, ensembleId }),
  fc.record({ type: fc.constant('ACKEPOCH' as const), currentEpoch: fc.oneof(fc.constant(-1), epoch), lastZxid: zxid }),
  fc.record({ type: fc.constantFrom('DIFF' as const, 'UPTODATE' as const) }),
  fc.record({ type: fc.constantFrom('TRUNC' as const, 'SNAP' as const, 'ACK' as const, 'COMMIT' as const), zxid }),
  fc.record({ type: fc.constant('PIECE' as const), bytes, last: fc.boolean() }),
  fc.record({ type: fc.constantFrom('PROPOSAL' as const, 'INFORM' as const), run: transactions }),
  fc.record({ type: fc.constant('NEWLEADER' as const), epoch }),
  fc.record({ type: fc.constant('PING' as const), round: whole, payload: bytes }),
  fc.record({ type: fc.constantFrom('REQUEST' as const, 'REVALIDATE' as const), payload: bytes }),
  fc.record({ type: fc.constant('SYNC' as const), tag: whole }),
  fc.record({ type: fc.constant('HANDOVER' as const), leader: sid }),
);

export const notification: fc.Arbitrary<Notification> = fc.record({
  state: fc.constantFrom('LOOKING' as const, 'FOLLOWING' as const, 'LEADING' as const, 'OBSERVING' as const),
  electionEpoch: whole,
  vote: fc.record({
    leader: sid,
    zxid: fc.oneof({ weight: 4, arbitrary: zxid }, { weight: 1, arbitrary: fc.constantFrom(-1 as Zxid, -(2 ** 63) as Zxid) }),
    peerEpoch: fc.oneof(fc.constant(-1), epoch),
  }),
});

const standing = fc.record({ isNew: fc.boolean(), ensembleId, currentEpoch: epoch, lastZxid: zxid });

/** The messages with which servers repair a store or found an ensemble. */
const mendMessage: fc.Arbitrary<Message> = fc
  .tuple(
    fc.oneof(
      fc.record({ type: fc.constant('MEND'), ensembleId, after: zxid, before: zxid }),
      fc.record({
        type: fc.constant('FOUND'),
        runs: fc.array(transactions, { maxLength: 3 }),
        more: fc.boolean(),
        end: fc.oneof(zxid, fc.constant(-1 as Zxid)),
      }),
    ),
    fc.record({ standing }, { requiredKeys: [] }),
  )
  .map(([required, optional]) => ({ ...required, ...optional }));

/** Returns an arbitrary of every type of message that a `Channel` carries. */
export function messages(): fc.Arbitrary<Message> {
  return fc.oneof({ weight: 6, arbitrary: message }, mendMessage);
}

const configText = fc.oneof(fc.constant(''), fc.record({ version: zxid, voters: fc.uniqueArray(sid, { minLength: 1 }) }).map(formatConfig));
const configs = fc.record({ ensembleId, committed: configText, pending: configText });

/** Returns an arbitrary of election notifications. With `reconfigures`, some have `configs`. */
export function notifications(options: { readonly reconfigures?: boolean | undefined } = {}): fc.Arbitrary<Notification> {
  refuseUnknown('notifications', options, { reconfigures: true });
  if (!options.reconfigures) return notification;
  return fc.tuple(notification, fc.record({ configs }, { requiredKeys: [] })).map(([required, optional]) => ({ ...required, ...optional }));
}
