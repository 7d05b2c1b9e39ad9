/**
 * Records the messages between servers and pairs each arrival with its sending.
 *
 * Messages carry no identifier, and a transport may copy them. An arrival is therefore paired with
 * the oldest equal message on its channel, or with the newest equal vote of its sender.
 */
import { type ChannelId, type Effect, type Input, lastZxidOf, type Message, type Sid } from '@quorate/zab/internal';
import { describeMessage, describeNotification } from './describe-message.js';
import type { RunEvent } from './run-record.js';

/** Appends an event to the record. Returns its index, or undefined if it was dropped. */
export type AddEvent = (event: Omit<RunEvent, 'atMs'>) => number | undefined;

type UnpairedMessages = { readonly text: string; readonly index: number | undefined }[];

interface ChannelEnd {
  readonly lane: string;
  readonly peer: string;
  readonly outgoing: UnpairedMessages;
  readonly incoming: UnpairedMessages;
}

export class PeerMessages {
  readonly #add: AddEvent;
  /** The ends of channels, by `endKey`. */
  readonly #ends = new Map<string, ChannelEnd>();
  /** The learner's end of the newest channel, by learner and leader. */
  readonly #dialed = new Map<string, ChannelEnd>();
  /** The index of the newest sending of each vote, by sender, addressee and text. */
  readonly #votes = new Map<string, number | undefined>();

  constructor(add: AddEvent) {
    this.#add = add;
  }

  onEffect(sid: Sid, effect: Effect): void {
    const lane = `S${sid}`;
    if (effect.type === 'notify') {
      const text = describeNotification(sid, effect.notification);
      this.#votes.set(`${sid} ${effect.to} ${text}`, this.#add({ lane, topic: 'vote', text, to: `S${effect.to}` }));
    } else if (effect.type === 'openToLeader') {
      const end = { lane, peer: `S${effect.to}`, outgoing: [], incoming: [] };
      this.#ends.set(endKey(sid, 'learner', effect.channel), end);
      this.#dialed.set(`${sid} ${effect.to}`, end);
    } else if (effect.type === 'sendToLeader') this.#recordSending(endKey(sid, 'learner', effect.channel), effect.message);
    else if (effect.type === 'sendToLearner') this.#recordSending(endKey(sid, 'leader', effect.channel), effect.message);
  }

  onInput(sid: Sid, input: Input): void {
    const lane = `S${sid}`;
    if (input.type === 'notification') {
      const text = describeNotification(input.from, input.notification);
      this.#add({ lane, topic: 'vote', text, from: `S${input.from}`, sent: this.#votes.get(`${input.from} ${sid} ${text}`) });
    } else if (input.type === 'learnerOpened') {
      const far = this.#dialed.get(`${input.from} ${sid}`);
      const end = { lane, peer: `S${input.from}`, outgoing: far?.incoming ?? [], incoming: far?.outgoing ?? [] };
      this.#ends.set(endKey(sid, 'leader', input.channel), end);
    } else if (input.type === 'leaderMessage') this.#recordArrival(endKey(sid, 'learner', input.channel), input.message);
    else if (input.type === 'learnerMessage') this.#recordArrival(endKey(sid, 'leader', input.channel), input.message);
  }

  #recordSending(key: string, message: Message): void {
    const end = this.#ends.get(key);
    if (end === undefined) return;
    const content = contentOf(message);
    end.outgoing.push({ text: content.text, index: this.#add({ ...content, lane: end.lane, to: end.peer }) });
  }

  #recordArrival(key: string, message: Message): void {
    const end = this.#ends.get(key);
    if (end === undefined) return;
    const content = contentOf(message);
    const position = end.incoming.findIndex(({ text }) => text === content.text);
    const sent = position < 0 ? undefined : end.incoming.splice(position, 1)[0]?.index;
    this.#add({ ...content, lane: end.lane, from: end.peer, sent });
  }
}

function endKey(sid: Sid, side: 'leader' | 'learner', channel: ChannelId): string {
  return `${sid} ${side} ${channel}`;
}

function contentOf(message: Message): Pick<RunEvent, 'topic' | 'text' | 'zxids'> {
  const content = { topic: message.type === 'PING' ? 'heartbeat' : 'message', text: describeMessage(message) } as const;
  if ('run' in message) return { ...content, zxids: [message.run.zxid, lastZxidOf(message.run)] };
  return 'zxid' in message ? { ...content, zxids: [message.zxid, message.zxid] } : content;
}
