/** Maps the core's channel ids to the open channels of a transport. */

import { type HandOut, handOutTo } from '@quorate/protocol/internal';
import type { ChannelId, Input } from '../io.js';
import type { Sid } from '../membership/config.js';
import type { Message } from '../messages.js';
import type { Channel, ChannelHandler, Transport } from '../transport.js';
import { LeaderOutbox } from './leader-outbox.js';
import type { SnapshotReader } from './snapshot-reader.js';

/** The report that a server has rejected a peer's message. */
export interface Rejection {
  /** The sender; undefined if its channel had already closed. */
  readonly peer: Sid | undefined;
  /** The type of the message and what was wrong with it. The wording may change. */
  readonly reason: string;
}

/** A channel that a learner has opened. */
interface LearnerChannel {
  readonly peer: Sid;
  readonly channel: Channel;
  /** The snapshot being sent on this channel. */
  snapshot: SnapshotReader | undefined;
}

export class Channels {
  readonly #transport: Transport;
  readonly #handOut: HandOut;
  readonly #enqueue: (input: Input) => void;
  readonly #wake: () => void;
  readonly #onRejection: ((rejection: Rejection) => void) | undefined;
  readonly #learners = new Map<ChannelId, LearnerChannel>();
  #nextLearner = 1;
  #leader: { readonly id: ChannelId; readonly peer: Sid; readonly channel: Channel; readonly outbox: LeaderOutbox } | undefined;

  /**
   * @param enqueue receives every event of a channel as an input for the core.
   * @param wake asks for a turn, in which the driver calls `flush`.
   */
  constructor(transport: Transport, enqueue: (input: Input) => void, wake: () => void, onRejection?: (rejection: Rejection) => void) {
    this.#transport = transport;
    this.#handOut = handOutTo(transport);
    this.#enqueue = enqueue;
    this.#wake = wake;
    this.#onRejection = onRejection;
  }

  // To the leader

  openToLeader(to: Sid, id: ChannelId): void {
    const channel = this.#transport.open(to, {
      onMessage: (message) => this.#enqueue({ type: 'leaderMessage', channel: id, message }),
      onProgress: () => this.#enqueue({ type: 'leaderProgress', channel: id }),
      onClose: () => this.#enqueue({ type: 'leaderClosed', channel: id }),
    });
    this.#leader = { id, peer: to, channel, outbox: new LeaderOutbox(channel, this.#wake) };
  }

  sendToLeader(id: ChannelId, message: Message): void {
    if (this.#leader?.id === id) this.#leader.outbox.send(this.#handOut(message));
  }

  /** True if a window of the application's messages waits for room on the channel to the leader. */
  get isBlocked(): boolean {
    return this.#leader?.outbox.isBlocked === true;
  }

  flush(): void {
    this.#leader?.outbox.flush();
  }

  closeToLeader(id: ChannelId, reason: string | undefined): void {
    if (this.#leader?.id !== id) return;
    const { peer, channel } = this.#leader;
    channel.close();
    this.#leader = undefined;
    if (reason !== undefined) this.#onRejection?.({ peer, reason });
  }

  // To the learners

  accept(from: Sid, channel: Channel): ChannelHandler {
    const id = this.#nextLearner++;
    this.#learners.set(id, { peer: from, channel, snapshot: undefined });
    this.#enqueue({ type: 'learnerOpened', from, channel: id });
    return {
      onMessage: (message: Message) => this.#enqueue({ type: 'learnerMessage', channel: id, message }),
      onClose: () => {
        if (this.#removeLearner(id) !== undefined) this.#enqueue({ type: 'learnerClosed', channel: id });
      },
    };
  }

  sendToLearner(id: ChannelId, message: Message): void {
    this.#learners.get(id)?.channel.send(this.#handOut(message));
  }

  closeToLearner(id: ChannelId, reason: string | undefined): void {
    const learner = this.#removeLearner(id);
    learner?.channel.close();
    if (reason !== undefined) this.#onRejection?.({ peer: learner?.peer, reason });
  }

  awaitRoom(id: ChannelId): void {
    this.#learners.get(id)?.channel.awaitRoom(() => this.#enqueue({ type: 'room', channel: id }));
  }

  /** Reads the next snapshot piece for a learner. Calls `begin` if no snapshot is in progress. */
  readSnapshot(id: ChannelId, begin: () => SnapshotReader): void {
    const learner = this.#learners.get(id);
    if (learner === undefined) return;
    learner.snapshot ??= begin();
    const { zxid } = learner.snapshot;
    const { bytes, last } = learner.snapshot.read();
    if (last) learner.snapshot = undefined;
    this.#enqueue({ type: 'snapshotRead', channel: id, zxid, bytes, last });
  }

  #removeLearner(id: ChannelId): LearnerChannel | undefined {
    const learner = this.#learners.get(id);
    this.#learners.delete(id);
    learner?.snapshot?.close();
    return learner;
  }
}
