/** Maps the core's channel ids to the open channels of a transport. */
import type { Sid } from './config.js';
import type { ChannelId, Input } from './io.js';
import type { Message } from './messages.js';
import type { SnapshotReader } from './snapshot-reader.js';
import type { Channel, ChannelHandler, Transport } from './transport.js';

/** A channel that a learner has opened. */
interface LearnerChannel {
  readonly channel: Channel;
  /** The snapshot being sent on this channel. */
  snapshot: SnapshotReader | undefined;
}

export class Channels {
  readonly #transport: Transport;
  readonly #enqueue: (input: Input) => void;
  readonly #learners = new Map<ChannelId, LearnerChannel>();
  #nextLearner = 1;
  #leader: { readonly id: ChannelId; readonly channel: Channel } | undefined;

  /** @param enqueue receives every event of a channel as an input for the core. */
  constructor(transport: Transport, enqueue: (input: Input) => void) {
    this.#transport = transport;
    this.#enqueue = enqueue;
  }

  // To the leader

  openToLeader(to: Sid, id: ChannelId): void {
    const channel = this.#transport.open(to, {
      onMessage: (message) => this.#enqueue({ type: 'leaderMessage', channel: id, message }),
      onClose: () => this.#enqueue({ type: 'leaderClosed', channel: id }),
    });
    this.#leader = { id, channel };
  }

  sendToLeader(id: ChannelId, message: Message): void {
    if (this.#leader?.id === id) this.#leader.channel.send(message);
  }

  closeToLeader(id: ChannelId): void {
    if (this.#leader?.id !== id) return;
    this.#leader.channel.close();
    this.#leader = undefined;
  }

  // To the learners

  accept(from: Sid, channel: Channel): ChannelHandler {
    const id = this.#nextLearner++;
    this.#learners.set(id, { channel, snapshot: undefined });
    this.#enqueue({ type: 'learnerOpened', from, channel: id });
    return {
      onMessage: (message: Message) => this.#enqueue({ type: 'learnerMessage', channel: id, message }),
      onClose: () => {
        if (this.#removeLearner(id) !== undefined) this.#enqueue({ type: 'learnerClosed', channel: id });
      },
    };
  }

  sendToLearner(id: ChannelId, message: Message): void {
    this.#learners.get(id)?.channel.send(message);
  }

  closeToLearner(id: ChannelId): void {
    this.#removeLearner(id)?.channel.close();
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
