/** Draws messages from a seed, because the main entry does not depend on fast-check. */
import { oneIn, type Random } from '@quorate/ports/internal';
import { EPOCH_MAX, formatConfig, makeZxid, SID_MAX, type Zxid } from '@quorate/protocol/internal';
import type { FounderStanding, Message, Notification, Run, Sid } from '@quorate/zab';
import { between, magnitude, pick } from '../../world/random-streams.js';
import { randomBytes } from '../random-bytes.js';

type MessageType = Message['type'];
export type OpeningType = 'FOLLOWERINFO' | 'OBSERVERINFO' | 'MEND';

/** The types that each end of a channel sends after the handshake. */
export const LEARNER_TYPES: readonly MessageType[] = ['ACKEPOCH', 'ACK', 'PING', 'REQUEST', 'REVALIDATE', 'SYNC'];
export const LEADER_TYPES: readonly MessageType[] = [
  'LEADERINFO',
  'DIFF',
  'TRUNC',
  'SNAP',
  'PIECE',
  'PROPOSAL',
  'COMMIT',
  'INFORM',
  'NEWLEADER',
  'UPTODATE',
  'PING',
  'REVALIDATE',
  'SYNC',
  'HANDOVER',
];

const COUNTER_MAX = 0xffff_ffff;
const NO_ZXID = -1 as Zxid;
const ENSEMBLE_IDS = ['', 'shop', 'two words\n"quoted"', 'zürich-東京-🦓'];

/** Generates messages whose fields cover their whole range, with extra weight on the limits. */
export class MessageGenerator {
  readonly #random: Random;
  readonly #reconfigures: boolean;

  constructor(random: Random, reconfigures: boolean) {
    this.#reconfigures = reconfigures;
    this.#random = random;
  }

  message(type: MessageType): Message {
    switch (type) {
      case 'MEND':
        return { type, ensembleId: this.#ensembleId(), after: this.#zxid(), before: this.#zxid(), ...this.#standing() };
      case 'FOUND': {
        const runs = Array.from({ length: between(this.#random, 0, 3) }, () => this.#run());
        return { type, runs, more: this.#boolean(), end: this.#boolean() ? NO_ZXID : this.#zxid(), ...this.#standing() };
      }
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO':
        return { type, acceptedEpoch: this.#epoch(), ensembleId: this.#ensembleId() };
      case 'LEADERINFO':
        return { type, epoch: this.#epoch(), ensembleId: this.#ensembleId() };
      case 'ACKEPOCH':
        return { type, currentEpoch: this.#integer(-1, EPOCH_MAX), lastZxid: this.#zxid() };
      case 'DIFF':
      case 'UPTODATE':
        return { type };
      case 'TRUNC':
      case 'SNAP':
      case 'ACK':
      case 'COMMIT':
        return { type, zxid: this.#zxid() };
      case 'PIECE':
        return { type, bytes: this.#bytes(), last: this.#boolean() };
      case 'PROPOSAL':
      case 'INFORM':
        return { type, run: this.#run() };
      case 'NEWLEADER':
        return { type, epoch: this.#epoch() };
      case 'PING':
        return { type, round: this.#safeInteger(), payload: this.#bytes() };
      case 'REQUEST':
      case 'REVALIDATE':
        return { type, payload: this.#bytes() };
      case 'SYNC':
        return { type, tag: this.#safeInteger() };
      case 'HANDOVER':
        return { type, leader: this.#integer(1, SID_MAX) };
    }
  }

  notification(from: Sid): Notification {
    // A server without a vote names itself, with a history that loses against every other.
    const vote = oneIn(this.#random, 8)
      ? { leader: from, zxid: NO_ZXID, peerEpoch: -1 }
      : { leader: this.#integer(1, SID_MAX), zxid: this.#zxid(), peerEpoch: this.#epoch() };
    const state = pick(this.#random, ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'] as const);
    const notification = { state, electionEpoch: this.#safeInteger(), vote };
    if (!this.#reconfigures || this.#boolean()) return notification;
    return { ...notification, configs: { ensembleId: this.#ensembleId(), committed: this.#configText(), pending: this.#configText() } };
  }

  #configText(): string {
    if (oneIn(this.#random, 4)) return '';
    return formatConfig({ version: this.#zxid(), voters: Array.from({ length: this.#integer(1, SID_MAX) }, (_, i) => i + 1) });
  }

  #standing(): { standing?: FounderStanding } {
    if (this.#boolean()) return {};
    return { standing: { isNew: this.#boolean(), ensembleId: this.#ensembleId(), currentEpoch: this.#epoch(), lastZxid: this.#zxid() } };
  }

  #run(): Run {
    const payloads = Array.from({ length: between(this.#random, 1, 6) }, () => this.#bytes());
    return { zxid: makeZxid(this.#epoch(), this.#integer(1, COUNTER_MAX - payloads.length + 1)), payloads };
  }

  #bytes(): Uint8Array {
    return randomBytes(this.#random, magnitude(this.#random, 2_000));
  }

  #ensembleId(): string {
    return pick(this.#random, ENSEMBLE_IDS);
  }

  #zxid(): Zxid {
    return makeZxid(this.#epoch(), this.#integer(0, COUNTER_MAX));
  }

  /** Returns up to 53 bits. The lower 32 are always random, so the number identifies a message. */
  #safeInteger(): number {
    return makeZxid(this.#epoch(), this.#random.uint32());
  }

  #epoch(): number {
    return this.#integer(0, EPOCH_MAX);
  }

  #integer(low: number, high: number): number {
    return oneIn(this.#random, 4) ? pick(this.#random, [low, high]) : between(this.#random, low, high);
  }

  #boolean(): boolean {
    return oneIn(this.#random, 2);
  }
}
