/**
 * Lets a leader's messages wait for one another while writes follow each other closely. A write to
 * a socket and a flush cost about the same for one txn as for many.
 *
 * Only a learner that has asked for nothing for a while is made to wait:
 *
 * - Its COMMIT travels with the next proposal.
 * - If the last commit did not need its ACK, its proposals wait too, and it flushes them together.
 *   If a faster follower fails, the next commit needs this one, which then gets proposals at once.
 *
 * Nothing is dropped or reordered, so to Zab this is a network that is at most `HOLD_MS` slower.
 */
import type { Clock, Timer } from '@quorate/ports';
import { borrowingLike, Fifo } from '@quorate/protocol/internal';
import type { Message } from '../messages.js';
import type { Channel, ChannelHandler, Transport } from '../transport.js';

/** The longest time that a message waits. */
export const HOLD_MS = 4;

/** The pause between a commit and the next proposal that takes one proposal off a streak. */
const PAUSE_MS = 2;

/** The number of proposals in a streak after which messages begin to wait. */
export const STREAK_MIN = 32;

/** The number of waiting txns that are worth sending. */
export const HELD_TXNS_MAX = 64;

/** Returns a transport that paces the channels which learners open. */
export function paced(transport: Transport, clock: Clock, streakMin = STREAK_MIN): Transport {
  const open = new Set<PacedChannel>();
  return borrowingLike<Transport>(transport, {
    payloadBytesMax: transport.payloadBytesMax,
    notify: (to, notification) => transport.notify(to, notification),
    open: (to, handler) => transport.open(to, handler),
    setConfigs: (configs) => transport.setConfigs?.(configs),
    start(handler) {
      transport.start({
        onNotification: (from, notification) => handler.onNotification(from, notification),
        onChannel(from, channel) {
          const pacedChannel = new PacedChannel(channel, clock, streakMin, open);
          return pacedChannel.reportTo(handler.onChannel(from, pacedChannel));
        },
      });
    },
    stop() {
      for (const channel of open) channel.end();
      transport.stop();
    },
  });
}

class PacedChannel implements Channel {
  readonly #channel: Channel;
  readonly #clock: Clock;
  readonly #streakMin: number;
  readonly #open: Set<PacedChannel>;
  readonly #held = new Fifo<Message>();
  #heldTxns = 0;
  /** The time since which the oldest message waits. */
  #heldAtMs = 0;
  /** The timer, which outlives a release. Otherwise each write would set one and cancel it. */
  #timer: Timer | undefined;
  /** The number of proposals since the learner last asked, less the pauses between them. */
  #streak = 0;
  /** The time of the last proposal or commit. */
  #activeAtMs = Number.NEGATIVE_INFINITY;
  #acked = 0;
  /** True if the last commit came before this learner's ACK. */
  #isSpare = false;

  constructor(channel: Channel, clock: Clock, streakMin: number, open: Set<PacedChannel>) {
    this.#channel = channel;
    this.#clock = clock;
    this.#streakMin = streakMin;
    this.#open = open.add(this);
  }

  /** Returns the handler for the underlying channel. */
  reportTo(handler: ChannelHandler): ChannelHandler {
    return {
      onMessage: (message) => {
        if (message.type === 'ACK') this.#acked = message.zxid;
        else if (message.type !== 'PING') this.#streak = 0;
        handler.onMessage(message);
      },
      onClose: () => {
        this.end();
        handler.onClose();
      },
    };
  }

  send(message: Message): void {
    if (this.#mayWait(message)) {
      if (this.#held.length === 0) this.#heldAtMs = this.#activeAtMs;
      this.#held.push(message);
      this.#timer ??= this.#clock.setTimer(HOLD_MS, this.#onTimer);
    } else {
      this.#release();
      this.#channel.send(message);
    }
  }

  awaitRoom(ready: () => void): void {
    this.#release();
    this.#channel.awaitRoom(ready);
  }

  close(): void {
    this.end();
    this.#channel.close();
  }

  /** Sends what waits, and holds nothing back from now on. */
  end(): void {
    this.#open.delete(this);
    this.#timer?.cancel();
    this.#release();
  }

  #mayWait(message: Message): boolean {
    if (message.type === 'COMMIT') {
      this.#activeAtMs = this.#clock.now();
      this.#isSpare = this.#acked < message.zxid;
    } else if (message.type === 'PROPOSAL') {
      const nowMs = this.#clock.now();
      const longer = this.#streak + 1 - (nowMs - this.#activeAtMs) / PAUSE_MS;
      this.#streak = Math.max(0, Math.min(longer, 2 * this.#streakMin));
      this.#activeAtMs = nowMs;
      this.#heldTxns += message.run.payloads.length;
      if (!this.#isSpare || this.#heldTxns >= HELD_TXNS_MAX) return false;
    } else return false;
    return this.#streak >= this.#streakMin && this.#open.has(this);
  }

  readonly #onTimer = (): void => {
    this.#timer = undefined;
    if (this.#held.length === 0) return;
    const leftMs = this.#heldAtMs + HOLD_MS - this.#clock.now();
    // A platform's timers count whole milliseconds.
    if (leftMs < 1) this.#release();
    else this.#timer = this.#clock.setTimer(leftMs, this.#onTimer);
  };

  #release(): void {
    this.#heldTxns = 0;
    while (this.#held.length > 0) this.#channel.send(this.#held.shift() as Message);
  }
}
